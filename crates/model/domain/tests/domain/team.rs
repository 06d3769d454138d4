//! Who may do what in an organisation, for every mutation and every role; and that nobody reaches beyond their personas.

use domain::account::{Account, Health, SignIn};
use domain::comment::Comment;
use domain::id::{AccountId, CommentId, OrganisationId, PersonaId, PostId, PublisherId, RoleId, SnippetId};
use domain::mutation::{PartKeys, PostsChange, When};
use domain::network::Network;
use domain::people::PersonaText;
use domain::post::{Content, Draft, Part, Target};
use domain::snippet::{SnippetKind, SnippetText};
use domain::team::{Member, Membership, OwnRole, Permission, Personas, Right, Role};
use domain::{Context, Home, Key, Mutation, Record, Reject, Scope, Step, WorkingSet};
use jiff::Timestamp;
use uuid::Uuid;

use crate::office::person;

const ADA: u128 = 1;
const BEN: u128 = 2;
/// Creates for the bakery alone.
const CARA: u128 = 3;
const DAN: u128 = 4;
const BAKERY: u128 = 20;
const CAFE: u128 = 21;
const BAKERY_ACCOUNT: u128 = 30;
const CAFE_ACCOUNT: u128 = 31;
const KEYS: PartKeys = PartKeys { micros: 1, clock_id: 1 };

fn id(number: u128) -> Uuid {
    Uuid::from_u128(number)
}

fn persona(number: u128) -> PersonaId {
    PersonaId::new(id(number))
}

fn post(number: u128) -> PostId {
    PostId::new(id(number))
}

fn organisation() -> OrganisationId {
    OrganisationId::new(id(9))
}

fn account(number: u128) -> Account {
    Account { sign_in: SignIn::ByHand, grace_s: 60, ..crate::office::account(number, Network::Bluesky) }
}

fn draft(speaker: Option<u128>, through: Option<u128>) -> Draft {
    let part = Part { text: "Rye is back.".to_owned(), ..Part::default() };
    Draft {
        persona: speaker.map(persona),
        base: Content { parts: vec![part], ..Content::default() },
        targets: through.map(|one| Target { account: AccountId::new(id(one)), variant: None }).into_iter().collect(),
        ..Draft::default()
    }
}

/// An organisation in memory.
#[derive(Default, Clone)]
struct Office(WorkingSet);

impl Office {
    /// Ada owns it, Ben administers, Cara creates for the bakery, Dan for everybody. Two personas with an account each.
    fn open() -> Self {
        let mut office = Self::default();
        let [name, member] = ["Bread and coffee", "Ada"].map(str::to_owned);
        office.done(ADA, &Mutation::FoundOrganisation { name, member });
        let only = Personas::Only([persona(BAKERY)].into());
        for (number, role, personas) in [
            (BEN, Role::Administrator, Personas::All),
            (CARA, Role::Creator, only),
            (DAN, Role::Creator, Personas::All),
        ] {
            let name = number.to_string();
            let add = Mutation::AddMember { person: person(number), name, role, personas };
            let writes = office.invited(ADA, &add).unwrap();
            office.0.overlay(&writes);
        }
        for (speaker, through) in [(BAKERY, BAKERY_ACCOUNT), (CAFE, CAFE_ACCOUNT)] {
            office.done(BEN, &Mutation::ConnectAccount { account: Box::new(account(through)) });
            let accounts = vec![AccountId::new(id(through))];
            let text = PersonaText { name: speaker.to_string(), accounts, ..PersonaText::default() };
            office.done(BEN, &Mutation::AddPersona { persona: persona(speaker), text });
        }
        office
    }

    fn ask(&mut self, actor: u128, mutation: &Mutation) -> Result<Vec<Record>, Reject> {
        self.judge(&Context::team(organisation(), person(actor), "2026-11-30T12:00:00Z".parse().unwrap()), mutation)
    }

    /// The server, because an invitation of this person was accepted.
    fn invited(&mut self, inviter: u128, mutation: &Mutation) -> Result<Vec<Record>, Reject> {
        let at = "2026-11-30T12:00:00Z".parse().unwrap();
        self.judge(&Context::invitation(organisation(), person(inviter), at), mutation)
    }

    fn judge(&mut self, context: &Context, mutation: &Mutation) -> Result<Vec<Record>, Reject> {
        loop {
            // as on a desk that has what the server has
            let step = match mutation.bound(context, &self.0) {
                Step::Done(bound) => domain::apply(context, &self.0, &bound),
                Step::Need(keys) => Step::Need(keys),
            };
            match step {
                Step::Done(decided) => return decided,
                Step::Need(keys) => keys.into_iter().for_each(|key| self.0.load(key, None)),
            }
        }
    }

    fn done(&mut self, actor: u128, mutation: &Mutation) -> Vec<Record> {
        let writes = self.ask(actor, mutation).unwrap_or_else(|refused| panic!("{}: {refused}", mutation.name()));
        self.0.overlay(&writes);
        writes
    }

    fn member(&self, number: u128) -> Member {
        match self.0.get(Key::Member(person(number))) {
            Some(Some(Record::Member(member))) => member.clone(),
            other => panic!("{other:?}"),
        }
    }

    fn write(&mut self, actor: u128, number: u128, speaker: Option<u128>) {
        self.done(actor, &Mutation::CreatePost { post: post(number), draft: draft(speaker, None) });
    }
}

#[test]
fn each_right_is_given_to_the_roles_in_the_table() {
    use Right::{Accounts, Comments, Content, Delivery, Found, Leave, Members, Rename};
    let table = [
        // owner, administrator, approver, creator, viewer, guest
        (Found, [false, false, false, false, false, false]),
        (Rename, [true, true, false, false, false, false]),
        (Right::Admit, [false, false, false, false, false, false]),
        (Members, [true, true, false, false, false, false]),
        (Leave, [true, true, true, true, true, false]),
        (Right::Personas, [true, true, false, false, false, false]),
        (Accounts, [true, true, false, false, false, false]),
        (Comments, [true, true, true, true, false, true]),
        (Content, [true, true, true, true, false, false]),
        (Delivery, [true, true, true, true, false, false]),
        (Right::Chains, [true, true, false, false, false, false]),
        (Right::Approval, [true, true, true, true, true, true]),
        (Right::Inbox, [true, true, true, true, false, false]),
        (Right::DirectMessages, [true, true, false, false, false, false]),
        (Right::Witness, [false, false, false, false, false, false]),
        (Right::Override, [true, false, false, false, false, false]),
    ];
    let office = Office::open();
    for (right, row) in table {
        for (role, may) in Role::ALL.into_iter().zip(row) {
            let member = Member { role, ..office.member(DAN) };
            assert_eq!(member.may(right, &[]), may, "{role:?} {right:?}");
            let gone = Member { membership: Membership::Removed, ..member };
            assert!(!gone.may(right, &[]) && !gone.holds(Scope::Organisation), "{role:?} {right:?}");
        }
    }
}

#[test]
fn who_changes_whom() {
    let roles = Role::ALL;
    for actor in roles {
        for other in roles {
            let expected = match (actor, other) {
                (Role::Owner, _) => true,
                (Role::Administrator, Role::Owner) => false,
                (Role::Administrator, _) => true,
                (Role::Approver | Role::Creator | Role::Viewer | Role::Own(_) | Role::Guest, _) => false,
            };
            assert_eq!(actor.may_change(other), expected, "{actor:?} {other:?}");
        }
    }
    let mut office = Office::open();
    let made = |number, role| Mutation::ChangeRole { person: person(number), role };
    assert_eq!(office.ask(BEN, &made(ADA, Role::Creator)), Err(Reject::NotPermitted), "an owner is out of reach");
    assert_eq!(office.ask(BEN, &made(CARA, Role::Owner)), Err(Reject::NotPermitted), "nobody gives what they have not");
    assert_eq!(office.ask(BEN, &made(BEN, Role::Owner)), Err(Reject::OwnRole));
    assert_eq!(office.ask(CARA, &made(CARA, Role::Owner)), Err(Reject::NotPermitted));
    assert_eq!(office.ask(BEN, &Mutation::RemoveMember { person: person(ADA) }), Err(Reject::NotPermitted));
    assert_eq!(office.ask(ADA, &made(ADA, Role::Creator)), Err(Reject::LastOwner));
    office.done(ADA, &made(BEN, Role::Owner));
    office.done(BEN, &Mutation::RemoveMember { person: person(ADA) });
    assert_eq!(office.ask(ADA, &Mutation::Leave), Err(Reject::NotMember));
    assert_eq!(office.ask(BEN, &Mutation::Leave), Err(Reject::LastOwner));
}

#[test]
fn who_has_not_proved_their_second_factor_lets_nobody_decide_about_others() {
    let mut office = Office::open();
    let role = RoleId::new(id(60));
    let put = |permissions: &[Permission]| {
        let permissions = permissions.iter().copied().collect();
        Mutation::PutRole { role: OwnRole { id: role, name: "Legal".to_owned(), permissions } }
    };
    let made = |role| Mutation::ChangeRole { person: person(DAN), role };
    let unproved = Context::unproved(organisation(), person(ADA), "2026-11-30T12:00:00Z".parse().unwrap());
    let tries = |office: &mut Office, mutation: &Mutation| office.judge(&unproved, mutation).map(drop);
    for role in [Role::Owner, Role::Administrator] {
        assert_eq!(tries(&mut office, &made(role)), Err(Reject::FactorNeeded));
    }
    assert_eq!(tries(&mut office, &made(Role::Viewer)), Ok(()));
    office.done(ADA, &put(&[Permission::Write]));
    assert_eq!(tries(&mut office, &made(Role::Own(role))), Ok(()));
    // neither by a role that gets more once somebody has it
    for permission in [Permission::Chains, Permission::Audit] {
        assert_eq!(tries(&mut office, &put(&[permission])), Err(Reject::FactorNeeded));
    }
    office.done(ADA, &put(&[Permission::Chains]));
    assert_eq!(tries(&mut office, &made(Role::Own(role))), Err(Reject::FactorNeeded));
    assert_eq!(tries(&mut office, &put(&[Permission::Chains, Permission::Write])), Ok(()), "it had that before");
}

#[test]
fn nobody_comes_in_or_goes_out_by_a_change_of_roles() {
    let mut office = Office::open();
    let guest = |person, role| Mutation::AddMember { person, name: "Gus".to_owned(), role, personas: Personas::All };
    let gus = person(9);
    let writes = office.invited(ADA, &guest(gus, Role::Guest)).unwrap();
    office.0.overlay(&writes);
    let role = |person, role| Mutation::ChangeRole { person, role };
    assert_eq!(office.ask(ADA, &role(gus, Role::Creator)), Err(Reject::NotPermitted));
    assert_eq!(office.ask(ADA, &role(person(CARA), Role::Guest)), Err(Reject::NotPermitted));
    let away = Mutation::GoAway { until: Timestamp::MAX, deputy: gus };
    assert_eq!(office.ask(ADA, &away), Err(Reject::NotPermitted), "who has no account stands in for nobody");
    office.done(ADA, &Mutation::RemoveMember { person: gus });
    assert_eq!(office.invited(ADA, &guest(gus, Role::Owner)), Err(Reject::NotPermitted));
    assert!(office.invited(ADA, &guest(gus, Role::Guest)).is_ok());
    let seen = Mutation::Witness { what: domain::witness::Witnessed::SignedOut };
    assert_eq!(office.ask(ADA, &seen), Err(Reject::NotPermitted), "what the server saw, it says itself");
    let told = Mutation::Witness { what: domain::witness::Witnessed::PostsExported { posts: 1 } };
    assert_eq!(office.ask(CARA, &told), Ok(Vec::new()), "what happens on a computer, that says");
}

#[test]
fn a_computer_publishes_no_longer_than_its_person_may() {
    let to = AccountId::new(id(40));
    let publisher = PublisherId::new(id(50));
    let ends = [
        (ADA, Mutation::RemoveMember { person: person(DAN) }),
        (ADA, Mutation::ChangeRole { person: person(DAN), role: Role::Viewer }),
        (DAN, Mutation::Leave),
    ];
    for (actor, end) in ends {
        let mut office = Office::open();
        let connected = Account { sign_in: SignIn::AppPassword, ..account(40) };
        office.done(ADA, &Mutation::ConnectAccount { account: Box::new(connected) });
        office.done(ADA, &Mutation::ChangeRole { person: person(DAN), role: Role::Administrator });
        let offer = Mutation::OfferPublishing { publisher, name: "Office".to_owned(), key: "0f".repeat(32) };
        office.done(DAN, &offer);
        office.done(ADA, &Mutation::Entrust { account: to, publisher });
        office.done(actor, &end);
        let Some(Some(Record::Organisation(known))) = office.0.get(Key::Organisation(organisation())) else { panic!() };
        assert!(known.publishers.is_empty(), "{}", end.name());
        let Some(Some(Record::Account(account))) = office.0.get(Key::Account(to)) else { panic!() };
        assert!(matches!(account.health, Health::ReconnectNeeded { .. }), "{}", end.name());
    }
}

#[test]
fn owners_and_the_list_of_them_agree_whatever_happens() {
    let mut office = Office::open();
    let people = [ADA, BEN, CARA, DAN, 5, 6];
    let mut random = fastrand::Rng::with_seed(7);
    let mut next = |below| random.usize(..below);
    let (mut done, mut refused) = (0, 0);
    for _ in 0..20_000 {
        let (actor, whom, role) = (people[next(6)], person(people[next(6)]), Role::ALL[next(Role::ALL.len())]);
        let mutation = match next(4) {
            0 => Mutation::AddMember { person: whom, name: "X".to_owned(), role, personas: Personas::All },
            1 => Mutation::ChangeRole { person: whom, role },
            2 => Mutation::RemoveMember { person: whom },
            _ => Mutation::Leave,
        };
        let decided = match mutation {
            Mutation::AddMember { .. } => office.invited(actor, &mutation),
            _ => office.ask(actor, &mutation),
        };
        match decided {
            Ok(writes) => {
                office.0.overlay(&writes);
                done += 1;
            }
            Err(_) => refused += 1,
        }
        let Some(Some(Record::Organisation(known))) = office.0.get(Key::Organisation(organisation())) else { panic!() };
        let owners = people.into_iter().filter(|one| match office.0.get(Key::Member(person(*one))) {
            Some(Some(Record::Member(member))) => member.is_active() && member.role == Role::Owner,
            _ => false,
        });
        assert_eq!(known.owners, owners.map(person).collect());
        assert!(!known.owners.is_empty());
    }
    assert!(done > 300 && refused > 300, "{done} {refused}");
}

#[test]
fn what_lies_out_of_reach_looks_like_what_is_not_there() {
    let mut office = Office::open();
    office.write(DAN, 100, Some(CAFE));
    let comment = CommentId::new(id(200));
    let say = |post: PostId, comment| Mutation::AddComment {
        comment,
        post,
        text: "Nice".to_owned(),
        anchor: None,
        reply_to: None,
    };
    office.done(DAN, &say(post(100), comment));
    let snippet = SnippetId::new(id(300));
    let text = SnippetText {
        kind: SnippetKind::Signature,
        name: "Cafe".to_owned(),
        parts: vec!["Your cafe".to_owned()],
        persona: Some(persona(CAFE)),
    };
    office.done(DAN, &Mutation::AddSnippet { snippet, text });
    let when =
        || When { local: "2026-12-24T09:00:00".parse().unwrap(), zone: "UTC".to_owned(), fold: Default::default() };
    let (there, nowhere) = (100, 999);
    let tries = |which: u128, comment: u128, snippet: u128| {
        vec![
            Mutation::EditDraft { post: post(which), read: 1, draft: draft(Some(BAKERY), None), since: None },
            Mutation::RestoreVersion { post: post(which), read: 1, seen: None, draft: draft(None, None) },
            Mutation::DeletePost { post: post(which) },
            Mutation::RestorePost { post: post(which), as_draft: false, keys: KEYS },
            Mutation::SchedulePost { post: post(which), read: 1, seen: None, when: when(), keys: KEYS },
            Mutation::Unschedule { post: post(which) },
            Mutation::DiscardPosts { posts: vec![post(which)] },
            Mutation::ChangePosts {
                posts: vec![post(which)],
                change: PostsChange::Delete,
                seen: Default::default(),
                keys: KEYS,
            },
            say(post(which), CommentId::new(id(201))),
            Mutation::EditComment { comment: CommentId::new(id(comment)), text: "Mine".to_owned() },
            Mutation::ResolveComment { comment: CommentId::new(id(comment)) },
            Mutation::DeleteSnippet { snippet: SnippetId::new(id(snippet)) },
        ]
    };
    for (mutation, random) in tries(there, 200, 300).iter().zip(tries(nowhere, 998, 997)) {
        let refused = office.ask(CARA, mutation);
        assert!(refused.is_err(), "{}", mutation.name());
        assert_eq!(refused, office.ask(CARA, &random), "{}", mutation.name());
    }
    let over = Mutation::CreatePost { post: post(there), draft: draft(Some(BAKERY), None) };
    assert_eq!(office.ask(CARA, &over), Err(Reject::NotFound), "nothing is written over it either");
    let into = Mutation::CreatePost { post: post(101), draft: draft(Some(CAFE), None) };
    assert_eq!(office.ask(CARA, &into), Err(Reject::NotFound), "nor put beside it");
    // a post of both goes nowhere: one of them is not held
    office.write(CARA, 102, Some(BAKERY));
    let moved = Mutation::EditDraft { post: post(102), read: 1, draft: draft(Some(CAFE), None), since: None };
    assert_eq!(office.ask(CARA, &moved), Err(Reject::NotFound));
    office.done(DAN, &moved);
    assert_eq!(office.ask(CARA, &Mutation::DeletePost { post: post(102) }), Err(Reject::NotFound));
}

#[test]
fn a_creator_signs_off_only_what_their_personas_say_where_they_speak() {
    let mut office = Office::open();
    let when = When { local: "2026-12-24T09:00:00".parse().unwrap(), zone: "UTC".to_owned(), fold: Default::default() };
    for (number, through) in [(100, BAKERY_ACCOUNT), (101, CAFE_ACCOUNT)] {
        let draft = draft(Some(BAKERY), Some(through));
        office.done(CARA, &Mutation::CreatePost { post: post(number), draft });
    }
    let plan =
        |number| Mutation::SchedulePost { post: post(number), read: 1, seen: None, when: when.clone(), keys: KEYS };
    office.done(CARA, &plan(100));
    let out_of_reach = Reject::AccountOutOfReach { account: account(CAFE_ACCOUNT).id };
    assert_eq!(office.ask(CARA, &plan(101)), Err(out_of_reach));
    office.done(DAN, &plan(101));
}

#[test]
fn comments_and_deliveries_lie_where_their_post_lies() {
    let mut office = Office::open();
    office.write(CARA, 100, Some(BAKERY));
    let comment = CommentId::new(id(200));
    let added = office.done(
        CARA,
        &Mutation::AddComment { comment, post: post(100), text: "Shorter".to_owned(), anchor: None, reply_to: None },
    );
    assert!(matches!(&added[..], [record @ Record::Comment(Comment { .. })] if record.home() == Home::Post(post(100))));
    office.done(DAN, &Mutation::EditDraft { post: post(100), read: 1, draft: draft(Some(CAFE), None), since: None });
    let resolve = Mutation::ResolveComment { comment };
    assert_eq!(office.ask(CARA, &resolve), Err(Reject::NotFound));
    office.done(DAN, &resolve);
}

#[test]
fn nobody_outside_finds_anything_and_an_organisation_is_founded_once() {
    let mut office = Office::open();
    let stranger = 77;
    let again = Mutation::FoundOrganisation { name: "Mine".to_owned(), member: "Eve".to_owned() };
    assert_eq!(office.ask(stranger, &again), Err(Reject::Exists));
    let add = Mutation::AddMember {
        person: person(stranger),
        name: "Eve".to_owned(),
        role: Role::Owner,
        personas: Personas::All,
    };
    assert_eq!(office.ask(stranger, &add), Err(Reject::NotMember));
    assert_eq!(office.invited(stranger, &add), Err(Reject::NotMember));
    assert_eq!(office.ask(stranger, &Mutation::DeletePost { post: post(1) }), Err(Reject::NotMember));
    let name = Mutation::NamePerson { person: person(ADA), name: "Eve".to_owned() };
    assert_eq!(office.ask(BEN, &name), Err(Reject::NotFound), "a name is one's own");
    office.done(ADA, &name);
}

#[test]
fn only_the_server_admits_a_newcomer_uninvited_and_they_are_named_once() {
    let mut office = Office::open();
    let join = |role| Mutation::AddMember {
        person: person(77),
        name: domain::sso::UNNAMED.into(),
        role,
        personas: Personas::All,
    };
    assert_eq!(office.ask(77, &join(Role::Viewer)), Err(Reject::NotMember));
    assert_eq!(office.invited(77, &join(Role::Owner)), Err(Reject::NotMember));
    let writes = office.invited(77, &join(Role::Viewer)).unwrap();
    office.0.overlay(&writes);

    let name = Mutation::NameMember { person: person(77), name: " Eve ".into() };
    assert_eq!(office.ask(CARA, &name), Err(Reject::NotPermitted));
    assert!(office.ask(BEN, &name).is_ok());
    office.done(77, &name);
    assert_eq!(office.member(77).name, "Eve");
    assert_eq!(office.ask(77, &name), Err(Reject::NotPermitted));

    office.done(BEN, &Mutation::RemoveMember { person: person(77) });
    assert_eq!(office.invited(77, &join(Role::Viewer)), Err(Reject::NotMember));
}

#[test]
fn nobody_becomes_a_member_by_a_change_of_somebody_else() {
    let mut office = Office::open();
    let add = |number, role| {
        let (name, personas) = ("Eve".to_owned(), Personas::Only([persona(BAKERY)].into()));
        Mutation::AddMember { person: person(number), name, role, personas }
    };
    for (actor, role) in [(ADA, Role::Creator), (ADA, Role::Owner), (BEN, Role::Creator), (CARA, Role::Creator)] {
        assert_eq!(office.ask(actor, &add(77, role)), Err(Reject::NotPermitted), "{actor} {role:?}");
    }
    // an invitation that was accepted goes as far as whoever invited
    assert_eq!(office.invited(CARA, &add(77, Role::Creator)), Err(Reject::NotPermitted));
    assert_eq!(office.invited(BEN, &add(77, Role::Owner)), Err(Reject::NotPermitted));
    let writes = office.invited(BEN, &add(77, Role::Creator)).unwrap();
    office.0.overlay(&writes);
    assert!(office.member(77).holds(Scope::Persona(persona(BAKERY))));
    assert_eq!(office.invited(BEN, &add(77, Role::Creator)), Err(Reject::Exists));
    // and does nothing else
    let remove = Mutation::RemoveMember { person: person(77) };
    assert_eq!(office.invited(ADA, &remove), Err(Reject::NotPermitted));
    assert_eq!(office.invited(ADA, &Mutation::DeletePost { post: post(1) }), Err(Reject::NotPermitted));
    // who was removed comes back by an invitation, not by an undo
    assert_eq!(domain::inverse(&office.0, &remove), None);
    office.done(BEN, &remove);
    assert_eq!(office.ask(77, &Mutation::Leave), Err(Reject::NotMember));
    assert_eq!(office.ask(ADA, &add(77, Role::Creator)), Err(Reject::NotPermitted));
    let back = office.invited(ADA, &add(77, Role::Creator)).unwrap();
    office.0.overlay(&back);
    assert!(office.member(77).is_active());
}

#[test]
fn what_a_series_says_next_is_signed_off_by_whoever_wrote_it() {
    use domain::series::Ahead;
    let mut office = Office::open();
    let draft = |text: &str| Draft { base: Content::text(text), ..draft(None, Some(BAKERY_ACCOUNT)) };
    office.done(DAN, &Mutation::CreatePost { post: post(100), draft: draft("Bread at eight.") });
    let series = domain::id::SeriesId::new(id(400));
    let when = When { local: "2026-12-24T09:00:00".parse().unwrap(), zone: "UTC".to_owned(), fold: Default::default() };
    let (rule, ahead) = ("FREQ=WEEKLY".to_owned(), Ahead { places: Vec::new(), complete: false });
    let start = Mutation::StartSeries { series, post: post(100), read: 1, seen: None, rule, when, ahead, keys: KEYS };
    office.done(DAN, &start);
    let after = "2026-12-24T09:00:00".parse().unwrap();
    let (draft, except) = (draft("Bread at nine."), Default::default());
    office.done(BEN, &Mutation::EditSeries { series, after, draft, except, keys: KEYS });
    let ahead = Ahead { places: vec!["2026-12-31T09:00:00".parse().unwrap()], complete: false };
    let made = office.done(DAN, &Mutation::ExtendSeries { series, ahead, keys: KEYS });
    let signed = made.iter().find_map(|record| match record {
        Record::Post(post) => post.sign_off.clone(),
        _ => None,
    });
    assert_eq!(signed.map(|sign_off| sign_off.by), Some(person(BEN)), "Dan never saw these words");
}

#[test]
fn a_role_of_the_organisations_own_permits_what_it_says() {
    let mut office = Office::open();
    let legal = RoleId::new(id(60));
    let role = |permissions: &[Permission]| {
        let permissions = permissions.iter().copied().collect();
        Mutation::PutRole { role: OwnRole { id: legal, name: " Legal ".to_owned(), permissions } }
    };
    let given = |role| Mutation::ChangeRole { person: person(DAN), role };
    assert_eq!(office.ask(ADA, &given(Role::Own(legal))), Err(Reject::NotFound), "there is no such role yet");
    assert_eq!(office.ask(CARA, &role(&[])), Err(Reject::NotPermitted));
    office.done(BEN, &role(&[Permission::Chains]));
    office.done(BEN, &given(Role::Own(legal)));
    let post = Mutation::CreatePost { post: post(70), draft: draft(None, None) };
    assert_eq!(office.ask(DAN, &post), Err(Reject::NotPermitted));
    assert_eq!(office.ask(DAN, &role(&[Permission::Write])), Err(Reject::NotPermitted), "nobody widens their own role");
    assert_eq!(office.ask(DAN, &given(Role::Creator)), Err(Reject::NotPermitted));

    let before = office.0.clone();
    office.done(BEN, &role(&[Permission::Write]));
    let Some(Some(Record::Organisation(known))) = office.0.get(Key::Organisation(organisation())) else { panic!() };
    assert_eq!(known.roles[0].name, "Legal");
    assert_eq!(known.roles[0].permissions, [Permission::Comment, Permission::Write].into(), "who writes may comment");
    office.done(DAN, &post);
    let back = domain::inverse(&before, &role(&[Permission::Write])).unwrap();
    office.done(BEN, &back);
    assert_eq!(office.ask(DAN, &Mutation::DeletePost { post: self::post(70) }), Err(Reject::NotPermitted));

    // whoever still has it when it goes may do nothing but look
    let before = office.0.clone();
    let delete = Mutation::DeleteRole { role: legal };
    office.done(BEN, &delete);
    assert_eq!(office.ask(DAN, &post), Err(Reject::NotPermitted));
    office.done(BEN, &domain::inverse(&before, &delete).unwrap());
}

#[test]
fn a_member_may_see_a_persona_and_write_as_another() {
    let mut office = Office::open();
    for (number, speaker) in [(70, BAKERY), (71, CAFE)] {
        office.write(ADA, number, Some(speaker));
    }
    let personas = Personas::Only([persona(BAKERY), persona(CAFE)].into());
    let view_only = [persona(CAFE), persona(99)].into();
    office.done(ADA, &Mutation::GrantPersonas { person: person(CARA), personas, view_only });
    assert_eq!(office.member(CARA).view_only, [persona(CAFE)].into(), "of those that they speak as");
    let edit = |number, speaker| Mutation::EditDraft {
        post: post(number),
        read: 1,
        draft: Draft { title: "Other".to_owned(), ..draft(Some(speaker), None) },
        since: None,
    };
    assert_eq!(office.ask(CARA, &edit(71, CAFE)), Err(Reject::NotPermitted));
    assert_eq!(office.ask(CARA, &edit(70, CAFE)), Err(Reject::NotPermitted), "nor is anything put there");
    let through = Mutation::CreatePost { post: post(72), draft: draft(Some(BAKERY), Some(CAFE_ACCOUNT)) };
    office.done(CARA, &through);
    let when = When { local: "2026-12-24T09:00:00".parse().unwrap(), zone: "UTC".to_owned(), fold: Default::default() };
    let plan = Mutation::SchedulePost { post: post(72), read: 1, seen: None, when, keys: KEYS };
    let out_of_reach = Reject::AccountOutOfReach { account: account(CAFE_ACCOUNT).id };
    assert_eq!(office.ask(CARA, &plan), Err(out_of_reach), "nor sent through its accounts");
    let comment = Mutation::AddComment {
        comment: CommentId::new(id(80)),
        post: post(71),
        text: "Nice.".to_owned(),
        anchor: None,
        reply_to: None,
    };
    office.done(CARA, &comment);
    office.done(CARA, &edit(70, BAKERY));

    // of many posts those stay as they are
    let posts = vec![post(71), post(70)];
    let delete = Mutation::ChangePosts { posts, change: PostsChange::Delete, seen: Default::default(), keys: KEYS };
    let writes = office.done(CARA, &delete);
    assert!(writes.iter().all(|record| record.key() != Key::Post(post(71))));
    assert!(writes.iter().any(|record| record.key() == Key::Post(post(70))));
}
