//! Names of people and hashtags while they are typed: a list below the text that the keys of the text field walk through.

use std::rc::Rc;

use contract::hashtags::{FindHashtags, HashtagFound};
use contract::people::{FindPeople, PeopleFound, PersonFound};
use domain::document::Body as _;
use domain::document::contact::Contact;
use domain::id::AccountId;
use domain::mentions::{Style, being_typed};
use domain::network::Network;
use domain::text::mention;
use gloo_timers::callback::Timeout;
use ui_state::screens::compose::format::{hashtag_at_end, hashtags_among};
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, call_for};
use crate::i18n::{Texts, use_texts};
use crate::screens::compose::desk::Sheet;
use crate::screens::compose::edit::Edit;
use crate::screens::compose::insert;
use crate::screens::compose::mentioned::MentionEdit;

/// Typing pauses this long before the networks are asked, in milliseconds.
const QUIET_MS: u32 = 250;

/// What a text field has to do with it.
pub struct Mentions {
    typed: UseStateHandle<Option<String>>,
    /// And what it was asked for.
    found: UseStateHandle<(String, PeopleFound)>,
    hashtags: Hashtags,
    at: UseStateHandle<usize>,
    part: usize,
    on_edit: Callback<Edit>,
    texts: &'static Texts,
}

struct Hashtags {
    /// Without the `#`.
    typed: UseStateHandle<Option<String>>,
    /// And what they were asked for.
    found: UseStateHandle<(String, Vec<HashtagFound>)>,
}

/// One entry of the list.
struct Suggestion {
    /// What follows the `@` or `#`.
    text: String,
    about: String,
    source: String,
    /// `None` for a handle, which is only text.
    edit: Option<MentionEdit>,
}

impl Suggestion {
    fn of_contact(contact: &Contact, texts: &Texts) -> Self {
        let (about, edit) = (listed(contact.handles.keys()), Some(MentionEdit::Use(contact.clone())));
        Self { text: contact.name.clone(), about, source: texts.contacts.contact().to_owned(), edit }
    }

    fn of_hashtag(found: &HashtagFound, texts: &Texts) -> Self {
        let source = if found.posts > 0 { texts.compose_format.hashtag_posts(found.posts) } else { String::new() };
        Self { text: found.tag.clone(), about: found.group.clone().unwrap_or_default(), source, edit: None }
    }

    fn of_person(person: &PersonFound, texts: &Texts) -> Option<Self> {
        let (PersonFound { network, handle, name, known }, source) = (person.clone(), person.network.name().to_owned());
        if Style::of(network) == Style::Linked && !known {
            let page =
                Contact { name, handles: [(network, handle.clone())].into(), ..Contact::default() }.checked().ok()?;
            return Some(Self {
                text: page.name.clone(),
                about: handle,
                source,
                edit: Some(MentionEdit::AddHandles(page)),
            });
        }
        let about = if known && name.trim().is_empty() { texts.compose.people_known().to_owned() } else { name };
        Some(Self { text: handle, about, source, edit: None })
    }
}

fn listed<'a>(networks: impl Iterator<Item = &'a Network>) -> String {
    networks.map(|network| network.name()).collect::<Vec<_>>().join(", ")
}

/// `accounts`: those that get the text.
#[hook]
pub fn use_mentions(
    part: usize,
    accounts: &Rc<Vec<AccountId>>,
    sheet: &Rc<Sheet>,
    on_edit: &Callback<Edit>,
) -> Mentions {
    let texts = use_texts();
    let typed = use_state_eq(|| None::<String>);
    let found = use_state_eq(<(String, PeopleFound)>::default);
    let at = use_state_eq(|| 0_usize);
    let turn = use_mut_ref(|| 0_u32);
    let hashtags = use_hashtags(sheet, at.setter());
    {
        let (found, at) = (found.setter(), at.setter());
        use_effect_with(((*typed).clone(), accounts.clone()), move |(typed, accounts)| {
            *turn.borrow_mut() += 1;
            at.set(0);
            let mine = *turn.borrow();
            let ask = {
                let (typed, accounts) = (typed.clone(), accounts.to_vec());
                move |ask: bool| {
                    let (turn, found) = (turn.clone(), found.clone());
                    let Some(text) = typed.clone() else {
                        found.set(<(String, PeopleFound)>::default());
                        return;
                    };
                    let accounts = accounts.clone();
                    spawn_local(async move {
                        // an older answer is about other letters; a failure is no reason to disturb somebody who writes
                        if let Ok(people) = call(FindPeople { text: text.clone(), accounts, ask }).await
                            && *turn.borrow() == mine
                        {
                            found.set((text, people));
                        }
                    });
                }
            };
            ask(false);
            // words after a space may be the post itself, so they never leave this computer
            let is_handle =
                typed.as_ref().is_some_and(|typed| typed.is_ascii() && !typed.contains(char::is_whitespace));
            let later = is_handle.then(|| Timeout::new(QUIET_MS, move || ask(true)));
            move || drop(later)
        });
    }
    let mentions = Mentions { typed, found, hashtags, at, part, on_edit: on_edit.clone(), texts };
    // below a long text the entry would be outside the editor
    use_effect_with(mentions.active_id(), |id| {
        if let Some(entry) = id.as_deref().and_then(|id| crate::platform::document()?.get_element_by_id(id)) {
            crate::platform::scroll_near(&entry);
        }
    });
    mentions
}

#[hook]
fn use_hashtags(sheet: &Rc<Sheet>, at: UseStateSetter<usize>) -> Hashtags {
    let typed = use_state_eq(|| None::<String>);
    let found = use_state_eq(<(String, Vec<HashtagFound>)>::default);
    let latest = use_mut_ref(|| None::<String>);
    // the last one for the hashtag that is being typed
    let answer = use_mut_ref(|| None::<(String, Vec<HashtagFound>)>);
    let (sheet, set) = (sheet.clone(), found.setter());
    use_effect_with((*typed).clone(), move |typed| {
        latest.replace(typed.clone());
        at.set(0);
        let Some(text) = typed.clone() else {
            answer.take();
            return;
        };
        let show = move |text: String, mut tags: Vec<HashtagFound>| {
            // after a finished hashtag, Enter starts a new line
            if tags.iter().any(|found| found.tag.to_lowercase() == text.to_lowercase()) {
                tags.clear();
            }
            set.set((text, tags));
        };
        let known = answer.borrow().as_ref().and_then(|(asked, tags)| hashtags_among(asked, tags, &text));
        if let Some(tags) = known {
            return show(text, tags);
        }
        let command = FindHashtags { text: text.clone(), except: sheet.post() };
        let persona = sheet.pipeline().draft().persona;
        let asked = match persona {
            Some(persona) => call_for(Some(persona), command),
            None => call(command),
        };
        spawn_local(async move {
            if let Ok(tags) = asked.await
                && latest.borrow().as_ref() == Some(&text)
            {
                answer.replace(Some((text.clone(), tags.clone())));
                show(text, tags);
            }
        });
    });
    Hashtags { typed, found }
}

impl Mentions {
    fn close(&self) -> Callback<()> {
        let (name, hashtag) = (self.typed.setter(), self.hashtags.typed.setter());
        Callback::from(move |()| {
            name.set(None);
            hashtag.set(None);
        })
    }

    fn people(&self) -> Vec<Suggestion> {
        let (asked, hashtags) = &*self.hashtags.found;
        if self.hashtags.typed.as_ref() == Some(asked) {
            return hashtags.iter().map(|found| Suggestion::of_hashtag(found, self.texts)).collect();
        }
        // what was found for other letters is not what Enter shall take
        if self.typed.as_ref() != Some(&self.found.0) {
            return Vec::new();
        }
        let contacts = self.found.1.contacts.iter().map(|contact| Suggestion::of_contact(contact, self.texts));
        let people = self.found.1.people.iter().filter_map(|person| Suggestion::of_person(person, self.texts));
        contacts.chain(people).take(FindPeople::SHOWN).collect()
    }

    fn choose(&self, suggestion: &Suggestion) -> Callback<()> {
        let (text, edit) = (suggestion.text.clone(), suggestion.edit.clone());
        let typed = self.hashtags.typed.as_ref().unwrap_or(&self.found.0).clone();
        let (part, on_edit, close) = (self.part, self.on_edit.clone(), self.close());
        Callback::from(move |()| {
            insert::complete(part, &typed, &text);
            if let Some(edit) = edit.clone() {
                on_edit.emit(Edit::Mention(edit));
            }
            close.emit(());
        })
    }

    /// The field's text or caret changed.
    pub fn look(&self) -> impl Fn(&HtmlTextAreaElement) + use<> {
        let (typed, typed_hashtag) = (self.typed.setter(), self.hashtags.typed.setter());
        move |field| {
            let before = if field.read_only() { String::new() } else { insert::place(field).before };
            let hashtag = hashtag_at_end(&before);
            let name = mention::at_end(&before).or_else(|| being_typed(&before)).filter(|_| hashtag.is_none());
            typed.set(name.map(str::to_owned));
            typed_hashtag.set(hashtag.map(str::to_owned));
        }
    }

    /// The field's `onkeyup`, `onclick` and `onblur`.
    pub fn follow_caret(&self) -> (Callback<KeyboardEvent>, Callback<MouseEvent>, Callback<FocusEvent>) {
        let look = self.look();
        let moved = Callback::from(move |field: HtmlTextAreaElement| look(&field));
        let onclick = moved.reform(|event: MouseEvent| event.target_unchecked_into());
        let onkeyup = Callback::from(move |event: KeyboardEvent| {
            // only what moves the caret: Escape has just closed the list
            if event.key().starts_with("Arrow") || matches!(event.key().as_str(), "Home" | "End") {
                moved.emit(event.target_unchecked_into());
            }
        });
        (onkeyup, onclick, self.close().reform(drop))
    }

    /// Takes a key if the list is open and the key is meant for it.
    pub fn key(&self) -> impl Fn(&KeyboardEvent) -> bool + use<> {
        let (count, at, set) = (self.people().len(), *self.at, self.at.setter());
        let choose = self.people().get(at).map(|suggestion| self.choose(suggestion)).unwrap_or_default();
        let close = self.close();
        move |event| {
            let plain = !(event.ctrl_key() || event.alt_key() || event.meta_key() || event.shift_key());
            if count == 0 || !plain {
                return false;
            }
            match event.key().as_str() {
                "ArrowDown" => set.set((at + 1) % count),
                "ArrowUp" => set.set((at + count - 1) % count),
                "Escape" => close.emit(()),
                "Enter" | "Tab" => choose.emit(()),
                _ => return false,
            }
            true
        }
    }

    /// The id of the list, if it is open.
    pub fn list_id(&self) -> Option<AttrValue> {
        (!self.people().is_empty()).then(|| format!("people-{}", self.part).into())
    }

    /// The id of the entry that Enter takes.
    pub fn active_id(&self) -> Option<AttrValue> {
        (!self.people().is_empty()).then(|| format!("people-{}-{}", self.part, *self.at).into())
    }

    pub fn view(&self) -> Html {
        let (t, part, at, silent) = (&self.texts.compose, self.part, *self.at, &self.found.1.silent);
        let people = self.people();
        let (sign, label) =
            if self.hashtags.typed.is_some() { ("#", self.texts.compose_format.hashtags()) } else { ("@", t.people()) };
        let lines = people.iter().enumerate().map(|(place, suggestion)| {
            // the field keeps the focus
            let onmousedown = self.choose(suggestion).reform(|event: MouseEvent| event.prevent_default());
            html! {
                <li id={format!("people-{part}-{place}")} role="option" aria-selected={(place == at).to_string()} class={(place == at).then_some("on")} {onmousedown}>
                    <b class="cut" dir="ltr">{ sign }{ &suggestion.text }</b>
                    <bdi class="cut muted grow">{ &suggestion.about }</bdi>
                    <span class="xs muted">{ &suggestion.source }</span>
                </li>
            }
        });
        html! {
            if !people.is_empty() {
                <div class="people"><div class="people-list">
                    <ul id={format!("people-{part}")} role="listbox" aria-label={label}>{ for lines }</ul>
                    if !silent.is_empty() { <p class="xs muted">{ t.people_silent(&listed(silent.iter())) }</p> }
                </div></div>
            }
        }
    }
}
