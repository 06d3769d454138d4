use domain::api::{ApiScope, WebhookEvent};

use crate::i18n::ApiTexts;

impl ApiTexts {
    pub fn scope(&self, scope: ApiScope) -> &'static str {
        match scope {
            ApiScope::ContentRead => self.scope_content_read(),
            ApiScope::ContentWrite => self.scope_content_write(),
            ApiScope::ContentPublish => self.scope_content_publish(),
            ApiScope::ContentApprove => self.scope_content_approve(),
            ApiScope::InboxRead => self.scope_inbox_read(),
            ApiScope::InboxWrite => self.scope_inbox_write(),
            ApiScope::AnalyticsRead => self.scope_analytics_read(),
            ApiScope::IdentitiesRead => self.scope_identities_read(),
            ApiScope::IdentitiesWrite => self.scope_identities_write(),
            ApiScope::OrganizationRead => self.scope_organization_read(),
            ApiScope::OrganizationAdmin => self.scope_organization_admin(),
        }
    }

    pub fn event(&self, event: WebhookEvent) -> &'static str {
        match event {
            WebhookEvent::Published => self.event_published(),
            WebhookEvent::Failed => self.event_failed(),
            WebhookEvent::ApprovalNeeded => self.event_approval_needed(),
            WebhookEvent::Approved => self.event_approved(),
        }
    }
}
