//! Which ffmpeg is used, in the advanced settings.

use contract::ffmpeg::{FfmpegStatus, GetFfmpeg, SetFfmpeg};
use yew::prelude::*;

use super::settings::PathField;
use crate::backend::use_query;
use crate::components::{Notice, NoticeTone};
use crate::i18n::use_texts;

#[component]
pub fn FfmpegSetting() -> Html {
    let (t, status) = (use_texts().video_editor, use_query(GetFfmpeg {}));
    let Some(status) = status.data else {
        return html! { <div class="setting"><p class="hint">{ t.ffmpeg_checking() }</p></div> };
    };
    let FfmpegStatus { path, chosen, version, encoder, .. } = &*status;
    let problems = [
        (chosen.is_some() && chosen != path).then(|| t.ffmpeg_gone().to_owned()),
        version.is_none().then(|| t.no_ffmpeg().to_owned()),
        (version.is_some() && encoder.is_none()).then(|| format!("{} {}", t.no_encoder(), t.install_full())),
    ];
    html! {
        <div class="setting stack">
            <PathField<SetFfmpeg> id="ffmpeg-path" label={t.ffmpeg_path()} hint={t.ffmpeg_hint()} path={chosen.clone().unwrap_or_default()}
                command={Callback::from(|path| SetFfmpeg { path })} />
            if let (Some(path), Some(version)) = (path, version) {
                <p id="ffmpeg-status" class="sm">{ t.ffmpeg_used(version, path) }</p>
            }
            { for problems.into_iter().flatten().map(|problem| html! { <Notice tone={NoticeTone::Warn}>{ problem }</Notice> }) }
        </div>
    }
}
