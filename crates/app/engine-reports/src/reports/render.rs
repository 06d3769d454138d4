//! Gathers a report's figures and writes them in one format.

mod results;
mod two_pages;

use std::collections::BTreeMap;

use contract::ApiError;
use contract::analytics::{Filter, GetInsights, Insights, Interval};
use contract::assistant::{SuggestText, Task};
use contract::inbox_insights::{GetInboxInsights, InboxInsights};
use contract::models::ModelFault;
use contract::posts::ImageSize;
use contract::program::Language;
use contract::reports::{ReportFormat, ReportLayout, ReportPreview};
use domain::document::report_preset::{Paper, ReportPreset};
use domain::id::{PersonaId, PostId};
use domain::metrics::Source;
use domain::{Key, Record};
use engine_assistant::ai::suggest::suggest;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_core::errors::{internal, storage};
use engine_core::texts::{ReportsTexts, texts};
use engine_media::images;
use engine_media::thumbnails::{data_url, first_media};
use engine_metrics::activity::{AccountActivity, imported_activity};
use engine_metrics::inbox::inbox_insights;
use engine_metrics::insights::ranked_insights;
use engine_metrics::query::{metric_accounts, metric_period};
use engine_metrics::unmeasured::published_results;
use engine_planning::campaigns::results::reported_campaigns;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use report::{Logo, Overview, Picture, Report, Theme};

use super::content::Content;
use super::{by_day, campaigns, inbox, sheets};
use crate::brand::persona::{branded_as, default_color, persona_brand};

const BEST_POSTS: u32 = 10;
/// Rows of a CSV file or a sheet.
const POSTS_MAX: u32 = 100_000;
/// Pixels of a logo's longer side.
const LOGO_SIDE: u32 = 640;
/// Pixels of a post's picture before it is cropped to a square.
const PICTURE_SIDE: u32 = 320;
const SUMMARY_CHARACTERS: u32 = 700;

/// The form in which the figures are written.
#[derive(Clone, Copy)]
pub(super) struct Edition {
    pub format: ReportFormat,
    pub layout: ReportLayout,
    pub language: Language,
}

#[derive(Debug)]
pub(super) struct Rendered {
    pub title: String,
    pub file_name: String,
    pub bytes: Vec<u8>,
    pub insights: Insights,
    pub pages: Option<u32>,
    pub warnings: Vec<String>,
    pub summary_error: Option<ApiError>,
}

struct Renderer<'a> {
    engine: &'a Engine,
    /// In the reader's language. Warnings are in the user's.
    t: &'static ReportsTexts,
    settings: &'a ReportPreset,
    layout: ReportLayout,
    title: String,
    filter: Filter,
    insights: Insights,
    activity: Vec<AccountActivity>,
    zone: TimeZone,
    /// Whose brand the report carries, and its name.
    persona: Option<PersonaId>,
    client: Option<String>,
    /// A chat's reply, which has the summary.
    answer: Option<String>,
    warnings: Vec<String>,
    summary_error: Option<ApiError>,
}

/// `from` and `to` replace the period of the settings.
#[boxed::boxed]
pub(super) async fn render(
    engine: &Engine,
    settings: &ReportPreset,
    days: (Option<Date>, Option<Date>),
    edition: Edition,
    answer: Option<String>,
) -> Result<Rendered, ApiError> {
    let mut renderer = Renderer { answer, ..gather(engine, settings, days, edition).await? };
    let (bytes, pages, extension) = match edition.format {
        ReportFormat::Pdf => renderer.pdf().await.map(|(bytes, pages)| (bytes, Some(pages), "pdf"))?,
        ReportFormat::Csv => (renderer.spreadsheet(false).await?, None, "csv"),
        ReportFormat::Xlsx => (renderer.spreadsheet(true).await?, None, "xlsx"),
    };
    let Renderer { title, insights, client, warnings, summary_error, .. } = renderer;
    let name = slug(&format!("{} {title}", client.unwrap_or_default()));
    let file_name = format!("{name}{}-{}.{extension}", insights.period.from, insights.period.to);
    Ok(Rendered { title, file_name, bytes, insights, pages, warnings, summary_error })
}

/// What the writer of the summary is asked. `None` if the report has no figures.
#[boxed::boxed]
pub(super) async fn summary_task(
    engine: &Engine,
    settings: &ReportPreset,
    days: (Option<Date>, Option<Date>),
    edition: Edition,
) -> Result<Option<SuggestText>, ApiError> {
    let renderer = gather(engine, settings, days, edition).await?;
    let content = Content {
        t: renderer.t,
        settings,
        insights: &renderer.insights,
        activity: &renderer.activity,
        zone: &renderer.zone,
        demographics: &[],
        pictures: &BTreeMap::new(),
        inbox: &renderer.inbox().await?,
        campaigns: &reported_campaigns(engine, renderer.insights.period, &renderer.filter).await?,
    };
    Ok((!content.is_empty()).then(|| renderer.summary_task(&content)))
}

#[boxed::boxed]
pub(super) async fn preview(
    engine: &Engine,
    settings: &ReportPreset,
    days: (Option<Date>, Option<Date>),
    edition: Edition,
    page: u32,
) -> Result<ReportPreview, ApiError> {
    let (report, theme, overview) = gather(engine, settings, days, edition).await?.document().await?;
    let drawing = blocking(move || match overview {
        Some(overview) => report::overview_svg(&report, &theme, &overview, page, &png_url),
        None => report::svg_page(&report, &theme, page, &png_url),
    });
    let report::SvgPage { svg, number, count } = drawing.await?.map_err(|error| internal(&error))?;
    Ok(ReportPreview { svg, page: number, pages: count })
}

async fn gather<'a>(
    engine: &'a Engine,
    settings: &'a ReportPreset,
    (from, to): (Option<Date>, Option<Date>),
    Edition { format, layout, language }: Edition,
) -> Result<Renderer<'a>, ApiError> {
    engine.require_feature(domain::plan::Feature::Reports).await?;
    let t = &texts(language).reports;
    let zone = TimeZone::get(&engine.zone()).map_err(|error| internal(&error))?;
    let persona = branded_as(engine, settings.persona).await?;
    let client = match persona {
        Some(persona) => match engine.record(Key::Persona(persona)).await? {
            Record::Persona(persona) => Some(persona.text.name),
            _ => None,
        },
        None => None,
    };
    let (first, last) = settings.period.days(zone.to_datetime(engine.now()).date());
    let (from, to) = if from.or(to).is_some() { (from, to) } else { (Some(first), Some(last)) };
    let filter = Filter { persona: settings.persona, accounts: settings.accounts.clone(), ..Filter::default() };
    let interval = (format == ReportFormat::Xlsx).then_some(Interval::Day);
    let limit = Some(if layout == ReportLayout::TwoPages { GetInsights::LIMIT_MAX } else { BEST_POSTS });
    let request = GetInsights { from, to, filter: filter.clone(), interval, limit, ..GetInsights::default() };
    let (insights, missing) = ranked_insights(engine, &request, texts(language).metrics()).await?;
    let activity = imported_activity(engine, &filter, insights.period).await?;

    let title = if settings.title.is_empty() { t.title() } else { settings.title.as_str() }.to_owned();
    let warnings = Vec::from_iter(missing.text(engine.texts().metrics()));
    Ok(Renderer {
        engine,
        t,
        settings,
        layout,
        title,
        filter,
        insights,
        activity,
        zone,
        persona,
        client,
        answer: None,
        warnings,
        summary_error: None,
    })
}

/// Letters and digits, with a hyphen after each word.
pub(crate) fn slug(text: &str) -> String {
    let text: String = text.to_lowercase().chars().take(50).collect();
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).flat_map(|word| [word, "-"]).collect()
}

impl Renderer<'_> {
    fn is_sample(&self) -> bool {
        self.insights.sources.contains(&Source::Sample)
    }

    async fn inbox(&self) -> Result<InboxInsights, ApiError> {
        let (period, interval) = (self.insights.period, Some(self.insights.interval));
        let (from, to, filter) = (Some(period.from), Some(period.to), self.filter.clone());
        inbox_insights(self.engine, &GetInboxInsights { from, to, days: None, filter, interval }).await
    }

    async fn spreadsheet(&mut self, is_workbook: bool) -> Result<Vec<u8>, ApiError> {
        let (t, period) = (self.t, self.insights.period);
        let (_, since, until) = metric_period(self.engine, Some(period.from), Some(period.to), None)?;
        let posts = published_results(self.engine, &self.filter, (since, until), POSTS_MAX).await?;
        let count: u64 = self.insights.by_account.iter().map(|account| account.summary.posts).sum();
        if count > u64::from(POSTS_MAX) {
            let own = &self.engine.texts().reports;
            self.warnings.push(own.too_many(&own.count(POSTS_MAX.into())));
        }
        let mut more: Vec<report::Sheet> = Vec::new();
        if is_workbook {
            more.extend(by_day::sheet(&self.activity, &self.insights, t));
            more.extend(inbox::sheets(&self.inbox().await?, t));
            more.extend(campaigns::sheet(&reported_campaigns(self.engine, period, &self.filter).await?, t));
        }
        let insights = sheets::with_column_names(self.insights.clone(), t);
        let zone = self.zone.clone();
        let is_sample = self.is_sample();
        let activity = self.activity.clone();
        let writing = blocking(move || {
            let mut posts = sheets::posts(&posts, &insights, &zone, t);
            if is_workbook {
                let mut all = sheets::all(posts, &insights, is_sample, t);
                all.extend(more);
                return report::xlsx(&all).map_err(|error| internal(&error));
            }
            sheets::add_totals(&mut posts, &activity, &insights, t);
            let rows = posts.rows.iter().map(|row| row.iter().map(report::Value::plain).collect::<Vec<_>>());
            engine_planning::export::csv_rows(&posts.columns, rows)
        });
        writing.await?
    }

    async fn pdf(&mut self) -> Result<(Vec<u8>, u32), ApiError> {
        let t = &self.engine.texts().reports;
        let (report, theme, overview) = self.document().await?;
        let no_brand_font = t.no_brand_font(&theme.font);
        let writing = blocking(move || match overview {
            Some(overview) => report::overview_pdf(&report, &theme, &overview),
            None => report::themed_pdf(&report, &theme),
        });
        let (pdf, has_font) = writing.await?.map_err(|error| internal(&error))?;
        self.warnings.extend((!has_font).then_some(no_brand_font));
        self.warnings
            .extend((!pdf.missing.is_empty()).then(|| t.no_font(&pdf.missing.iter().take(20).collect::<String>())));
        Ok((pdf.bytes, u32::try_from(pdf.pages).unwrap_or(u32::MAX)))
    }

    /// What the PDF and its preview are drawn from.
    async fn document(&mut self) -> Result<(Report, Theme, Option<Overview>), ApiError> {
        match self.layout {
            ReportLayout::Long => self.long_report().await.map(|(report, theme)| (report, theme, None)),
            ReportLayout::TwoPages => self.two_pages().await.map(|(report, theme, pages)| (report, theme, Some(pages))),
        }
    }

    async fn long_report(&mut self) -> Result<(Report, Theme), ApiError> {
        let (t, settings, engine) = (self.t, self.settings, self.engine);
        let mut demographics = Vec::new();
        let accounts = metric_accounts(engine, &self.filter).await?;
        for account in &self.insights.by_account {
            // a persona may have posted on another's account, whose audience isn't its own
            if accounts.iter().all(|own| own.id != account.key) {
                continue;
            }
            let groups = engine_metrics::tables::demographics(engine, account.key).await?.map(|found| found.groups);
            demographics.extend(groups.map(|groups| (format!("{} {}", account.network.name(), account.name), groups)));
        }
        let (pictures, inbox) = (self.pictures().await?, self.inbox().await?);
        let campaigns = reported_campaigns(engine, self.insights.period, &self.filter).await?;
        let content = Content {
            t,
            settings,
            insights: &self.insights,
            activity: &self.activity,
            zone: &self.zone,
            demographics: &demographics,
            pictures: &pictures,
            inbox: &inbox,
            campaigns: &campaigns,
        };
        let mut summary = None;
        if (settings.summary || self.answer.is_some()) && !content.is_empty() {
            match self.summarise(&content).await {
                Ok(written) => summary = Some(written),
                Err(error) if self.answer.is_some() => return Err(error),
                Err(error) => {
                    let is_unchecked = error.model == Some(ModelFault::FailedChecks);
                    let own = &engine.texts().reports;
                    let reason = if is_unchecked { own.unchecked_summary() } else { &error.message };
                    self.warnings.push(own.no_summary(reason));
                    self.summary_error = Some(error);
                }
            }
        }
        let [period, before] =
            [self.insights.period, self.insights.previous_period].map(|days| t.period(days.from, days.to));
        let has_comparison = self.insights.previous_totals.summary.posts > 0 || content.has_earlier_series();
        let covered = if has_comparison { t.compared_with(&period, &before) } else { period.clone() };
        let blocks = content.blocks(summary);
        let (report, theme, author) = self.branded().await?;
        let client = self.subject();
        let sample = self.is_sample().then(|| t.sample().to_owned());
        let footer = [sample.clone(), author, Some(period), Some(client.clone())];
        let report = Report {
            subtitles: [client, covered].into_iter().chain(sample).collect(),
            footer: footer.into_iter().flatten().collect::<Vec<_>>().join(" · "),
            blocks,
            ..report
        };
        Ok((report, theme))
    }

    /// The client or the accounts that the report is about.
    fn subject(&self) -> String {
        let settings = self.settings;
        let covers_persona = settings.persona.is_some() || settings.accounts.is_empty();
        self.client.clone().filter(|_| covers_persona).unwrap_or_else(|| match self.insights.by_account.as_slice() {
            accounts if settings.accounts.is_empty() || accounts.is_empty() => self.t.all_accounts().to_owned(),
            accounts => accounts.iter().map(|account| account.name.as_str()).collect::<Vec<_>>().join(", "),
        })
    }

    /// An empty report with the client's brand, and the name of whoever sends it.
    async fn branded(&mut self) -> Result<(Report, Theme, Option<String>), ApiError> {
        let settings = self.settings;
        let brand = crate::brand::brand(self.engine).await?;
        let own = persona_brand(self.engine, self.persona).await?;
        let mut colours = own.rgb().into_iter();
        let colour = settings.rgb().or(colours.next()).or(brand.as_ref().and_then(|brand| brand.colour));
        let color = match colour {
            Some(colour) => colour,
            None => default_color(self.engine, self.persona).await?,
        };
        let theme = Theme { font: own.font.clone(), accents: colours.collect() };
        let author = brand.as_ref().map(|brand| brand.name.clone()).filter(|name| !name.is_empty());
        let folder = self.engine.content_folder();
        let own_logo = settings.logo.or(own.logo);
        let brand_logo = brand.and_then(|brand| brand.logo);
        let wants_logo = own_logo.is_some() || brand_logo.is_some();
        let decoding = blocking(move || {
            let bytes = own_logo.map_or(brand_logo, |id| images::load(&folder, id, ImageSize::Full).ok().flatten());
            bytes.and_then(|bytes| logo(&bytes))
        });
        let report = Report {
            title: self.title.clone(),
            subtitles: Vec::new(),
            footer: String::new(),
            language: self.t.root().language.code().to_owned(),
            color,
            logo: decoding.await?,
            paper: if settings.paper == Paper::Letter { report::Paper::Letter } else { report::Paper::A4 },
            blocks: Vec::new(),
        };
        if wants_logo && report.logo.is_none() {
            self.warnings.push(self.engine.texts().reports.no_logo().to_owned());
        }
        Ok((report, theme, author))
    }

    /// The first picture of each best post. A file that is missing or damaged is left out.
    async fn pictures(&self) -> Result<BTreeMap<PostId, Picture>, ApiError> {
        let ids: Vec<PostId> = self.insights.posts.iter().filter_map(|post| post.measured.post).collect();
        let posts = self.engine.store.posts(&ids).await.map_err(storage)?;
        let folder = self.engine.content_folder();
        let decoding = blocking(move || {
            let pictures = posts.values().filter_map(|post| {
                let bytes = images::load(&folder, first_media(&post.draft)?, ImageSize::Thumb).ok()??;
                Some((post.id, square(&bytes)?))
            });
            pictures.collect()
        });
        decoding.await
    }

    /// The model sees only the key figures as they are printed, and the assistant refuses any other number.
    fn summary_task(&self, content: &Content<'_>) -> SuggestText {
        let period = self.t.period(self.insights.period.from, self.insights.period.to);
        let facts = content.key_figures().into_iter().map(|figure| match figure.change.is_empty() {
            true => format!("{}: {}", figure.label, figure.value),
            false => format!("{}: {} ({})", figure.label, figure.value, figure.change),
        });
        SuggestText {
            task: Task::Summarise,
            text: std::iter::once(period).chain(facts).collect::<Vec<_>>().join("\n"),
            persona: self.settings.persona,
            language: self.t.root().language.code().parse().ok(),
            max_characters: Some(SUMMARY_CHARACTERS),
            answer: self.answer.clone(),
            ..SuggestText::default()
        }
    }

    /// The text and its model.
    async fn summarise(&self, content: &Content<'_>) -> Result<(String, String), ApiError> {
        let answer = suggest(self.engine, self.summary_task(content)).await?;
        let passed = answer.suggestions.into_iter().find(|suggestion| suggestion.is_clean());
        passed.map(|suggestion| (suggestion.text, answer.model)).ok_or_else(|| ModelFault::FailedChecks.into())
    }
}

/// The whole picture in a transparent square, because a crop would cut through a card's words.
fn square(bytes: &[u8]) -> Option<Picture> {
    let whole = image::load_from_memory(&imaging::thumbnail(bytes, PICTURE_SIDE).ok()?).ok()?;
    let side = whole.width().max(whole.height());
    let left = (side - whole.width()) / 2;
    let mut square = image::RgbaImage::new(side, side);
    image::imageops::replace(&mut square, &whole.into_rgba8(), left.into(), 0);
    Some(Picture { width: side, height: side, rgba: square.into_raw() })
}

fn png_url(picture: &Picture) -> Option<String> {
    let mut png = std::io::Cursor::new(Vec::new());
    let pixels = image::RgbaImage::from_raw(picture.width, picture.height, picture.rgba.clone())?;
    pixels.write_to(&mut png, image::ImageFormat::Png).ok()?;
    Some(data_url(png.get_ref()))
}

pub(crate) fn logo(bytes: &[u8]) -> Option<Logo> {
    let small = imaging::thumbnail(bytes, LOGO_SIDE).ok()?;
    let pixels = image::load_from_memory(&small).ok()?.into_rgba8();
    Some(Logo { width: pixels.width(), height: pixels.height(), rgba: pixels.into_raw() })
}
