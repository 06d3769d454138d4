//! The words of a report, and its numbers and dates, in the user's language.

use contract::program::Language;
use jiff::civil::Date;

#[derive(Debug)]
pub(super) struct Texts {
    pub tag: &'static str,
    pub decimal_mark: char,
    thousands: char,
    percent: &'static str,
    months: [&'static str; 12],
    day_suffix: &'static str,
    pub title: &'static str,
    pub all_accounts: &'static str,
    pub compared_with: &'static str,
    pub sample: &'static str,
    pub empty: &'static str,
    pub before: &'static str,
    pub in_period: &'static str,
    pub summary: &'static str,
    pub written_by: fn(model: &str) -> String,
    pub over_time: &'static str,
    pub by_day: &'static str,
    pub by_week: &'static str,
    pub dashed: &'static str,
    pub grey: &'static str,
    pub activity: fn(figure: &str) -> String,
    pub best_posts: &'static str,
    pub no_text: &'static str,
    pub breakdowns: &'static str,
    pub audience: &'static str,
    pub share: &'static str,
    pub definitions: &'static str,
    pub dash: &'static str,
    pub totals: &'static str,
    pub figure: &'static str,
    pub days: &'static str,
    pub accounts: &'static str,
    pub post: &'static str,
    pub published: &'static str,
    pub date: &'static str,
    pub network: &'static str,
    pub account: &'static str,
    pub persona: &'static str,
    pub format: &'static str,
    pub label: &'static str,
    pub text: &'static str,
    pub link: &'static str,
    pub source: &'static str,
    pub dimensions: [(&'static str, &'static str); 9],
    pub no_summary: fn(reason: &str) -> String,
    pub unchecked_summary: &'static str,
    pub no_logo: &'static str,
    pub no_font: fn(characters: &str) -> String,
    pub too_many: fn(limit: &str) -> String,
}

pub(super) fn texts(language: Language) -> &'static Texts {
    match language {
        Language::English => &ENGLISH,
        Language::German => &GERMAN,
    }
}

impl Texts {
    pub fn count(&self, count: u64) -> String {
        let digits = count.to_string();
        let mut grouped = String::new();
        for (at, digit) in digits.chars().enumerate() {
            if at > 0 && (digits.len() - at).is_multiple_of(3) {
                grouped.push(self.thousands);
            }
            grouped.push(digit);
        }
        grouped
    }

    /// A dash for a figure that nobody reported.
    pub fn known(&self, count: Option<u64>) -> String {
        count.map_or_else(|| "–".to_owned(), |count| self.count(count))
    }

    pub fn signed(&self, change: i64) -> String {
        format!("{}{}", sign(change as f64), self.count(change.unsigned_abs()))
    }

    pub fn percent(&self, fraction: f64, decimals: usize) -> String {
        format!("{:.decimals$}{}", fraction * 100.0, self.percent).replace('.', &self.decimal_mark.to_string())
    }

    pub fn signed_percent(&self, fraction: f64) -> String {
        format!("{}{}", sign(fraction), self.percent(fraction.abs(), 1))
    }

    /// Without the year.
    pub fn day(&self, day: Date) -> String {
        let month = self.months.get(usize::from(day.month().unsigned_abs()) - 1).copied().unwrap_or_default();
        format!("{}{} {month}", day.day(), self.day_suffix)
    }

    pub fn full_day(&self, day: Date) -> String {
        format!("{} {}", self.day(day), day.year())
    }

    pub fn period(&self, from: Date, to: Date) -> String {
        let from = if from.year() == to.year() { self.day(from) } else { self.full_day(from) };
        format!("{from} – {}", self.full_day(to))
    }
}

fn sign(number: f64) -> &'static str {
    match number {
        number if number > 0.0 => "+",
        number if number < 0.0 => "−",
        _ => "±",
    }
}

static ENGLISH: Texts = Texts {
    tag: "en",
    decimal_mark: '.',
    thousands: ',',
    percent: "%",
    months: ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"],
    day_suffix: "",
    title: "Social media report",
    all_accounts: "All accounts",
    compared_with: "compared with",
    sample: "Sample data: these figures are invented",
    empty: "There are no figures for this period.",
    before: "before",
    in_period: "in this period",
    summary: "Summary",
    written_by: |model| format!("Written by the AI model {model}. Each number in it appears in this report."),
    over_time: "Over time",
    by_day: "By day",
    by_week: "By week",
    dashed: "dashed: the period before",
    grey: "grey: the period before",
    activity: |figure| format!("{figure} on posts of any age"),
    best_posts: "Best posts",
    no_text: "(no text)",
    breakdowns: "In detail",
    audience: "Audience",
    share: "Share",
    definitions: "Definitions",
    dash: "A dash means that the network doesn’t report the figure. It doesn’t mean zero.",
    totals: "Totals",
    figure: "Figure",
    days: "Days",
    accounts: "Accounts",
    post: "Post",
    published: "Published",
    date: "Date",
    network: "Network",
    account: "Account",
    persona: "Persona",
    format: "Format",
    label: "Label",
    text: "Text",
    link: "Link",
    source: "Source",
    dimensions: [
        ("country", "Country"),
        ("location", "Location"),
        ("age", "Age"),
        ("gender", "Gender"),
        ("industry", "Industry"),
        ("job_title", "Job title"),
        ("seniority", "Seniority"),
        ("company_size", "Company size"),
        ("company", "Company"),
    ],
    no_summary: |reason| format!("The report has no summary. {reason}"),
    unchecked_summary: "The model’s text didn’t pass the checks.",
    no_logo: "The logo isn’t on this computer or can’t be read, so the report has none.",
    no_font: |characters| format!("No font on this computer has these characters, so they show as boxes: {characters}"),
    too_many: |limit| format!("Only the newest {limit} posts are listed. Choose a shorter period for the others."),
};

static GERMAN: Texts = Texts {
    tag: "de",
    decimal_mark: ',',
    thousands: '.',
    percent: "\u{A0}%",
    months: ["Jan.", "Feb.", "März", "Apr.", "Mai", "Juni", "Juli", "Aug.", "Sept.", "Okt.", "Nov.", "Dez."],
    day_suffix: ".",
    title: "Social-Media-Bericht",
    all_accounts: "Alle Konten",
    compared_with: "verglichen mit",
    sample: "Beispieldaten: Diese Zahlen sind erfunden",
    empty: "Für diesen Zeitraum gibt es keine Zahlen.",
    before: "vorher",
    in_period: "in diesem Zeitraum",
    summary: "Zusammenfassung",
    written_by: |model| format!("Geschrieben vom KI-Modell {model}. Jede Zahl darin steht in diesem Bericht."),
    over_time: "Verlauf",
    by_day: "Pro Tag",
    by_week: "Pro Woche",
    dashed: "gestrichelt: der Zeitraum davor",
    grey: "grau: der Zeitraum davor",
    activity: |figure| format!("{figure} bei Beiträgen jeden Alters"),
    best_posts: "Beste Beiträge",
    no_text: "(ohne Text)",
    breakdowns: "Im Einzelnen",
    audience: "Zielgruppe",
    share: "Anteil",
    definitions: "Definitionen",
    dash: "Ein Strich bedeutet, dass das Netzwerk die Zahl nicht meldet. Er bedeutet nicht null.",
    totals: "Summen",
    figure: "Kennzahl",
    days: "Tage",
    accounts: "Konten",
    post: "Beitrag",
    published: "Veröffentlicht",
    date: "Datum",
    network: "Netzwerk",
    account: "Konto",
    persona: "Persona",
    format: "Format",
    label: "Label",
    text: "Text",
    link: "Link",
    source: "Quelle",
    dimensions: [
        ("country", "Land"),
        ("location", "Ort"),
        ("age", "Alter"),
        ("gender", "Geschlecht"),
        ("industry", "Branche"),
        ("job_title", "Position"),
        ("seniority", "Karrierestufe"),
        ("company_size", "Unternehmensgröße"),
        ("company", "Unternehmen"),
    ],
    no_summary: |reason| format!("Der Bericht hat keine Zusammenfassung. {reason}"),
    unchecked_summary: "Der Text des Modells hat die Prüfung nicht bestanden.",
    no_logo: "Das Logo ist nicht auf diesem Computer oder lässt sich nicht lesen. Der Bericht hat deshalb keines.",
    no_font: |characters| {
        format!("Keine Schrift auf diesem Computer hat diese Zeichen. Sie erscheinen als Kästchen: {characters}")
    },
    too_many: |limit| {
        format!(
            "Nur die neuesten {limit} Beiträge sind aufgeführt. Wählen Sie für die übrigen einen kürzeren Zeitraum."
        )
    },
};
