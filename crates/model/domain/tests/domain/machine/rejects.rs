//! Every refusal there is, reached the way a person or a publisher reaches it. One without a story does not compile.

use domain::account::{Health, SignIn};
use domain::approval::{Chain, ChainStep, ChainText, Condition, Quorum, Verdict};
use domain::hash::ContentHash;
use domain::id::{
    ChainId, CommentId, MediaId, OrganisationId, PersonId, PersonaId, PostId, PublisherId, RoleId, StepId,
};
use domain::job::{Decision, JobState, Outcome};
use domain::mutation::{PartKeys, PostsChange, Since, When};
use domain::outdated::{Contradicted, FactChange};
use domain::people::PersonaText;
use domain::post::{Draft, Image, Post};
use domain::reject::Field;
use domain::schedule::{Fold, ScheduleError};
use domain::team::{Member, Membership, Organisation, OwnRole, Personas, Role};
use domain::{Context, Key, Mutation, Record, Reject, Step, WorkingSet};

use super::desk::{BLUESKY, Desk, MASTODON, desk, draft, never_sent};
use crate::office::person;

macro_rules! rejects {
    ($($story:ident: $variant:ident <- $tell:expr;)+) => {
        $(
            #[test]
            fn $story() {
                let tell: fn(&mut Desk) -> Reject = $tell;
                let refused = tell(&mut desk());
                assert!(matches!(refused, Reject::$variant { .. }), "{refused:?}");
            }
        )+

        /// A new refusal needs a story: this does not compile without.
        const fn _each(reject: &Reject) {
            match reject {
                $(Reject::$variant { .. } => {})+
                // only the engine can see a copy (`tests/headless/delivery/missed.rs`), and `days.rs` has the other
                Reject::ReplacedByCopy | Reject::OutsideDays { .. } => {}
            }
        }
    };
}

rejects! {
    an_audience_without_a_name: Field <- |world| {
        let (id, audience) = (domain::id::DocumentId::new(world.fresh()), domain::document::audience::Audience::default());
        world.refuses(&Mutation::WriteDocument(domain::document::Write::add(id, &audience)))
    };
    autopilot_for_the_feed_of_somebody_else: Automation <- |world| {
        use domain::automation::{Automate, Operation};
        let steps = vec![domain::automation::Step::SaveIdea];
        let text = domain::document::automation::Automation { name: "News".to_owned(), steps, ..Default::default() };
        let rule = domain::id::DocumentId::new(world.fresh());
        world.does(&Mutation::WriteDocument(domain::document::Write::add(rule, &text)));
        let operation = Operation::SignOff { version: text.version(), model_words: true };
        world.refuses(&Mutation::Automate(Box::new(Automate { rule, operation })))
    };
    a_post_that_nobody_wrote: NotFound <- |world| {
        let post = PostId::new(world.fresh());
        world.refuses(&Mutation::Unschedule { post })
    };
    an_id_that_is_taken: Exists <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        world.refuses(&Mutation::CreatePost { post, draft: Draft::default() })
    };
    a_post_that_is_on_hold: OnHold <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY, MASTODON], 0);
        let missed = world.misses(post, MASTODON);
        world.holds(post);
        let now = world.decision(&missed, Decision::PublishNow);
        world.refuses(&now)
    };
    a_post_that_is_not_on_hold: NotOnHold <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 60);
        let resume = world.change(&[post], PostsChange::Resume);
        world.refuses(&resume)
    };
    resuming_a_post_that_a_fact_contradicted_during_its_hold: Outdated <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 60);
        let change = FactChange { old: ContentHash::of_fact(&["£4"]), new: ContentHash::of_fact(&["£5"]) };
        let found = [(post, Contradicted { seen: world.read(post).seen(), changes: [change].into() })].into();
        for change in [PostsChange::Hold, PostsChange::HoldOutdated { found }] {
            let hold = world.change(&[post], change);
            world.does(&hold);
        }
        let resume = world.change(&[post], PostsChange::Resume);
        world.refuses(&resume)
    };
    a_version_that_is_not_the_last: Stale <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let (first, second) = (world.edit_to(post, &["bread"], &[]), world.edit_to(post, &["class"], &[]));
        world.does(&first);
        let refused = world.refuses(&second);
        assert_eq!(refused, Reject::Stale { read: 1, current: 2 });
        refused
    };
    a_text_without_a_part: Empty <- |world| {
        let post = world.write(&["ada"], &[]);
        let refused = { let edit = world.edit_to(post, &[], &[]); world.refuses(&edit) };
        assert_eq!(refused, Reject::Empty { field: Field::Parts });
        refused
    };
    a_title_that_is_a_page: TooLong <- |world| {
        let post = PostId::new(world.fresh());
        let titled = |letters| Draft { title: "t".repeat(letters), ..Draft::default() };
        let refused = world.refuses(&Mutation::CreatePost { post, draft: titled(Draft::TITLE_MAX + 1) });
        assert_eq!(refused, Reject::TooLong { field: Field::Title, measured: 201, limit: 200 });
        world.does(&Mutation::CreatePost { post, draft: titled(Draft::TITLE_MAX) });
        refused
    };
    an_account_that_is_named_twice: Repeated <- |world| {
        let post = PostId::new(world.fresh());
        world.refuses(&Mutation::CreatePost { post, draft: draft(&["ada"], &[BLUESKY, MASTODON, BLUESKY]) })
    };
    a_post_to_an_account_that_was_removed: AccountUnavailable <- |world| {
        let post = world.write(&["ada"], &[BLUESKY, MASTODON]);
        world.does(&Mutation::RemoveAccount { account: MASTODON });
        let plan = world.plan_in(post, 60);
        world.refuses(&plan)
    };
    an_account_of_another_client: AccountOfOtherPersona <- |world| {
        let [bakery, gym] = [("Bakery", BLUESKY), ("Gym", MASTODON)].map(|(name, account)| {
            let persona = PersonaId::new(world.fresh());
            let text = PersonaText { name: name.to_owned(), accounts: vec![account], ..PersonaText::default() };
            world.does(&Mutation::AddPersona { persona, text });
            (persona, account)
        });
        let (post, keys) = (PostId::new(world.fresh()), world.fresh_keys());
        world.does(&Mutation::CreatePost { post, draft: Draft { persona: Some(bakery.0), ..draft(&["rye"], &[bakery.1]) } });
        let change = PostsChange::AddAccount { account: gym.1 };
        world.refuses(&Mutation::ChangePosts { posts: vec![post], change, seen: Default::default(), keys })
    };
    an_account_through_which_none_of_ones_personas_speaks: AccountOutOfReach <- |_| {
        let (post, baker) = (PostId::new(uuid::Uuid::from_u128(1)), PersonaId::new(uuid::Uuid::from_u128(1)));
        let text = PersonaText { name: "Baker".to_owned(), ..PersonaText::default() };
        let draft = Draft { persona: Some(baker), ..draft(&["ada"], &[BLUESKY]) };
        let seen = Some(ContentHash::of_seen(&draft, None));
        let personas = Personas::Only([baker].into());
        let before = [
            Mutation::AddPersona { persona: baker, text },
            Mutation::GrantPersonas { person: person(3), personas, view_only: Default::default() },
            Mutation::CreatePost { post, draft },
        ];
        let when = When { local: jiff::civil::date(2026, 12, 1).at(9, 0, 0, 0), zone: "UTC".to_owned(), fold: Fold::First };
        let keys = PartKeys { micros: 1, clock_id: 1 };
        in_team_after(&before, 3, &Mutation::SchedulePost { post, read: 1, seen, when, keys })
    };
    a_post_to_nobody: NoAccounts <- |world| {
        let post = world.write(&["ada"], &[]);
        let plan = world.plan_in(post, 60);
        world.refuses(&plan)
    };
    a_text_that_no_network_takes: BreaksRules <- |world| {
        let post = world.write(&["fits", &"x".repeat(301)], &[BLUESKY]);
        let plan = world.plan_in(post, 60);
        let refused = world.refuses(&plan);
        assert!(matches!(&refused, Reject::BreaksRules { account: BLUESKY, part: 1, violations } if violations.len() == 1));
        refused
    };
    an_option_that_the_network_does_not_have: BadOption <- |world| {
        let mut with_poll = draft(&["ada"], &[BLUESKY]);
        with_poll.base.options = serde_json::from_str(r#"{"bluesky": {"poll": ["Rye", "Spelt"]}}"#).unwrap();
        let post = PostId::new(world.fresh());
        world.does(&Mutation::CreatePost { post, draft: with_poll });
        let plan = world.plan_in(post, 60);
        world.refuses(&plan)
    };
    an_image_that_is_gone: MediaMissing <- |world| {
        let mut with_image = draft(&["ada"], &[BLUESKY]);
        let media = MediaId::of(b"an image");
        with_image.base.parts[0].images.push(Image { media, alt: "Ada at her desk".to_owned() });
        let post = PostId::new(world.fresh());
        world.does(&Mutation::CreatePost { post, draft: with_image });
        let plan = world.plan_in(post, 60);
        world.refuses(&plan)
    };
    a_zone_that_does_not_exist: Schedule <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let Mutation::SchedulePost { post, read, seen, mut when, keys } = world.plan_in(post, 60) else { unreachable!() };
        when.zone = "Europe/Olso".to_owned();
        let refused = world.refuses(&Mutation::SchedulePost { post, read, seen, when, keys });
        assert_eq!(refused, Reject::Schedule { error: ScheduleError::UnknownZone { zone: "Europe/Olso".to_owned() } });
        refused
    };
    a_time_that_has_passed: InThePast <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let plan = world.plan_in(post, -61);
        let refused = world.refuses(&plan);
        // a minute ago it was "now" that a person chose
        let plan = world.plan_in(post, -59);
        world.does(&plan);
        refused
    };
    a_change_of_what_is_on_its_way: AlreadySent <- |world| {
        let post = world.waiting(&["ada", "bread"], &[BLUESKY, MASTODON], 0);
        let changes = |world: &mut Desk| {
            let (sign, plan) = (world.sign(post), world.plan_in(post, 60));
            [world.edit_to(post, &["class"], &[BLUESKY]), sign, plan, Mutation::DeletePost { post }, Mutation::Unschedule { post }]
        };
        let all_refused = |world: &mut Desk| {
            for change in changes(world) {
                assert_eq!(world.refuses(&change), Reject::AlreadySent, "{}", change.name());
            }
        };
        let ticket = world.ticket(post, BLUESKY);
        all_refused(world);
        let remote = world.posts(&ticket);
        let between = world.report(&ticket, Outcome::Published { remote });
        assert_eq!(between.state, JobState::Scheduled);
        all_refused(world);
        world.loses(post, BLUESKY);
        all_refused(world);
        Reject::AlreadySent
    };
    a_sign_off_of_a_draft: NotScheduled <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let sign = world.sign(post);
        assert_eq!(world.refuses(&Mutation::Unschedule { post }), Reject::NotScheduled);
        world.refuses(&sign)
    };
    a_sign_in_of_somebody_else: OtherAccount <- |world| {
        let mut profile = world.account(BLUESKY).profile.clone();
        profile.remote_id = "did:plc:ben".to_owned();
        world.refuses(&Mutation::Reconnect { account: BLUESKY, sign_in: SignIn::OAuth, profile, ends_at: None, server: None })
    };
    // no mutation leads there; a damaged profile may
    a_delivery_that_nobody_signed: NotSignedOff <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let job = world.prepare(post, BLUESKY);
        let unsigned = Post { sign_off: None, ..world.read(post) };
        world.put(Record::Post(unsigned));
        world.refuses(&Mutation::BeginSend { job: job.id, fence: job.fence })
    };
    a_text_that_changed_after_its_sign_off: ChangedAfterSignOff <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let edit = world.edit_to(post, &["bread"], &[BLUESKY]);
        world.does(&edit);
        let job = world.prepare(post, BLUESKY);
        world.refuses(&Mutation::BeginSend { job: job.id, fence: job.fence })
    };
    a_step_before_the_one_it_follows: JobIs <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let job = world.delivery(post, BLUESKY);
        let refused = world.refuses(&Mutation::BeginSend { job: job.id, fence: job.fence });
        assert_eq!(refused, Reject::JobIs { state: JobState::Scheduled });
        refused
    };
    a_publisher_that_was_overtaken: FenceLost <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let late = world.claim(post, BLUESKY);
        world.wait(61);
        let other = world.claim(post, BLUESKY);
        let ready = world.ready(&late);
        let refused = world.refuses(&ready);
        assert_eq!(refused, Reject::FenceLost { held: late.fence, current: other.fence });
        refused
    };
    an_answer_to_an_older_ticket: OldTicket <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let first = world.ticket(post, BLUESKY);
        world.report(&first, never_sent());
        world.wait(2);
        world.ticket(post, BLUESKY);
        let outcome = Outcome::Refused { status: 422, detail: String::new() };
        let refused = world.refuses(&Mutation::Report { job: first.id, attempt: first.attempt, outcome });
        assert_eq!(refused, Reject::OldTicket { ticket: 1, current: 2 });
        refused
    };
    a_delivery_that_another_publisher_holds: LeaseHeld <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let job = world.claim(post, BLUESKY);
        world.refuses(&Mutation::Claim { job: job.id })
    };
    a_ticket_before_its_time: NotYet <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 30);
        let job = world.prepare(post, BLUESKY);
        world.refuses(&Mutation::BeginSend { job: job.id, fence: job.fence })
    };
    a_ticket_after_the_grace_time: TooLate <- |world| {
        let post = world.waiting(&["ada"], &[BLUESKY], 0);
        let job = world.prepare(post, BLUESKY);
        world.wait(30 * 60 + 1);
        world.refuses(&Mutation::BeginSend { job: job.id, fence: job.fence })
    };
    a_thread_that_became_shorter_than_what_is_out: NothingToSend <- |world| {
        let post = world.waiting(&["ada", "bread"], &[BLUESKY], 0);
        world.sends(post, BLUESKY);
        let ticket = world.ticket(post, BLUESKY);
        let refused = world.report(&ticket, Outcome::Refused { status: 422, detail: String::new() });
        assert_eq!(refused.state, JobState::Refused);
        let edit = world.edit_to(post, &["ada"], &[BLUESKY]);
        world.does(&edit);
        let again = world.decision(&refused, Decision::PublishNow);
        world.refuses(&again)
    };
    places_that_are_not_in_order: BadRule <- |world| {
        world.weekly();
        let extend = world.extend(domain::series::Ahead { places: Vec::from([jiff::civil::DateTime::MIN]), complete: false });
        world.refuses(&extend)
    };
    a_comment_of_somebody_else: NotYours <- |world| {
        let (comment, now) = (CommentId::new(world.fresh()), world.shown());
        let post = world.write(&["ada"], &[]);
        let text = "Shorter, please".to_owned();
        let added = world.does(&Mutation::AddComment { comment, post, text, anchor: None, reply_to: None });
        let mut set = WorkingSet::default();
        set.overlay(&added);
        let ben = Context::solo(PersonId::new(world.fresh()), now);
        match domain::apply(&ben, &set, &Mutation::DeleteComment { comment }) {
            Step::Done(Err(refused)) => refused,
            other => panic!("{other:?}"),
        }
    };
    the_last_column_of_a_board: LastColumn <- |world| {
        let [column, second, third] = domain::idea::Board::FIRST;
        world.does(&Mutation::DeleteColumn { column });
        world.does(&Mutation::DeleteColumn { column: third });
        world.refuses(&Mutation::DeleteColumn { column: second })
    };
    a_text_that_changed_since_it_was_read: NotAsRead <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let Mutation::SchedulePost { post, read, when, keys, .. } = world.plan_in(post, 60) else { unreachable!() };
        let seen = Some(Post { draft: draft(&["bread"], &[BLUESKY]), ..world.read(post).clone() }.seen());
        world.refuses(&Mutation::SchedulePost { post, read, seen, when, keys })
    };
    words_that_two_changed_and_nobody_read: MergeUnread <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let first = world.edit_to(post, &["bread"], &[BLUESKY]);
        world.does(&first);
        let since = |text| Some(Box::new(Since { base: draft(&[text], &[BLUESKY]), saves: 1 }));
        let other = Mutation::EditDraft { post, read: 1, draft: draft(&["class"], &[BLUESKY]), since: since("ada") };
        world.does(&other);
        let schedule = world.plan_in(post, 60);
        world.refuses(&schedule)
    };
    an_imported_draft_whose_original_is_still_scheduled: OriginalAtService <- |world| {
        let post = world.write(&["ada"], &[BLUESKY]);
        let original = domain::original::Original {
            service: domain::publishing_service::Service::Postiz,
            id: "1".to_owned(),
            channel: "2".to_owned(),
            due_at: world.shown(),
        };
        let draft = Draft { original: Some(Box::new(original)), ..draft(&["ada"], &[BLUESKY]) };
        world.does(&Mutation::EditDraft { post, read: 1, draft, since: None });
        let schedule = world.plan_in(post, 60);
        world.refuses(&schedule)
    };
    members_without_an_organisation: NotInOrganisation <- |world| world.refuses(&Mutation::Leave);
    somebody_who_is_no_member: NotMember <- |_| in_team(4, &Mutation::Leave);
    more_than_the_role_allows: NotPermitted <- |_| {
        in_team(3, &Mutation::RenameOrganisation { name: "Mine".to_owned() })
    };
    a_way_up_by_oneself: OwnRole <- |_| in_team(2, &Mutation::ChangeRole { person: person(2), role: Role::Owner });
    a_role_over_others_from_somebody_who_proved_nothing: FactorNeeded <- |_| {
        in_team_as(Context::unproved, &[], 1, &Mutation::ChangeRole { person: person(3), role: Role::Administrator })
    };
    a_delivery_that_nobody_agreed_to: NotApproved <- |world| under_review(world, 1, None);
    the_word_of_somebody_who_was_not_asked: NotAsked <- |world| under_review(world, 3, Some(Verdict::Approve));
    the_word_about_ones_own_work: OwnWork <- |world| under_review(world, 1, Some(Verdict::Approve));
    the_last_owner_who_leaves: LastOwner <- |_| in_team(1, &Mutation::Leave);
    the_last_owner_with_a_password_who_steps_down: LastPasswordOwner <- |_| {
        domain::sso::keep_fallback_owner(&[person(1), person(2)].into(), &[person(2)].into(), &[person(2)].into()).unwrap_err()
    };
    the_end_of_a_publisher_that_accounts_rely_on: StillPublishes <- |_| {
        let publisher = PublisherId::new(uuid::Uuid::from_u128(1));
        let offer = Mutation::OfferPublishing { publisher, name: "Office".to_owned(), key: "0f".repeat(32) };
        let entrust = Mutation::Entrust { account: BLUESKY, publisher };
        in_team_after(&[offer, entrust], 1, &Mutation::EndPublishing { publisher })
    };
    the_end_of_a_role_that_a_chain_asks_for: RoleInUse <- |_| {
        let id = RoleId::new(uuid::Uuid::from_u128(1));
        let role = OwnRole { id, name: "Legal".to_owned(), permissions: Default::default() };
        let text = asks(ChainStep { roles: [Role::Own(id)].into(), ..nobody() });
        let chain = ChainId::new(uuid::Uuid::from_u128(2));
        in_team_after(&[Mutation::PutRole { role }, Mutation::AddChain { chain, text }], 1, &Mutation::DeleteRole { role: id })
    };
    a_ticket_while_the_organisation_is_paused: Paused <- |_| {
        use crate::office::{ADA, DAN, Office, POST};
        let mut office = Office::open();
        office.done(DAN, &Mutation::CreatePost { post: POST, draft: crate::office::draft("Rye is back.") });
        office.schedule(DAN, "2026-12-02T09:00:00");
        office.done(ADA, &Mutation::PausePublishing { pause: uuid::Uuid::nil() });
        office.ticket().unwrap_err()
    };
    a_chain_on_a_plan_without_chains: Plan <- |_| {
        let text = asks(ChainStep { people: [person(2)].into(), ..nobody() });
        super::plans::Office::on_free().refuses(&Mutation::AddChain { chain: ChainId::new(uuid::Uuid::from_u128(2)), text })
    };
    a_label_away_from_what_is_signed_off_because_of_which_somebody_is_asked: LabelAsked <- |_| {
        let (post, chain) = (PostId::new(uuid::Uuid::from_u128(1)), ChainId::new(uuid::Uuid::from_u128(2)));
        let only_if = vec![Condition::Labelled(["Paid".to_owned()].into())];
        let text = asks(ChainStep { people: [person(2)].into(), only_if, ..nobody() });
        let plain = draft(&["ada"], &[BLUESKY]);
        let paid = Draft { labels: ["Paid".to_owned()].into(), ..plain.clone() };
        let seen = Some(ContentHash::of_seen(&paid, None));
        let when = When { local: jiff::civil::date(2026, 12, 1).at(9, 0, 0, 0), zone: "UTC".to_owned(), fold: Fold::First };
        let keys = PartKeys { micros: 1, clock_id: 1 };
        let before = [
            Mutation::AddChain { chain, text },
            Mutation::CreatePost { post, draft: paid.clone() },
            Mutation::SchedulePost { post, read: 1, seen, when, keys },
        ];
        let since = Some(Box::new(Since { base: paid, saves: 1 }));
        in_team_after(&before, 3, &Mutation::EditDraft { post, read: 2, draft: plain, since })
    };
    a_follow_up_to_a_reply_that_was_refused: ConversationChanged <- |world| {
        let (conversation, at, keys) = (domain::id::ConversationId::new(world.fresh()), world.shown(), world.fresh_keys());
        let to = domain::reply::ReplyTo { conversation, target: Default::default(), seen_until: at };
        let draft = Box::new(Draft { reply_to: Some(Box::new(to)), ..draft(&["ada"], &[BLUESKY]) });
        world.refuses(&Mutation::Reply(domain::reply::ReplyChange::Write { turn: 1, after: None, draft, at, keys }))
    };
    a_post_with_the_id_of_a_reply: IsReply <- |world| {
        let post = PostId::reply(domain::id::ConversationId::new(world.fresh()), 0);
        world.refuses(&Mutation::CreatePost { post, draft: Draft::default() })
    };
    an_edit_after_an_unseen_one: EditedMeanwhile <- |world| super::edits::refusal(world, 0);
    an_edit_of_what_is_not_published: CannotEdit <- |world| super::edits::refusal(world, 1);
    a_post_with_the_id_of_an_edit: IsEdit <- |world| {
        let post = PostId::new(world.fresh()).edit(0);
        world.refuses(&Mutation::CreatePost { post, draft: Draft::default() })
    };
    a_post_with_the_id_of_a_repost: IsRepost <- |world| {
        let post = domain::repost::Original::Link(String::new()).repost_id(world.fresh());
        world.refuses(&Mutation::CreatePost { post, draft: Draft::default() })
    };
    a_repost_of_what_is_not_published: CannotRepost <- |world| {
        let (original, draft) = (PostId::new(world.fresh()), draft(&["ada"], &[BLUESKY]));
        let accounts = draft.targets.iter().map(|target| target.account).collect();
        world.does(&Mutation::CreatePost { post: original, draft });
        let when = When { local: "2099-01-01T09:00:00".parse().unwrap(), zone: "UTC".to_owned(), fold: Fold::default() };
        let of = domain::repost::Original::Post(original);
        let (post, keys) = (of.repost_id(world.fresh()), world.fresh_keys());
        world.refuses(&Mutation::Repost(domain::repost::NewRepost { post, of, accounts, when, keys }))
    };
    a_series_that_is_over: SeriesEnded <- |world| {
        world.weekly();
        let extend = world.extend(domain::series::Ahead { places: Vec::new(), complete: true });
        world.does(&extend);
        let extend = world.extend(domain::series::Ahead { places: Vec::new(), complete: true });
        world.refuses(&extend)
    };
}

#[test]
fn the_ticket_asks_for_the_account_too() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[MASTODON], 0);
    let job = world.prepare(post, MASTODON);
    let since = world.shown();
    world.does(&Mutation::RecordHealth { account: MASTODON, health: Health::ReconnectNeeded { since } });
    let refused = world.refuses(&Mutation::BeginSend { job: job.id, fence: job.fence });
    assert_eq!(refused, Reject::AccountUnavailable { account: MASTODON });
    world.does(&Mutation::RecordHealth { account: MASTODON, health: Health::Healthy });
    world.does(&Mutation::BeginSend { job: job.id, fence: job.fence });
}

#[test]
fn what_is_deleted_is_there_only_for_who_brings_it_back() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[BLUESKY], 60);
    world.does(&Mutation::DeletePost { post });
    let (edit, plan, sign) = (world.edit_to(post, &["bread"], &[]), world.plan_in(post, 60), world.sign(post));
    for change in [edit, plan, sign, Mutation::Unschedule { post }, Mutation::DeletePost { post }] {
        assert_eq!(world.refuses(&change), Reject::NotFound, "{}", change.name());
    }
    let keys = world.fresh_keys();
    world.does(&Mutation::RestorePost { post, as_draft: false, keys });
    assert_eq!(world.refuses(&Mutation::RestorePost { post, as_draft: false, keys }), Reject::Exists);
}

/// What an organisation answers: its owner is 1, an administrator 2, a creator 3, and nobody knows 4.
fn in_team(actor: u128, mutation: &Mutation) -> Reject {
    in_team_after(&[], actor, mutation)
}

/// The same once the owner has done something there.
fn in_team_after(before: &[Mutation], actor: u128, mutation: &Mutation) -> Reject {
    in_team_as(Context::team, before, actor, mutation)
}

fn in_team_as(
    as_whom: fn(OrganisationId, PersonId, jiff::Timestamp) -> Context,
    before: &[Mutation],
    actor: u128,
    mutation: &Mutation,
) -> Reject {
    let organisation = OrganisationId::new(uuid::Uuid::from_u128(9));
    let mut set = WorkingSet::default();
    set.load(Key::Account(BLUESKY), desk().records.get(&Key::Account(BLUESKY)).cloned());
    let now = jiff::Timestamp::UNIX_EPOCH;
    let mut ask = |context: Context, mutation: &Mutation| loop {
        match domain::apply(&context, &set, mutation) {
            Step::Done(Ok(writes)) => {
                set.overlay(&writes);
                return None;
            }
            Step::Done(Err(refused)) => return Some(refused),
            // nothing else is there
            Step::Need(keys) => keys.into_iter().for_each(|key| set.load(key, None)),
        }
    };
    let [name, member] = ["Bakery", "Ada"].map(str::to_owned);
    let of = |actor| Context::team(organisation, person(actor), now);
    assert_eq!(ask(of(1), &Mutation::FoundOrganisation { name, member }), None);
    for (number, role) in [(2, Role::Administrator), (3, Role::Creator)] {
        let (name, personas) = (format!("Number {number}"), Personas::All);
        // as after an invitation was accepted
        let invited = Context::invitation(organisation, person(1), now);
        assert_eq!(ask(invited, &Mutation::AddMember { person: person(number), name, role, personas }), None);
    }
    for done in before {
        assert_eq!(ask(of(1), done), None);
    }
    ask(as_whom(organisation, person(actor), now), mutation).expect("it is refused")
}

fn asks(step: ChainStep) -> ChainText {
    ChainText { name: "All".to_owned(), steps: vec![step], ..ChainText::default() }
}

/// A step that asks nobody yet.
fn nobody() -> ChainStep {
    ChainStep {
        id: StepId::new(uuid::Uuid::from_u128(1)),
        name: "Legal".to_owned(),
        people: Default::default(),
        roles: Default::default(),
        quorum: Quorum::Any,
        only_if: Vec::new(),
        within_h: None,
        then: Default::default(),
    }
}

/// What person 1 wrote waits in an organisation for the word of person 2: somebody says theirs, or asks for the ticket.
fn under_review(world: &mut Desk, actor: u128, verdict: Option<Verdict>) -> Reject {
    let post = world.waiting(&["ada"], &[BLUESKY], 0);
    let job = world.prepare(post, BLUESKY);
    let (id, now) = (OrganisationId::new(uuid::Uuid::from_u128(9)), world.shown());
    let text = asks(ChainStep { people: [person(2)].into(), ..nobody() });
    let chain =
        Chain { id: ChainId::new(uuid::Uuid::from_u128(2)), version: 1, text, created_at: now, updated_at: now };
    let organisation = Organisation {
        id,
        name: "Bakery".to_owned(),
        owners: [person(1)].into(),
        chains: vec![chain],
        roles: Vec::new(),
        publishers: Vec::new(),
        pauses: Vec::new(),
        subscription: None,
        created_at: now,
        updated_at: now,
    };
    let mut written = vec![Record::Organisation(organisation)];
    for number in 1..=3 {
        written.push(Record::Member(Member {
            person: person(number),
            name: number.to_string(),
            role: Role::Creator,
            personas: Personas::All,
            view_only: Default::default(),
            membership: Membership::Active,
            away: None,
            again_at: None,
            joined_at: now,
            updated_at: now,
        }));
    }
    let own = Post { author: person(1), ..world.read(post).clone() };
    let (read, seen) = (own.version, Some(own.seen()));
    written.push(Record::Post(own));
    let mut set = WorkingSet::default();
    for record in world.records.values().chain(&written) {
        set.load(record.key(), Some(record.clone()));
    }
    let mutation = match verdict {
        Some(verdict) => Mutation::Review { post, read, seen, verdict, note: String::new() },
        None => Mutation::BeginSend { job: job.id, fence: job.fence },
    };
    match domain::apply(&Context::team(id, person(actor), now), &set, &mutation) {
        Step::Done(Err(refused)) => refused,
        other => panic!("{other:?}"),
    }
}

/// Asks the rules and writes nothing.
pub(super) fn apply(world: &Desk, mutation: &Mutation) -> Result<Vec<Record>, Reject> {
    let context = domain::Context::solo(domain::id::PersonId::new(uuid::Uuid::from_u128(77)), world.shown());
    let mut set = domain::WorkingSet::default();
    loop {
        match domain::apply(&context, &set, mutation) {
            domain::Step::Done(decided) => return decided,
            domain::Step::Need(keys) => {
                keys.into_iter().for_each(|key| set.load(key, world.records.get(&key).cloned()));
            }
        }
    }
}
