//! The editor's table: every trigger, condition and step, with its fields.

use serde_json::Value;

use crate::i18n::AutomationsTexts;

type Label = fn(AutomationsTexts) -> &'static str;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Control {
    Line,
    Text,
    /// A text with placeholders.
    Template,
    Lines,
    Number,
    Flag,
    Time,
    Date,
    Zone,
    Days,
    MonthDay,
    Language,
    Network,
    Audience,
    Chain,
    Timing,
    Report,
    People,
    Assignee,
    Category,
    CardTemplate,
    WebhookUrl,
    Plugin,
    /// The fields of the chosen plug-in.
    PluginFields,
}

/// A field's JSON name, its control and its label.
pub type Input = (&'static str, Control, Label);

#[derive(Debug)]
pub struct Kind {
    pub wire: &'static str,
    pub name: Label,
    /// Its fields at first, as JSON.
    start: &'static str,
    pub inputs: &'static [Input],
}

/// The triggers, the conditions or the steps.
#[derive(Debug)]
pub struct Family {
    /// The JSON field that names the kind.
    pub tag: &'static str,
    pub kinds: &'static [Kind],
}

impl Family {
    pub fn kind_of(&self, part: &Value) -> Option<&'static Kind> {
        let wire = part.get(self.tag)?.as_str()?;
        self.kinds.iter().find(|kind| kind.wire == wire)
    }

    /// A new part of this kind, in the user's time zone.
    pub fn start(&self, wire: &str, zone: &str) -> Value {
        let kind = self.kinds.iter().find(|kind| kind.wire == wire);
        let mut fields: serde_json::Map<String, Value> =
            kind.and_then(|kind| serde_json::from_str(kind.start).ok()).unwrap_or_default();
        if let Some(own) = fields.get_mut("zone") {
            *own = zone.into();
        }
        fields.insert(self.tag.to_owned(), wire.into());
        Value::Object(fields)
    }
}

const fn kind(wire: &'static str, name: Label, start: &'static str, inputs: &'static [Input]) -> Kind {
    Kind { wire, name, start, inputs }
}

const ZONE: Input = ("zone", Control::Zone, |t| t.field_zone());
const WORDS: Input = ("any", Control::Lines, |t| t.field_words());
const LABEL: Input = ("label", Control::Line, |t| t.field_label());
const TEMPLATE: Input = ("template", Control::Template, |t| t.field_template());
const MESSAGE: Input = ("text", Control::Template, |t| t.field_message());

#[rustfmt::skip]
pub const TRIGGERS: Family = Family { tag: "on", kinds: &[
    kind("feed", |t| t.trigger_feed(), r#"{"url":"","own":false}"#, &[
        ("url", Control::Line, |t| t.trigger_feed_url()),
        ("own", Control::Flag, |t| t.trigger_feed_own()),
    ]),
    kind("trend", |t| t.trigger_trend(), "{}", &[]),
    kind("schedule", |t| t.trigger_schedule(), r#"{"time":"09:00","zone":"","days":["MO"],"month_day":null}"#, &[
        ("month_day", Control::MonthDay, |t| t.trigger_schedule_month_day()),
        ("time", Control::Time, |t| t.trigger_schedule_time()),
        ZONE,
        ("days", Control::Days, |t| t.trigger_schedule_days()),
    ]),
    kind("empty_slot", |t| t.trigger_empty_slot(), r#"{"hours":24}"#, &[
        ("hours", Control::Number, |t| t.trigger_empty_slot_hours()),
    ]),
    kind("post_approved", |t| t.trigger_post_approved(), "{}", &[]),
    kind("post_published", |t| t.trigger_post_published(), "{}", &[]),
    kind("post_failed", |t| t.trigger_post_failed(), "{}", &[]),
    kind("engagement", |t| t.trigger_engagement(), r#"{"above":50}"#, &[
        ("above", Control::Number, |t| t.trigger_engagement_above()),
    ]),
    kind("message", |t| t.trigger_message(), r#"{"category":null}"#, &[
        ("category", Control::Category, |t| t.trigger_message_category()),
    ]),
    kind("webhook", |t| t.trigger_webhook(), r#"{"own":false}"#, &[
        ("own", Control::Flag, |t| t.trigger_webhook_own()),
    ]),
] };

#[rustfmt::skip]
pub const CONDITIONS: Family = Family { tag: "if", kinds: &[
    kind("words", |t| t.condition_words(), r#"{"any":[]}"#, &[WORDS]),
    kind("without_words", |t| t.condition_without_words(), r#"{"any":[]}"#, &[WORDS]),
    kind("language", |t| t.condition_language(), r#"{"language":"en"}"#, &[
        ("language", Control::Language, |t| t.condition_language_language()),
    ]),
    kind("label", |t| t.condition_label(), r#"{"label":""}"#, &[LABEL]),
    kind("network", |t| t.condition_network(), r#"{"network":"bluesky"}"#, &[
        ("network", Control::Network, |t| t.condition_network_network()),
    ]),
    kind("audience", |t| t.condition_audience(), r#"{"audience":null}"#, &[
        ("audience", Control::Audience, |t| t.condition_audience_audience()),
    ]),
    kind("age", |t| t.condition_age(), r#"{"hours":24}"#, &[
        ("hours", Control::Number, |t| t.condition_age_hours()),
    ]),
    kind("hours", |t| t.condition_hours(), r#"{"from":"09:00","to":"17:00","zone":""}"#, &[
        ("from", Control::Time, |t| t.condition_hours_from()),
        ("to", Control::Time, |t| t.condition_hours_to()),
        ZONE,
    ]),
] };

#[rustfmt::skip]
pub const STEPS: Family = Family { tag: "do", kinds: &[
    kind("notify", |t| t.step_notify(), r#"{"text":"{title}"}"#, &[MESSAGE]),
    kind("save_idea", |t| t.step_save_idea(), "{}", &[]),
    kind("draft", |t| t.step_draft(), r#"{"template":"{title}\n\n{link}"}"#, &[TEMPLATE]),
    kind("draft_with_assistant", |t| t.step_draft_with_assistant(), r#"{"instruction":""}"#, &[
        ("instruction", Control::Text, |t| t.step_draft_with_assistant_instruction()),
    ]),
    kind("recycle", |t| t.step_recycle(), r#"{"label":"Evergreen","rest_days":60,"times":3,"until":null}"#, &[
        LABEL,
        ("rest_days", Control::Number, |t| t.step_recycle_rest_days()),
        ("times", Control::Number, |t| t.step_recycle_times()),
        ("until", Control::Date, |t| t.step_recycle_until()),
    ]),
    kind("follow_up", |t| t.step_follow_up(), r#"{"template":""}"#, &[TEMPLATE]),
    kind("repost", |t| t.root().reposts.step(), "{}", &[]),
    kind("plan_week", |t| t.root().week_plan.step(), "{}", &[]),
    kind("adapt", |t| t.step_adapt(), "{}", &[]),
    kind("add_card", |t| t.step_add_card(), r#"{"template":"statement","headline":"{title}"}"#, &[
        ("template", Control::CardTemplate, |t| t.step_add_card_template()),
        ("headline", Control::Template, |t| t.step_add_card_headline()),
    ]),
    kind("label", |t| t.step_label(), r#"{"label":""}"#, &[LABEL]),
    kind("assign", |t| t.step_assign(), r#"{"to":null}"#, &[("to", Control::Assignee, |t| t.step_assign_to())]),
    kind("hide", |t| t.step_hide(), "{}", &[]),
    kind("ask_approval", |t| t.step_ask_approval(), r#"{"chain":null}"#, &[
        ("chain", Control::Chain, |t| t.step_ask_approval_chain()),
    ]),
    kind("schedule", |t| t.step_schedule(), r#"{"timing":"queue"}"#, &[
        ("timing", Control::Timing, |t| t.step_schedule_timing()),
    ]),
    kind("wait", |t| t.step_wait(), r#"{"minutes":60}"#, &[
        ("minutes", Control::Number, |t| t.step_wait_minutes()),
    ]),
    kind("email_report", |t| t.step_email_report(), r#"{"preset":null,"to":[]}"#, &[
        ("preset", Control::Report, |t| t.step_email_report_preset()),
        ("to", Control::People, |t| t.step_email_report_to()),
    ]),
    kind("call_webhook", |t| t.step_call_webhook(), r#"{"url":"","secret":null,"text":"{title} {link}"}"#, &[
        ("url", Control::WebhookUrl, |t| t.step_call_webhook_url()),
        MESSAGE,
    ]),
    kind("run_plugin", |t| t.root().catalogue.run_plugin(), r#"{"plugin":"","fields":{}}"#, &[
        ("plugin", Control::Plugin, |t| t.root().catalogue.plugin()),
        ("fields", Control::PluginFields, |_| ""),
    ]),
] };

#[cfg(test)]
mod tests {
    use domain::automation::{Condition, Step, Trigger};

    use super::*;

    fn check<T: serde::de::DeserializeOwned>(family: &Family) {
        // an audience has to be chosen first
        for kind in family.kinds.iter().filter(|kind| kind.wire != "audience") {
            let part = family.start(kind.wire, "UTC");
            assert!(kind.inputs.iter().all(|(name, ..)| part.get(name).is_some()), "{part}");
            assert!(serde_json::from_value::<T>(part.clone()).is_ok(), "{part}");
        }
    }

    #[test]
    fn every_new_part_can_be_read() {
        check::<Trigger>(&TRIGGERS);
        check::<Condition>(&CONDITIONS);
        check::<Step>(&STEPS);
    }
}
