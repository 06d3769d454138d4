//! The sample's rules. Their runs take the real steps, so the log links to the posts and ideas that they made.

use domain::automation::{Automate, Condition, Effect, Item, Level, Operation, Outcome, Run, Step, Trigger, Why};
use domain::document::Write;
use domain::document::automation::Automation;
use domain::document::automation_level::AutomationLevel;
use domain::id::{DocumentId, PostId};
use domain::idea::IdeaText;
use domain::job::plus;
use domain::mutation::{PartKeys, When};
use domain::post::{Content, Draft};
use domain::schedule::Fold;
use domain::{Mutation, Reject};
use jiff::Timestamp;
use jiff::civil::Weekday;

use super::accounts::Channel;
use super::personas::Persona;
use super::photos::Photo;
use super::posts::{EVERGREEN, Post, State, shop};
use super::team::Person;
use super::{Both, Builder, DAY_S, fixed, pick};
use crate::HOUR_S;

pub(super) const SITE: Both = ["https://kestrellane.example", "https://falkenstieg.example"];
const TEMPLATE: Both = ["New on the blog: {title}\n\n{link}", "Neu im Blog: {title}\n\n{link}"];
const EXCLUDED: Both = ["terms", "AGB"];

/// The day of an article's post, its title and its path. The last one waits for the user.
#[rustfmt::skip]
const ARTICLES: [(i64, Both, Both); 4] = [
    (-19, ["Which grinder should you buy?", "Welche Mühle passt zu dir?"], ["grinders", "muehlen"]),
    (-9, ["How decaf is made", "So wird Kaffee entkoffeiniert"], ["decaf", "entkoffeiniert"]),
    (-5, ["Where your money goes", "Wohin dein Geld geht"], ["prices", "preise"]),
    (13, ["A visit to Guji", "Zu Besuch in Guji"], ["guji", "guji"]),
];

#[rustfmt::skip]
const CLASSIC: Post = shop(-80, &[Photo::PourOver], ["Sour or bitter?", "Sauer oder bitter?"], ["Sour coffee? Grind finer. Bitter? Go coarser. Change one thing at a time, and you’ll have it in three cups.", "Zu sauer? Feiner mahlen. Zu bitter? Gröber. Ändere immer nur eine Sache, dann passt es nach drei Tassen."]).label(EVERGREEN);

impl Builder {
    pub(super) fn add_automations(&mut self) -> Result<(), Reject> {
        let classic = self.add_post(&CLASSIC)?;
        let began = plus(self.now, -22 * DAY_S);
        self.act_as(Person::Founder);
        let level = AutomationLevel { persona: Some(Persona::Shop.id()), level: Level::Autopilot };
        let level = Write::edit(AutomationLevel::id_of(Persona::Shop.id()), &level, None);
        self.history.step(began, Mutation::WriteDocument(level))?;
        self.add_blog_rule(began)?;
        self.add_recycling_rule(classic)?;
        self.add_rule(3, &Automation { enabled: false, ..self.recipe("flag_complaints")? }, plus(self.now, -HOUR_S))?;
        self.add_trend_rule(plus(began, HOUR_S))
    }

    fn add_blog_rule(&mut self, began: Timestamp) -> Result<(), Reject> {
        let (site, template) = (self.text(SITE), self.text(TEMPLATE));
        let channels = &[Channel::X, Channel::LinkedIn];
        let mut rule = self.recipe("blog_to_social")?;
        rule.when = Trigger::Feed { url: format!("{site}/feed.xml"), own: true };
        rule.accounts = channels.iter().map(|channel| channel.id()).collect();
        rule.conditions = vec![Condition::WithoutWords { any: self.list(EXCLUDED) }];
        if let Some(first) = rule.steps.first_mut() {
            *first = Step::Draft { template: template.clone() };
        }
        let rule = self.add_rule(0, &rule, began)?;
        for (day, title, path) in ARTICLES {
            let (state, at) = match day {
                ..0 => (State::Approved, plus(self.now, (day - 2) * DAY_S)),
                _ => (State::WaitsForMe, plus(self.now, -4 * HOUR_S)),
            };
            let post = Post { channels, state, ..shop(day, &[], title, title) };
            let (title, link) = (self.text(title), format!("{site}/blog/{}", pick(self.language, path)));
            let base = Content::text(template.replace("{title}", &title).replace("{link}", &link).as_str());
            let run = self.start(rule, title, link, at)?;
            let draft = Draft { base, ..self.draft(&post) };
            self.make_post((rule, run), &post, Effect::Draft { draft, source: None, doubt: false }, at)?;
        }
        let (title, at) = (self.text(["Our updated terms", "Unsere neuen AGB"]), plus(self.now, -3 * DAY_S));
        let run = self.start(rule, title, format!("{site}/blog/{}", self.text(EXCLUDED)), at)?;
        let effect = Effect::End { outcome: Outcome::Skipped, why: Why::ExcludedWords, detail: String::new() };
        self.automate(rule, Operation::Advance { run, step: 0, effect }, at)
    }

    /// It was switched on shortly before its last weekly run.
    fn add_recycling_rule(&mut self, source: PostId) -> Result<(), Reject> {
        let tuesday = self.today.nth_weekday(-1, Weekday::Tuesday).map_err(|_| Reject::NotFound)?;
        let at = self.tz.to_timestamp(tuesday.at(9, 0, 0, 0)).map_err(|_| Reject::NotFound)?;
        let mut rule = self.recipe("evergreen_recycling")?;
        if let Some(Step::Recycle { label, .. }) = rule.steps.first_mut() {
            *label = self.text(EVERGREEN);
        }
        let name = rule.name.clone();
        let rule = self.add_rule(1, &rule, plus(at, -DAY_S))?;
        let (run, post) =
            (self.start(rule, name, String::new(), at)?, Post { day: 10, label: None, ..CLASSIC }.at(17, 0));
        let effect = Effect::Draft { draft: self.draft(&post), source: Some(source), doubt: false };
        self.make_post((rule, run), &post, effect, at)
    }

    fn add_trend_rule(&mut self, began: Timestamp) -> Result<(), Reject> {
        let rule = Automation { steps: vec![Step::SaveIdea], ..self.recipe("trend_to_idea")? };
        let (rule, at) = (self.add_rule(2, &rule, began)?, plus(self.now, -7 * HOUR_S));
        let title = self.text(super::trends::RISING);
        let note = self.text(["Rising among home brewers.", "Liegt bei Kaffeefans im Trend."]);
        let run = self.start(rule, title.clone(), String::new(), at)?;
        let effect = Effect::Idea { text: IdeaText { title, note, link: String::new(), tags: Vec::new() } };
        self.automate(rule, Operation::Advance { run, step: 0, effect }, at)
    }

    fn recipe(&self, key: &str) -> Result<Automation, Reject> {
        let recipes = automation::recipes::in_language(self.language, &self.zone, false);
        let recipe = recipes.into_iter().find(|recipe| recipe.key == key).ok_or(Reject::NotFound)?;
        Ok(Automation { enabled: true, persona: Some(Persona::Shop.id()), ..recipe.rule })
    }

    fn add_rule(&mut self, number: u8, rule: &Automation, at: Timestamp) -> Result<DocumentId, Reject> {
        let id = DocumentId::new(fixed(b'B', number));
        self.act_as(Person::Founder);
        self.history.step(at, Mutation::WriteDocument(Write::add(id, rule)))?;
        if rule.schedules() {
            self.automate(id, Operation::SignOff { version: rule.version(), model_words: false }, at)?;
        }
        Ok(id)
    }

    fn start(&mut self, rule: DocumentId, title: String, link: String, at: Timestamp) -> Result<DocumentId, Reject> {
        let key = format!("sample:{}", at.as_second());
        let run = Run::id_of(rule, &key);
        let item = Item { keys: vec![key], title, link, at, ..Item::default() };
        self.automate(rule, Operation::Start { generation: 1, item }, at)?;
        Ok(run)
    }

    /// The two steps of a run that drafts and schedules. Its post then needs approval like any other.
    fn make_post(
        &mut self,
        (rule, run): (DocumentId, DocumentId),
        post: &Post,
        draft: Effect,
        at: Timestamp,
    ) -> Result<(), Reject> {
        self.automate(rule, Operation::Advance { run, step: 0, effect: draft }, at)?;
        let when = When { local: self.time_of(post)?.0, zone: self.zone.clone(), fold: Fold::First };
        let keys = PartKeys { micros: u64::try_from(at.as_microsecond()).unwrap_or(0), clock_id: 0 };
        self.automate(rule, Operation::Advance { run, step: 1, effect: Effect::Schedule { when, keys } }, at)?;
        self.approve_and_publish(PostId::automated(run, 0, false), post, plus(at, HOUR_S))
    }

    fn automate(&mut self, rule: DocumentId, operation: Operation, at: Timestamp) -> Result<(), Reject> {
        self.act_as(Person::Founder);
        self.history.step(at, Mutation::Automate(Box::new(Automate { rule, operation })))
    }
}
