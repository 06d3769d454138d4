pub mod bands;
pub mod calendar;
pub mod caption;
pub mod changes;
pub mod items;
pub mod period;
pub mod settings;

use contract::week_plan::TopicKind;

use crate::components::Icon;
use crate::i18n::WeekPlanTexts;
use crate::keys::Shortcut;
use crate::screen::{Entry, Place};
use crate::screens::Route;
use crate::screens::looks::{ANOTHER_DESIGN, CHANGE_PHOTO, EDIT_WORDS, NEXT_SLIDE, PREVIOUS_SLIDE, STORY};

pub const PLAN_WEEK: Shortcut = Shortcut::new(Route::Ideas, "p", |t| t.assistant.plan_week());

pub const NEXT: Shortcut = Shortcut::new(Route::WeekPlan, "j", |t| t.week_plan.next()).step();
pub const PREVIOUS: Shortcut = Shortcut::new(Route::WeekPlan, "k", |t| t.week_plan.previous()).step();
pub const RIGHT: Shortcut = Shortcut::new(Route::WeekPlan, "ArrowRight", |t| t.week_plan.to_right()).step();
pub const LEFT: Shortcut = Shortcut::new(Route::WeekPlan, "ArrowLeft", |t| t.week_plan.to_left()).step();
pub const DOWN: Shortcut = Shortcut::new(Route::WeekPlan, "ArrowDown", |t| t.week_plan.below()).step();
pub const UP: Shortcut = Shortcut::new(Route::WeekPlan, "ArrowUp", |t| t.week_plan.above()).step();
pub const KEEP: Shortcut = Shortcut::new(Route::WeekPlan, "a", |t| t.week_plan.keep());
pub const EDIT: Shortcut = Shortcut::new(Route::WeekPlan, "e", |t| t.week_plan.edit());
pub const OPEN: Shortcut = Shortcut::new(Route::WeekPlan, "Enter", |t| t.ideas.open_post()).step();
pub const ASK: Shortcut = Shortcut::new(Route::WeekPlan, "r", |t| t.post_changes.ask());
pub const DISCARD: Shortcut = Shortcut::new(Route::WeekPlan, "Delete", |t| t.week_plan.discard());
pub const CHAT: Shortcut = Shortcut::new(Route::WeekPlan, "p", |t| t.week_plan.chat_title());
pub const TELL: Shortcut = Shortcut::new(Route::WeekPlan, "m", |t| t.owner_notes.title());
pub const PIECE: Shortcut = Shortcut::new(Route::WeekPlan, "l", |t| t.week_plan.piece_title());
pub const STOP: Shortcut = Shortcut::new(Route::WeekPlan, "Escape", |t| t.week_plan.stop());
pub const SCHEDULE_ALL: Shortcut = Shortcut::new(Route::WeekPlan, "Enter", |t| t.week_plan.schedule_all()).with_main();

pub const ENTRY: Entry = Entry::page(Place::Behind(Route::Calendar), |t| t.week_plan.title(), |t| t.week_plan.go_to())
    .with_shortcuts(&[
        SCHEDULE_ALL,
        KEEP,
        EDIT,
        ASK,
        STORY,
        ANOTHER_DESIGN,
        CHANGE_PHOTO,
        EDIT_WORDS,
        NEXT_SLIDE,
        PREVIOUS_SLIDE,
        DISCARD,
        CHAT,
        TELL,
        PIECE,
        STOP,
        OPEN,
        NEXT,
        PREVIOUS,
        RIGHT,
        LEFT,
        DOWN,
        UP,
    ]);

impl WeekPlanTexts {
    pub fn source(&self, kind: TopicKind) -> (Icon, &'static str) {
        match kind {
            TopicKind::Fact => (Icon::Table, self.kind_fact()),
            TopicKind::Audience => (Icon::Target, self.kind_audience()),
            TopicKind::Idea => (Icon::Idea, self.kind_idea()),
            TopicKind::Campaign => (Icon::Tag, self.kind_campaign()),
            TopicKind::Article => (Icon::Link, self.kind_article()),
            TopicKind::Trend => (Icon::Rising, self.kind_trend()),
            TopicKind::TopPost => (Icon::Heart, self.kind_top_post()),
        }
    }
}
