//! A picture with a frame over it: what lies in it becomes an image of its own, and the picture stays as it is.

mod stage;

use contract::changes::Undo;
use contract::library::FitImage;
use contract::photos::{Corner, EditPhoto, GetPhotoLogo, PreviewPhotoLogo};
use contract::posts::{GetImage, ImageSize};
use domain::media::{Fit, Media, Size};
use domain::network::Network;
use domain::network::options::Options;
use domain::text::{ImageFacts, NetworkRules, PartText, Rule, check};
use gloo_timers::callback::Timeout;
use ui_state::screens::crop::presets;
use yew::platform::spawn_local;
use yew::prelude::*;

use self::stage::{Logo, Stage};
use crate::backend::{call, use_query, use_query_if};
use crate::components::{Button, Dialog, Field, Icon, Look, Select, view};
use crate::frame::context::use_frame;
use crate::i18n::{Texts, grouped};
use crate::later::OnDemand;
use crate::screens::cards::use_debounced;
use crate::state::crop::Frame;

/// How long the frame rests before the logo is checked against what is behind it.
const LOGO_AFTER_MS: u32 = 200;

/// What came of it.
#[derive(Debug, Clone, PartialEq)]
pub struct Cropped {
    pub media: Media,
    /// What takes it out of the library again; none if nothing new was stored.
    pub undo: Option<u64>,
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// A still image. One that was cropped before is cropped anew, from the whole picture.
    pub media: Media,
    /// Those that the image goes to; empty: nobody in particular.
    #[prop_or_default]
    pub networks: Vec<Network>,
    /// The limits of their apps apply, not those of their APIs.
    #[prop_or_default]
    pub manual: bool,
    /// Those of its post, which may make it a story.
    #[prop_or_default]
    pub options: Options,
    pub ondone: Callback<Cropped>,
    pub onclose: Callback<()>,
}

/// Work that takes longer shows, in milliseconds.
const SHOWN_AFTER_MS: u32 = 300;

/// Whether this program crops it.
pub fn can_be_cropped(media: &Media) -> bool {
    media.frames <= 1 && media.kind.mime().starts_with("image/")
}

pub type CropDialog = OnDemand<LoadedCropDialog>;

#[component]
pub fn LoadedCropDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.crop;
    let made_from = props.media.made_from;
    let whole = made_from.map_or(props.media.id, |made| made.media);
    let earlier = made_from.map(|made| made.fit).unwrap_or_default();
    // the small one is there at once, because it was just looked at
    let preview = use_query(GetImage { media: whole, size: ImageSize::Preview });
    let full = use_query_if(preview.data.is_some().then_some(GetImage { media: whole, size: ImageSize::Full })).data;
    let drawn = use_state_eq(|| None::<Frame>);
    let (rotate, corner) = (use_state_eq(|| 0_u16), use_state_eq(|| None::<Corner>));
    let logo_id = use_query(GetPhotoLogo { media: whole, persona: None }).data.and_then(|logo| *logo);
    let upright = preview.data.as_ref().map(|image| Size::new(image.width.max(1), image.height.max(1)));
    let of = upright.map(|of| if matches!(*rotate, 90 | 270) { Size::new(of.height, of.width) } else { of });
    let frame = of.map(|of| drawn.filter(|frame| frame.of == of).unwrap_or_else(|| Frame::at(earlier.crop, of)));
    let crop = use_debounced(frame.and_then(|frame| frame.crop()).filter(|_| corner.is_some()), LOGO_AFTER_MS);
    let edit = EditPhoto { media: whole, rotate: *rotate, crop, logo: *corner, persona: None };
    let logo = use_query_if(corner.is_some().then_some(PreviewPhotoLogo { edit })).data;
    let logo = use_memo(logo, |logo| {
        logo.as_deref().and_then(Option::as_ref).map(|logo| Logo { src: logo.image.clone().into(), size: logo.size })
    });
    let busy = use_state_eq(|| false);
    let slow = use_state_eq(|| false);
    // whether the answer is still waited for
    let waits = use_mut_ref(|| false);
    {
        let slow = slow.setter();
        use_effect_with(*busy, move |busy| {
            let timer = busy.then(|| {
                let slow = slow.clone();
                Timeout::new(SHOWN_AFTER_MS, move || slow.set(true))
            });
            move || drop(timer)
        });
    }
    let set = {
        let drawn = drawn.setter();
        use_callback((), move |frame: Frame, ()| drawn.set(Some(frame)))
    };
    let apply = {
        let (busy, slow, waits, toaster) = (busy.clone(), slow.setter(), waits.clone(), toaster.clone());
        let (ondone, rotate, logo) = (props.ondone.clone(), *rotate, *corner);
        Callback::from(move |()| {
            let Some(frame) = frame.filter(|_| !*busy) else { return };
            let fit = Fit { crop: frame.crop(), ..earlier };
            busy.set(true);
            *waits.borrow_mut() = true;
            let (busy, slow, waits, toaster, ondone) =
                (busy.setter(), slow.clone(), waits.clone(), toaster.clone(), ondone.clone());
            spawn_local(async move {
                let answer = if rotate == 0 && logo.is_none() {
                    call(FitImage { media: whole, fit }).await
                } else {
                    call(EditPhoto { media: whole, rotate, crop: fit.crop, logo, persona: None }).await
                };
                let waited = std::mem::take(&mut *waits.borrow_mut());
                busy.set(false);
                slow.set(false);
                match answer {
                    Ok(fitted) if waited => ondone.emit(Cropped { media: fitted.media, undo: fitted.undo }),
                    // it was cancelled: nothing stays of it
                    Ok(fitted) => {
                        if let Some(undo) = fitted.undo {
                            call(Undo { undo }).await.ok();
                        }
                    }
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let close = {
        let (onclose, waits) = (props.onclose.clone(), waits.clone());
        use_callback(onclose, move |(), onclose| {
            *waits.borrow_mut() = false;
            onclose.emit(());
        })
    };
    {
        let waits = waits.clone();
        use_effect_with((), move |()| move || *waits.borrow_mut() = false);
    }
    let onkeydown = {
        let apply = apply.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                event.prevent_default();
                apply.emit(());
            }
        })
    };
    // a picture of megabytes: not once more for every pixel that the frame moves
    let src = use_memo(full.or_else(|| preview.data.clone()), |image| {
        image.as_ref().map(|image| AttrValue::from(format!("data:{};base64,{}", image.mime, image.data)))
    });
    let turn = {
        let (rotate, set) = (rotate.clone(), set.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(frame) = frame {
                rotate.set((*rotate + 90) % 360);
                set.emit(frame.rotated());
            }
        })
    };
    let tools = html! {
        <div class="crop-tools">
            <Button id="crop-rotate" icon={Icon::Refresh} onclick={turn}>{ t.rotate() }</Button>
            { logo_choice(texts, logo_id.is_some(), *corner, corner.setter()) }
        </div>
    };
    let body = if preview.data.is_none() && preview.error.is_some() {
        view(&preview, Html::default(), |_| Html::default())
    } else {
        html! {
            <>
                <Stage src={(*src).clone()} {frame} rotate={*rotate} logo={(*logo).clone().zip(*corner)} onchange={set.clone()} onapply={apply.clone()} />
                if let Some(frame) = frame { { beside(texts, frame, props, &set, tools) } }
            </>
        }
    };
    let reset = {
        let (set, rotate, corner) = (set.clone(), rotate.setter(), corner.setter());
        Callback::from(move |_: MouseEvent| {
            rotate.set(0);
            corner.set(None);
            if let Some(of) = upright {
                set.emit(Frame::whole(of));
            }
        })
    };
    let footer = html! {
        <>
            if *slow {
                <span class="grow row sm muted" role="status">{ t.working() }<progress aria-label={t.working()} /></span>
            } else {
                <span class="grow sm muted">{ t.stays() }</span>
            }
            <Button id="crop-reset" look={Look::Quiet} icon={Icon::Undo} disabled={of.is_none()} onclick={reset}>{ t.reset() }</Button>
            <Button look={Look::Quiet} onclick={close.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="crop-apply" look={Look::Go} busy={*busy} disabled={frame.is_none()} onclick={apply.reform(|_: MouseEvent| ())}>{ if *rotate == 0 && corner.is_none() { t.apply() } else { t.apply_edits() } }</Button>
        </>
    };
    html! {
        <Dialog open=true title={t.title()} wide=true onclose={close} {footer} class="crop-dialog">
            <div class="crop" {onkeydown}>{ body }</div>
        </Dialog>
    }
}

fn logo_choice(
    texts: &'static Texts,
    has_logo: bool,
    chosen: Option<Corner>,
    set: UseStateSetter<Option<Corner>>,
) -> Html {
    let t = &texts.crop;
    let name = |corner: Option<Corner>| match corner {
        None => t.no_logo(),
        Some(Corner::TopLeft) => t.top_left(),
        Some(Corner::TopRight) => t.top_right(),
        Some(Corner::BottomLeft) => t.bottom_left(),
        Some(Corner::BottomRight) => t.bottom_right(),
    };
    let key = |corner: Option<Corner>| AttrValue::from(corner.map(|corner| format!("{corner:?}")).unwrap_or_default());
    let all = || [None].into_iter().chain(Corner::ALL.map(Some));
    let options: Vec<(AttrValue, AttrValue)> =
        all().map(|corner| (key(corner), name(corner).to_owned().into())).collect();
    let onchange =
        Callback::from(move |picked: AttrValue| set.set(all().find(|corner| key(*corner) == picked).flatten()));
    let hint = if has_logo { "" } else { t.logo_missing() };
    html! {
        <Field id="crop-logo" label={t.logo()} {hint}>
            <Select id="crop-logo" {options} value={key(chosen)} disabled={!has_logo} {onchange} />
        </Field>
    }
}

/// Shapes to choose from, and what comes out.
fn beside(texts: &'static Texts, frame: Frame, props: &Props, set: &Callback<Frame>, tools: Html) -> Html {
    let t = &texts.crop;
    let buttons = presets(frame.of, &props.networks, t).into_iter().map(|(label, shape)| {
        let on = frame.shape == shape;
        let onclick = set.reform(move |_: MouseEvent| frame.shaped(shape));
        html! {
            <button type="button" class={classes!("btn", on.then_some("on"))} aria-pressed={on.to_string()} {onclick}>{ label }</button>
        }
    });
    let size = frame.rect.size;
    let refused = refused(size, props).into_iter().map(|(network, rule, measured, limit)| {
        html! { <li><b>{ network.name() }{ ": " }</b>{ texts.compose.rule(rule, network, measured, limit) }</li> }
    });
    let refused: Vec<Html> = refused.collect();
    html! {
        <div class="crop-side">
            <div class="crop-shapes" role="group" aria-label={t.shapes()}>{ for buttons }</div>
            { tools }
            <p class="num crop-size" id="crop-size">{ format!("{} × {}", grouped(size.width.into()), grouped(size.height.into())) }</p>
            if !refused.is_empty() { <ul class="problems" id="crop-refused">{ for refused }</ul> }
        </div>
    }
}

/// What the networks would still not take about shape and width, each rule once.
fn refused(size: Size, Props { networks, options, media, manual, .. }: &Props) -> Vec<(Network, Rule, u32, u32)> {
    let Size { width, height } = size;
    let image = ImageFacts { bytes: 0, width, height, ..ImageFacts::of(media, "") };
    let part = PartText { images: &[image], ..PartText::default() };
    let about = [Rule::ImageTooTall, Rule::ImageTooWide, Rule::ImageWidth];
    let of = |network: &Network| {
        let rules =
            if *manual { NetworkRules::of(*network) } else { NetworkRules::Api { network: *network, premium: false } };
        let broken = check(rules.placed(options), part).into_iter().filter(|broken| about.contains(&broken.rule));
        broken.map(|broken| (broken.network, broken.rule, broken.measured, broken.limit)).collect::<Vec<_>>()
    };
    networks.iter().flat_map(of).collect()
}
