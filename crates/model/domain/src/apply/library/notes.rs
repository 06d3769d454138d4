//! Keeps apart what several personas say about the same file ([`FileNotes`]).

use super::{known, living};
use crate::apply::{Decided, View};
use crate::automation::Managed as _;
use crate::id::{MediaId, PersonaId};
use crate::media::{FileNotes, Media, MediaText, named_for};
use crate::mutation::Mutation;
use crate::owners::sorted;
use crate::record::{Key, Record, WorkingSet, WriteSet};
use crate::reject::Reject;
use crate::scope::Scope;

fn keys(media: &Media) -> impl Iterator<Item = Key> {
    media.owners.personas.iter().map(|persona| FileNotes::key(media.id, *persona))
}

/// The notes of a file's owners, in reach or not.
fn stored(view: View<'_>, media: &Media) -> Decided<Vec<FileNotes>> {
    view.need(keys(media))?;
    Ok(keys(media).filter_map(|key| FileNotes::of(view.get(key)??)).collect())
}

fn record(view: View<'_>, notes: &FileNotes) -> Record {
    let now = view.context().now;
    notes.record(FileNotes::id(notes.alias()), Scope::Persona(notes.persona), now, now)
}

/// When a persona adds another's file, each gets notes of its own, and the shared record says nothing any more.
pub(in crate::apply) fn separate(view: View<'_>, mutation: &Mutation, writes: &[Record]) -> Decided {
    let (offered, source) = match mutation {
        _ if !view.is_after_0_4() => return Ok(WriteSet::new()),
        Mutation::AddMedia { media } => (std::slice::from_ref(media), None),
        Mutation::ImportMedia { media } => (media.as_slice(), None),
        Mutation::FitMedia { of, media } => (std::slice::from_ref(media), Some(view.media(*of)?)),
        _ => return Ok(WriteSet::new()),
    };
    let inherited = source.map(|source| stored(view, source)).transpose()?.unwrap_or_default();
    let (mut changed, mut notes) = (WriteSet::new(), Vec::new());
    for written in writes {
        let Record::Media(new) = written else { continue };
        let Some(offered) = offered.iter().find(|offered| offered.id == new.id) else { continue };
        let renamed = |text: MediaText| MediaText { name: named_for(&text.name, new.kind), ..text };
        // a crop takes each persona's notes from its original
        let mut added = Vec::from_iter(inherited.iter().map(|notes| (notes.persona, renamed(notes.text.clone()))));
        let old = known(view, new.id)?;
        if let Some(old) = old {
            let is_new = |persona: &&PersonaId| !old.owners.assigned().contains(persona);
            let text = source.map_or_else(|| offered.text(), |source| renamed(source.text()));
            added.extend(new.owners.assigned().iter().filter(is_new).map(|persona| (*persona, text.clone())));
        }
        let adders = sorted(added.iter().map(|(persona, _)| *persona));
        let earlier = old.map_or(&[][..], |old| old.owners.personas.as_slice());
        let meets_another = !adders.is_empty() && earlier.iter().any(|persona| !adders.contains(persona));
        if inherited.is_empty() && (!meets_another || new.owners.personas.is_empty()) {
            continue;
        }
        let mut media = new.clone();
        if !earlier.is_empty() && !media.owners.personas.is_empty() {
            media.owners.personas = sorted(new.owners.personas.iter().chain(&adders).copied());
            media = media.with(MediaText::neutral(new.kind));
        }
        for persona in sorted(earlier.iter().chain(&adders).copied()) {
            let own = added.iter().find(|(adder, _)| *adder == persona && earlier != [persona]);
            notes.push(FileNotes {
                file: new.id,
                persona,
                text: own.map_or_else(|| new.text(), |(_, text)| text.clone()),
            });
        }
        changed.push(Record::Media(media));
    }
    let key = |notes: &FileNotes| FileNotes::key(notes.file, notes.persona);
    view.need(notes.iter().map(key))?;
    let missing = notes.iter().filter(|notes| view.get(key(notes)).flatten().is_none());
    changed.extend(missing.map(|notes| record(view, notes)));
    Ok(changed)
}

/// Asks at once for all that [`change`] reads. The files themselves must be loaded.
pub(super) fn load(view: View<'_>, ids: impl Iterator<Item = MediaId>) -> Decided<()> {
    let mut wanted = Vec::new();
    for id in ids.filter(|_| view.is_after_0_4()) {
        match known(view, id)? {
            Some(media) => wanted.extend(keys(media)),
            None => wanted.push(Key::Document(FileNotes::id(id))),
        }
    }
    view.need(wanted)
}

/// The notes that an edit of the file itself is meant for, because its writer didn't know of them yet.
fn meant(notes: &[FileNotes], media: &Media, base: Option<&MediaText>) -> Option<FileNotes> {
    let base = base.filter(|base| **base != media.text())?;
    notes.iter().min_by_key(|notes| (notes.text != *base, notes.text.name != base.name)).cloned()
}

/// Changes what is said under `id`, which is a file's or an [alias](FileNotes::alias).
pub(super) fn change(
    view: View<'_>,
    id: MediaId,
    base: Option<&MediaText>,
    edit: impl FnOnce(MediaText) -> Result<MediaText, Reject>,
) -> Decided<Record> {
    let notes = match known(view, id)? {
        _ if !view.is_after_0_4() => None,
        None => view.find(Key::Document(FileNotes::id(id)))?.and_then(FileNotes::of),
        Some(media) if media.deleted => None,
        Some(media) => {
            let mut own = stored(view, media)?;
            own.retain(|notes| view.writes_for(&[notes.persona]).is_ok());
            let is_limited = view.writes_for(&media.owners.personas).is_err();
            meant(&own, media, base).or_else(|| own.first().filter(|_| is_limited).cloned())
        }
    };
    if let Some(notes) = notes {
        return Ok(record(view, &FileNotes { text: edit(notes.text)?, ..notes }));
    }
    let old = living(view, id)?;
    Ok(Record::Media(old.clone().with(edit(old.text())?)))
}

/// What [`change`] found, for its undo.
pub(in crate::apply) fn text_before(before: &WorkingSet, id: MediaId, base: Option<&MediaText>) -> Option<MediaText> {
    let notes = |key| FileNotes::of(before.get(key)??);
    let Some(Record::Media(media)) = before.get(Key::Media(id))? else {
        return notes(Key::Document(FileNotes::id(id))).map(|notes| notes.text);
    };
    let all = Vec::from_iter(keys(media).filter_map(notes));
    Some(meant(&all, media, base).map_or_else(|| media.text(), |notes| notes.text))
}
