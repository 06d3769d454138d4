//! The page on which a proposal is corrected and accepted.

use contract::looks::SaveLook;
use domain::document::persona_brand::PersonaBrand;
use ui_state::screens::website::{Item, Review, short_url};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::look::LookSection;
use super::sections::{self, Accounts};
use super::session::{Session, State, Step};
use crate::backend::call;
use crate::components::{Button, Field, Icon, IconButton, Look, Notice, NoticeTone, TextArea, TextInput};
use crate::frame::context::{Toaster, use_frame};
use crate::i18n::use_texts;
use crate::platform;
use crate::screens::queues::SlotRows;
use crate::state::slots::{Fault, Row};

const NAME: &str = "website-name";
const NEW_COLOUR: &str = "#2b55d9";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Session,
}

#[component]
pub fn Proposal(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, session) = (texts.website, &props.session);
    let tried = use_state_eq(|| false);
    let state = session.get();
    let Some(review) = &state.review else { return Html::default() };
    let (proposal, is_saving) = (&review.proposal, state.step == Step::Saving);
    let fault = if *tried { review.accepted().err() } else { None };
    let onaccept = {
        let (session, tried) = (session.clone(), tried.setter());
        move |_: MouseEvent| {
            tried.set(true);
            accept(&session, &toaster);
        }
    };
    let back = session.on(|state, _: MouseEvent| (state.step, state.error) = (Step::Address, None));
    let lead =
        if proposal.url.is_empty() { t.found_in_text().to_owned() } else { t.found_at(short_url(&proposal.url)) };
    html! {
        <div class="website-proposal">
            <div class="website-page">
                <header><h2>{ t.found() }</h2><p class="website-lead">{ lead }</p></header>
                if proposal.persona.is_some() { <Notice>{ t.adds_to_persona() }</Notice> }
                if state.needs_text() { { sections::missing_text(session, texts) } }
                <Identity session={session.clone()} {fault} />
                <LookSection session={session.clone()} />
                if !state.is_bio { { sections::photos(session, review, texts) } }
                <div class="website-columns">
                    { sections::facts(session, review, texts) }
                    <div class="website-column">
                        { sections::audience(session, review, texts) }
                        if !review.rows.is_empty() {
                            <section class="card website-section">
                                <div><h3>{ t.queue() }</h3><p class="hint">{ t.queue_hint() }</p></div>
                                <SlotRows rows={review.rows.clone()} {fault} onchange={session.on_review(|review, rows: Vec<Row>| review.rows = rows)} />
                            </section>
                        }
                    </div>
                </div>
            </div>
            <div class="website-foot">
                <Accounts session={session.clone()} />
                if let Some(error) = &state.error { <Notice tone={NoticeTone::Bad}>{ texts.error(error) }</Notice> }
                <div class="row wrap">
                    <Button id="website-back" look={Look::Quiet} icon={Icon::Left} disabled={is_saving} onclick={back}>{ t.back() }</Button>
                    <p class="grow sm muted" role="status">{ if is_saving { t.saving() } else { t.nothing_saved() } }</p>
                    <Button id="website-accept" look={Look::Go} icon={Icon::Sparkle} busy={is_saving} onclick={onaccept}>{ if state.is_bio { t.accept_bio() } else { t.accept() } }</Button>
                </div>
            </div>
        </div>
    }
}

/// Goes on when the screen is left.
fn accept(session: &Session, toaster: &Toaster) {
    let state = session.get();
    let proposal = match state.review.as_ref().filter(|_| state.step == Step::Review).map(Review::accepted) {
        Some(Ok(proposal)) => proposal,
        Some(Err(Fault::NoName | Fault::LongName)) => return platform::focus_id(NAME),
        Some(Err(Fault::NoTime(row) | Fault::NoDay(row))) => return platform::focus_id(&format!("slot-{row}")),
        None => return,
    };
    session.change(|state| (state.step, state.error) = (Step::Saving, None));
    let look = state.look;
    let request = state.acceptance(proposal, toaster.texts.website.text());
    let (session, toaster) = (session.clone(), toaster.clone());
    spawn_local(async move {
        let t = toaster.texts.website;
        let name = request.proposal.name.clone();
        match call(request).await {
            Ok(accepted) => {
                // before the week is drawn
                if let Some(look) = look
                    && let Err(error) = call(SaveLook { persona: accepted.persona, look }).await
                {
                    toaster.fail(&error);
                }
                toaster.say(t.is_set_up(&name));
                if !accepted.missing.is_empty() {
                    toaster.point_out(t.missing_images(accepted.missing.len()));
                }
                session.change(|state| {
                    *state = State { step: Step::Accepted(accepted.persona), is_bio: state.is_bio, ..State::default() }
                });
            }
            Err(error) => session.change(|state| (state.step, state.error) = (Step::Review, Some(error))),
        }
    });
}

#[derive(Properties, PartialEq)]
struct IdentityProps {
    session: Session,
    fault: Option<Fault>,
}

/// The name, logo and colours, drawn like a profile.
#[component]
fn Identity(props: &IdentityProps) -> Html {
    let texts = use_texts();
    let (t, session) = (texts.website, &props.session);
    let (state, banner) = (session.get(), use_node_ref());
    let colours = state.review.as_ref().map(|review| review.proposal.colours.clone()).unwrap_or_default();
    use_effect_with((colours.clone(), banner.clone()), |(colours, banner)| {
        let Some(banner) = banner.cast() else { return };
        for (name, colour) in [("--main", colours.first()), ("--second", colours.get(1).or(colours.first()))] {
            platform::set_property(&banner, name, colour.map_or("", String::as_str));
        }
    });
    let Some(review) = &state.review else { return Html::default() };
    let proposal = &review.proposal;
    let swatches = colours.iter().enumerate().map(|(place, colour)| {
        let label = texts.personas.colour_number(place + 1);
        let oninput = session.on_review(move |review, typed: String| {
            if let Some(colour) = review.proposal.colours.get_mut(place) {
                *colour = typed;
            }
        });
        let remove = session.on_review(move |review, _: MouseEvent| {
            if place < review.proposal.colours.len() {
                review.proposal.colours.remove(place);
            }
        });
        html! {
            <span class="website-colour">
                <TextInput id={format!("website-colour-{place}")} kind="color" label={label.clone()} value={colour.clone()} {oninput} />
                <IconButton icon={Icon::Cross} label={format!("{}: {label}", texts.plan.remove_logo())} onclick={remove} />
            </span>
        }
    });
    let add_colour = session.on_review(|review, _: MouseEvent| review.proposal.colours.push(NEW_COLOUR.to_owned()));
    let logo = proposal.logo.as_ref().and_then(|url| state.previews.get(url));
    let error = match props.fault {
        Some(Fault::NoName) => Some(AttrValue::from(texts.queues.fault_name())),
        Some(Fault::LongName) => Some(AttrValue::from(texts.queues.fault_long_name())),
        _ => None,
    };
    let wrong = error.is_some();
    html! {
        <div class="card website-identity">
            <div class="website-banner" ref={banner}></div>
            <div class="website-identity-body">
                if let Some(logo) = logo {
                    <div class="website-logo">{ sections::picture(session, review, Item::Logo, logo, texts.plan.logo()) }</div>
                }
                <div class="stack grow website-names">
                    <Field id={NAME} label={texts.personas.name()} {error}>
                        <TextInput id={NAME} {wrong} value={proposal.name.clone()} oninput={session.on_review(Review::rename)} />
                    </Field>
                    <Field id="website-description" label={t.description()}>
                        <TextArea id="website-description" rows={2} value={proposal.description.clone()} oninput={session.on_review(|review, text: String| review.proposal.description = text)} />
                    </Field>
                </div>
                <div class="field website-colours" role="group" aria-label={texts.personas.colours()}>
                    <span class="label" aria-hidden="true">{ texts.personas.colours() }</span>
                    <div class="row wrap">
                        { for swatches }
                        if colours.len() < PersonaBrand::COLOURS_MAX { <IconButton icon={Icon::Plus} label={texts.personas.add_colour()} onclick={add_colour} /> }
                    </div>
                </div>
            </div>
        </div>
    }
}
