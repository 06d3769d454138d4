//! The subtitles as sentences to correct and to choose.

use std::cell::RefCell;
use std::rc::Rc;

use contract::video_editor::{ImportSubtitles, TranscribeVideo};
use contract::{ApiError, BadFile, Code};
use domain::captions;
use domain::document::subtitles::{Sentence, Subtitles as Stored};
use domain::id::MediaId;
use ui_state::screens::video_editor::{Line, Transcript, clock};
use web_sys::{Element, File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::filtered;
use super::job::JobProgress;
use super::settings::ModelDownload;
use super::subtitles::Subtitles;
use crate::backend::{Action, call};
use crate::components::{Button, Icon, IconButton, Look, Notice, NoticeTone, Select, use_steady, use_typed};
use crate::i18n::use_texts;
use crate::{files, platform};

/// The most spoken of Whisper's languages. It detects the others too.
const LANGUAGES: &str = "ar cs da de el en es fi fr he hi hu id it ja ko nl no pl pt ro ru sv th tr uk vi zh";
/// Sentences that are drawn at once. Their heights differ, so the list has pages instead of a `VirtualList`.
const PAGE: usize = 50;

#[derive(Properties)]
pub struct Props {
    pub media: MediaId,
    pub duration_ms: u32,
    pub subtitles: Subtitles,
    pub transcribing: Action,
    pub playhead: Rc<RefCell<u32>>,
    pub onseek: Callback<u32>,
}

/// The subtitles change in place, so it is drawn whenever the dialog is.
impl PartialEq for Props {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

async fn import(media: MediaId, file: File) -> Result<Vec<Sentence>, ApiError> {
    if file.size() > f64::from(captions::BYTES_MAX) {
        return Err(BadFile::Captions.into());
    }
    let data = files::read_whole(&file, Callback::noop()).await.unwrap_or_default();
    Ok(call(ImportSubtitles { media, data }).await?.sentences)
}

#[component]
pub fn TranscriptPanel(props: &Props) -> Html {
    let texts = use_texts();
    let (t, media, action, transcript) =
        (texts.video_editor, props.media, &props.transcribing, props.subtitles.transcript());
    let (language, active, replaced) =
        (use_state_eq(AttrValue::default), use_state_eq(|| None), use_state(|| None::<Rc<Transcript>>));
    let (wanted_page, last_page) = (use_state_eq(|| 0_usize), transcript.lines.len().saturating_sub(1) / PAGE);
    let (page, onpage) = (last_page.min(*wanted_page), wanted_page.setter().to_callback());
    let list = use_node_ref();
    use_effect_with((page, list.clone()), |(_, list)| {
        if let Some(list) = list.cast::<Element>() {
            list.set_scroll_top(0);
        }
    });
    let languages = use_memo(texts.language, |_| {
        let name = platform::language_names(texts.language.code());
        let mut all: Vec<(AttrValue, AttrValue)> =
            LANGUAGES.split(' ').map(|code| (code.into(), name(code).into())).collect();
        all.sort_by(|(_, one), (_, other)| one.as_str().cmp(other.as_str()));
        all.insert(0, (AttrValue::default(), t.detect().into()));
        all
    });
    // with a file it imports, and without one it transcribes
    let replace = {
        let (action, subtitles, replaced, language) =
            (action.clone(), props.subtitles.clone(), replaced.setter(), language.to_string());
        Callback::from(move |file: Option<File>| {
            let (subtitles, replaced, language) = (subtitles.clone(), replaced.clone(), language.clone());
            action.try_spawn(async move {
                subtitles.flush().await?;
                let sentences = match file {
                    Some(file) => import(media, file).await?,
                    None => call(TranscribeVideo { media, language }).await?.sentences,
                };
                replaced.set(Some(subtitles.transcript()).filter(|before| !before.lines.is_empty()));
                subtitles.show(sentences);
                Ok(())
            });
        })
    };
    let onfile = filtered(&replace, |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        let chosen = files::files_of(input.files()).into_iter().next();
        // the same file may be chosen again
        input.set_value("");
        chosen.map(Some)
    });
    let add = {
        let (subtitles, playhead, duration_ms, active) =
            (props.subtitles.clone(), props.playhead.clone(), props.duration_ms, active.setter());
        let onpage = onpage.clone();
        move |_: MouseEvent| {
            let at_ms = *playhead.borrow();
            let key = subtitles.change(|transcript| transcript.add(at_ms, duration_ms));
            active.set(Some(key));
            onpage.emit(subtitles.transcript().lines.iter().position(|line| line.key == key).unwrap_or(0) / PAGE);
            platform::after_frame(move || platform::focus_id(&format!("sentence-{key}")));
        }
    };
    let undo = {
        let (subtitles, replaced) = (props.subtitles.clone(), replaced.clone());
        move |_: MouseEvent| {
            if let Some(before) = replaced.as_deref() {
                subtitles.change(|transcript| transcript.clone_from(before));
            }
            replaced.set(None);
        }
    };
    let subtitles = props.subtitles.clone();
    let onchange = use_steady(Callback::from(move |line: Line| subtitles.change(|transcript| transcript.put(line))));
    let onactive = use_callback(active.setter(), |key: usize, active| active.set(Some(key)));
    let rows = (1_usize..).zip(&transcript.lines).skip(page * PAGE).take(PAGE).map(|(number, line)| {
        html! {
            <Row key={line.key} {number} line={line.clone()} is_active={*active == Some(line.key)}
                onchange={onchange.clone()} onactive={onactive.clone()} onseek={props.onseek.clone()} />
        }
    });
    let pages = transcript.lines.chunks(PAGE).enumerate().filter_map(|(index, lines)| {
        let (from, to) = (clock(lines.first()?.sentence.start_ms), clock(lines.last()?.sentence.end_ms));
        Some((AttrValue::from(index.to_string()), AttrValue::from(format!("{from} – {to}"))))
    });
    let late = transcript.lines.iter().filter(|line| line.sentence.start_ms >= props.duration_ms).count();
    let waits = !props.subtitles.is_loaded;
    html! {
        <section class="video-transcript" aria-labelledby="video-subtitles">
            <div class="row">
                <h3 id="video-subtitles" class="grow">{ t.subtitles() }</h3>
                <Button id="video-import" look={Look::Quiet} disabled={waits || action.is_busy()} onclick={|_: MouseEvent| platform::click("#video-file")}>{ t.import() }</Button>
                <IconButton id="video-add" icon={Icon::Plus} label={t.add()} disabled={waits || action.is_busy()} onclick={add} />
            </div>
            if action.is_busy() {
                <JobProgress {media} label={t.transcribing()} />
            } else {
                <div class="row wrap">
                    <Button id="video-transcribe" icon={Icon::Sparkle} disabled={waits} onclick={replace.reform(|_: MouseEvent| None)}>{ t.transcribe() }</Button>
                    <Select id="video-language" label={t.language()} options={(*languages).clone()} value={(*language).clone()} onchange={language.setter().to_callback()} />
                </div>
            }
            <input id="video-file" type="file" accept=".srt,.vtt" hidden=true onchange={onfile} />
            { match action.error() {
                Some(error) if error.code == Code::ModelMissing => html! {
                    <Notice><div class="stack">{ t.needs_model() }<ModelDownload ondone={replace.reform(|()| None)} /></div></Notice>
                },
                Some(error) if error.code != Code::Stopped => html! {
                    <Notice tone={NoticeTone::Bad}>
                        { texts.error(error) }
                        if let Some(detail) = error.detail.as_deref().filter(|detail| !texts.error(error).contains(*detail)) {
                            <details class="raw"><summary>{ texts.frame.details() }</summary><pre>{ detail.to_owned() }</pre></details>
                        }
                    </Notice>
                },
                _ => Html::default(),
            } }
            if replaced.is_some() && !action.is_busy() {
                <Notice actions={html! { <Button id="video-undo" look={Look::Quiet} onclick={undo}>{ texts.frame.undo() }</Button> }}>{ t.replaced() }</Notice>
            }
            if late > 0 { <Notice tone={NoticeTone::Warn}>{ t.after_end(late) }</Notice> }
            if transcript.lines.is_empty() {
                <p class="video-empty sm muted">{ t.no_subtitles_yet() }</p>
            } else {
                <p class="xs muted">{ t.choose_hint() }</p>
                <fieldset class="video-sentences" ref={list} disabled={action.is_busy()}><ol>{ for rows }</ol></fieldset>
                if last_page > 0 {
                    <div class="row">
                        <IconButton id="video-previous" icon={Icon::Left} label={texts.insights.previous_page()} disabled={page == 0} onclick={onpage.reform(move |_: MouseEvent| page.saturating_sub(1))} />
                        <Select id="video-page" label={t.page()} options={pages.collect::<Vec<_>>()} value={page.to_string()} onchange={onpage.reform(|page: AttrValue| page.parse().unwrap_or(0))} />
                        <IconButton id="video-next" icon={Icon::Right} label={texts.insights.next_page()} disabled={page == last_page} onclick={onpage.reform(move |_: MouseEvent| page + 1)} />
                    </div>
                }
            }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    number: usize,
    line: Line,
    /// Its times can be edited.
    is_active: bool,
    onchange: Callback<Line>,
    onactive: Callback<usize>,
    onseek: Callback<u32>,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let (t, line) = (use_texts().video_editor, &props.line);
    let (key, Sentence { start_ms, end_ms, text }) = (line.key, line.sentence.clone());
    let change = |change: fn(&mut Line, String)| {
        let line = line.clone();
        props.onchange.reform(move |value: String| {
            let mut line = line.clone();
            change(&mut line, value);
            line
        })
    };
    let seconds = |label: &'static str, ms: u32, set: Callback<String>| {
        let onchange = set.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value());
        html! {
            <label class="row xs muted">
                { label }
                <input class="input num" type="number" min="0" step="any" value={(f64::from(ms) / 1_000.0).to_string()} {onchange} />
            </label>
        }
    };
    let oninput = change(|line, text| line.sentence.text = text.replace('\n', " "));
    let (text, oninput) = use_typed(text.into(), oninput);
    let oninput = oninput.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let set_start = change(|Line { sentence, .. }, typed| {
        sentence.start_ms = milliseconds(&typed).unwrap_or(sentence.start_ms);
        if sentence.end_ms <= sentence.start_ms {
            sentence.end_ms = sentence.start_ms.saturating_add(1_000);
        }
    });
    let set_end = change(|Line { sentence, .. }, typed| {
        sentence.end_ms = milliseconds(&typed).filter(|end| *end > sentence.start_ms).unwrap_or(sentence.end_ms);
    });
    let (onactive, onseek) = (props.onactive.clone(), props.onseek.clone());
    let onfocus = move |_: FocusEvent| {
        onactive.emit(key);
        onseek.emit(start_ms);
    };
    html! {
        <li class={classes!(line.chosen.then_some("chosen"))}>
            <input type="checkbox" checked={line.chosen} aria-label={t.keep_sentence(props.number)} onchange={change(|line, _| line.chosen = !line.chosen).reform(|_: Event| String::new())} />
            <span class="xs muted num">{ clock(start_ms) }</span>
            // the copy in `data-text` gives the field its height
            <span class="video-sentence" data-text={text.clone()}>
                <textarea id={format!("sentence-{key}")} rows="1" dir="auto" maxlength={Stored::TEXT_MAX.to_string()} aria-label={t.sentence(props.number)} value={text} {oninput} {onfocus} />
            </span>
            if props.is_active {
                <span class="row video-times">{ seconds(t.from_second(), start_ms, set_start) }{ seconds(t.to_second(), end_ms, set_end) }</span>
            }
        </li>
    }
}

fn milliseconds(seconds: &str) -> Option<u32> {
    seconds.parse::<f64>().ok().filter(|seconds| *seconds >= 0.0).map(|seconds| (seconds * 1_000.0).round() as u32)
}
