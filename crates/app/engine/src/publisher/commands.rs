use contract::publishing::{
    DecideJob, GetJobLog, JobDecided, JobLog, JobLogEntry, SaveImages, SavedImages, SetPublishing,
};
use contract::{ApiError, Code, Origin};
use domain::id::MediaId;
use domain::{Key, Record, Reject};

use crate::dispatch::{Call, Handle};
use crate::errors::{internal, storage, storage_io};
use crate::images;

impl Handle<GetJobLog> for Call {
    async fn handle(&self, command: GetJobLog) -> Result<JobLog, ApiError> {
        let Record::Job(job) = self.engine.record(Key::Job(command.job)).await? else {
            return Err(Reject::NotFound.into());
        };
        let entries = self.engine.store.job_log(command.job).await.map_err(|error| storage(&error))?;
        let entries = entries.into_iter().map(|entry| {
            let (sentence, detail) = entry.detail.split_once('\n').unwrap_or((&entry.detail, ""));
            JobLogEntry { at: entry.at, step: entry.step, sentence: sentence.to_owned(), detail: detail.to_owned() }
        });
        Ok(JobLog { job, entries: entries.collect() })
    }
}

impl Handle<DecideJob> for Call {
    async fn handle(&self, command: DecideJob) -> Result<JobDecided, ApiError> {
        Box::pin(crate::publisher::decide::decide(&self.engine, command.job, command.decision)).await
    }
}

impl Handle<SaveImages> for Call {
    async fn handle(&self, command: SaveImages) -> Result<SavedImages, ApiError> {
        let engine = &self.engine;
        let Record::Job(job) = engine.record(Key::Job(command.job)).await? else {
            return Err(Reject::NotFound.into());
        };
        let Record::Post(post) = engine.record(Key::Post(job.post)).await? else {
            return Err(Reject::NotFound.into());
        };
        let content = post.draft.content_for(job.account).ok_or(Reject::NotFound)?;
        let images: Vec<MediaId> =
            content.parts.iter().flat_map(|part| &part.images).map(|image| image.media).collect();
        let Record::Account(account) = engine.record(Key::Account(job.account)).await? else {
            return Err(Reject::NotFound.into());
        };
        let mut stored = Vec::new();
        let pages = content.parts.first().map(|part| part.images.as_slice()).unwrap_or_default();
        let document =
            crate::attachments::document_from_images(engine, account.network, &content.options, pages).await?;
        for id in images.into_iter().chain(content.options.files_for(account.network).collect::<Vec<_>>()) {
            let Record::Media(media) = engine.record(Key::Media(id)).await? else {
                return Err(Reject::MediaMissing.into());
            };
            stored.push((domain::text::fit::bytes_on_delivery(&media, account.rules()), media));
        }
        let stamp = engine.now().strftime("%Y-%m-%d-%H%M%S");
        let folder = self.host.documents().join(format!("sendoff-images-{stamp}"));
        let from = engine.content_folder();
        let written = tokio::task::spawn_blocking(move || -> Result<SavedImages, ApiError> {
            std::fs::create_dir_all(&folder).map_err(|error| storage_io(&error))?;
            let mut files = Vec::new();
            for (place, (most, media)) in (1..).zip(stored) {
                let name = format!("{place}.{}", media.kind.extension());
                if !images::hand_out_within(&from, media, most, &folder.join(&name))? {
                    return Err(Reject::MediaMissing.into());
                }
                files.push(name);
            }
            if let Some(document) = document {
                let name = format!("{}.pdf", files.len() + 1);
                crate::files::replace(&folder.join(&name), &document).map_err(|error| storage_io(&error))?;
                files.push(name);
            }
            Ok(SavedImages { folder: folder.display().to_string(), files })
        });
        written.await.map_err(|error| internal(&error))?
    }
}

impl Handle<SetPublishing> for Call {
    async fn handle(&self, command: SetPublishing) -> Result<(), ApiError> {
        if self.engine.sample {
            return Err(ApiError::new(Code::SampleOnly, "The sample workspace does not publish."));
        }
        self.engine.set_paused(command.paused, Origin::Call { caller: self.caller }).await
    }
}
