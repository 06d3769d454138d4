<?php

define('DB_NAME', 'wordpress');
define('DB_USER', 'wordpress');
define('DB_PASSWORD', '');
define('DB_HOST', 'localhost:' . dirname(__DIR__) . '/socket');
define('DB_CHARSET', 'utf8mb4');
$table_prefix = 'wp_';

// It answers under any port, so that a proxy can stand in front of it.
define('WP_HOME', 'http://' . ($_SERVER['HTTP_HOST'] ?? '127.0.0.1:' . getenv('PORT')));
define('WP_SITEURL', WP_HOME);
// Allows application passwords without HTTPS.
define('WP_ENVIRONMENT_TYPE', 'local');

// No update checks, pingbacks, embeds or email.
define('DISABLE_WP_CRON', true);
define('WP_HTTP_BLOCK_EXTERNAL', true);
require_once ABSPATH . 'wp-includes/plugin.php';
add_filter('pre_http_request', fn() => new WP_Error('blocked', 'This site makes no requests.'));
add_filter('pre_wp_mail', fn() => false);

require_once ABSPATH . 'wp-settings.php';
