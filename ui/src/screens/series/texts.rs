use crate::i18n::counted;

pub struct Texts {
    pub title: &'static str,
    pub empty: &'static str,
    pub empty_what: &'static str,
    pub next: fn(&str) -> String,
    /// Posts that wait, and whether more follow.
    pub to_come: fn(count: u32, ended: bool) -> String,
    pub halted: fn(&str) -> String,
    pub stop: &'static str,
    pub stopped: fn(u32) -> String,
    pub untitled: &'static str,
    // in Compose
    pub repeat: &'static str,
    /// For a post that is part of a series.
    pub as_it_is: fn(&str) -> String,
    pub ends: &'static str,
    pub never: &'static str,
    pub on_day: &'static str,
    pub after_posts: &'static str,
    pub last_day: &'static str,
    pub count: &'static str,
    pub rule: &'static str,
    pub rule_hint: &'static str,
    pub first_times: fn(&str, more: bool) -> String,
    pub total: fn(count: u32, last: &str) -> String,
    pub gap: fn(day: &str, time: &str, shown: &str) -> String,
    pub fold: fn(day: &str, time: &str) -> String,
    pub schedule: &'static str,
    pub said_scheduled: fn(u32) -> String,
    pub said_signed: fn(u32) -> String,
    pub one_of: fn(rhythm: &str) -> String,
    pub only_this: &'static str,
    pub stop_after: &'static str,
    pub sign_all: &'static str,
    /// A mark on a post.
    pub mark: &'static str,
}

pub const EN: Texts = Texts {
    title: "Recurring posts",
    empty: "No recurring posts",
    empty_what: "To repeat a post, choose how often next to its time in Compose.",
    next: |when| format!("next {when}"),
    to_come: |count, ended| {
        let waiting = counted(count.into(), "post scheduled", "posts scheduled");
        if ended { format!("{waiting}, no more to come") } else { format!("{waiting}, more are added automatically") }
    },
    halted: |why| format!("No more posts can be created: {why}"),
    stop: "End",
    stopped: |posts| format!("Recurring post ended, {} deleted", counted(posts.into(), "post", "posts")),
    untitled: "Untitled",
    repeat: "Repeat",
    as_it_is: |rhythm| format!("Unchanged: {rhythm}"),
    ends: "Ends",
    never: "Never",
    on_day: "On a date",
    after_posts: "After N posts",
    last_day: "Last day",
    count: "Number of posts",
    rule: "Rule",
    rule_hint: "An iCalendar rule (RFC 5545), such as FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1 for the last weekday of the month.",
    first_times: |days, more| if more { format!("{days} and so on") } else { days.to_owned() },
    total: |count, last| format!("{}, the last on {last}", counted(count.into(), "post", "posts")),
    gap: |day, time, shown| {
        format!("On {day} the clocks go forward and skip {time}, so that post goes out at {shown}.")
    },
    fold: |day, time| {
        format!("On {day} the clocks go back and {time} occurs twice. That post goes out the first time.")
    },
    schedule: "Schedule recurring post",
    said_scheduled: |posts| format!("{} scheduled", counted(posts.into(), "post", "posts")),
    said_signed: |posts| format!("Changes confirmed for {}", counted(posts.into(), "post", "posts")),
    one_of: |rhythm| format!("Recurring post: {rhythm}."),
    only_this: "Changes here apply to this post only.",
    stop_after: "Stop repeating after this post",
    sign_all: "Confirm for this and all following posts",
    mark: "recurring post",
};

pub const DE: Texts = Texts {
    title: "Serien",
    empty: "Keine Serien",
    empty_what: "Ein Beitrag, der wiederkommt: Wie oft, wählen Sie neben der Zeit unter „Verfassen“.",
    next: |when| format!("als Nächstes {when}"),
    to_come: |count, ended| {
        let waiting = counted(count.into(), "Beitrag wartet", "Beiträge warten");
        if ended { format!("{waiting}, dann ist Schluss") } else { format!("{waiting}, weitere folgen von selbst") }
    },
    halted: |why| format!("Weitere Beiträge sind nicht möglich: {why}"),
    stop: "Beenden",
    stopped: |posts| format!("Die Serie ist beendet, {} gelöscht", counted(posts.into(), "Beitrag", "Beiträge")),
    untitled: "Ohne Titel",
    repeat: "Wiederholen",
    as_it_is: |rhythm| format!("Wie bisher: {rhythm}"),
    ends: "Endet",
    never: "Nie",
    on_day: "An einem Tag",
    after_posts: "Nach N Beiträgen",
    last_day: "Letzter Tag",
    count: "Beiträge insgesamt",
    rule: "Regel",
    rule_hint: "Wie Kalender sie schreiben (RFC 5545), etwa FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1 für den letzten Werktag eines Monats.",
    first_times: |days, more| if more { format!("{days} und so weiter") } else { days.to_owned() },
    total: |count, last| format!("{}, der letzte am {last}", counted(count.into(), "Beitrag", "Beiträge")),
    gap: |day, time, shown| format!("Am {day} überspringt die Uhr {time}: Dieser Beitrag geht um {shown} hinaus."),
    fold: |day, time| format!("Am {day} zeigt die Uhr {time} zweimal: Dieser Beitrag geht beim ersten Mal hinaus."),
    schedule: "Serie planen",
    said_scheduled: |posts| format!("{} geplant", counted(posts.into(), "Beitrag", "Beiträge")),
    said_signed: |posts| format!("Änderungen in {} freigegeben", counted(posts.into(), "Beitrag", "Beiträgen")),
    one_of: |rhythm| format!("Teil einer Serie: {rhythm}."),
    only_this: "Was Sie hier ändern, ändert nur diesen Beitrag.",
    stop_after: "Serie nach diesem Beitrag beenden",
    sign_all: "Diesen und alle folgenden freigeben",
    mark: "Teil einer Serie",
};
