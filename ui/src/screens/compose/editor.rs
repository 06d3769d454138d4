//! The whole composer for one sheet: what is written on the left, what becomes of it on the right.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::rc::Rc;

use contract::accounts::AccountView;
use contract::approvals::{ApprovalView, GetApproval};
use contract::comments::ListComments;
use contract::personas::PersonaView;
use contract::series::SeriesView;
use domain::account::Account;
use domain::approval::Approval;
use domain::id::{AccountId, PostId};
use domain::idea::IdeaText;
use domain::job::{Job, JobState};
use domain::media::Media;
use domain::network::Network;
use domain::post::{Draft, Merge, PostStatus};
use domain::schedule::Schedule;
use gloo_events::EventListener;
use ui_state::screens::compose::editor::blocked;
use ui_state::screens::compose::shared_words::with_other_words;
use ui_state::screens::compose::survey::survey_of;
use ui_state::screens::compose::typing::use_catch_up;
use ui_state::screens::compose::waivers::waivers;
use yew::prelude::*;

use super::accounts_row::{self, AccountsRow, VersionLine};
use super::approval::ApprovalPanel;
use super::assist::{Assistant, Subject, VoiceHints};
use super::audience::{AudienceBox, Wording, use_wording};
use super::awake::awake;
use super::campaign::{CampaignBox, use_tagging};
use super::cards::{CardNotices, use_own_sizes};
use super::checklist::Checklist;
use super::checks::{MediaById, alt_gauge, audience, part_checks};
use super::comments::CommentsBox;
use super::desk::{self, Done, Sheet, use_sheet};
use super::edit::{Change, Layer};
use super::first_comment::FirstComment;
use super::fitting::{Spot, spots};
use super::fixes;
use super::hands::{Reach, text_commands, use_hands};
use super::header::{Belongs, Header};
use super::host::{Hosted, Scheduled};
use super::idea::IdeaBox;
use super::inserts::Inserts;
use super::jobs::Deliveries;
use super::join::{JoinOffer, joinable};
use super::labels::LabelsBox;
use super::language::LanguageField;
use super::leaving::use_confirm_on_leave;
use super::mentioned::MentionsBox;
use super::merge_review::{self, MergeReview};
use super::notices::{Notices, StateNotices};
use super::options::{Options, swallowed_by_link};
use super::other_words::OtherWords;
use super::outline::Outline;
use super::part::{Fields, Focus, PartEditor};
use super::persona::PersonaBox;
use super::preview::Preview;
use super::primary::is_locked;
use super::save::Act;
use super::start::{Selection, use_remembered};
use super::taken::{Taken, TakenBar};
use super::toolbar::Toolbar;
use super::undo::use_undo;
use super::uploads::Uploads;
use crate::backend::use_query_if;
use crate::components::Notice;
use crate::components::facts::FactWarnings;
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::frame::team::{use_reads_only, use_team};
use crate::i18n::Texts;
use crate::screens::assistant::Assisted;
use crate::screens::client_review::ClientNote;
use crate::screens::insights::PostResults;
use crate::screens::networks::hosting::{MediaHostWarning, PostFiles};
use crate::screens::networks::{ArticleTitles, CostBox, NetworkOptions, option_violations};
use crate::screens::reposts::{RepostPlan, RepostsBox};
use crate::state::browser::is_in_browser;
use crate::state::comments::{Thread, passages, threads};
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Sheet>,
    /// Of the post as the program last showed it; empty before the first save.
    pub jobs: Rc<Vec<Job>>,
    pub media: Rc<Vec<Media>>,
    pub schedule: Option<Schedule>,
    /// It is on hold.
    pub held: bool,
    /// Nobody has read yet what came of two changes.
    pub merge: Option<Rc<Merge>>,
    /// What the post is one of.
    pub series: Option<SeriesView>,
    /// What the post was made of.
    pub idea: Option<IdeaText>,
    pub accounts: Rc<Vec<AccountView>>,
    pub personas: Rc<Vec<PersonaView>>,
}

/// What the editor draws of its sheet.
#[derive(Debug, Clone, PartialEq)]
struct Seen {
    draft: Rc<Draft>,
    status: PostStatus,
    post: Option<PostId>,
    acting: bool,
    /// How often the words of others came.
    brought: u32,
    uploads: Uploads,
}

fn look(sheet: &Sheet) -> Seen {
    let pipeline = sheet.pipeline();
    Seen {
        draft: Rc::new(pipeline.draft().clone()),
        status: pipeline.status(),
        post: pipeline.post(),
        acting: pipeline.acting().is_some(),
        brought: pipeline.brought(),
        uploads: sheet.uploads().clone(),
    }
}

#[component]
pub fn Editor(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.compose;
    let sheet = &props.sheet;
    let seen = use_sheet(sheet, look);
    use_catch_up(sheet);
    use_flush();
    let hosted = use_context::<Hosted>();
    let is_hosted = hosted.is_some();
    use_said(sheet, toaster.clone(), hosted.as_ref().map(|hosted| hosted.host.on_scheduled.clone()), texts);

    let layer_state = use_state_eq(Layer::default);
    let shown = use_state_eq(|| None::<AccountId>);
    let focus = use_state(|| None::<Focus>);
    let current_part = use_mut_ref(|| 0_usize);
    let taken = use_state(|| None::<Taken>);
    let fresh = use_state_eq(|| false);
    let imported = use_state(MediaById::new);
    let commenting = use_state_eq(|| false);
    let time = use_state_eq(|| props.schedule.as_ref().map(|schedule| schedule.at));
    let on_time =
        use_callback((time.setter(), hosted.as_ref().map(|hosted| hosted.host.on_time.clone())), |at, (time, host)| {
            time.set(at);
            host.iter().for_each(|host| host.emit(at));
        });

    let Seen { draft, status, post, acting, brought, uploads } = (*seen).clone();
    let exists = post.is_some();
    let reads_only = use_reads_only(draft.persona);
    let locked = is_locked(status) || reads_only;
    let layer = match draft.targets.as_slice() {
        [only] if only.variant.is_none() => Layer::Base,
        _ => layer_state.settled(&draft),
    };
    let fields = use_mut_ref(Fields::default);
    let written_in = *current_part.borrow();
    let written_in = fields.borrow_mut().show(&draft, layer, brought, focus.as_ref(), written_in);
    current_part.replace(written_in);

    let every: Rc<Vec<Account>> =
        use_memo(props.accounts.clone(), |views| views.iter().map(|view| view.account.clone()).collect());
    let media = use_memo((props.media.clone(), (*imported).clone()), |(stored, imported)| {
        let stored = stored.iter().map(|media| (media.id, media.clone()));
        stored.chain(imported.iter().map(|(id, media)| (*id, media.clone()))).collect::<MediaById>()
    });
    let checks = use_memo((draft.clone(), layer, every.clone(), media.clone()), |(draft, layer, accounts, media)| {
        part_checks(draft, *layer, accounts, media)
    });
    let fixes = use_memo(checks.clone(), |checks| checks.iter().map(fixes::offered).collect::<Vec<_>>());
    let surveyed = use_memo((draft.clone(), every.clone(), media.clone()), |(draft, accounts, media)| {
        let count = |other| Rc::new(part_checks(draft, other, accounts, media));
        let (found, standings) = survey_of(draft, |other| if other == layer { checks.clone() } else { count(other) });
        (Rc::new(found), Rc::new(standings))
    });
    let (found, mut standings) = (*surveyed).clone();
    let spots: Rc<Vec<Spot>> =
        use_memo((found.clone(), draft.clone(), every.clone(), media.clone()), |(found, draft, accounts, media)| {
            spots(found, draft, accounts, media)
        });
    let outline = use_memo(Outline::of(&draft), Outline::clone);
    let targets: Rc<Vec<Account>> = use_memo((outline.clone(), every.clone()), |(outline, every)| {
        let target = |id| every.iter().find(|account| account.id == id).cloned();
        outline.targets.iter().filter_map(|(account, _)| target(*account)).collect()
    });
    let comments = use_query_if(post.map(|post| ListComments { post })).data;
    let in_team = use_team().is_some();
    let approval = use_query_if(post.filter(|_| in_team).map(|post| GetApproval { post })).data;
    let asked: Option<Rc<ApprovalView>> = approval.as_deref().cloned().flatten().map(Rc::new);
    let signed = asked.as_ref().is_some_and(|view| view.approval != Approval::NotSubmitted);
    use_confirm_on_leave(sheet, !reads_only && (!in_team || approval.as_deref().is_some_and(Option::is_none)));
    let asks = asked.as_ref().is_some_and(|view| !view.approval.lets_go());
    let kept = asked.as_ref().map(|view| view.kept_labels.clone()).unwrap_or_default();
    let threads: Rc<Vec<Thread>> = use_memo((comments, draft.clone()), |(comments, draft)| {
        comments.as_ref().map(|comments| threads(comments, draft)).unwrap_or_default()
    });
    let goes_to: Rc<Vec<AccountId>> =
        use_memo(outline.clone(), |outline| outline.targets.iter().map(|(account, _)| *account).collect());
    let is_new = *use_memo((), |()| !exists);
    let used = (is_new && exists).then(|| Selection { persona: draft.persona, accounts: goes_to.to_vec() });
    use_remembered(used, &props.accounts, &props.personas);
    let hands = use_hands(
        sheet,
        layer,
        &Reach {
            accounts: &every,
            media: &media,
            toaster: &toaster,
            layer: &layer_state,
            shown: &shown,
            focus: &focus,
            taken: &taken,
            fresh: &fresh,
            imported: &imported,
            part: &current_part,
        },
    );
    {
        // a new post is there to be written, above the signature that it may have
        let (focus, signed) = (hands.focus.clone(), !draft.base.is_blank());
        use_effect_with((), move |()| {
            if post.is_none_or(desk::was_begun) {
                focus.emit((0, !signed));
            }
        });
    }

    let content = layer.content(&draft);
    let parts = content.parts.len();
    let first_files: Vec<_> =
        content.parts.iter().take(1).flat_map(|part| &part.images).map(|image| image.media).collect();
    let mut networks: Vec<Network> = audience(&draft, layer, &every).iter().map(|account| account.network).collect();
    let network = networks.first().copied().unwrap_or(Network::Bluesky);
    networks.sort_unstable();
    networks.dedup();
    let inherited = matches!(layer, Layer::Account(account) if !outline.has_own_text(account));
    use_commands(text_commands(
        locked,
        (&fixes, &spots),
        layer,
        &outline.layers(),
        (&current_part, parts),
        &hands,
        texts,
    ));

    let when = props.schedule.as_ref().map_or_else(|| t.preview_now().to_owned(), |schedule| clock.moment(schedule.at));
    let on_over = use_callback(taken.setter(), |(), taken| taken.set(None));
    use_undo(sheet, layer, locked, &hands, &on_over);
    let other_words = with_other_words(&draft);
    let on_show = use_callback(
        (layer, other_words.clone(), shown.setter(), hands.layer.clone()),
        |account: AccountId, (layer, other_words, shown, to_layer)| {
            if *layer == Layer::Base && !other_words.contains(&account) {
                shown.set(Some(account));
            } else {
                to_layer.emit(Layer::Account(account));
            }
        },
    );
    let unreached = targets.iter().filter(|account| layer == Layer::Base && other_words.contains(&account.id));
    let unreached: Vec<Network> = unreached.map(|account| account.network).collect();
    // the preview follows the text that is being written
    let gets_this = |id: &AccountId| match layer {
        Layer::Base => outline.goes_to(*id) && !other_words.contains(id),
        Layer::Account(account) => account == *id,
    };
    let candidates = || shown.iter().copied().chain(targets.iter().map(|account| account.id));
    let previewed = candidates().find(gets_this).or_else(|| candidates().find(|id| outline.goes_to(*id)));
    let sent = previewed.and_then(|id| {
        let account = every.iter().find(|account| account.id == id)?;
        let default = account.default_visibility(props.jobs.iter().find(|job| job.account == id));
        let mut sent = draft.sent_to(account).map(Cow::into_owned)?;
        sent.visibility = draft.content_for(id)?.visibility.or(default);
        Some(sent)
    });
    let preview = use_memo(sent, |content| content.clone().unwrap_or_default());
    let replaces = post.is_some_and(|post| post.kind() == domain::PostKind::Republished);
    let may_waive = draft.has_waiver() || (!found.is_empty() && !replaces);
    let waivers = if may_waive { waivers(&draft, &targets, &media) } else { Vec::new() };
    let unread = props.merge.is_some();
    let obstacle = match (uploads.running().filter(|_| !targets.is_empty()), found.first()) {
        (Some(coming), _) => Some((coming.layer, coming.part.min(parts.saturating_sub(1)))),
        (None, first) => first.map(|first| (first.layer, usize::try_from(first.part).unwrap_or(0))),
    };
    let broken_options: Vec<_> = option_violations(&draft, &targets, &media)
        .into_iter()
        .map(|(account, violation)| {
            Rc::make_mut(&mut standings).entry(account.id).or_default().is_broken = true;
            let sentence = AttrValue::from(network_texts::rules(texts.language).violation_for(&violation, account));
            (
                if outline.has_own_text(account.id) { Layer::Account(account.id) } else { Layer::Base },
                violation,
                sentence,
            )
        })
        .collect();
    let obstacle = obstacle.or(broken_options.first().map(|(layer, ..)| (*layer, 0)));
    let option_blocks = broken_options.first().map(|(.., sentence)| sentence.clone());
    let on_blocked = use_callback((obstacle, hands.go.clone(), unread), |(), (obstacle, go, unread)| match obstacle {
        _ if *unread => crate::platform::click(&format!("#{}", merge_review::REVIEW)),
        Some(place) => go.emit(*place),
        None => crate::platform::focus_id("compose-accounts"),
    });
    {
        // whatever leads to a place in the text shows the text
        let on_preview = hosted.map(|hosted| hosted.on_preview);
        use_effect_with(focus.as_ref().map(|focus| focus.turn), move |_| {
            on_preview.iter().for_each(|show| show.emit(false))
        });
    }
    let on_set = use_callback(hands.change.clone(), |(network, key, value), change| {
        change.emit(Change::Option { network, key, value });
    });
    let persona = props.personas.iter().map(|view| &view.persona).find(|persona| Some(persona.id) == draft.persona);
    let whose = match layer {
        Layer::Base => None,
        Layer::Account(account) => Some(account),
    };
    let has_comment = !content.first_comment.is_empty() || *commenting;
    let on_comment = {
        let commenting = commenting.setter();
        use_callback((hands.focus.clone(), parts), move |(), (focus, parts)| {
            commenting.set(true);
            focus.emit((*parts, true));
        })
    };
    let off_comment = {
        let commenting = commenting.setter();
        use_callback((hands.change.clone(), hands.focus.clone(), parts), move |(), (change, focus, parts)| {
            commenting.set(false);
            change.emit(Change::RemoveComment);
            focus.emit((parts.saturating_sub(1), true));
        })
    };
    use_commands(comment_command(locked, &on_comment));
    let is_manual = |account: &Account| account.is_by_hand() || draft.reminds(account);
    let manual = !targets.is_empty() && audience(&draft, layer, &every).into_iter().all(is_manual);
    let readers = audience(&draft, layer, &every).into_iter().map(|account| account.id).collect::<Vec<_>>();
    let readers = use_memo(readers, Clone::clone);
    let tagging = use_tagging(props.sheet.clone(), props.personas.clone(), hands.edit.clone());
    let without_text = use_memo(without_text(&draft), Draft::clone);
    let wording = use_wording(&draft);
    let mut wording = [wording, super::checks::doubts(&draft, &targets, network_texts::rules(texts.language))].concat();
    let waits = !targets.iter().all(is_manual);
    let words = AttrValue::from(content.words());
    if let Some(words) = networks.contains(&Network::Mastodon).then(|| swallowed_by_link(&words)).flatten() {
        wording.push(Wording { place: (layer, 0), sentence: t.link_swallows(&words) });
    }
    let subject = Subject {
        sheet: sheet.clone(),
        layer,
        part: current_part.clone(),
        accounts: targets.clone(),
        hands: hands.clone(),
    };
    let own_sizes = use_own_sizes(&draft);
    // an account that differs only in its images takes its options from the shared text
    let following = targets.iter().filter(|account| layer == Layer::Base && outline.pictured.contains(&account.id));
    let with_options: BTreeSet<Network> = following.map(|account| account.network).chain(networks.clone()).collect();
    let other_images =
        targets.iter().filter(|account| layer == Layer::Base && outline.other_images.contains(&account.id));
    let other_images = other_images.filter(|account| !own_sizes.contains(&account.id));
    let other_images = AttrValue::from(other_images.map(accounts_row::name).collect::<Vec<_>>().join(", "));
    let awake = if (in_team || status.is_ahead()) && !is_locked(status) {
        awake(&props.accounts, &goes_to, t)
    } else {
        String::new()
    };
    let fields = fields.borrow();
    let wish = (*focus).clone().filter(|focus| fields.is_meant(focus));
    let entries = content.parts.iter().enumerate().map(|(index, part)| {
        let alts = part.images.iter().map(|image| alt_gauge(&draft, layer, &every, &image.alt)).collect::<Vec<_>>();
        html! {
            <PartEditor key={fields.number(index)} files={part.images.iter().map(|image| media.get(&image.media).cloned()).collect::<Vec<_>>()} networks={networks.clone()} options={content.options.clone()}
                 {index} count={parts} part={Rc::new(part.clone())} checks={checks.get(index).cloned().unwrap_or_default()} {alts} {network}
                fitting={spots.iter().find(|spot| (spot.layer, spot.part) == (layer, index)).map(|spot| spot.fitting.clone()).unwrap_or_default()} {layer}
                {locked} {waits} {manual} contacts={draft.mentions.clone()} readers={readers.clone()} {inherited} passages={passages(&threads, &draft, whose, index)} uploads={uploads.of(layer, index, parts)} focus={wish.clone().filter(|focus| focus.part == index)} hands={hands.clone()}
                other_images={other_images.clone()} is_last={index + 1 == parts && !has_comment} subject={subject.clone()} />
        }
    });
    html! {
        <>
            <Header sheet={sheet.clone()} schedule={props.schedule.clone()} series={props.series.clone()} held={props.held} {status} {signed} {asks} {exists} {acting} name={draft.title.clone()}
                persona={persona.filter(|_| props.personas.len() > 1).map(|persona| persona.text.name.clone()).unwrap_or_default()} belongs={Belongs { persona: draft.persona, audience: draft.audience, accounts: goes_to }} {awake}
                blocked={blocked(props.merge.is_some(), &outline, &targets, &uploads, &found, t).or(option_blocks)} {on_blocked} {on_time} />
            <div class="compose">
                <div class="compose-main">
                    if let Some(post) = post.filter(|_| is_hosted) { <ClientNote {post} /> }
                    <StateNotices sheet={sheet.clone()} series={props.series.clone()} held={props.held} publishing={status == PostStatus::Publishing} />
                    if let Some(job) = props.jobs.iter().find(|job| job.can_be_taken_down() || job.is_out()) {
                        <crate::screens::edits::PublishedPost post={job.post} draft={draft.clone()} {reads_only} />
                    }
                    if reads_only { <div class="notices"><Notice>{ texts.approvals.reads_only() }</Notice></div> }
                    <AccountsRow accounts={props.accounts.clone()} outline={outline.clone()} {standings} {layer} {locked} on_layer={hands.layer.clone()} on_edit={hands.edit.clone()} />
                    if !locked { <OtherWords sheet={sheet.clone()} networks={unreached} is_edited={sheet.is_edited()} on_edit={hands.edit.clone()} /> }
                    <ArticleTitles networks={networks.clone()} accounts={targets.clone()} options={content.options.clone()} {locked}
                        on_set={on_set.clone()} />
                    <div class="card writing">
                        if !locked { <Toolbar subject={subject.clone()} {parts} /> }
                        if let Some(account) = targets.iter().find(|account| Some(account.id) == whose) {
                            <VersionLine account={account.clone()} has_other_words={other_words.contains(&account.id)} outline={outline.clone()} {locked} on_edit={hands.edit.clone()} />
                        }
                        { for entries }
                        if has_comment {
                            <FirstComment sheet={sheet.clone()} {manual} readers={readers.clone()} text={content.first_comment.clone()} place={parts} passages={passages(&threads, &draft, whose, parts)} checks={checks.get(parts).cloned().unwrap_or_default()} {locked}
                                focus={wish.clone().filter(|focus| focus.part == parts)} hands={hands.clone()} on_remove={off_comment} />
                        }
                    </div>
                    if !locked && !first_files.is_empty() { <super::reel::ReelRow subject={subject.clone()} media={first_files} known={media.clone()} /> }
                    if let Some(post) = post.filter(|_| !reads_only) { <super::story::StoryRow {post} /> }
                    <super::format::StyleWarning subject={subject.clone()} {locked} />
                    <Inserts sheet={sheet.clone()} {layer} persona={draft.persona} part={current_part.clone()} {parts} {has_comment} hands={hands.clone()} {locked} />
                    if !locked { <Assistant subject={subject.clone()} /> }
                    <Assisted models={draft.models_since(None)} />
                    <div class="folds">
                        <LanguageField text={words} chosen={content.language} accounts={targets.clone()} {layer} {locked} on_change={hands.change.clone()} />
                        <Options warning={content.content_warning.clone()} visibility={content.visibility} accounts={targets.clone()} jobs={props.jobs.clone()} {layer} {locked} on_change={hands.change.clone()} />
                        <NetworkOptions networks={Vec::from_iter(with_options)} accounts={targets.clone()} options={content.options.clone()} {locked}
                            violations={targets.iter().flat_map(|account| domain::network::options::violations_with_files(account, content, |id| media.get(&id))).collect::<Vec<_>>()}
                            files={content.parts.iter().take(1).flat_map(|part| &part.images).filter_map(|image| media.get(&image.media).cloned()).collect::<Vec<_>>()} on_media={hands.known.clone()}
                            {on_set} />
                        if !replaces { <crate::screens::alarms::RemindMe draft={without_text.clone()} accounts={every.clone()} {locked} on_edit={hands.edit.clone()} /> }
                        <RepostPlan draft={without_text.clone()} accounts={every.clone()} {locked} on_edit={hands.edit.clone()} />
                    </div>
                    <MediaHostWarning accounts={targets.clone()} files={PostFiles::of(content, |id| media.get(&id))} />
                    if !locked && !draft.images().is_empty() { <CardNotices subject={subject.clone()} draft={draft.clone()} /> }
                    if !locked { <JoinOffer sheet={sheet.clone()} accounts={joinable(&draft, layer, &targets)} hands={hands.clone()} /> }
                    <div class="compose-foot">
                        if let Some(merge) = props.merge.clone() { <MergeReview sheet={sheet.clone()} {merge} {locked} /> }
                        <Notices sheet={sheet.clone()} series={props.series.clone()} {signed} due_at={props.schedule.as_ref().map(|schedule| schedule.at)} />
                        if let Some(taken) = (*taken).clone() { <TakenBar sheet={sheet.clone()} {taken} fresh={*fresh} {on_over} /> }
                    </div>
                </div>
                <aside class="insp" aria-label={t.inspector()}>
                    <div class="insp-preview" role="group" aria-label={t.preview()} tabindex="0">
                        <Preview content={preview} accounts={targets.clone()} shown={previewed} {when} {on_show} />
                    </div>
                    <div class="insp-details" role="group" aria-label={texts.frame.details()} tabindex="0">
                        if let Some((post, view)) = post.zip(asked) { <ApprovalPanel sheet={Some(sheet.clone())} {post} title={draft.shown_title()} {view} /> }
                        if let Some(post) = post.filter(|_| !is_hosted) { <ClientNote {post} /> }
                        if !props.jobs.is_empty() { <Deliveries {status} jobs={props.jobs.clone()} accounts={props.accounts.clone()} draft={draft.clone()} /> }
                        if let Some(post) = post.filter(|_| props.jobs.iter().any(|job| job.state == JobState::Published)) { <PostResults {post} /> }
                        if let Some(post) = post.filter(|_| !props.jobs.is_empty()) { <RepostsBox {post} /> }
                        if !is_locked(status) { <FactWarnings draft={draft.clone()} {post} has_banner={props.held} day={props.schedule.as_ref().map(|schedule| schedule.local.date())} /> }
                        if !locked {
                            <MentionsBox draft={draft.clone()} accounts={targets.clone()} on_edit={hands.edit.clone()} />
                            <super::short_links::ShortLinksBox draft={draft.clone()} accounts={targets.clone()} on_edit={hands.edit.clone()} />
                            <CostBox draft={draft.clone()} accounts={targets.clone()} />
                            <Checklist files={PostFiles::of(content, |id| media.get(&id))} {waivers} on_edit={hands.edit.clone()} options={broken_options} {wording} {post} video={draft.images().iter().any(|id| media.get(id).is_some_and(|media| media.kind.is_video()))} at={*time} {unread} blockers={found} {spots} {layer} on_fit={hands.fit.clone()} outline={outline} accounts={targets} on_go={hands.go.clone()} />
                        }
                        if let Some(persona) = draft.persona.filter(|_| !locked) {
                            <VoiceHints {persona} text={content.parts.first().map(|part| part.text.clone()).unwrap_or_default()} />
                        }
                        if let Some(post) = post {
                            <CommentsBox {post} {threads} accounts={every.clone()} {layer} part={current_part.clone()} hands={hands.clone()} />
                        }
                        <div class="post-details">
                            <PersonaBox personas={props.personas.clone()} accounts={every.clone()} persona={draft.persona} link_tags={draft.link_tags.clone()} {locked} on_edit={tagging.clone()} />
                            <CampaignBox draft={without_text} kept={kept.clone()} at={*time} {locked} on_edit={tagging.clone()} />
                            <AudienceBox persona={draft.persona} audience={draft.audience} {locked} on_edit={hands.edit.clone()} />
                            <LabelsBox labels={Rc::new(draft.labels.clone())} {kept} {locked} on_edit={tagging} />
                        </div>
                        if let Some(idea) = props.idea.clone() { <IdeaBox {idea} /> }
                    </div>
                </aside>
            </div>
        </>
    }
}

/// For the panels that needn't be rendered again for a letter.
fn without_text(draft: &Draft) -> Draft {
    let mut draft = draft.clone();
    let variants = draft.targets.iter_mut().filter_map(|target| target.variant.as_mut());
    for content in variants.chain([&mut draft.base]) {
        content.parts.iter_mut().for_each(|part| part.text.clear());
        content.first_comment.clear();
    }
    draft
}

/// The key that begins a first comment, or goes to it.
fn comment_command(locked: bool, on_comment: &Callback<()>) -> Vec<Bound> {
    let on_comment = on_comment.clone();
    let bound = (!locked).then(|| Bound::new(Cmd::ComposeFirstComment, move || on_comment.emit(())));
    bound.into_iter().collect()
}

/// The window may go away: everything that is not stored is offered again.
#[hook]
fn use_flush() {
    use_effect_with((), |()| {
        let listeners = web_sys::window().map(|window| {
            let hide = EventListener::new(&window, "pagehide", |_| desk::flush());
            // a look at another tab must not confirm half a sentence
            let seen = window
                .document()
                .filter(|_| !is_in_browser())
                .map(|document| EventListener::new(&document, "visibilitychange", |_| desk::flush()));
            (hide, seen)
        });
        move || drop(listeners)
    });
}

/// Says what was done with the post besides writing it.
#[hook]
fn use_said(sheet: &Rc<Sheet>, toaster: Toaster, on_scheduled: Option<Callback<Scheduled>>, texts: &'static Texts) {
    let sheet = sheet.clone();
    use_effect(move || {
        let t = &texts.compose;
        for Done { act, written, posts, slot } in sheet.take_done() {
            let text = match &act {
                Act::Schedule(when) => {
                    let city = crate::state::time::city(&when.zone);
                    t.said_scheduled(&format!("{} {city}", texts.time.full(when.local)))
                }
                Act::Queue => match &slot {
                    Some(slot) => texts.queues.said_queued(&slot.name, &texts.time.full(slot.when.local)),
                    None => String::new(),
                },
                Act::PublishNow if written.status == PostStatus::InReview => t.said_asked().to_owned(),
                Act::PublishNow if written.status.is_in_review() => texts.status(written.status).to_owned(),
                Act::PublishNow => t.said_publishing().to_owned(),
                Act::SignOff => t.said_signed().to_owned(),
                Act::Unschedule => t.said_unscheduled().to_owned(),
                Act::Repeat { .. } => texts.series.said_scheduled(posts),
                Act::SignOffAll => texts.series.said_signed(posts),
                Act::SettleMerge => t.said_settled().to_owned(),
            };
            // what is being sent can't be undone
            if matches!(act, Act::PublishNow) && !written.status.is_in_review() {
                toaster.say(text);
            } else {
                toaster.done(text, &written);
            }
            let when = match act {
                Act::Schedule(when) | Act::Repeat { when, .. } => Some(when),
                Act::Queue => slot.map(|slot| slot.when),
                Act::PublishNow => None,
                Act::SignOff | Act::SignOffAll | Act::Unschedule | Act::SettleMerge => continue,
            };
            if let Some(on_scheduled) = &on_scheduled {
                let draft = sheet.pipeline().draft().clone();
                let accounts = draft.targets.iter().map(|target| target.account).collect();
                on_scheduled.emit(Scheduled { post: written.post, when, accounts, persona: draft.persona });
            }
        }
    });
}
