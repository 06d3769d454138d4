//! From the own profile into an organisation: posts with their files and their persona. Accounts stay where they are, and so do times,
//! comments and versions. The same way saves what is left here of an organisation that its server has lost.

use std::collections::{BTreeMap, BTreeSet};

use contract::many::{Left, PostsChanged};
use contract::teams::{BringToTeam, Brought, PutBack, Sync, TakeBackFromTeam};
use contract::{ApiError, Code};
use domain::account::Account;
use domain::document::Write;
use domain::document::card_design::CardDesign;
use domain::document::image_card::ImageCard;
use domain::document::reel::Reel;
use domain::id::{AccountId, MediaId, OrganisationId, PersonaId, PostId};
use domain::mutation::PostsChange;
use domain::people::PersonaText;
use domain::post::{Draft, Post, PostStatus, Target};
use domain::{Key, Mutation, Record, Reject};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Shared};
use engine_core::errors::storage;
use engine_core::files::Folder;
use engine_core::teams::Team;
use engine_media::images;
use engine_media::library::notes::described_only_by;

mod clients;

/// How often one post can be brought into one organisation, each time after it was deleted there.
const ROUNDS_MAX: u32 = 100;

#[handler]
async fn bring_to_team(call: &Call, command: BringToTeam) -> Result<Brought, ApiError> {
    let BringToTeam { organisation, posts, keep } = command;
    let team = team_to_bring_to(call, organisation, posts.len())?;
    let mut going = Going::new(&call.engine, &team, organisation).await?;
    let mut brought = Brought::default();
    let known = call.engine.store.posts(&posts).await.map_err(storage)?;
    let mut posts = Vec::from_iter(BTreeSet::from_iter(posts));
    // personas first, or a post without one would go to the first that arrives
    posts.sort_by_key(|id| known.get(id).is_none_or(|post| post.draft.persona.is_none()));
    for post in posts {
        match Box::pin(going.bring(post, keep, &mut brought)).await {
            Ok(()) => {}
            Err(why) => brought.left.push(self::left(call, post, why).await),
        }
    }
    brought.posts.sort_unstable();
    brought.left.sort_by_key(|left| left.post);
    match brought.left.first() {
        // nothing was done: that is an error, and why
        Some(left) if brought.posts.is_empty() && brought.already == 0 => Err(left.why.clone()),
        _ => {
            brought.left.truncate(PostsChanged::LEFT_MAX);
            Ok(brought)
        }
    }
}

#[handler]
async fn take_back_from_team(call: &Call, command: TakeBackFromTeam) -> Result<PutBack, ApiError> {
    let TakeBackFromTeam { organisation, posts, moved } = command;
    let team = team_to_bring_to(call, organisation, posts.len())?;
    let mut left = Vec::new();
    for post in posts.into_iter().collect::<BTreeSet<_>>() {
        if let Err(why) = take_back(call, &team, organisation, post, moved).await {
            left.push(self::left(call, post, why).await);
        }
    }
    left.truncate(PostsChanged::LEFT_MAX);
    Ok(PutBack { left })
}

fn team_to_bring_to(call: &Call, organisation: OrganisationId, posts: usize) -> Result<Shared, ApiError> {
    call.engine.not_sample()?;
    let lives = |team: &Team| team.sync() != Sync::NotKnown || team.organisation == organisation;
    if call.engine.team.as_ref().is_some_and(lives) {
        return Err(ApiError::new(
            Code::BadRequest,
            "Open your personal workspace first. This one belongs to an organisation.",
        ));
    }
    if posts == 0 || posts > PostsChange::POSTS_MAX {
        let sentence = format!("You can transfer 1 to {} posts at a time.", PostsChange::POSTS_MAX);
        return Err(ApiError::new(Code::BadRequest, sentence));
    }
    let team = call.host.teams().engine(organisation);
    team.ok_or_else(|| ApiError::new(Code::NotFound, "This organisation is not on this computer."))
}

async fn left(call: &Call, post: PostId, why: ApiError) -> Left {
    let title = call.engine.post(post).await.map(|post| post.draft.shown_title()).unwrap_or_default();
    Left { post, title, why }
}

/// What nobody has touched in the organisation goes from there, and what was moved is back here.
async fn take_back(
    call: &Call,
    team: &Engine,
    organisation: OrganisationId,
    post: PostId,
    moved: bool,
) -> Result<(), ApiError> {
    let (there, theirs) = place(team, organisation, post).await?;
    let theirs = theirs.ok_or(Reject::NotFound)?;
    if theirs.author != team.person || theirs.status != PostStatus::Draft || theirs.version != 1 {
        return Err(ApiError::new(
            Code::NothingToUndo,
            "Someone in the organisation has worked on it since, so it stays there.",
        ));
    }
    // first here: what is interrupted in between is there twice and not nowhere
    if moved && call.engine.post(post).await?.deleted {
        let keys = call.engine.fresh_keys(1)?;
        call.engine.mutate(Mutation::RestorePost { post, as_draft: false, keys }).await?;
    }
    team.mutate(Mutation::DeletePost { post: there }).await?;
    Ok(())
}

/// What is on its way, and what was found out on the way.
struct Going<'a> {
    own: &'a Engine,
    team: &'a Engine,
    organisation: OrganisationId,
    /// Accounts of the own profile that the organisation has too, by their ids there.
    accounts: BTreeMap<AccountId, AccountId>,
    /// May add personas there.
    adds_personas: bool,
    /// Personas there that the person speaks as, by their names.
    theirs: BTreeMap<String, PersonaId>,
    /// Of the own profile.
    personas: BTreeMap<PersonaId, PersonaText>,
    media: BTreeSet<MediaId>,
}

impl<'a> Going<'a> {
    async fn new(own: &'a Engine, team: &'a Engine, organisation: OrganisationId) -> Result<Self, ApiError> {
        let Record::Member(me) = team.record(Key::Member(team.person)).await? else {
            return Err(Reject::NotFound.into());
        };
        if !me.is_active() {
            return Err(ApiError::new(Code::Forbidden, "You are no longer a member of this organisation."));
        }
        let there: Vec<Account> = living(team.store.accounts().await.map_err(storage)?);
        let here = living(own.store.accounts().await.map_err(storage)?);
        let same = |one: &Account, other: &Account| {
            (one.network, &one.server, &one.profile.remote_id)
                == (other.network, &other.server, &other.profile.remote_id)
        };
        let accounts = here
            .iter()
            .filter_map(|account| there.iter().find(|other| same(account, other)).map(|other| (account.id, other.id)));
        let speaks_as = |persona: &PersonaId| me.holds(domain::Scope::Persona(*persona));
        let theirs = team.store.personas().await.map_err(storage)?.into_iter();
        let theirs = theirs
            .filter(|persona| !persona.deleted && speaks_as(&persona.id))
            .map(|persona| (named(&persona.text), persona.id));
        let personas = own.store.personas().await.map_err(storage)?.into_iter();
        Ok(Self {
            own,
            team,
            organisation,
            accounts: accounts.collect(),
            adds_personas: me.role.may_manage_personas(),
            theirs: theirs.collect(),
            personas: personas.filter(|persona| !persona.deleted).map(|persona| (persona.id, persona.text)).collect(),
            media: BTreeSet::new(),
        })
    }

    async fn bring(&mut self, id: PostId, keep: bool, brought: &mut Brought) -> Result<(), ApiError> {
        let post = self.own.post(id).await?;
        id.require_original()?;
        let (there, known) = place(self.team, self.organisation, id).await?;
        let is_there = known.is_some();
        // what was moved is deleted here: asked for once more it was done
        if post.deleted && !is_there {
            return Err(Reject::NotFound.into());
        }
        let (draft, behind) = self.draft(&post).await?;
        if !keep && !post.deleted {
            may_go(&post, &behind)?;
        }
        brought.accounts_left = brought.accounts_left.max(u32::try_from(behind.len()).unwrap_or(u32::MAX));
        if is_there {
            brought.already = brought.already.saturating_add(1);
        } else {
            Box::pin(self.carry_client_stops(&post, there, &draft)).await?;
            for media in draft.images() {
                if self.carry(media, draft.persona).await? {
                    brought.media = brought.media.saturating_add(1);
                }
            }
            Box::pin(self.carry_cards(&draft)).await?;
            Box::pin(self.carry_reels(&draft)).await?;
            self.team.mutate(Mutation::CreatePost { post: there, draft }).await?;
            brought.posts.push(id);
        }
        // last: what is interrupted before is in both, and in the organisation once, however often it is done again
        if !keep && !post.deleted {
            self.own.mutate(Mutation::DeletePost { post: id }).await?;
        }
        Ok(())
    }

    /// As it is written in the organisation; and the accounts that it leaves behind.
    async fn draft(&mut self, post: &Post) -> Result<(Draft, Vec<Target>), ApiError> {
        let mut draft = post.draft.clone();
        let (mut targets, mut behind) = (Vec::new(), Vec::new());
        for target in std::mem::take(&mut draft.targets) {
            match self.accounts.get(&target.account) {
                Some(account) => targets.push(Target { account: *account, ..target }),
                None => behind.push(target),
            }
        }
        draft.targets = targets;
        if let Some(plan) = draft.repost_plan() {
            let here = self.own.accounts().await?;
            let there = |id: &AccountId| Some((*self.accounts.get(id)?, here.get(id)?.network));
            draft.plan_reposts(&plan.accounts.iter().filter_map(there).collect::<Vec<_>>(), plan.minutes);
        }
        // audiences stay in the workspace that has them
        draft.audience = None;
        draft.persona = match draft.persona {
            Some(persona) => self.persona(persona).await?,
            None => None,
        };
        Ok((draft, behind))
    }

    /// The persona of the same name there; a new one if there is none and the person may add one; otherwise nobody speaks.
    async fn persona(&mut self, persona: PersonaId) -> Result<Option<PersonaId>, ApiError> {
        let Some(text) = self.personas.get(&persona) else { return Ok(None) };
        if let Some(there) = self.theirs.get(&named(text)) {
            return Ok(Some(*there));
        }
        if !self.adds_personas {
            return Ok(None);
        }
        let accounts = text.accounts.iter().filter_map(|account| self.accounts.get(account)).copied().collect();
        let text = PersonaText { accounts, ..text.clone() };
        let there = PersonaId::new(self.team.fresh_id()?);
        self.theirs.insert(named(&text), there);
        self.team.mutate(Mutation::AddPersona { persona: there, text }).await?;
        Ok(Some(there))
    }

    /// Keeps the draft's cards editable, with their photos and the sizes that it shows.
    async fn carry_cards(&mut self, draft: &Draft) -> Result<(), ApiError> {
        let files = Vec::from_iter(draft.images());
        for card in self.own.cards_with(&files).await? {
            if files.iter().all(|file| card.text.picture(*file).is_none()) {
                continue;
            }
            let known = self.team.document::<ImageCard>(card.id).await?.map(|known| known.text);
            let mut there = ImageCard { persona: draft.persona, ..card.text };
            let is_known = |media| known.as_ref().is_some_and(|known| known.picture(media).is_some());
            there.pictures.retain(|picture| files.contains(&picture.media) && !is_known(picture.media));
            let write = match known {
                Some(_) if there.pictures.is_empty() => continue,
                Some(known) => {
                    let pictures = [known.pictures.clone(), there.pictures].concat();
                    Write::edit(card.id, &ImageCard { pictures, ..known.clone() }, Some(&known))
                }
                None => {
                    for photo in Vec::from_iter(there.slides.iter().flat_map(domain::image_cards::Slide::photos)) {
                        self.carry(photo, draft.persona).await?;
                    }
                    if let Some(design) = self.own.document::<CardDesign>(CardDesign::id_of(card.id)).await? {
                        let there = CardDesign { persona: draft.persona, ..design.text };
                        self.team.mutate(Mutation::WriteDocument(Write::edit(design.id, &there, None))).await?;
                    }
                    Write::add(card.id, &there)
                }
            };
            self.team.mutate(Mutation::WriteDocument(write)).await?;
        }
        Ok(())
    }

    /// Keeps the draft's Reels editable, with their photos, clips and sound. What they replaced stays behind.
    async fn carry_reels(&mut self, draft: &Draft) -> Result<(), ApiError> {
        for id in draft.images().into_iter().map(Reel::id_of) {
            let Some(reel) = self.own.document::<Reel>(id).await? else { continue };
            if self.team.document::<Reel>(id).await?.is_some() {
                continue;
            }
            let Reel { video, cover, script, scene_ends_ms, is_silent, look, brand, .. } = reel.text;
            for file in Vec::from_iter(script.sources().chain(cover)) {
                self.carry(file, draft.persona).await?;
            }
            // in the library, they would pass for a photo and a clip
            for file in cover.into_iter().chain(script.sound.file()) {
                if self.own.media(file).await?.deleted && !self.team.media(file).await?.deleted {
                    self.team.mutate(Mutation::DeleteMedia { media: vec![file] }).await?;
                }
            }
            let persona = draft.persona;
            let there =
                Reel { persona, video, cover, script, scene_ends_ms, is_silent, look, brand, ..Reel::default() };
            self.team.mutate(Mutation::WriteDocument(Write::edit(id, &there, None))).await?;
        }
        Ok(())
    }

    /// Whether the file was not there before.
    async fn carry(&mut self, id: MediaId, persona: Option<PersonaId>) -> Result<bool, ApiError> {
        if !self.media.insert(id) {
            return Ok(false);
        }
        let known = self.team.store.record(Key::Media(id)).await.map_err(storage)?;
        if matches!(known, Some(Record::Media(media)) if !media.deleted) {
            return Ok(false);
        }
        let media = self.own.media(id).await?;
        let (from, to) = (self.own.content_folder(), self.team.content_folder());
        let copied = blocking(move || copy(&from, &to, id, media.kind)).await;
        if !copied?? {
            return Err(Reject::MediaMissing.into());
        }
        let own = self
            .personas
            .iter()
            .find(|(_, text)| persona.is_some() && self.theirs.get(&named(text)) == persona.as_ref());
        let media = described_only_by(self.own, own.map(|(id, _)| *id), media).await?;
        // its folder, source and owners mean nothing in another workspace
        let owners = domain::owners::Owners::of(persona);
        let media = domain::media::Media { folder: String::new(), made_from: None, deleted: false, owners, ..media };
        self.team.mutate(Mutation::AddMedia { media }).await?;
        for text in self.own.file_subtitles(&[id].into()).await? {
            self.team.record_file_text(&text).await?;
        }
        Ok(true)
    }
}

/// Where a post stands in an organisation, or would: what was taken back from there, or deleted, is not brought back to life.
async fn place(team: &Engine, organisation: OrganisationId, post: PostId) -> Result<(PostId, Option<Post>), ApiError> {
    for round in 0..ROUNDS_MAX {
        let there = PostId::brought(organisation, post, round);
        match team.store.record(Key::Post(there)).await.map_err(storage)? {
            Some(Record::Post(known)) if known.deleted => {}
            Some(Record::Post(known)) => return Ok((there, Some(known))),
            _ => return Ok((there, None)),
        }
    }
    Err(ApiError::new(
        Code::BadRequest,
        "This post has been transferred and deleted too many times. Duplicate it first.",
    ))
}

fn living(accounts: Vec<Account>) -> Vec<Account> {
    accounts.into_iter().filter(|account| !account.removed).collect()
}

fn named(text: &PersonaText) -> String {
    text.name.trim().to_lowercase()
}

/// Only what loses nothing by it leaves the own profile.
fn may_go(post: &Post, behind: &[Target]) -> Result<(), ApiError> {
    let stays = |sentence: &str| Err(ApiError::new(Code::BadRequest, sentence));
    if post.status != PostStatus::Draft || post.place.is_some() || !post.deliveries.is_empty() {
        return stays(
            "Only drafts can be moved. Scheduled and published posts stay with their account, but you can copy them.",
        );
    }
    if behind.iter().any(|target| target.variant.is_some()) {
        return stays(
            "It has custom text for an account that the organisation does not have. You can copy it instead.",
        );
    }
    Ok(())
}

/// As if it came from the server: under its own name, and only if it is what its name says. False if it is gone here.
fn copy(from: &Folder, to: &Folder, id: MediaId, kind: domain::media::MediaType) -> Result<bool, ApiError> {
    if images::path(to, id, contract::posts::ImageSize::Full).exists() {
        return Ok(true);
    }
    images::adopt(to, id, kind, [images::open(from, id)])
}
