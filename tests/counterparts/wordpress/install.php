<?php

// An empty site with plain permalinks, west of UTC. Ada is only an author, so WordPress filters her HTML.
define('WP_INSTALLING', true);
require getcwd() . '/site/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';

wp_install('Bread & Butter', 'admin', 'admin@bakery.example', false, '', wp_generate_password());
wp_delete_post(1, true);
wp_insert_term('Recipes & tips', 'category');
update_option('timezone_string', 'America/Los_Angeles');
$ada = wp_insert_user(['user_login' => 'ada', 'user_pass' => wp_generate_password(), 'role' => 'author']);
[$password] = WP_Application_Passwords::create_new_application_password($ada, ['name' => 'Sendoff']);
echo json_encode(['password' => WP_Application_Passwords::chunk_password($password)]);
