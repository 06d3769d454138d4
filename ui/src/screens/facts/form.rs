//! The dialog that adds or edits a fact's text.

use contract::facts::{FactKind, FactSaved, FactView, SaveFact};
use contract::news::CorrectItem;
use domain::document::Problem;
use domain::document::fact::Fact;
use domain::id::{DocumentId, PersonaId};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Field, FormDialog, Notice, NoticeTone, TextArea, TextInput};
use crate::frame::context::use_frame;
use crate::i18n::problem;
use crate::screens::website::has_marks;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Editing {
    /// `None` adds one.
    pub fact: Option<DocumentId>,
    pub kind: FactKind,
    pub title: String,
    pub text: String,
    /// What may have been read wrongly. Saving removes it.
    pub warnings: String,
    /// The text as it is stored, with its warnings.
    pub base: String,
    pub is_from_website: bool,
    /// `text` is without its mark, and the title follows its last day.
    pub is_news: bool,
}

impl Editing {
    pub fn of(fact: FactView) -> Self {
        let (text, warnings) = (fact.without_warnings(), fact.warnings().collect::<Vec<_>>().join(" "));
        let news = fact.news();
        Self {
            is_news: news.is_some(),
            fact: Some(fact.id),
            kind: fact.kind,
            title: fact.title,
            text: news.map_or(text, |news| news.text),
            warnings,
            base: fact.text,
            ..Self::default()
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub start: Editing,
    pub onclose: Callback<()>,
}

#[component]
pub fn FactForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, start) = (texts.facts, &props.start);
    let (title, text) = (use_state_eq(|| start.title.clone()), use_state_eq(|| start.text.clone()));
    let (wrong, saving) = (use_state_eq(|| None::<Problem>), use_mut_ref(|| false));
    let on_title = use_callback(title.setter(), |typed: String, title| title.set(typed));
    let on_text = use_callback((text.setter(), wrong.setter()), |typed: String, (text, wrong)| {
        text.set(typed);
        wrong.set(None);
    });
    let is_news = start.is_news;
    let onsave = {
        let (title, text, wrong, onclose) = (title.clone(), text.clone(), wrong.setter(), props.onclose.clone());
        let (fact, persona, kind, base) = (start.fact, Some(props.persona), Some(start.kind), start.base.clone());
        Callback::from(move |()| {
            let too_long = Fact::is_too_long(&text).then_some(Problem::TooLong { limit: Fact::TEXT_BYTES_MAX });
            if let Some(found) = text.trim().is_empty().then_some(Problem::Empty).or(too_long) {
                wrong.set(Some(found));
                crate::platform::focus_id("fact-text");
            } else if let Some(item) = fact.filter(|_| is_news)
                && !saving.replace(true)
            {
                // this also corrects its days and its posts
                let command = CorrectItem { text: Some((*text).clone()), ..CorrectItem::of(item) };
                let saving = saving.clone();
                let onclose = onclose.clone();
                let toaster = toaster.clone();
                spawn_local(async move {
                    match call(command).await {
                        Ok(saved) => {
                            onclose.emit(());
                            toaster.done_in_steps(texts.questions.news_corrected(), &saved.undo);
                        }
                        Err(error) => toaster.fail(&error),
                    }
                    saving.replace(false);
                });
            } else if !saving.replace(true) {
                let (title, text, base) = (Some((*title).clone()), Some((*text).clone()), Some(base.clone()));
                let (saving, onclose) = (saving.clone(), onclose.clone());
                toaster.settle(
                    SaveFact { fact, persona, kind, title, text, base },
                    move |saved: &FactSaved| t.outcome(saved),
                    move |saved| {
                        saving.replace(false);
                        if saved.is_some() {
                            onclose.emit(());
                        }
                    },
                );
            }
        })
    };
    let (hint, placeholder) = match start.kind {
        _ if is_news => (texts.questions.news_hint(), texts.questions.news_placeholder()),
        FactKind::Note => (t.note_hint(), t.note_example()),
        FactKind::Avoid => (t.avoid_hint(), t.avoid_example()),
        FactKind::Page if start.is_from_website => (texts.website.page_hint(), ""),
        FactKind::File | FactKind::Page => (t.imported_hint(), ""),
    };
    let error = wrong.map(|found| AttrValue::from(problem(found, texts)));
    html! {
        <FormDialog title={if is_news { start.title.clone() } else { t.kind(start.kind).to_owned() }} save_id="save-fact" changed={*title != start.title || *text != start.text} {onsave} onclose={props.onclose.clone()}>
            if !start.warnings.is_empty() {
                <Notice tone={NoticeTone::Warn}>{ format!("{} {}", start.warnings, t.saving_confirms()) }</Notice>
            }
            if !is_news {
                <Field id="fact-title" label={t.title_label()} optional=true>
                    <TextInput id="fact-title" value={(*title).clone()} oninput={on_title} autofocus=true maxlength={u32::try_from(Fact::TITLE_MAX).ok()} />
                </Field>
            }
            <Field id="fact-text" label={t.text_label()} {hint} {error}>
                <TextArea id="fact-text" rows={10} value={(*text).clone()} oninput={on_text} {placeholder} wrong={wrong.is_some()} />
            </Field>
            if has_marks(&start.text) { <p class="hint">{ texts.website.marks_hint() }</p> }
        </FormDialog>
    }
}
