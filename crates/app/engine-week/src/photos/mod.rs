//! Posts from phone photos: they are added or found in a watched folder, grouped by time, and drafted from one line a group.

mod add;
mod commit;
mod place;
mod scan;
mod taken;
mod watch;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use assistant::shortened;
use contract::ApiError;
use contract::assistant::{SuggestText, Task};
use contract::library::EditMedia;
use contract::models::ModelFault;
use contract::photo_groups::{
    DescribePhotos, DiscardPhotoGroup, ListPhotoGroups, MovePhoto, PhotoGroupChanged, PhotoGroupView, PhotoPlace,
    SuggestPhotoLine,
};
use domain::document::photo_group::PhotoGroup;
use domain::document::planned_draft::Format;
use domain::document::{Typed, field};
use domain::id::{DocumentId, MediaId};
use domain::media::{Media, MediaText};
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_assistant::ai::bad_request;
use engine_assistant::ai::suggest::suggest;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;
use engine_media::library::notes::described;

pub use self::add::{add_one, add_ungrouped, receiver};
pub use self::watch::watch;
use crate::photo_groups::{self, files_of};
use crate::planner::{OwnWords, draft_own_words, used_photos};

/// A group that a command changes.
struct Open {
    /// For the group's persona.
    call: Call,
    group: PhotoGroup,
    view: PhotoGroupView,
    files: Vec<Media>,
    /// Oldest first.
    undo: Vec<u64>,
}

impl Open {
    #[boxed::boxed]
    async fn load(call: &Call, id: DocumentId) -> Result<Self, ApiError> {
        let group = call.engine.document::<PhotoGroup>(id).await?.ok_or(Reject::NotFound)?.text;
        let call = call.for_persona(group.persona).await?;
        let files = described(&call.engine, group.persona, files_of(&call.engine, &group).await?).await?;
        let mut view = photo_groups::view(id, &group, &files).ok_or(Reject::NotFound)?;
        if group.line.is_empty() {
            view = unused_part(&view, &used_photos(&call).await?).unwrap_or(view);
        }
        Ok(Self { call, group, view, files, undo: Vec::new() })
    }

    /// The kept photos, or the best one if all are set aside.
    fn usable(&self) -> Vec<MediaId> {
        match self.view.aside.first() {
            Some((best, _)) if self.view.photos.is_empty() => vec![*best],
            _ => self.view.photos.clone(),
        }
    }

    fn line_task(&self) -> SuggestText {
        let media = self.usable().first().copied();
        SuggestText { task: Task::AltText, persona: self.group.persona, media, ..SuggestText::default() }
    }

    /// Keeps the alt texts that exist.
    async fn add_alt(&mut self, photos: &[MediaId], alt: &str) -> Result<(), ApiError> {
        for file in &self.files {
            if photos.contains(&file.id) && file.alt.is_empty() {
                let text = MediaText { alt: alt.to_owned(), ..file.text() };
                self.undo
                    .extend(self.call.run(EditMedia { media: file.id, text, base: Some(file.text()) }).await?.undo);
            }
        }
        Ok(())
    }

    async fn save(&mut self, group: &PhotoGroup) -> Result<(), ApiError> {
        if *group != self.group {
            self.undo.extend(self.call.engine.save_document(Some(self.view.group), group, Some(&self.group)).await?.1);
        }
        Ok(())
    }

    fn reply(self) -> PhotoGroupChanged {
        let mut reply = PhotoGroupChanged::default();
        reply.undo.extend(self.undo.into_iter().rev());
        reply
    }
}

/// The group without the `used` photos. `None` if that leaves nothing to post, or only photos that were set aside for them.
fn unused_part(view: &PhotoGroupView, used: &BTreeSet<MediaId>) -> Option<PhotoGroupView> {
    let mut part = view.clone();
    part.photos.retain(|photo| !used.contains(photo));
    part.aside.retain(|(photo, _)| !used.contains(photo));
    let is_used_up = part.photos.is_empty() && (!view.photos.is_empty() || part.aside.is_empty());
    (!is_used_up).then_some(part)
}

#[handler]
async fn list_photo_groups(call: &Call, command: ListPhotoGroups) -> Result<Vec<PhotoGroupView>, ApiError> {
    let call = &call.for_persona(command.persona.or(call.persona())).await?;
    let mut all = call.documents::<PhotoGroup>().await?;
    // a member who had only the later photos of a colleague's group made a second one, which has nothing of its own
    all.sort_by_key(|group| (group.text.line.is_empty(), Reverse(group.text.shots.len())));
    let mut seen = BTreeSet::new();
    all.retain(|Typed { text: group, .. }| {
        let seen_before = seen.len();
        seen.extend(group.shots.iter().map(|shot| (group.persona, shot.file)));
        (command.described || group.line.is_empty()) && seen.len() > seen_before
    });
    let without_line = BTreeSet::from_iter(all.iter().filter(|group| group.text.line.is_empty()).map(|group| group.id));
    let used = if without_line.is_empty() { BTreeSet::new() } else { used_photos(call).await? };
    let listed = |view: PhotoGroupView| {
        let waiting = without_line.contains(&view.group).then(|| unused_part(&view, &used)).flatten();
        if command.described { (waiting.is_none() && !view.aside.is_empty()).then_some(view) } else { waiting }
    };
    let mut views = Vec::from_iter(photo_groups::views(&call.engine, &all).await?.into_iter().filter_map(listed));
    views.sort_by_key(|view| Reverse(view.taken));
    Ok(views)
}

#[handler]
async fn move_photo(call: &Call, command: MovePhoto) -> Result<PhotoGroupChanged, ApiError> {
    let (mut open, photo) = (Open::load(call, command.group).await?, command.photo);
    let mut group = open.group.clone();
    let shot = group.shots.iter().find(|shot| shot.file == photo).cloned().ok_or(Reject::NotFound)?;
    group.kept.retain(|other| *other != photo);
    group.aside.retain(|other| *other != photo);
    match command.to {
        PhotoPlace::Aside => group.aside.push(photo),
        PhotoPlace::NewGroup if open.files.len() > 1 => {
            group.shots.retain(|shot| shot.file != photo);
            let mut own = PhotoGroup::default();
            (own.persona, own.shots, own.kept) = (group.persona, vec![shot], vec![photo]);
            open.undo.extend(call.engine.save_document(None, &own, None).await?.1);
        }
        PhotoPlace::Kept | PhotoPlace::NewGroup => group.kept.insert(0, photo),
    }
    open.save(&group).await?;
    Ok(open.reply())
}

/// The group is saved last, so a call that was interrupted can be repeated.
#[handler]
async fn describe_photos(call: &Call, command: DescribePhotos) -> Result<PhotoGroupChanged, ApiError> {
    let line = field::required("line", &command.line, PhotoGroup::LINE_MAX).map_err(|error| Reject::Field { error })?;
    let (mut open, texts) = (Open::load(call, command.group).await?, call.engine.texts());
    let mut group = open.group.clone();
    if !group.line.is_empty() && group.line != line {
        return Err(bad_request(texts.photos.described()));
    }
    let (text, photos) = (as_sentence(&line), open.usable());
    open.add_alt(&photos, &text).await?;
    let words = OwnWords {
        text,
        photos,
        reason: texts.photos.reason().to_owned(),
        format: Some(Format::BehindTheScenes),
        model: if line.contains(&group.suggestion) { group.model.clone() } else { String::new() },
        ..OwnWords::default()
    };
    let drafts = draft_own_words(&open.call, open.view.persona, vec![words]).await?;
    open.undo.extend(drafts.undo.into_iter().rev());
    group.line = line;
    open.save(&group).await?;
    let mut reply = open.reply();
    reply.post = drafts.posts.first().copied();
    Ok(reply)
}

/// Adds a capital and a full stop, but not to a name like iPhone, a link, a hashtag or a script that has no capitals.
fn as_sentence(line: &str) -> String {
    let is_word = |word: &str| word.chars().all(|c| c.is_alphanumeric() || "'’-,".contains(c));
    let first = line.split_whitespace().next().unwrap_or_default();
    let last = line.split_whitespace().next_back().unwrap_or_default();
    let capitals = usize::from(is_word(first) && !first.contains(char::is_uppercase));
    let start = line.chars().take(capitals).flat_map(char::to_uppercase);
    let is_open = is_word(last) && last.ends_with(|c: char| c.is_lowercase() || c.is_uppercase() || c.is_ascii_digit());
    start.chain(line.chars().skip(capitals)).chain(is_open.then_some('.')).collect()
}

/// What `suggest_photo_line` asks for.
pub async fn line_task(call: &Call, group: DocumentId) -> Result<SuggestText, ApiError> {
    Ok(Open::load(call, group).await?.line_task())
}

#[handler]
async fn suggest_photo_line(call: &Call, command: SuggestPhotoLine) -> Result<String, ApiError> {
    let mut open = Open::load(call, command.group).await?;
    let request = SuggestText { job: command.job, answer: command.answer, ..open.line_task() };
    let media = request.media;
    let mut group = open.group.clone();
    let answer = suggest(&call.engine, request).await?;
    let passed = answer.suggestions.iter().find(|suggestion| suggestion.ok).ok_or(ModelFault::FailedChecks)?;
    group.suggestion = shortened(&passed.text, PhotoGroup::LINE_MAX);
    group.model = shortened(&answer.model, Draft::MODEL_MAX);
    open.add_alt(media.as_slice(), &group.suggestion).await?;
    open.save(&group).await?;
    Ok(group.suggestion)
}

#[handler]
async fn discard_photo_group(call: &Call, command: DiscardPhotoGroup) -> Result<PhotoGroupChanged, ApiError> {
    let (mut open, engine) = (Open::load(call, command.group).await?, &call.engine);
    let uses = engine.store.media_uses().await.map_err(storage)?;
    // another persona may have added the same file
    let own = open.files.iter().filter(|file| file.owners.personas == [open.view.persona]);
    let media: Vec<MediaId> = own.map(|file| file.id).filter(|id| !uses.contains_key(id)).collect();
    open.undo.extend(engine.delete_document::<PhotoGroup>(command.group).await?.undo);
    if !media.is_empty() {
        open.undo.extend(engine.mutate(Mutation::DeleteMedia { media }).await?.undo());
    }
    Ok(open.reply())
}
