//! The prompt. It needs no explanation around it, because people paste it into any chat.

use domain::account::Account;
use domain::assist::Problem;
use domain::document::plan_memory::Lesson;
use domain::document::planned_draft::{PictureKind, Topic, TopicKind};
use domain::text::link;
use facts::page_state::PageState;
use jiff::civil::DateTime;

use super::formats::FORMATS;
use super::material::length;
use super::wording::{self, FIELDS, PHOTO_LISTS, PHOTO_RULE};
use super::{Photo, Source, Week, edits};
use crate::by_rules::shortened;
use crate::post::versions::Custom;
use crate::prompt::{fenced, language_name, with_voice};
use crate::words::visible;

/// Shows that a pasted text is the brief.
pub(super) const HEADING: &str = "# Brief for a week of social media posts";
/// Characters of the whole brief, which is reportedly all that some chats take. The material gets what the rest leaves.
const BUDGET: usize = 30_000;
/// One long piece is worth reading to its end.
const PIECE_BUDGET: usize = 54_000;
/// Characters up to which the voice's examples are added.
const VOICE_SHARE: usize = BUDGET / 8;
const EDITS_SHARE: usize = BUDGET / 10;
/// Of the recent topics, and again of the recent posts.
const RECENT_SHARE: usize = BUDGET / 20;
/// Of all photos' descriptions, and again of the texts beside them.
const CAPTIONS_SHARE: usize = BUDGET / 10;
const CAPTION_MAX: usize = 160;

fn slot(local: DateTime) -> String {
    local.strftime("%Y-%m-%d %H:%M").to_string()
}

fn wish(lesson: &Lesson) -> String {
    let kind = |kind: &TopicKind| kind.wire().replace('_', " ");
    match lesson {
        Lesson::MoreOf { kind: wanted } => format!("More posts from a source of the kind \"{}\".", kind(wanted)),
        Lesson::LessOf { kind: unwanted } => format!("Fewer posts from a source of the kind \"{}\".", kind(unwanted)),
        Lesson::Shorter { characters } | Lesson::Longer { characters } => {
            format!("About {characters} characters a post.")
        }
        Lesson::Emoji { wanted } => if *wanted { "Use emoji." } else { "No emoji." }.to_owned(),
        Lesson::Hashtags { wanted } => if *wanted { "Use hashtags." } else { "No hashtags." }.to_owned(),
        Lesson::AvoidWord { word } => format!("Avoid the word \"{word}\"."),
        Lesson::AvoidPicture { kind: PictureKind::Photo } => "Cards rather than photos.".to_owned(),
        Lesson::AvoidPicture { kind: PictureKind::Card } => "Photos rather than cards.".to_owned(),
    }
}

fn list(lines: impl Iterator<Item = String>) -> String {
    lines.map(|line| format!("- {line}")).collect::<Vec<_>>().join("\n")
}

/// The first lines that fit into `room` characters of a list.
fn first_lines(lines: impl Iterator<Item = String>, mut room: usize) -> impl Iterator<Item = String> {
    lines.map_while(move |line| {
        room = room.checked_sub(length(&line) + "- \n".len())?;
        Some(line)
    })
}

fn networks<'a>(accounts: impl Iterator<Item = &'a Account>) -> String {
    let mut names: Vec<&str> = accounts.map(|account| account.network.name()).collect();
    names.sort_unstable();
    names.dedup();
    names.join(", ")
}

fn section(heading: &str, text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("\n\n## {heading}\n\n{text}") }
}

impl Week {
    /// The whole prompt. The task comes first and the material last, so a paste whose end is cut off still works.
    pub fn brief(&self) -> String {
        let language = self.persona.language.map_or_else(|| "the language of the material".to_owned(), language_name);
        let sections = [
            ("A good post", wording::good_post(&self.without_links())),
            ("Rules", self.rules()),
            ("Formats", FORMATS.to_owned()),
            ("Your answer", self.answer_shape()),
            ("Slots", self.slot_list()),
            ("The business", visible(&with_voice(format!("Today is {}.", self.today), &self.persona, VOICE_SHARE))),
            ("What the owner prefers", self.wishes()),
            ("How the owner edits", edits::section(&self.edits, EDITS_SHARE)),
            ("Posted or planned lately, so don't repeat it", self.recent()),
            ("Photos", self.photo_list()),
        ];
        let body: String = sections.iter().map(|(heading, text)| section(heading, text)).collect();
        let start = format!("{HEADING}\n\n{}{body}\n\n## Material\n\n", wording::task(&language));
        let end = section("Now write", &wording::task_again(&language)) + "\n";
        let budget = if self.is_piece { PIECE_BUDGET } else { BUDGET };
        let material = self.material(budget.saturating_sub(length(&start) + length(&end)));
        [start, material, end].concat()
    }

    /// Where readers can't follow a link, and the website's name for them. Empty if all can.
    fn without_links(&self) -> String {
        let networks = networks(self.accounts.iter().filter(|account| !Custom::of(account.network).links));
        if networks.is_empty() {
            return networks;
        }
        let is_memorable = |site: &link::Link<'_>| site.host.ends_with(char::is_alphabetic) && site.tail.len() <= 1;
        let site = link::find(&self.site).into_iter().find(is_memorable).map(|site| site.host);
        wording::without_links(&networks, site.map(|host| host.trim_start_matches("www.")))
    }

    fn slot_list(&self) -> String {
        list(self.slots.iter().map(|one| {
            let about = one.source.map(|at| format!(", about S{}", at + 1)).unwrap_or_default();
            let photos =
                if one.has_photos { "; it has its photos, so give no photo, card, slides or poll" } else { "" };
            format!("{} ({}{about}{photos})", slot(one.local), one.local.strftime("%A"))
        }))
    }

    /// What the slots are about, where that is settled.
    fn set_topics(&self) -> impl Iterator<Item = &Topic> {
        self.slots.iter().filter_map(|slot| Some(&self.sources.get(slot.source?)?.topic))
    }

    fn rules(&self) -> String {
        let has_state = |source: &Source| PageState::of(&source.topic.source.text) != PageState::default();
        let rules = [
            Some(wording::RULES),
            self.sources.iter().any(has_state).then_some(wording::STATE_RULE),
            (!self.posted.is_empty()).then_some(wording::REPEAT_RULE),
            (!self.is_piece && self.set_topics().any(Topic::is_own)).then_some(wording::OWN_RULE),
            self.is_piece.then_some(wording::PIECE_RULE),
        ];
        rules.into_iter().flatten().collect::<Vec<_>>().join("\n")
    }

    fn photo_list(&self) -> String {
        let most = CAPTION_MAX.min(CAPTIONS_SHARE / self.photos.len().max(1));
        let described = |photo: &Photo| {
            let page = self.sources.iter().position(|one| !photo.page.is_empty() && one.topic.url == photo.page);
            let details = [
                page.map(|at| format!("on S{}", at + 1)),
                photo.page.is_empty().then(|| "the owner's own".to_owned()),
                Some(format!("description: {}", shortened(&photo.alt, most))).filter(|_| !photo.alt.trim().is_empty()),
                Some(format!("beside it: {}", shortened(&photo.context, most))).filter(|_| !photo.context.is_empty()),
            ];
            format!("{}: {}", photo.number, details.into_iter().flatten().collect::<Vec<_>>().join("; "))
        };
        match self.photos.is_empty() {
            true => String::new(),
            false => format!("{}\n{PHOTO_RULE}", fenced("By number", &list(self.photos.iter().map(described)))),
        }
    }

    fn recent(&self) -> String {
        let topics = self.used.iter().rev().map(|topic| {
            let title = shortened(&topic.source.title, 80);
            match self.posted.iter().rfind(|(_, posted)| posted == topic) {
                Some((day, _)) => format!("{day}: {title}"),
                None => title,
            }
        });
        let posts = self.published.iter().map(|post| shortened(post, 140));
        let lines = list(first_lines(topics, RECENT_SHARE).chain(first_lines(posts, RECENT_SHARE)));
        if lines.is_empty() { lines } else { fenced("Topics and posts", &lines) }
    }

    fn wishes(&self) -> String {
        let formats = self.formats.iter().map(|(format, kept, discarded)| {
            format!("Of the `{}` posts, the owner kept {kept} and discarded {discarded}.", format.wire())
        });
        list(self.lessons.iter().map(wish).chain(formats))
    }

    fn answer_shape(&self) -> String {
        let (usual, short) = self.lengths();
        let networks = networks(self.accounts.iter());
        let networks = if networks.is_empty() { networks } else { format!(" It goes to {networks}.") };
        let short = short.map(|(limit, networks)| {
            format!("\n      \"short\": \"only if `text` has more than {limit} characters: the same post in at most {limit}, for {networks}\",")
        });
        let uses_hashtags = self.accounts.iter().any(|account| self.hashtags_for(account) > 0);
        let hashtags = if uses_hashtags { "\n      \"hashtags\": [\"up to four\"]," } else { "" };
        let photo = (!self.photos.is_empty())
            .then_some("\n      \"photo\": 1234,\n      \"alt\": \"what the photo shows, only if you can see it\",");
        let photo_lists = if self.photos.is_empty() { "" } else { PHOTO_LISTS };
        let slide_photo = if self.photos.is_empty() { "" } else { ", \"photo\": 2345" };
        format!(
            r#"Answer with one JSON object in a code block, in this shape. Copy `plan` as it is.

```json
{{
  "plan": "{code}",
  "writer": "your model's name",
  "business": "its name as the material gives it, which may differ from the one below",{photo_lists}
  "posts": [
    {{
      "slot": "YYYY-MM-DD HH:MM",
      "format": "one of the formats",
      "title": "a few words that name its topic",
      "source": "S1",
      "support": ["exact words of the source", "more of its words"],
      "text": "The post, in at most {usual} characters and without hashtags.{networks}",{short}{hashtags}{photo}
      "shot": "…",
      "card": {{ "headline": "…", "stress": "…" }},
      "slides": [{{ "headline": "…", "text": "…"{slide_photo} }}],
      "poll": ["…", "…"]
    }}
  ]
}}
```

{FIELDS}"#,
            code = self.code,
            short = short.unwrap_or_default(),
            photo = photo.unwrap_or_default(),
        )
    }
}

/// Asks the writer for the posts that are `missing`, and for those that failed a check. `None` if there are neither.
pub fn follow_up(code: &str, missing: &[DateTime], failed: &[(DateTime, Vec<Problem>)]) -> Option<String> {
    let missing = missing.iter().map(|local| format!("{}: this post is missing.", slot(*local)));
    let failed = failed.iter().map(|(local, problems)| {
        let problems: Vec<String> = problems.iter().map(ToString::to_string).collect();
        format!("{}: {}", slot(*local), problems.join(" "))
    });
    let lines = list(missing.chain(failed));
    (!lines.is_empty()).then(|| {
        format!(
            "Software has checked your plan against the material. Please write these posts, and only these:\n\n{lines}\n\n\
             A post counts as inventing whatever isn't in its `support`, isn't copied exactly, or is over by its day. Quote the \
             source's words for it, or leave it out. A post that is too close to another needs a new topic. Answer in the same JSON shape, with \"plan\": \"{code}\"."
        )
    })
}
