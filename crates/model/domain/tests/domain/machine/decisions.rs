//! The user's decisions on a delivery. They are made on a computer without the login, so only the publisher can prevent a duplicate.

use domain::Mutation;
use domain::id::JobId;
use domain::job::{Decision, Job, JobState, Lookup};

use super::planted::Plant;
use super::run::Broken;
use super::world::World;

fn asks(job: &Job) -> bool {
    matches!(job.state, JobState::Unsure | JobState::Missed | JobState::Refused)
}

impl World {
    /// Presses any button, also the wrong one.
    pub fn decide(&mut self) -> Result<(), Broken> {
        let is_offered = |job: &&Job| asks(job) || job.is_late(self.shown()) || job.can_resume();
        let jobs: Vec<Job> = self.jobs().filter(is_offered).cloned().collect();
        let Some(job) = self.random.pick(&jobs).cloned() else { return Ok(()) };
        self.answer(&job)
    }

    pub fn take_down_what_is_going_out(&mut self) -> Result<(), Broken> {
        let jobs: Vec<Job> = self.jobs().filter(|job| job.state.is_open() && job.may_be_live()).cloned().collect();
        jobs.iter().try_for_each(|job| self.take_down(job.id))
    }

    fn answer(&mut self, job: &Job) -> Result<(), Broken> {
        let decision = match self.link_to_give(job) {
            Some(url) if self.random.percent(50) => {
                Decision::ItIsThere { url: if self.random.percent(70) { url } else { String::new() } }
            }
            _ if self.random.percent(60) => Decision::PublishNow,
            _ => Decision::Skip,
        };
        self.press(job.id, decision).map(drop)
    }

    pub fn answer_all(&mut self) -> Result<(), Broken> {
        let jobs: Vec<Job> = self.jobs().filter(|job| job.state == JobState::Unsure).cloned().collect();
        jobs.iter().try_for_each(|job| self.answer(job))
    }

    /// What the user finds on the profile.
    fn link_to_give(&self, job: &Job) -> Option<String> {
        let unlinked = job.parts.iter().find(|part| part.remote.as_ref().is_some_and(|remote| remote.url.is_empty()));
        Some(self.networks[&job.account].visible(self.now, &job.unconfirmed().or(unlinked)?.key)?.url)
    }

    fn press(&mut self, id: JobId, decision: Decision) -> Result<bool, Broken> {
        self.seen.decisions += 1;
        let (before, keys) = (self.current(id), self.fresh_keys());
        let sends_again = decision == Decision::PublishNow && before.state == JobState::Unsure;
        let is_done = self.mutate(&Mutation::Decide { job: id, decision, seen: None, keys })?.is_ok();
        if let Some(next) = before.next_part().filter(|_| is_done && sends_again)
            && self.networks[&before.account].is_findable(self.now, &before.parts[next].key)
        {
            self.had_arrived.insert((id, next));
        }
        Ok(is_done)
    }

    pub fn current(&self, id: JobId) -> Job {
        self.job(id).unwrap().clone()
    }

    pub fn look_again(&mut self, job: &Job) -> Result<Lookup, Broken> {
        let Some(part) = job.unconfirmed() else { return Ok(Lookup::Absent) };
        let found = self.ask_network(job, part);
        if let Lookup::Found { remote } = &found {
            self.seen.found_later += usize::from(self.mutate(&job.found(part, remote.clone()).unwrap())?.is_ok());
        }
        Ok(found)
    }

    /// Finds the ids of the parts that were marked as posted, by a look-up or by their links.
    pub fn identify(&mut self, job: &mut Job) -> Result<(), Broken> {
        for (index, part) in job.parts.clone().iter().enumerate().filter(|(_, part)| part.is_unidentified()) {
            let has_link = !part.remote.as_ref().unwrap().url.is_empty() && self.plant != Plant::LinkIgnored;
            let remote = match self.ask_network(job, part) {
                Lookup::Found { remote } => Some(remote),
                _ => self.networks[&job.account].visible(self.now, &part.key).filter(|_| has_link),
            };
            let is_taken = |id: &str| {
                self.jobs().flat_map(|job| &job.parts).flat_map(|part| &part.remote).any(|known| known.id == id)
            };
            if let Some(remote) = remote.filter(|remote| !is_taken(&remote.id)) {
                self.seen.identified += usize::from(self.mutate(&job.found(part, remote.clone()).unwrap())?.is_ok());
                job.parts[index].remote = Some(remote);
            }
        }
        Ok(())
    }

    fn take_down(&mut self, id: JobId) -> Result<(), Broken> {
        let job = self.current(id);
        if !matches!(job.state, JobState::Published | JobState::Skipped | JobState::Cancelled)
            && !self.press(id, Decision::Skip)?
        {
            return Err(self.broken(format!("{:?} may be live and can't be stopped", job.state)));
        }
        self.look_again(&self.current(id))?;
        let mut job = self.current(id);
        self.identify(&mut job)?;
        if !job.is_live() || job.needs_link() {
            return Ok(());
        }
        for post in &mut self.networks.get_mut(&job.account).unwrap().posts {
            post.deleted |= job.parts.iter().any(|part| part.remote.as_ref() == Some(&post.remote));
        }
        self.seen.taken_down += 1;
        match self.press(id, Decision::TakenDown)? {
            true => Ok(()),
            false => Err(self.broken(format!("{:?} was deleted, and that can't be recorded", job.state))),
        }
    }

    /// A careful user gives the link of what is there, and skips the rest. Returns whether anything was left to do.
    pub fn tidy_up(&mut self) -> Result<bool, Broken> {
        let jobs: Vec<Job> = self.jobs().filter(|job| job.state != JobState::Held).cloned().collect();
        let mut has_decided = false;
        for mut job in jobs {
            self.identify(&mut job)?;
            let decision = match self.link_to_give(&job) {
                Some(url) if job.state != JobState::Cancelled => Decision::ItIsThere { url },
                _ if asks(&job) => Decision::Skip,
                _ => continue,
            };
            if !self.press(job.id, decision.clone())? {
                return Err(self.broken(format!("{:?} is stuck: {decision:?} is refused", job.state)));
            }
            has_decided = true;
        }
        Ok(has_decided)
    }

    /// Every post is known by its id, and a take-down leaves none of them.
    pub fn take_all_down(&mut self) -> Result<(), Broken> {
        let jobs: Vec<Job> = self.jobs().filter(|job| job.may_be_live()).cloned().collect();
        jobs.iter().try_for_each(|job| self.take_down(job.id))?;
        // of equal posts, a look-up may have taken another one
        let checked = |job: &&Job| job.remote().is_some() && !self.quirks.equal_texts;
        for job in self.jobs().filter(checked) {
            if let Some(left) =
                job.parts.iter().find_map(|part| self.networks[&job.account].visible(self.now, &part.key))
            {
                return Err(self.broken(format!("{} is left after the take-down of {job:?}", left.id)));
            }
        }
        Ok(())
    }
}
