//! Taking changes back and doing them again. What can be is read from the log of mutations, so it survives a restart.

mod edits;

use std::collections::{BTreeMap, BTreeSet};

use contract::changes::{Change, ChangeKind, Changes, ListChanges, Undo};
use contract::{ApiError, Code};
use domain::document::{Type, Verb};
use domain::mutation::PostsChange;
use domain::post::{Draft, Post};
use domain::series::Ahead;
use domain::{Key, Mutation, Record};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, History, Note};
use engine_core::errors::{internal, storage};
use engine_inbox::undo::{undo_in_inbox, with_inbox_changes};
use engine_media::brand_color;
use jiff::{SignedDuration, Timestamp};
use store::LoggedChange;

use crate::posts::versions::{ENTRIES_MAX, TEXTS, draft_before, draft_of};

/// How long a change can be taken back.
const UNDO: SignedDuration = SignedDuration::from_hours(1);
/// The credential of a removed account is forgotten soon.
const UNDO_REMOVAL: SignedDuration = SignedDuration::from_secs(10);
/// A person who reads the offer at its last moment is still served.
const TOLERANCE: SignedDuration = SignedDuration::from_secs(5);
/// Older ones are not listed.
const LISTED_MAX: usize = 100;

#[handler]
async fn list_changes(call: &Call, _: ListChanges) -> Result<Changes, ApiError> {
    let Stacks { undo, redo } = stacks(&call.engine).await?;
    let mut subjects = BTreeMap::new();
    let changes =
        Changes { undo: shown(call, undo, &mut subjects).await, redo: shown(call, redo, &mut subjects).await };
    with_inbox_changes(&call.engine, changes).await
}

#[handler]
async fn undo(call: &Call, command: Undo) -> Result<(), ApiError> {
    let stacks = stacks(&call.engine).await?;
    if !stacks.hold(command.undo) {
        return if Box::pin(undo_in_inbox(&call.engine, command.undo)).await? { Ok(()) } else { Err(too_late()) };
    }
    let mut undone = Vec::new();
    for step in stacks.steps(command.undo) {
        if !undone.contains(&step) {
            undone.extend(Box::pin(undo_step(call, &stacks, step)).await?);
        }
    }
    Ok(())
}

/// For each record that a change of several steps has written: the number that undoes the newest such change. A change that
/// edited several posts is left out.
///
/// # Errors
/// The log can't be read.
pub async fn grouped_undos(engine: &Engine) -> Result<BTreeMap<Key, u64>, ApiError> {
    let stack = stacks(engine).await?.undo;
    let mut newest = BTreeMap::from_iter(stack.iter().filter_map(|known| Some((known.group?, known.change.undo))));
    newest.retain(|group, _| {
        let edits =
            stack.iter().filter(|known| known.group == Some(*group) && known.change.kind == ChangeKind::EditPost);
        BTreeSet::from_iter(edits.map(|known| known.about)).len() <= 1
    });
    let groups = BTreeMap::from_iter(stack.iter().filter_map(|known| known.about.zip(known.group)));
    Ok(groups.into_iter().filter_map(|(record, group)| Some((record, *newest.get(&group)?))).collect())
}

/// Returns the other edits that it undid, because they were confirmed together.
async fn undo_step(call: &Call, stacks: &Stacks, step: u64) -> Result<Vec<u64>, ApiError> {
    // the last batch of an import comes last, so an undo that is interrupted can be repeated
    let known = stacks.undo.iter().find(|known| known.change.undo == step);
    let renaming = stacks.redo.iter().find(|known| known.change.undo == step && known.is_of_persona());
    for batch in known.or(renaming).map(|known| known.earlier.clone()).unwrap_or_default() {
        undo_entry(call, batch).await?;
    }
    let stack = if known.is_some() { &stacks.undo } else { &stacks.redo };
    let others = Box::pin(edits::confirmed_with(&call.engine, stack, step)).await?;
    for entry in std::iter::once(step).chain(others.iter().copied()) {
        undo_entry(call, entry).await?;
    }
    Ok(others)
}

fn too_late() -> ApiError {
    ApiError::new(Code::NothingToUndo, "This can no longer be undone.")
}

async fn undo_entry(call: &Call, seq: u64) -> Result<(), ApiError> {
    let engine = &call.engine;
    let entry = engine.store.log_entry(seq).await.map_err(storage)?.ok_or_else(too_late)?;
    let inverse = entry.inverse.clone().ok_or_else(too_late)?;
    let mut inverse: Mutation = serde_json::from_value(inverse).map_err(|error| internal(&error))?;
    match &mut inverse {
        // a burst of keystrokes is one entry, whose inverse was written at its first key
        Mutation::EditDraft { post, read, since, .. } => {
            if let Record::Post(current) = engine.record(Key::Post(*post)).await? {
                *read = current.version;
            }
            // and that key led to another text than the last one
            if let (Some(since), Some(last)) = (since, draft_of(&entry)) {
                since.base = last;
            }
        }
        Mutation::RestoreVersion { post, read, .. } => {
            if let Record::Post(current) = engine.record(Key::Post(*post)).await? {
                *read = current.version;
            }
        }
        // scheduling signs off: only what was signed off at that time
        Mutation::SchedulePost { post, read, seen, .. } => {
            if let Record::Post(current) = engine.record(Key::Post(*post)).await?
                && draft_at(call, &current, entry.seq).await?.as_ref() == Some(&current.draft)
            {
                *read = current.version;
                *seen = Some(current.seen());
            }
        }
        _ => {}
    }
    let note = Note { history: History::Follows(entry.seq), ..Note::default() };
    let keys = engine.fresh_keys(Ahead::PLACES_MAX.max(PostsChange::POSTS_MAX))?;
    let written = match &inverse {
        Mutation::WriteDocument(write) => Some((write.document, brand_color::stored(engine, write.document).await?)),
        _ => None,
    };
    engine.mutate_noting(inverse.clone().with_keys(keys), note).await?;
    if entry.was_signed() {
        Box::pin(edits::sign_off_again(engine, &inverse)).await?;
    }
    if let Some((document, color)) = written {
        brand_color::follow(engine, document, color).await?;
    }
    Ok(())
}

async fn stacks(engine: &Engine) -> Result<Stacks, ApiError> {
    let now = engine.now();
    let since = now.checked_sub(UNDO + TOLERANCE).unwrap_or(Timestamp::MIN);
    let log = engine.store.changes_of(engine.person, since).await.map_err(storage)?;
    Ok(Stacks::of(log, now))
}

/// What a post said when this entry of the log was written; `None` if the log does not know.
async fn draft_at(call: &Call, post: &Post, entry: u64) -> Result<Option<Draft>, ApiError> {
    let texts = call.engine.store.mutations_of_post(post.id, &TEXTS, ENTRIES_MAX).await;
    let texts = texts.map_err(storage)?;
    Ok(match (texts.iter().rev().find(|text| text.seq <= entry), texts.first()) {
        (Some(text), _) => draft_of(text),
        // in an organisation others may have written it, which no log of this computer tells
        _ if call.engine.team.is_some() => None,
        // it came as a whole, from a table, an idea or a series, and was changed later
        (None, Some(_)) => draft_before(&texts),
        (None, None) => Some(post.draft.clone()),
    })
}

/// The newest first, with the names of what they are about.
async fn shown(call: &Call, changes: Vec<Known>, subjects: &mut BTreeMap<Key, String>) -> Vec<Change> {
    let mut shown = Vec::new();
    for Known { mut change, about, .. } in without_steps(changes).into_iter().take(LISTED_MAX) {
        if let Some(key) = about {
            if let std::collections::btree_map::Entry::Vacant(unknown) = subjects.entry(key) {
                unknown.insert(call.subject(key).await);
            }
            change.subject = subjects.get(&key).cloned().unwrap_or_default();
        }
        shown.push(change);
    }
    shown
}

/// The newest first. A group is listed once, with its newest number, and named after the step that says most.
fn without_steps(stack: Vec<Known>) -> Vec<Known> {
    let weight = |known: &Known| match known.change.kind {
        _ if known.is_of_fact => 3,
        ChangeKind::EditPost => 2,
        ChangeKind::AskForChange => 1,
        _ => 0,
    };
    let mut listed = Vec::<Known>::new();
    for known in stack.into_iter().rev() {
        match known.group.and_then(|group| listed.iter_mut().find(|newer| newer.group == Some(group))) {
            Some(newer) if weight(&known) > weight(newer) => {
                newer.change.kind = known.change.kind;
                newer.about = known.about;
            }
            Some(_) => {}
            None => listed.push(known),
        }
    }
    listed
}

/// A change, and the record that it is about.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Known {
    change: Change,
    about: Option<Key>,
    /// The log entries of an import's earlier batches, or of what was renamed with a persona.
    earlier: Vec<u64>,
    /// The steps of a group are undone and redone together.
    group: Option<u64>,
    /// The other steps of its group only follow from it.
    is_of_fact: bool,
}

impl Known {
    fn is_of_persona(&self) -> bool {
        self.change.kind == ChangeKind::EditPersona
    }
}

/// What can be taken back and what can be done again, both the oldest first.
#[derive(Debug, Default, PartialEq, Eq)]
struct Stacks {
    undo: Vec<Known>,
    redo: Vec<Known>,
}

impl Stacks {
    /// From the log, oldest first.
    fn of(log: Vec<LoggedChange>, now: Timestamp) -> Self {
        let mut stacks = Self::default();
        for entry in log {
            stacks.add(entry, now);
        }
        stacks
    }

    fn add(&mut self, entry: LoggedChange, now: Timestamp) {
        let lasts = if entry.name == "remove_account" { UNDO_REMOVAL } else { UNDO };
        let can_be_undone = entry.inverse.is_some() && now.duration_since(entry.at) <= lasts + TOLERANCE;
        let undone = match History::from_column(entry.undoes) {
            History::Follows(undone) => undone,
            History::Unlisted => return,
            History::New => {
                // something new: what was taken back before leads nowhere
                self.redo.clear();
                self.undo.extend(known(entry).filter(|_| can_be_undone));
                return;
            }
        };
        // an import undoes nothing: it names the batch that it continues
        if entry.name == "import_posts" {
            let before = self.undo.iter().position(|known| known.change.undo == undone).map(|at| self.undo.remove(at));
            let Some(mut batch) = known(entry).filter(|_| can_be_undone) else { return };
            if let Some(before) = before {
                batch.change.count += before.change.count;
                batch.earlier = before.earlier.into_iter().chain([undone]).collect();
            }
            self.undo.push(batch);
            return;
        }
        // what is renamed with a persona is undone and redone with it
        let mut of_personas = self.undo.iter_mut().chain(&mut self.redo).filter(|known| known.is_of_persona());
        if entry.name != "edit_persona"
            && let Some(renaming) = of_personas.find(|one| one.change.undo == undone || one.earlier.contains(&undone))
        {
            renaming.earlier.retain(|seq| *seq != undone);
            renaming.earlier.extend(can_be_undone.then_some(entry.seq));
            return;
        }
        let take = |from: &mut Vec<Known>| {
            let at = from.iter().position(|known| known.change.undo == undone)?;
            let mut known = from.remove(at);
            known.change.undo = entry.seq;
            Some(known)
        };
        if let Some(known) = take(&mut self.undo) {
            self.redo.extend(can_be_undone.then_some(known));
        } else if let Some(known) = take(&mut self.redo) {
            self.undo.extend(can_be_undone.then_some(known));
        }
    }

    /// The steps of the change that `undo` belongs to, in the order to take them.
    fn steps(&self, undo: u64) -> Vec<u64> {
        let of = |stack: &[Known]| {
            let group = stack.iter().find(|known| known.change.undo == undo)?.group?;
            Some(stack.iter().rev().filter(|known| known.group == Some(group)).map(|known| known.change.undo).collect())
        };
        of(&self.undo).or_else(|| of(&self.redo)).unwrap_or_else(|| vec![undo])
    }

    fn hold(&self, undo: u64) -> bool {
        self.undo.iter().chain(&self.redo).any(|known| known.change.undo == undo)
    }
}

fn known(entry: LoggedChange) -> Option<Known> {
    let about = entry.about;
    let kind = match entry.name.as_str() {
        "name_person" => ChangeKind::NamePerson,
        "add_persona" => ChangeKind::AddPersona,
        "edit_persona" => ChangeKind::EditPersona,
        "delete_persona" => ChangeKind::DeletePersona,
        "add_queue" => ChangeKind::AddQueue,
        "edit_queue" => ChangeKind::EditQueue,
        "delete_queue" => ChangeKind::DeleteQueue,
        "add_snippet" => ChangeKind::AddSnippet,
        "edit_snippet" => ChangeKind::EditSnippet,
        "delete_snippet" => ChangeKind::DeleteSnippet,
        "add_comment" => ChangeKind::AddComment,
        "edit_comment" => ChangeKind::EditComment,
        "delete_comment" => ChangeKind::DeleteComment,
        "resolve_comment" => ChangeKind::ResolveComment,
        "reopen_comment" => ChangeKind::ReopenComment,
        "add_idea" => ChangeKind::AddIdea,
        "edit_idea" => ChangeKind::EditIdea,
        "move_idea" => ChangeKind::MoveIdea,
        "delete_idea" => ChangeKind::DeleteIdea,
        "draft_idea" => ChangeKind::DraftIdea,
        // a rewrite frees its post's idea with these two
        "undraft_idea" | "restore_post" if entry.group.is_some() => ChangeKind::EditIdea,
        "add_column" => ChangeKind::AddColumn,
        "rename_column" => ChangeKind::RenameColumn,
        "move_column" => ChangeKind::MoveColumn,
        "delete_column" => ChangeKind::DeleteColumn,
        "add_entry" => ChangeKind::AddEntry,
        "edit_entry" => ChangeKind::EditEntry,
        "delete_entry" => ChangeKind::DeleteEntry,
        "import_media" => ChangeKind::ImportMedia,
        "fit_media" => ChangeKind::FitMedia,
        "assign_owners" => ChangeKind::AssignPersona,
        "edit_media" | "file_media" => ChangeKind::EditMedia,
        "delete_media" => ChangeKind::DeleteMedia,
        "rename_organisation" => ChangeKind::RenameTeam,
        "change_role" | "grant_personas" => ChangeKind::ChangeMember,
        "go_away" => ChangeKind::GoAway,
        "put_role" => ChangeKind::EditRole,
        "delete_role" => ChangeKind::DeleteRole,
        "add_chain" => ChangeKind::AddChain,
        "edit_chain" => ChangeKind::EditChain,
        "delete_chain" => ChangeKind::DeleteChain,
        "approve" | "request_changes" | "reject" | "hold" | "override" => ChangeKind::ReviewPost,
        "set_grace" => ChangeKind::SetGrace,
        "remove_account" => ChangeKind::RemoveAccount,
        "create_post" => ChangeKind::CreatePost,
        "edit_draft" => ChangeKind::EditPost,
        "restore_version" => ChangeKind::RestoreVersion,
        "delete_post" => ChangeKind::DeletePost,
        "import_posts" => ChangeKind::ImportPosts,
        "schedule_post" if entry.inverse.as_deref() == Some("schedule_post") => ChangeKind::MovePost,
        "schedule_post" | "repost" => ChangeKind::SchedulePost,
        "hold_posts" => ChangeKind::HoldPosts,
        "resume_posts" => ChangeKind::ResumePosts,
        "move_posts" => ChangeKind::MovePosts,
        "delete_posts" => ChangeKind::DeletePosts,
        "unschedule_posts" => ChangeKind::UnschedulePosts,
        "speak_posts" => ChangeKind::SetPersona,
        "label_posts" => ChangeKind::LabelPosts,
        "edit_posts" => ChangeKind::EditPosts,
        "start_series" => ChangeKind::RepeatPost,
        "edit_series" => ChangeKind::EditSeries,
        "stop_series" => ChangeKind::StopSeries,
        "unschedule" => ChangeKind::UnschedulePost,
        "skip" => ChangeKind::SkipPost,
        "it_is_there" => ChangeKind::MarkAsPosted,
        "dismiss_missed_stop" => ChangeKind::LeaveOnline,
        other => match Type::of_log_name(other)? {
            (Type::PostWish, Verb::Add | Verb::Restore) => ChangeKind::AskForChange,
            (Type::PostWish, Verb::Edit | Verb::Delete) => ChangeKind::UpdateWish,
            (_, Verb::Add | Verb::Restore) => ChangeKind::AddDocument,
            (_, Verb::Edit) => ChangeKind::EditDocument,
            (_, Verb::Delete) => ChangeKind::DeleteDocument,
        },
    };
    let change = Change { undo: entry.seq, kind, subject: String::new(), count: entry.count.max(1), at: entry.at };
    let is_of_fact = matches!(Type::of_log_name(&entry.name), Some((Type::Fact, _)));
    Some(Known { change, about, earlier: Vec::new(), group: entry.group, is_of_fact })
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn entry(seq: u64, name: &str, undoes: Option<u64>) -> LoggedChange {
        LoggedChange {
            seq,
            at: NOW,
            name: name.to_owned(),
            about: None,
            count: 0,
            inverse: Some("whatever".to_owned()),
            undoes,
            group: None,
        }
    }

    fn numbers(stacks: &Stacks) -> (Vec<u64>, Vec<u64>) {
        let of = |all: &[Known]| all.iter().map(|known| known.change.undo).collect();
        (of(&stacks.undo), of(&stacks.redo))
    }

    #[test]
    fn what_is_taken_back_can_be_done_again_until_something_else_is_done() {
        let mut log = vec![entry(1, "create_post", None), entry(2, "edit_draft", None), entry(3, "delete_post", None)];
        assert_eq!(numbers(&Stacks::of(log.clone(), NOW)), (vec![1, 2, 3], vec![]));
        log.push(entry(4, "restore_post", Some(3)));
        log.push(entry(5, "restore_version", Some(2)));
        assert_eq!(numbers(&Stacks::of(log.clone(), NOW)), (vec![1], vec![4, 5]));
        log.push(entry(6, "restore_version", Some(5)));
        let stacks = Stacks::of(log.clone(), NOW);
        assert_eq!(numbers(&stacks), (vec![1, 6], vec![4]));
        let kinds: Vec<ChangeKind> = stacks.undo.iter().map(|known| known.change.kind).collect();
        assert_eq!(kinds, [ChangeKind::CreatePost, ChangeKind::EditPost], "by what was done first");
        log.push(entry(7, "set_grace", None));
        assert_eq!(numbers(&Stacks::of(log, NOW)), (vec![1, 6, 7], vec![]));
    }

    #[test]
    fn each_is_taken_back_once_and_in_its_time() {
        let log = vec![entry(1, "remove_account", None), entry(2, "set_grace", None), entry(3, "set_grace", Some(2))];
        let stacks = Stacks::of(log.clone(), NOW);
        assert!(stacks.hold(1) && !stacks.hold(2) && stacks.hold(3));
        let later = NOW.checked_add(SignedDuration::from_mins(1)).unwrap();
        let stacks = Stacks::of(log.clone(), later);
        assert!(!stacks.hold(1), "its credential is forgotten");
        assert!(stacks.hold(3));
        let much_later = NOW.checked_add(SignedDuration::from_mins(61)).unwrap();
        assert_eq!(Stacks::of(log, much_later), Stacks::default());
    }

    #[test]
    fn what_nothing_takes_back_is_not_offered() {
        let log = vec![LoggedChange { inverse: None, ..entry(1, "create_post", None) }, entry(2, "claim", None)];
        assert_eq!(numbers(&Stacks::of(log, NOW)), (vec![], vec![]));
    }
}
