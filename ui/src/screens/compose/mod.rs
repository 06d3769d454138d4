//! Compose: one text for many accounts, and everything that becomes of it.

mod accounts_row;
mod approval;
mod assist;
mod audience;
mod campaign;
mod cards;
mod checklist;
pub mod comments;
mod days;
mod editor;
mod emoji;
mod first_comment;
pub mod fold;
mod follow;
mod format;
mod hands;
mod header;
mod history;
mod host;
mod idea;
mod incoming;
mod incomplete;
mod insert;
mod inserts;
mod jobs;
mod join;
mod labels;
mod language;
mod leaving;
mod mentioned;
mod merge_review;
mod notices;
mod options;
mod original;
mod other_words;
mod part;
mod persona;
mod picker;
mod present;
mod preview;
mod reel;
mod repeat;
mod save_line;
mod shelf;
mod short_links;
mod start;
mod stay_on;
mod story;
mod taken;
mod toolbar;
mod undo;
mod uploads;

use std::rc::Rc;

use contract::accounts::ListAccounts;
use contract::personas::ListPersonas;
use contract::posts::{GetPost, PostView};
use contract::snippets::ListSnippets;
use domain::id::PostId;
use domain::post::Draft;
use domain::snippet::Snippet;
pub use ui_state::screens::compose::desk;
use ui_state::screens::compose::{awake, checks, choice, edit, fitting, fixes, outline, primary, save, swaps};
use yew::prelude::*;

pub use self::approval::ApprovalPanel;
pub use self::assist::{DraftFrom, draft_from};
pub use self::checks::Gauge;
pub use self::choice::{Choice, Edit, Reading};
use self::desk::Sheet;
pub use self::desk::{Wish, wish, write_in};
use self::editor::Editor;
pub use self::emoji::EmojiFinder;
use self::follow::{FollowPersona, PostScope};
pub use self::history::{Changed, changes, compare, use_names};
use self::host::Hosted;
pub use self::host::{Host, HostedEditor, Scheduled};
pub use self::insert::{paste, type_into};
pub use self::jobs::Deliveries;
pub use self::part::Counter;
pub use self::picker::explain;
use self::present::use_attendance;
pub use self::preview::Preview;
use self::save::Event;
pub use self::shelf::ShelfDialog;
use self::start::{Choices, Selection};
pub use self::stay_on::StayOn;
pub use self::story::use_add_story;
use crate::backend::{use_fresh_query_if, use_query, use_query_for};
use crate::components::{Bar, Skeleton, view};
use crate::frame::context::use_program;
use crate::frame::kept::use_calendar;
use crate::frame::persona::use_persona;
use crate::frame::team::{use_read_only_personas, use_team};
use crate::i18n::use_texts;
use crate::route::{Route, use_go, use_replace};
use crate::state::snippets::signed_base;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// None: a new one.
    #[prop_or_default]
    pub post: Option<PostId>,
}

#[component]
pub fn ComposeScreen(props: &Props) -> Html {
    let t = use_texts();
    let accounts = use_query(ListAccounts {});
    let personas = use_query(ListPersonas {});
    let snippets = use_query_for(None, ListSnippets {});
    let post = use_fresh_query_if(props.post.map(|post| GetPost { post }));
    let sheet = use_state(|| None::<Rc<Sheet>>);
    let created = use_state_eq(|| None::<PostId>);
    let (replace, hosted) = (use_replace(), use_context::<Hosted>());
    let show =
        hosted.as_ref().map_or_else(|| replace.reform(|post| Route::Post { post }), |hosted| hosted.show.clone());
    let (program, calendar, read_only) = (use_program(), use_calendar(), use_read_only_personas());
    let together = use_team().is_some();
    use_attendance(props.post, together);
    let (chosen, restarts, go) = (use_persona(), use_state_eq(|| 0_u32), use_go());
    let onleave = {
        let (restarts, is_new) = (restarts.clone(), props.post.is_none());
        let leave =
            hosted.as_ref().map_or_else(|| go.reform(|()| Route::Compose), |hosted| hosted.host.on_close.clone());
        Callback::from(move |()| if is_new { restarts.set(*restarts + 1) } else { leave.emit(()) })
    };

    // a new post can be begun without its signature, but not without its accounts
    let known = snippets.data.clone().or_else(|| snippets.error.as_ref().map(|_| Rc::default()));
    let lists = accounts.data.clone().zip(personas.data.clone()).zip(known).zip(read_only);
    // the answer to an earlier question is not this post
    let current = post.data.clone().filter(|view| !post.previous && Some(view.post.id) == props.post);
    {
        let sheet = sheet.clone();
        let ready = lists.is_some();
        let shown = (props.post, ready, current.clone(), *restarts);
        use_effect_with(shown, move |(post, ready, current, _)| match (post, current) {
            (Some(id), _) if sheet.as_ref().is_some_and(|sheet| sheet.is_at(*id)) => {
                if let (Some(sheet), Some(view)) = (&*sheet, current) {
                    sheet.tell(Event::Observed(Box::new(PostView::clone(view))));
                }
            }
            (Some(id), None) => sheet.set(Sheet::find(*id)),
            (Some(_), Some(view)) => sheet.set(Some(Sheet::open(view))),
            (None, _) if *ready => {
                if let Some((((accounts, personas), snippets), read_only)) = &lists {
                    let accounts: Vec<_> =
                        accounts.iter().filter(|view| view.account.owners.shows_for(chosen)).cloned().collect();
                    let choices = Choices::new(&accounts, personas, |persona| read_only.emit(persona));
                    let (persona, audience) = assist::for_new_post();
                    let selection = desk::wished()
                        .and_then(|wish| choices.narrowed(wish.persona.or(chosen).as_slice(), &wish.accounts))
                        .or_else(|| choices.narrowed(persona.as_slice(), &[]))
                        .or_else(|| choices.narrowed(chosen.as_slice(), &calendar.filter.accounts))
                        .or_else(|| chosen.map(|_| Selection { persona: chosen, accounts: Vec::new() }))
                        .unwrap_or_else(|| choices.usual(&program.settings.last_used));
                    let mut draft = Draft { audience, ..choices.draft(selection) };
                    draft.base =
                        signed_base(Snippet::signature_of(snippets, draft.persona).map(|own| own.text.first()));
                    sheet.set(Some(Sheet::blank(draft)));
                }
            }
            (None, _) => {}
        });
    }
    use_effect_with(((*sheet).clone(), together), |(sheet, together)| {
        if let Some(sheet) = sheet {
            sheet.write_together(*together);
        }
    });
    // a new post gets its address with the first thing that is stored
    {
        let (sheet, created) = (sheet.clone(), created.clone());
        use_effect_with((*sheet).clone(), move |sheet| {
            created.set(sheet.as_ref().and_then(|sheet| sheet.post()));
            let listening = sheet.clone().map(|sheet| {
                let looked_at = sheet.clone();
                let number = sheet.listen(Callback::from(move |()| created.set(looked_at.post())));
                (sheet, number)
            });
            move || {
                if let Some((sheet, number)) = listening {
                    sheet.forget(number);
                }
            }
        });
    }
    {
        let (route_post, sheet) = (props.post, sheet.clone());
        use_effect_with(*created, move |created| {
            let (Some(post), Some(sheet)) = (*created, &*sheet) else { return };
            // also one that was taken out of another post
            if route_post.is_none_or(|shown| shown != post && sheet.is_at(shown)) {
                show.emit(post);
                sheet.arrive();
            }
        });
    }
    let (jobs, media) = (
        use_memo(current.clone(), |view| view.as_ref().map(|view| view.jobs.clone()).unwrap_or_default()),
        use_memo(current.clone(), |view| view.as_ref().map(|view| view.media.clone()).unwrap_or_default()),
    );
    let merge = use_memo(current.clone(), |view| {
        view.as_ref().and_then(|view| view.post.merge.clone()).map(|merge| Rc::new(*merge))
    });
    let fits = sheet.as_ref().filter(|sheet| props.post.is_none_or(|post| sheet.is_at(post)));
    let bar = html! { if hosted.is_none() { <Bar title={t.frame.compose()} /> } };
    let skeleton = html! { <>{ bar.clone() }<div class="compose-wait"><Skeleton rows=5 /></div></> };
    if let (None, Some(_), None) = (fits, &post.error, &post.data) {
        return html! { <>{ bar }{ view(&post, Html::default(), |_| Html::default()) }</> };
    }
    view(&accounts, skeleton.clone(), |_| {
        view(&personas, skeleton.clone(), |_| match (fits, &accounts.data, &personas.data) {
            (Some(sheet), Some(accounts), Some(personas)) => html! {
                <>
                    <FollowPersona key={format!("follow {}", sheet.number())} sheet={(*sheet).clone()} personas={personas.clone()} {onleave} />
                    <PostScope key={sheet.number()} sheet={(*sheet).clone()}>
                        <Editor sheet={(*sheet).clone()} {jobs} {media} schedule={current.as_ref().and_then(|view| view.post.schedule.clone())} held={current.as_ref().is_some_and(|view| view.post.held)} merge={(*merge).clone()}
                            series={current.as_ref().and_then(|view| view.series.clone())} idea={current.and_then(|view| view.idea.clone())}
                            accounts={accounts.clone()} personas={personas.clone()} />
                    </PostScope>
                </>
            },
            _ => skeleton,
        })
    })
}
