//! `check_connection` on the scripted networks.

use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::Fault;
use testkit::platforms::{NETWORKS, Platform};
use testkit::scripted::Response;
use testkit::services::ServiceServer;

use super::Studio;

impl Studio {
    fn check(&self, account: &str) -> Value {
        self.ask("check_connection", json!({ "account": account }))
    }

    fn with(&self, network: Network) -> (Platform, String) {
        let platform = Platform::start(network);
        let account = self.connect(&platform);
        (platform, account)
    }

    #[track_caller]
    fn finds(&self, account: &str, topic: &str, status: &str, words: &str) -> Value {
        let check = self.check(account);
        let fits = |one: &Value| one["topic"] == topic && one["status"] == status && one.to_string().contains(words);
        assert!(check["findings"].as_array().unwrap().iter().any(fits), "{check:#}");
        check
    }
}

#[test]
fn every_network_is_tested_without_posting_and_a_revoked_login_fails() {
    let studio = Studio::new();
    for network in NETWORKS {
        let (platform, account) = studio.with(network);
        let (topic, status, words, overall) = match network {
            Network::Instagram => ("media", "failed", "S3 bucket", "failed"),
            Network::Threads => ("media", "warning", "S3 bucket", "warning"),
            Network::Facebook => ("permissions", "unknown", "doesn’t report", "ok"),
            Network::TikTok | Network::YouTube | Network::Pinterest => ("app_mode", "unknown", "doesn’t report", "ok"),
            Network::Reddit => ("quota", "ok", "996", "ok"),
            _ => ("permissions", "ok", "permissions", "ok"),
        };
        let check = studio.finds(&account, topic, status, words);
        assert_eq!(check["status"], overall, "{check:#}");
        assert_eq!(check["can_delete"], !matches!(network, Network::Instagram | Network::TikTok));
        assert!(platform.state().posts.is_empty());

        platform.state().is_revoked = true;
        assert_eq!(studio.finds(&account, "token", "failed", "Reconnect")["needs_reconnect"], true);
    }
}

#[test]
fn a_permission_that_was_withdrawn_is_named() {
    let studio = Studio::new();
    for (network, granted, status, words) in [
        (Network::Facebook, "pages_show_list pages_read_engagement", "failed", "Add pages_manage_posts to"),
        (Network::Instagram, "instagram_business_basic", "failed", "instagram_business_content_publish"),
        (Network::Threads, "threads_basic threads_content_publish", "warning", "take posts down. Add threads_delete"),
        (Network::LinkedIn, "w_organization_social r_organization_social", "warning", "Add rw_organization_admin"),
        (Network::Telegram, "", "failed", "allow the bot: Post Messages"),
    ] {
        let (platform, account) = studio.with(network);
        platform.state().granted = Some(granted.to_owned());
        let check = studio.finds(&account, "permissions", status, words);
        assert_eq!(check["needs_reconnect"], network != Network::Telegram);
    }

    // a read-only channel, then an exception for the bot's role, then one for the bot
    let (discord, account) = studio.with(Network::Discord);
    for (id, allow, deny, status, words) in [
        ("10", "0", "2048", "failed", "Send Messages"),
        ("20", "34816", "0", "ok", "all the permissions"),
        ("12", "0", "32768", "warning", "Attach Files"),
    ] {
        discord.state().overwrites.insert(0, json!({ "id": id, "allow": allow, "deny": deny }));
        assert_eq!(studio.finds(&account, "permissions", status, words)["status"], status);
    }
}

#[test]
fn quotas_buckets_and_outages_each_get_advice() {
    let studio = Studio::new();
    let (tiktok, account) = studio.with(Network::TikTok);
    let capped = json!({ "data": {}, "error": { "code": "spam_risk_too_many_posts", "message": "Daily cap" } });
    tiktok.state().refusals.push(("creator_info/query/", Response::new(200, capped)));
    studio.finds(&account, "quota", "failed", "Try again tomorrow");

    let (threads, account) = studio.with(Network::Threads);
    for (used, status, words) in [(4, "ok", "96 of 100"), (95, "warning", "5 of 100"), (120, "failed", ": 0 of 100")] {
        threads.state().quota_usage = used;
        studio.finds(&account, "quota", status, words);
    }
    studio.ask("save_bucket", threads.bucket());
    studio.finds(&account, "media", "warning", "public https address");
    let answer = |status, body: &str| Fault::Instead { status, kind: "text/xml", body: body.to_owned() };
    threads.proxy.fault(answer(403, "<Code>InvalidAccessKeyId</Code>"), 1, |asked| asked.line.contains("/bucket/"));
    studio.finds(&account, "media", "warning", "InvalidAccessKeyId");

    studio.ask("change_settings", json!({ "settings": { "language": "german" } }));
    threads.proxy.fault(answer(503, ""), u32::MAX, |_| true);
    assert_eq!(studio.finds(&account, "token", "failed", "nicht erreichbar")["needs_reconnect"], false);

    let manual = json!({ "network": "x", "handle": "@bakery", "url": "", "premium": false, "account": null });
    assert_eq!(studio.check(studio.ask("add_by_hand", manual)["account"].as_str().unwrap())["status"], "unknown");
}

#[test]
fn an_account_through_a_service_is_tested_at_the_service() {
    for service in Service::ALL {
        let (studio, server) = (Studio::new(), ServiceServer::start(service));
        crate::services::allow(&studio.app, &server);
        let connected = studio.ask("connect_service", server.connection(&[Network::X]));
        let account = connected[0]["account"].as_str().unwrap();
        assert_eq!(studio.finds(account, "token", "ok", service.name())["can_delete"], false);
        if service == Service::Buffer {
            server.state().used = 2_900;
            studio.finds(account, "quota", "warning", "of 3,000");
            studio.finds(account, "media", "warning", "Buffer downloads");
        }
        server.state().disabled.push(Network::X);
        studio.finds(account, "token", "failed", "channel is disconnected");
    }
}
