//! The proposal's photos, facts, audience and accounts.

use contract::accounts::ListAccounts;
use contract::personas::ListPersonas;
use contract::website::{PersonaProposal, WebsiteProblem};
use contract::website_pages::ReadWebsite;
use domain::language::LanguageCode;
use ui_state::screens::website::{Item, Review, excerpt, short_url};
use yew::prelude::*;

use super::has_marks;
use super::session::Session;
use super::unread::UnreadPages;
use crate::backend::{use_action, use_query_for};
use crate::components::{
    AccountChip, Choices, Field, Glyph, Icon, Notice, NoticeTone, Select, Switch, TextArea, TextInput, pick_chip,
};
use crate::i18n::{Texts, use_texts};
use crate::platform::language_names;

fn toggle<T: 'static>(session: &Session, item: Item) -> Callback<T> {
    session.on_review(move |review, _| review.toggle(item))
}

/// An image that a click keeps or leaves out.
pub fn picture(session: &Session, review: &Review, item: Item, image: &AttrValue, label: &str) -> Html {
    let pressed = if review.keeps(item) { "true" } else { "false" };
    html! {
        <button type="button" class="website-picture" aria-pressed={pressed} title={label.to_owned()} onclick={toggle::<MouseEvent>(session, item)}>
            <img src={image.clone()} alt={label.to_owned()} draggable="false" />
            <span class="website-tick"><Glyph icon={Icon::Check} /></span>
        </button>
    }
}

pub fn photos(session: &Session, review: &Review, texts: &'static Texts) -> Html {
    let (t, all) = (texts.website, &review.proposal.photos);
    let kept = (0..all.len()).filter(|place| review.keeps(Item::Photo(*place))).count();
    let tiles = all.iter().enumerate().filter_map(|(place, photo)| {
        let label = if photo.alt.is_empty() { t.photo_number(place + 1) } else { photo.alt.clone() };
        let image = session.get().previews.get(&photo.url)?;
        Some(html! { <li>{ picture(session, review, Item::Photo(place), image, &label) }</li> })
    });
    html! {
        <section id="website-photos" class="card website-section">
            <div>
                <h3>{ t.photos() }if !all.is_empty() { <span class="sm muted num">{ t.chosen(kept, all.len()) }</span> }</h3>
                <p class="hint">{ if all.is_empty() { t.no_photos() } else { t.photos_hint() } }</p>
            </div>
            if !all.is_empty() { <ul class="website-photos">{ for tiles }</ul> }
        </section>
    }
}

pub fn facts(session: &Session, review: &Review, texts: &'static Texts) -> Html {
    let t = texts.website;
    let all = &review.proposal.facts;
    let rows = all.iter().enumerate().map(|(place, fact)| {
        let oninput = session.on_review(move |review, text: String| {
            if let Some(fact) = review.proposal.facts.get_mut(place) {
                fact.text = text;
            }
        });
        let item = Item::Fact(place);
        html! {
            <li class="website-fact">
                <input type="checkbox" checked={review.keeps(item)} aria-label={fact.title.clone()} onchange={toggle::<Event>(session, item)} />
                <details class="grow">
                    <summary>
                        <span class="grow"><b class="cut" dir="auto">{ &fact.title }</b><span class="cut sm muted" dir="auto">{ excerpt(fact) }</span></span>
                        <Glyph icon={Icon::Down} />
                    </summary>
                    <TextArea id={format!("website-fact-{place}")} rows={10} label={fact.title.clone()} value={fact.text.clone()} {oninput} />
                    if has_marks(&fact.text) { <p class="hint">{ t.marks_hint() }</p> }
                    <p class="cut xs muted">{ short_url(&fact.url) }</p>
                </details>
            </li>
        }
    });
    html! {
        <section id="website-facts" class="card website-section">
            <div><h3>{ texts.facts.title() }</h3><p class="hint">{ if all.is_empty() { t.no_facts() } else { t.facts_hint() } }</p></div>
            if !all.is_empty() { <ul class="list">{ for rows }</ul> }
            <Unread session={session.clone()} />
            if review.proposal.feed.is_some() {
                <Switch id="website-feed" label={t.feed()} on={review.keeps(Item::Feed)} onchange={toggle::<bool>(session, Item::Feed)} />
            }
        </section>
    }
}

#[component]
fn Unread(props: &Props) -> Html {
    let texts = use_texts();
    let action = use_action();
    let state = props.session.get();
    let Some(Review { proposal, .. }) = &state.review else { return Html::default() };
    let onadd = (proposal.facts.len() < PersonaProposal::FACTS_MAX).then(|| {
        let action = action.clone();
        let session = props.session.clone();
        let request = ReadWebsite { url: proposal.url.clone(), skip_images: true, ..ReadWebsite::default() };
        Callback::from(move |url: String| {
            let session = session.clone();
            let request = ReadWebsite { add: vec![url.clone()], ..request.clone() };
            action.run(request, move |read| session.change(|state| state.add_page(&url, read)));
        })
    });
    html! {
        <>
            <UnreadPages pages={state.unread.clone()} {onadd} busy={action.is_busy()} />
            if let Some(error) = action.error() { <Notice tone={NoticeTone::Warn}>{ texts.error(error) }</Notice> }
        </>
    }
}

/// Asks for the text of a site that needs JavaScript.
pub fn missing_text(session: &Session, texts: &'static Texts) -> Html {
    let t = texts.website;
    let text = session.get().text.clone().unwrap_or_default();
    html! {
        <section class="card website-section">
            <Notice tone={NoticeTone::Warn}>{ texts.website_problems.sentence(WebsiteProblem::NeedsJavascript) }</Notice>
            <Field id="website-text" label={t.text()} hint={t.text_hint()}>
                <TextArea id="website-text" rows={6} value={text} oninput={session.on(|state, text: String| state.text = Some(text))} />
            </Field>
        </section>
    }
}

pub fn audience(session: &Session, review: &Review, texts: &'static Texts) -> Html {
    let (t, proposal) = (texts.website, &review.proposal);
    let chips = proposal.topics.iter().enumerate().map(|(place, topic)| {
        pick_chip(review.keeps(Item::Topic(place)), toggle(session, Item::Topic(place)), Html::default(), topic)
    });
    html! {
        <section class="card website-section">
            <h3>{ t.audience() }</h3>
            <Field id="website-audience" label={t.readers()}>
                <TextArea id="website-audience" rows={2} value={proposal.audience.clone()} oninput={session.on_review(|review, text: String| review.proposal.audience = text)} />
            </Field>
            <div class="website-pair">
                <Field id="website-region" label={texts.audiences.region()}>
                    <TextInput id="website-region" value={proposal.region.clone()} oninput={session.on_review(|review, text: String| review.proposal.region = text)} />
                </Field>
                <Field id="website-language" label={texts.audiences.language()}>
                    <Language value={proposal.language.clone()} onchange={session.on_review(|review, tag: AttrValue| review.proposal.language = tag.to_string())} />
                </Field>
            </div>
            <Choices class="chips" label={texts.audiences.topics()}>
                { for chips }
                <TextInput id="website-topic" label={t.add_topic()} placeholder={t.add_topic()} value={review.topic.clone()}
                    oninput={session.on_review(|review, text: String| review.topic = text)} onenter={session.on_review(|review, ()| review.add_topics())} />
            </Choices>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct LanguageProps {
    value: AttrValue,
    onchange: Callback<AttrValue>,
}

/// Every language, and the website's own variant of one, such as British English.
#[component]
fn Language(props: &LanguageProps) -> Html {
    let (texts, proposed) = (use_texts(), props.value.clone());
    let options = use_memo(texts, move |texts| {
        let name = language_names(texts.language.code());
        let others = LanguageCode::all().map(|code| AttrValue::from(code.as_str().to_owned()));
        let named = |tag: AttrValue| {
            let name = if tag.is_empty() { String::new() } else { name(tag.as_str()) };
            (tag, AttrValue::from(name))
        };
        let mut options: Vec<_> = others.filter(|tag| *tag != proposed).chain([proposed.clone()]).map(named).collect();
        // a browser has no name for some languages, and one name for two
        options.retain(|(tag, name)| tag != name || *tag == proposed);
        options.sort_by(|(_, one), (_, other)| one.as_str().cmp(other.as_str()));
        options.dedup_by(|(tag, name), (_, before)| name == before && *tag != proposed);
        options
    });
    html! { <Select id="website-language" options={(*options).clone()} value={props.value.clone()} onchange={props.onchange.clone()} /> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Session,
}

/// Offers the accounts that belong to no other persona. It stays in view beside Accept.
#[component]
pub fn Accounts(props: &Props) -> Html {
    let (texts, session) = (use_texts(), &props.session);
    let accounts = use_query_for(None, ListAccounts {}).data.unwrap_or_default();
    let personas = use_query_for(None, ListPersonas {}).data.unwrap_or_default();
    let Some(Review { proposal, .. }) = &session.get().review else { return Html::default() };
    let chips = accounts.iter().map(|view| &view.account).filter(|account| !account.removed).filter_map(|account| {
        let id = account.id;
        let owner = personas.iter().map(|view| &view.persona).find(|persona| persona.text.accounts.contains(&id));
        let onclick = session.on_review(move |review, _: MouseEvent| {
            let accounts = &mut review.proposal.accounts;
            if accounts.contains(&id) { accounts.retain(|other| *other != id) } else { accounts.push(id) }
        });
        match owner {
            None => {
                Some(html! { <AccountChip account={account.clone()} on={proposal.accounts.contains(&id)} {onclick} /> })
            }
            Some(owner) => (Some(owner.id) == proposal.persona)
                .then(|| html! { <AccountChip account={account.clone()} on=true /> }),
        }
    });
    let chips: Vec<Html> = chips.collect();
    let hint = if chips.is_empty() { texts.website.no_accounts() } else { texts.website.accounts_hint() };
    html! {
        <section id="website-accounts" class="row wrap website-accounts">
            <b>{ texts.personas.accounts() }</b>
            if !chips.is_empty() { <div class="chips">{ for chips }</div> }
            <p class="hint">{ hint }</p>
        </section>
    }
}
