use serde::{Deserialize, Serialize};

/// What is wrong with a rule that was typed or a file that was chosen, and when there is no free time: what the code of an error does
/// not say.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(tag = "input", rename_all = "snake_case")]
pub enum BadInput {
    #[error("This rule is too long.")]
    LongRule,
    #[error("“{part}” is not valid in a rule. Write each part as NAME=VALUE.")]
    NoRulePart { part: String },
    #[error("“{name}” is not supported here. A rule can contain: {parts}.")]
    UnknownRulePart { name: String, parts: String },
    #[error("“{name}” appears twice.")]
    RepeatedRulePart { name: String },
    #[error("{name} must be a number from 1 to {max}.")]
    RuleNumber { name: String, max: u32 },
    #[error("A rule can end on a date or after a number of posts, not both.")]
    TwoRuleEnds,
    #[error("UNTIL must be a date such as 20271231, or a time such as 20271231T090000.")]
    NoRuleEnd,
    #[error("BYSETPOS only works in monthly and yearly rules.")]
    PlaceInWeek,
    #[error("BYMONTHDAY in a yearly rule needs BYMONTH.")]
    DayWithoutMonth,
    #[error("A rule needs a FREQ of DAILY, WEEKLY, MONTHLY or YEARLY.")]
    NoFrequency,
    #[error("This rule is not valid. Check it, or choose a recurrence from the list.")]
    UnclearRule,
    #[error("This recurrence matches no dates. Choose another one.")]
    LeadsNowhere,
    #[error("{zone} is not a valid time zone.")]
    UnknownZone { zone: String },
    #[error("This file is larger than 20 MB. Split it and import the parts.")]
    LargeTable,
    #[error("This file is neither a table nor an export of Sendoff. Choose a CSV or JSON file.")]
    NoTable,
    #[error("This file is empty.")]
    EmptyTable,
    #[error("This table has more than 100 columns. Remove those that are not needed.")]
    ManyColumns,
    #[error("This file has more than 1,000 posts. Split it and import the parts.")]
    ManyPosts,
    #[error("This file names more than 1,000 images and videos. Split it and import the parts.")]
    ManyFiles,
    #[error("No queue for this post has an open slot. Add one, or pick a time.")]
    NoFreeTime,
}
