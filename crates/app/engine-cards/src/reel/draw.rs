//! Turns a script into a video and its cover.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use cards::looks::reel::{self as frames, FPS, Footage, Role};
use contract::image_cards::CardWarning;
use contract::posts::ImageSize;
use contract::reels::ReelProblem;
use contract::{ApiError, Code, Origin, Tag};
use domain::document::reel::{ClosingCard, Reel, ReelScene, ReelScript, ReelSound};
use domain::id::MediaId;
use domain::image_cards::{Fields, Style};
use domain::looks::Look;
use domain::media::{Media, MediaType, Size};
use domain::owners::Owners;
use domain::post::Content;
use domain::text::ellipsis;
use domain::text::film::VideoRoom;
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_core::engine::Shared;
use engine_core::errors::{internal, storage};
use engine_media::images::{self, Taken};
use engine_media::library::notes::described_only_by;
use engine_media::videos::sequence::{ClipSound, FrameSink, Renderer, Sequence, Sound};

use super::made::{Made, remove_unstored};
use super::renders::Running;
use super::script::{headline_and_text, is_complete, joined};
use crate::painter::{Painter, add_new};
use crate::recipe::brand_hash;
use crate::{brand, pictures};

const SIZE: Size = Size::new(frames::SIZE.width, frames::SIZE.height);
/// Characters of the video's name.
const NAME_MAX: usize = 60;

enum Source {
    /// With the box of its subject.
    Photo(MediaId, Option<[f32; 4]>),
    /// If the scene has more than `frames`, the last picture stays.
    Clip { media: Box<Media>, start_ms: u32, frames: u32 },
}

impl Source {
    fn photo(script: &ReelScript, id: MediaId) -> Self {
        Self::Photo(id, script.subject_of(id).and_then(|subject| subject.within(id)))
    }
}

/// A scene with its length.
struct Timed {
    /// In the script, where the closing card follows the scenes.
    place: usize,
    role: Role,
    fields: Fields,
    stress: String,
    source: Option<Source>,
    frames: u32,
}

const fn frames_in(ms: u32) -> u32 {
    ms.saturating_mul(FPS).div_ceil(1_000)
}

const fn ms_of(frames: u32) -> u32 {
    frames * 1_000 / FPS
}

fn fields(headline: &str, text: &str) -> Fields {
    let given = [("headline", headline), ("text", text)].into_iter().filter(|(_, text)| !text.is_empty());
    given.map(|(id, text)| (id.to_owned(), text.to_owned())).collect()
}

fn duration_ms(file: &Media) -> Option<u32> {
    file.video.map(|video| u32::try_from(video.duration_ms).unwrap_or(u32::MAX))
}

/// A file's record, if the call's persona may use it.
async fn record(call: &Call, id: MediaId) -> Result<Media, ApiError> {
    let found = call.engine.store.media(&[id]).await.map_err(storage)?.pop();
    let file = found.filter(|file| file.owners.shows_for(call.persona())).ok_or(ReelProblem::MissingFile)?;
    described_only_by(&call.engine, call.persona(), file).await
}

/// Finds what is wrong with a script before anything is rendered. Returns the file of each scene.
#[boxed::boxed]
pub(super) async fn check(call: &Call, script: &ReelScript) -> Result<Vec<Media>, ApiError> {
    if !is_complete(script) {
        let is_short = script.scenes.len() < ReelScript::SCENES_MIN;
        return Err(if is_short { ReelProblem::FewScenes } else { ReelProblem::EmptyScene }.into());
    }
    let mut files = Vec::new();
    for scene in &script.scenes {
        let file = record(call, scene.media.ok_or(ReelProblem::EmptyScene)?).await?;
        if file.kind.is_attachment() {
            return Err(ReelProblem::NotFootage.into());
        }
        // a recording may not state its length
        if duration_ms(&file).is_some_and(|length| length > 0 && scene.start_ms >= length) {
            return Err(ReelProblem::PastEnd.into());
        }
        files.push(file);
    }
    if let Some(photo) = script.closing.photo
        && !brand::is_image(&record(call, photo).await?)
    {
        return Err(ReelProblem::ClosingNotPhoto.into());
    }
    if let Some(sound) = script.sound.file() {
        record(call, sound).await?.video.and_then(|video| video.audio).ok_or(ReelProblem::NoSound)?;
    }
    Ok(files)
}

/// Frames of the clip that are played. Without an end, it goes on for as long as its line needs.
fn played_frames(scene: &ReelScene, clip: &Media, reading: u32) -> u32 {
    let wanted = match scene.end_ms {
        Some(end_ms) => frames_in(end_ms.saturating_sub(scene.start_ms)),
        None => frames_in(ReelScene::CLIP_DEFAULT_MS).max(reading),
    };
    let rest = duration_ms(clip).filter(|length| *length > 0).map(|length| length.saturating_sub(scene.start_ms));
    wanted.min(rest.map_or(u32::MAX, frames_in)).max(1)
}

/// Also downloads a teammate's files.
async fn timed(call: &Call, renderer: &Renderer, script: &ReelScript, files: &[Media]) -> Result<Vec<Timed>, ApiError> {
    let mut scenes = Vec::new();
    for (scene, file) in script.scenes.iter().zip(files) {
        let role = if scenes.is_empty() { Role::Hook } else { Role::Point };
        let (headline, text) = headline_and_text(&scene.line);
        let fields = fields(headline, text);
        let reading = frames::frame_count(role, &fields);
        let (source, frames) = if file.kind.is_video() {
            let media = Box::new(renderer.video(&call.engine, file.id).await?);
            let frames = played_frames(scene, &media, reading);
            (Source::Clip { media, start_ms: scene.start_ms, frames }, frames.max(reading))
        } else {
            brand::file(&call.engine, file.id).await?;
            (Source::photo(script, file.id), reading)
        };
        scenes.push(Timed {
            place: scenes.len(),
            role,
            fields,
            stress: scene.stress.clone(),
            source: Some(source),
            frames,
        });
    }
    if let Some(photo) = script.closing.photo {
        brand::file(&call.engine, photo).await?;
    }
    Ok(scenes)
}

/// A detail that stands alone, such as the website, is what viewers should act on, and goes on a button below the name.
fn closing_fields(card: &ClosingCard, name: &str) -> Fields {
    if !card.line.is_empty() {
        return fields(&card.line, &card.detail);
    }
    if name.is_empty() || card.detail.chars().count() > frames::BUTTON_MAX {
        return fields(name, &card.detail);
    }
    fields(name, "").into_iter().chain([("action".to_owned(), card.detail.clone())]).collect()
}

/// `None` if it has no words, because a name alone tells viewers nothing.
fn closing(script: &ReelScript, name: &str, files: &[Media]) -> Option<Timed> {
    let card = Some(&script.closing).filter(|card| card.has_words())?;
    let fields = closing_fields(card, name);
    let last_photo = files.iter().rfind(|file| brand::is_image(file)).map(|photo| photo.id);
    let source = card.photo.or(last_photo).map(|photo| Source::photo(script, photo));
    let frames = frames::frame_count(Role::Closing, &fields);
    Some(Timed { place: script.scenes.len(), role: Role::Closing, fields, stress: String::new(), source, frames })
}

fn clip_sounds(scenes: &[Timed]) -> Vec<ClipSound> {
    let mut sounds = Vec::new();
    let mut first_frame = 0;
    for scene in scenes {
        if let Some(Source::Clip { media, start_ms, frames }) = &scene.source {
            sounds.push(ClipSound { media: Media::clone(media), start_ms: *start_ms, first_frame, frames: *frames });
        }
        first_frame += scene.frames;
    }
    sounds
}

/// Draws the scenes. All of its methods block.
struct Drawing {
    engine: Shared,
    renderer: Renderer,
    painter: Painter,
    reel: frames::Reel,
    /// The cover shows it again.
    first_photo: OnceLock<(MediaId, cards::Picture)>,
}

impl Drawing {
    fn photo(&self, id: MediaId) -> Result<cards::Picture, ApiError> {
        if let Some((_, photo)) = self.first_photo.get().filter(|(first, _)| *first == id) {
            return Ok(photo.clone());
        }
        let photo = self.painter.photo(id).map_err(|error| match error.code {
            Code::NotFound => ReelProblem::MissingFile.into(),
            _ => error,
        })?;
        self.first_photo.get_or_init(|| (id, photo.clone()));
        Ok(photo)
    }

    fn scene(&self, timed: &Timed) -> Result<frames::Scene, ApiError> {
        let footage = match &timed.source {
            None => Footage::None,
            Some(Source::Photo(id, subject)) => Footage::Photo(self.photo(*id)?.marked(*subject)),
            Some(Source::Clip { media, start_ms, frames }) => {
                let still = self.renderer.still(media, start_ms.saturating_add(ms_of(frames / 2)))?;
                Footage::Clip(cards::Picture::decode(&still).map_err(|error| internal(&error))?)
            }
        };
        let Timed { role, fields, stress, .. } = timed;
        Ok(frames::Scene { role: *role, fields: fields.clone(), stress: stress.clone(), footage })
    }

    fn play(&self, timed: &Timed, sink: &mut FrameSink<'_>) -> Result<Vec<CardWarning>, ApiError> {
        let index = timed.place;
        let mut shot = self.reel.shot(index, &self.scene(timed)?, timed.frames).map_err(|error| internal(&error))?;
        let mut clip = match (&timed.source, shot.clip()) {
            (Some(Source::Clip { media, start_ms, frames }), Some(crop)) => {
                let size = Size::new(crop.size.width, crop.size.height);
                Some((self.renderer.clip(media, *start_ms, *frames, crop.part, size), *frames))
            }
            _ => None,
        };
        let mut picture = None;
        for number in 0..timed.frames {
            if let Some((clip, _)) = clip.as_mut().filter(|(_, played)| number < *played) {
                picture = Some(clip.next_frame()?);
            }
            sink.write(shot.frame(number, picture.as_deref()))?;
            if number % FPS == 0 {
                self.engine.announce(&[Tag::Uploads], Origin::Scheduler);
            }
        }
        Ok(self.painter.warnings(shot.findings().iter().cloned(), index))
    }

    /// It stays out of the library, where it would pass for a photo.
    fn cover(&self, hook: &Timed, video: &Media) -> Result<Media, ApiError> {
        let rendered = self.reel.still(0, &self.scene(hook)?, SIZE.width).map_err(|error| internal(&error))?;
        let bytes = rendered.jpeg().map_err(|error| internal(&error))?;
        let preview = pictures::preview(rendered).map_err(|error| internal(&error))?;
        let media = Media {
            id: MediaId::of(&bytes),
            kind: MediaType::Jpeg,
            bytes: bytes.len() as u64,
            width: SIZE.width,
            height: SIZE.height,
            frames: 1,
            video: None,
            name: format!("{}.jpg", video.name.trim_end_matches(".mp4")),
            deleted: true,
            ..video.clone()
        };
        let taken = Taken { media, bytes, preview, first_only: false };
        let folder = self.engine.content_folder();
        images::store(&folder, &taken)?;
        // it also stands for the video, which saves decoding one of its frames
        images::write(&folder, &images::path(&folder, video.id, ImageSize::Preview), &taken.preview)?;
        Ok(taken.media)
    }

    fn video(&self, scenes: &[Timed], sequence: &Sequence) -> Result<(Media, Vec<CardWarning>), ApiError> {
        let mut warnings = Vec::new();
        let video = self.renderer.render(sequence, self.engine.now(), |sink| {
            for scene in scenes {
                add_new(&mut warnings, self.play(scene, sink)?);
            }
            Ok(())
        })?;
        Ok((video, warnings))
    }
}

fn name(script: &ReelScript) -> String {
    let title: String = script.lines().next().unwrap_or("Reel").chars().take(NAME_MAX).collect();
    format!("{}.mp4", title.trim_end_matches(['.', ' ']))
}

/// Its words, as with a card. If it has no more than the closing card's detail, also what its photos and clips show.
fn alt_text(script: &ReelScript, files: &[Media]) -> String {
    let mut seen = BTreeSet::new();
    let described = files.iter().map(|file| file.alt.trim()).filter(|alt| !alt.is_empty() && seen.insert(*alt));
    let has_lines = script.lines().any(|line| line != script.closing.detail);
    let text = if has_lines { joined(script.lines()) } else { joined(described.chain(script.lines())) };
    ellipsis::within(&text, Content::ALT_MAX)
}

/// Renders the script in the brand of the call's persona, once it is its turn. The video is at most `long_side` high.
#[boxed::boxed]
pub(super) async fn render(
    call: &Call,
    running: &Running,
    script: &ReelScript,
    look: Look,
    long_side: u32,
) -> Result<Made, ApiError> {
    let _turn = running.wait_for_turn().await?;
    let files = check(call, script).await?;
    let renderer = Renderer::new(&call.engine, Arc::clone(&running.encode)).await?;
    let branding = brand::of(call).await?;
    let mut scenes = timed(call, &renderer, script, &files).await?;
    scenes.extend(closing(script, &branding.name, &files));
    let sound = match script.sound {
        ReelSound::Clips => Sound::Clips(clip_sounds(&scenes)),
        ReelSound::Silent => Sound::Clips(Vec::new()),
        ReelSound::File(file) => Sound::File(Box::new(renderer.video(&call.engine, file).await?)),
    };
    let has_audio = |clip: &ClipSound| clip.media.video.is_some_and(|video| video.audio.is_some());
    let is_silent = matches!(&sound, Sound::Clips(clips) if !clips.iter().any(has_audio));
    let mut frames = 0;
    let mut scene_ends_ms = Vec::new();
    for scene in &scenes {
        frames += scene.frames;
        scene_ends_ms.push(ms_of(frames));
    }
    let (width, height) = VideoRoom { long_side, ..VideoRoom::ANY }.size(SIZE.width, SIZE.height);
    let sequence = Sequence { name: name(script), size: SIZE, scaled: Size::new(width, height), frames, sound };
    let persona = call.persona();
    let brand = Some(brand_hash(&branding, Style::default()));
    let alt = alt_text(script, &files);
    let reel = Reel { persona, script: script.clone(), scene_ends_ms, is_silent, look, brand, ..Reel::default() };
    let engine = Arc::clone(&call.engine);
    let rendering = blocking(move || -> Result<_, ApiError> {
        let painter = Painter::new(engine.content_folder(), ImageSize::Full, branding, Style::default(), look)?;
        let drawing = Drawing { engine, renderer, reel: painter.reel(), painter, first_photo: OnceLock::new() };
        let (video, warnings) = drawing.video(&scenes, &sequence)?;
        let video = Media { alt, owners: Owners::of(persona), ..video };
        let hook = scenes.first().ok_or_else(|| ApiError::from(ReelProblem::FewScenes));
        let cover = hook.and_then(|hook| drawing.cover(hook, &video));
        Ok((video, cover, warnings))
    });
    let (video, cover, warnings) = rendering.await??;
    if cover.is_err() {
        remove_unstored(&call.engine, &[video.id]).await;
    }
    let cover = cover?;
    Ok(Made { reel: Reel { video: Some(video.id), cover: Some(cover.id), ..reel }, video, cover, warnings })
}
