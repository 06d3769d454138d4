//! The words about changed clocks.

pub struct Texts {
    pub title: &'static str,
    pub what: &'static str,
    pub planned: fn(local: &str, city: &str, shown: &str) -> String,
    pub keep_clock: &'static str,
    pub keep_clock_hint: &'static str,
    pub keep_instant: &'static str,
    pub keep_instant_hint: &'static str,
    pub for_all: fn(usize) -> String,
    pub more: fn(usize) -> String,
}

pub const EN: Texts = Texts {
    title: "Time zone rules changed",
    what: "A country changed its time zone rules after these posts were scheduled. Choose whether to keep the local time or the original moment.",
    planned: |local, city, shown| {
        format!("Scheduled for {local} in {city}, but it will now go out at {shown} local time.")
    },
    keep_clock: "Keep local time",
    keep_clock_hint: "Goes out at the local time you chose",
    keep_instant: "Keep original moment",
    keep_instant_hint: "Goes out at the same moment, at a different local time",
    for_all: |count| format!("For all {count}"),
    more: |count| format!("and {count} more"),
};

pub const DE: Texts = Texts {
    title: "Uhren wurden umgestellt",
    what: "Ein Land hat seine Uhren geändert, nachdem diese Beiträge geplant wurden. Entscheiden Sie, was bleibt: die Uhrzeit oder der Augenblick.",
    planned: |local, city, shown| {
        format!("Geplant für {local} in {city}; so, wie es steht, erscheint er, wenn die Uhren dort {shown} zeigen.")
    },
    keep_clock: "Uhrzeit behalten",
    keep_clock_hint: "Erscheint, wenn die Uhr zeigt, was Sie gewählt haben",
    keep_instant: "Augenblick behalten",
    keep_instant_hint: "Erscheint im selben Augenblick; die Uhr zeigt dann eine andere Zeit",
    for_all: |count| format!("Für alle {count}"),
    more: |count| format!("und {count} weitere"),
};
