//! Proposes a script for a carousel, or for photos and clips.

use std::collections::BTreeSet;

use cards::looks::reel::BUTTON_MAX;
use contract::ApiError;
use contract::reels::ReelView;
use domain::document::reel::{ClosingCard, ReelScene, ReelScript};
use domain::document::website::Website;
use domain::id::{MediaId, PersonaId};
use domain::image_cards::{Slide, persona_for};
use domain::post::{Draft, Image};
use domain::text::ellipsis;
use engine_core::engine::Engine;

use super::{made, place};
use crate::cards_shown_by;
use crate::recipe::Recipe;
use crate::templates::built_in;

/// Characters that a hook may grow to. It must be taken in at a glance.
const HOOK_ROOM: usize = 50;
/// Characters that any other line may grow to.
const LINE_ROOM: usize = 72;
/// A point's heading of fewer characters, such as "Day one", says little without its first sentence.
const LABEL_BELOW: usize = 20;
/// Characters of such a heading together with that sentence.
const LABELLED_ROOM: usize = 110;
const CLOSING_TEMPLATE: &str = "carousel_last";
const SENTENCE_ENDS: [char; 10] = ['.', '!', '?', ':', '…', '。', '！', '？', '؟', '।'];

fn length(text: &str) -> usize {
    text.chars().count()
}

fn tidy(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Each with its punctuation. Together they are the whole text.
fn sentences(text: &str) -> Vec<String> {
    let mut all = Vec::new();
    for line in text.lines() {
        let mut start = 0;
        for span in meaning::sentences(line).into_iter().skip(1) {
            // an opening quotation mark belongs to the sentence after it
            let before = line.get(start..span.start).unwrap_or_default();
            let end = before.rfind(char::is_whitespace).map_or(span.start, |space| start + space);
            all.extend(line.get(start..end).map(tidy));
            start = end;
        }
        all.extend(line.get(start..).map(tidy));
    }
    all.retain(|sentence| !sentence.is_empty());
    all
}

/// The texts as consecutive sentences.
pub(super) fn joined<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    let mut all = String::new();
    for text in texts {
        if !all.is_empty() {
            all.push_str(if all.ends_with(SENTENCE_ENDS) { " " } else { ". " });
        }
        all.push_str(text);
    }
    all
}

/// A slide's heading and sentences, in reading order. The label above the heading matters least, and an old price would read as a
/// current one.
fn phrases(slide: &Slide) -> Vec<String> {
    let mut ids: Vec<&str> = match built_in(&slide.template) {
        Ok(template) => template.fields.iter().map(|field| field.id).collect(),
        Err(_) => slide.fields.keys().map(String::as_str).collect(),
    };
    ids.retain(|id| *id != Slide::OLD_PRICE && !Slide::PHOTO_LABELS.contains(id));
    ids.sort_by_key(|id| *id == "label");
    let mut phrases = Vec::new();
    for id in ids {
        match slide.fields.get(id) {
            Some(text) if id == "headline" => phrases.push(tidy(text)),
            Some(text) => phrases.extend(sentences(text)),
            None => {}
        }
    }
    phrases.retain(|phrase| !phrase.is_empty());
    phrases
}

/// The first phrase, and as many whole ones after it as fit in `room`. The rest is added to `left_out`.
fn line(phrases: &[String], room: usize, left_out: &mut Vec<String>) -> String {
    let Some(first) = phrases.first() else { return String::new() };
    if length(first) > ReelScript::LINE_MAX {
        left_out.push(joined(phrases.iter().map(String::as_str)));
        return ellipsis::within(first, ReelScript::LINE_MAX);
    }
    let mut line = first.clone();
    let mut taken = 1;
    for phrase in phrases.iter().skip(1) {
        let longer = joined([line.as_str(), phrase.as_str()]);
        if length(&longer) > room {
            break;
        }
        line = longer;
        taken += 1;
    }
    let rest = joined(phrases.iter().skip(taken).map(String::as_str));
    left_out.extend((!rest.is_empty()).then_some(rest));
    line
}

/// As [`line`], but a label leads into its first sentence.
fn point(mut phrases: Vec<String>, left_out: &mut Vec<String>) -> String {
    if let [label, sentence, ..] = phrases.as_slice()
        && length(label) < LABEL_BELOW
        && !label.ends_with(SENTENCE_ENDS)
    {
        let labelled = format!("{label}: {sentence}");
        if length(&labelled) <= LABELLED_ROOM {
            phrases.splice(..2, [labelled]);
        }
    }
    line(&phrases, LINE_ROOM, left_out)
}

/// A long line's first sentence, and the rest, which is set in smaller type.
pub(super) fn headline_and_text(line: &str) -> (&str, &str) {
    let first = sentences(line).into_iter().next().filter(|_| length(line) > HOOK_ROOM).unwrap_or_default();
    match line.strip_prefix(&first).filter(|_| !first.is_empty()) {
        Some(rest) => (line.strip_suffix(rest).unwrap_or(line), rest.trim_start()),
        None => (line, ""),
    }
}

fn closing_card(slide: &Slide, left_out: &mut Vec<String>) -> ClosingCard {
    let phrases = phrases(slide);
    let (heading, rest) = phrases.split_at(phrases.len().min(1));
    ClosingCard { line: line(heading, LINE_ROOM, left_out), detail: line(rest, LINE_ROOM, left_out), photo: None }
}

/// Gives a `spare` photo to each scene that has none or repeats one, and adds scenes while there are too few. If there are enough
/// different photos, a scene that is still empty repeats the one that is farthest from it.
fn fill(scenes: &mut Vec<ReelScene>, spare: impl Iterator<Item = MediaId>) {
    let mut known: BTreeSet<MediaId> = scenes.iter().filter_map(|scene| scene.media).collect();
    let mut spare = spare.filter(|photo| known.insert(*photo));
    for scene in scenes.iter_mut().filter(|scene| scene.media.is_none()) {
        scene.media = spare.next();
    }
    let mut shown = BTreeSet::new();
    for scene in scenes.iter_mut() {
        if scene.media.is_some_and(|photo| !shown.insert(photo)) {
            scene.media = spare.next().or(scene.media);
        }
    }
    let lacking = ReelScript::SCENES_MIN.saturating_sub(scenes.len());
    scenes.extend(spare.take(lacking).map(|photo| ReelScene { media: Some(photo), ..ReelScene::default() }));

    let photos: BTreeSet<MediaId> = scenes.iter().filter_map(|scene| scene.media).collect();
    if photos.len() < ReelScript::SCENES_MIN {
        return;
    }
    while let Some(empty) = scenes.iter().position(|scene| scene.media.is_none()) {
        let distance = |photo: &MediaId| {
            let showing = scenes.iter().enumerate().filter(|(_, scene)| scene.media == Some(*photo));
            showing.map(|(index, _)| index.abs_diff(empty)).min()
        };
        let farthest = photos.iter().copied().max_by_key(distance);
        if let Some(scene) = scenes.get_mut(empty) {
            scene.media = farthest;
        }
    }
}

/// A scene for each of the first six slides, and the closing card. `spare` photos go to the slides that lack one.
pub fn script_of(slides: &[Slide], spare: &[MediaId]) -> ReelView {
    let (points, closing) = match slides.split_last() {
        Some((last, others)) if last.template == CLOSING_TEMPLATE => (others, Some(last)),
        _ => (slides, None),
    };
    let (shown, further) = points.split_at(points.len().min(ReelScript::SCENES_MAX));
    let mut left_out = Vec::new();
    let mut scenes = Vec::new();
    for (index, slide) in shown.iter().enumerate() {
        let phrases = phrases(slide);
        let line = if index == 0 { line(&phrases, HOOK_ROOM, &mut left_out) } else { point(phrases, &mut left_out) };
        scenes.push(ReelScene { media: slide.photo, line, ..ReelScene::default() });
    }
    let words = further.iter().map(|slide| joined(phrases(slide).iter().map(String::as_str)));
    left_out.extend(words.filter(|words| !words.is_empty()));
    let own_spare = further.iter().chain(closing).filter_map(|slide| slide.photo);
    fill(&mut scenes, own_spare.chain(spare.iter().copied()));
    let is_unused = |photo: &MediaId| scenes.iter().all(|scene| scene.media != Some(*photo));
    let unused: BTreeSet<MediaId> = further.iter().filter_map(|slide| slide.photo).filter(is_unused).collect();
    let photo = closing.and_then(|slide| slide.photo).filter(is_unused);
    let closing = closing.map(|slide| closing_card(slide, &mut left_out)).unwrap_or_default();
    let closing = ClosingCard { photo, ..closing };
    let subjects = slides.iter().filter_map(|slide| slide.subject).collect();
    let script = ReelScript { scenes, closing, subjects, ..ReelScript::default() };
    ReelView { script, made: None, left_out, unused: unused.len() }
}

/// Whether it has enough scenes, each with a photo or a clip.
pub fn is_complete(script: &ReelScript) -> bool {
    script.scenes.len() >= ReelScript::SCENES_MIN && script.scenes.iter().all(|scene| scene.media.is_some())
}

/// The script of the Reel among these files, or else one for them.
#[boxed::boxed]
pub(super) async fn for_files(engine: &Engine, files: &[MediaId]) -> Result<ReelView, ApiError> {
    let reels = made::of_files(engine, files).await?;
    // a post has two after two computers made one offline, and that is too few to be meant as clips
    let are_results = reels.len() == files.len() && files.len() < ReelScript::SCENES_MIN;
    if let Some(reel) = reels.into_iter().find(|reel| are_results && reel.video.as_ref() == files.first()) {
        return Ok(ReelView { script: reel.script.clone(), made: Some(reel), ..ReelView::default() });
    }
    let mut cards = Vec::new();
    for found in cards_shown_by(engine, &files.iter().copied().collect()).await? {
        cards.push((Recipe::of(engine, found.card.clone()).await?, found));
    }
    let mut slides = Vec::new();
    let mut stresses = Vec::new();
    for file in files {
        let on_card = cards.iter().find_map(|(recipe, found)| {
            let index = found.slide_of(*file)?;
            Some((recipe.card.slides.get(index)?.clone(), recipe.design_of(index).stress))
        });
        let (slide, stress) = on_card.unwrap_or((Slide { photo: Some(*file), ..Slide::default() }, String::new()));
        slides.push(slide);
        stresses.push(stress);
    }
    let mut view = script_of(&slides, &[]);
    for (scene, stress) in view.script.scenes.iter_mut().zip(stresses) {
        if scene.line.contains(&stress) {
            scene.stress = stress;
        }
    }
    Ok(view)
}

/// The caption's opening sentences, for as long as they are short and hold nothing that needs a tap.
fn caption_lines(caption: &str) -> Vec<String> {
    let is_fit = |sentence: &String| {
        length(sentence) <= LINE_ROOM && !sentence.split(' ').any(meaning::references::is_reference)
    };
    sentences(caption).into_iter().take_while(is_fit).collect()
}

/// If no scene but the first has words, gives the empty ones the caption's sentences that it doesn't have.
fn add_caption(script: &mut ReelScript, caption: &str) {
    let hook = script.scenes.first().map(|scene| scene.line.clone()).unwrap_or_default();
    if script.lines().any(|line| line != hook) {
        return;
    }
    let lines = caption_lines(caption).into_iter().filter(|line| !hook.contains(line.trim_end_matches(SENTENCE_ENDS)));
    for (scene, line) in script.scenes.iter_mut().filter(|scene| scene.line.is_empty()).zip(lines) {
        scene.line = line;
    }
}

/// The URL as somebody would type it. `None` if nobody could, after seeing it for a moment.
fn typed_url(url: &str) -> Option<&str> {
    let (_, rest) = url.split_once("://")?;
    let typed = rest.trim_start_matches("www.").split(['?', '#']).next()?.trim_end_matches('/');
    let is_encoded = typed.contains('%') || typed.contains("xn--");
    (!is_encoded && length(typed) <= BUTTON_MAX).then_some(typed)
}

/// Gives a closing card without words the persona's website, unless the last scene has just named it.
///
/// # Errors
/// The database can't be read.
#[boxed::boxed]
pub async fn add_website(engine: &Engine, persona: Option<PersonaId>, script: &mut ReelScript) -> Result<(), ApiError> {
    let Some(persona) = persona.filter(|_| !script.closing.has_words()) else { return Ok(()) };
    let Some(website) = engine.document::<Website>(Website::id_of(persona)).await? else { return Ok(()) };
    let last_line = script.scenes.last().map(|scene| scene.line.to_lowercase()).unwrap_or_default();
    if let Some(site) = typed_url(&website.text.url).filter(|site| !last_line.contains(&site.to_lowercase())) {
        site.clone_into(&mut script.closing.detail);
    }
    Ok(())
}

/// The script of the draft's Reel, or else one for its pictures. Photos without cards get the start of the caption as their lines.
///
/// # Errors
/// The database can't be read.
#[boxed::boxed]
pub async fn proposed(engine: &Engine, draft: &Draft) -> Result<ReelView, ApiError> {
    let ids = |images: &[Image]| Vec::from_iter(images.iter().map(|image| image.media));
    let lists: Vec<Vec<MediaId>> = place::picture_lists(draft).into_iter().map(ids).collect();
    let first = lists.first().cloned().unwrap_or_default();
    let mut view = for_files(engine, &first).await?;
    // an account may take only the first few slides
    let longer = lists.into_iter().filter(|list| list.len() > first.len()).max_by_key(Vec::len);
    if let Some(longer) = longer.filter(|_| view.made.is_none()) {
        view = for_files(engine, &longer).await?;
    }
    if view.made.is_none() {
        add_caption(&mut view.script, draft.base.parts.first().map_or("", |part| part.text.as_str()));
        let accounts = Vec::from_iter(engine.accounts().await?.into_values());
        add_website(engine, persona_for(draft, &accounts), &mut view.script).await?;
    }
    Ok(view)
}

pub(crate) fn reworded(script: &ReelScript, reword: &dyn Fn(&str) -> String) -> ReelScript {
    let mut script = script.clone();
    let scenes = script.scenes.iter_mut().flat_map(|scene| [&mut scene.line, &mut scene.stress]);
    for text in scenes.chain([&mut script.closing.line, &mut script.closing.detail]) {
        *text = reword(text);
    }
    script
}
