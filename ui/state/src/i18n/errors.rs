//! A command's error as a title and a sentence.

use contract::reels::ReelProblem;
use contract::{ApiError, BadFile, BadInput, Code};
use domain::Reject;
use locale::Language;

use super::{ErrorsTexts, Texts};

impl Texts {
    /// What happened and what to do.
    pub fn error(&self, error: &ApiError) -> String {
        let has_raw_dates = matches!(error.reject.as_deref(), Some(Reject::OutsideDays { .. }));
        // the error's own message is English, and often more specific than its type
        if self.language == Language::English && !has_raw_dates {
            error.message.clone()
        } else {
            self.errors.by_type(error)
        }
    }

    /// A short name for what went wrong.
    pub fn error_title(&self, code: Code) -> &'static str {
        match code {
            Code::BadRequest => self.errors.title_bad_request(),
            Code::UnknownCommand | Code::Internal => self.errors.title_unknown_command(),
            Code::NotFound => self.errors.title_not_found(),
            Code::Rejected => self.errors.title_rejected(),
            Code::VaultMissing => self.errors.title_vault_missing(),
            Code::VaultExists => self.errors.title_vault_exists(),
            Code::VaultLocked => self.errors.title_vault_locked(),
            Code::KeyringUnavailable => self.errors.title_keyring_unavailable(),
            Code::KeyringDenied => self.errors.title_keyring_denied(),
            Code::WrongKey => self.errors.title_wrong_key(),
            Code::WrongCredentials => self.errors.title_wrong_credentials(),
            Code::Unreachable => self.errors.title_unreachable(),
            Code::AddressNotAllowed => self.errors.title_address_not_allowed(),
            Code::BadAnswer | Code::ModelFailed => self.errors.title_bad_answer(),
            Code::NetworkRefused => self.errors.title_network_refused(),
            Code::AppKeys => self.errors.title_app_keys(),
            Code::NoCredits => self.errors.title_no_credits(),
            Code::PortInUse => self.errors.title_port_in_use(),
            Code::ManualMismatch => self.errors.title_manual_mismatch(),
            Code::RateLimited => self.errors.title_rate_limited(),
            Code::SignInEnded => self.errors.title_sign_in_ended(),
            Code::SignedOut => self.errors.title_signed_out(),
            Code::ServerTooOld => self.errors.title_server_too_old(),
            Code::FactorNeeded => self.errors.title_factor_needed(),
            Code::Forbidden => self.errors.title_forbidden(),
            Code::BadImage => self.errors.title_bad_image(),
            Code::DiskFull => self.errors.title_disk_full(),
            Code::Storage => self.errors.title_storage(),
            Code::NewerSchema => self.errors.title_newer_schema(),
            Code::Corrupt => self.errors.title_corrupt(),
            Code::ProfileMissing => self.errors.title_profile_missing(),
            Code::ProfileInUse => self.errors.title_profile_in_use(),
            Code::SampleOnly => self.errors.title_sample_only(),
            Code::NothingToUndo => self.errors.title_nothing_to_undo(),
            Code::Stopped => self.errors.title_stopped(),
            Code::ProgramMissing | Code::ModelMissing => self.errors.title_program_missing(),
        }
    }
}

fn reel_problem(problem: ReelProblem, texts: &Texts) -> &'static str {
    let t = texts.reels;
    match problem {
        ReelProblem::FewScenes => t.few_scenes(),
        ReelProblem::EmptyScene => t.empty_scene(),
        ReelProblem::NotFootage => t.not_footage(),
        ReelProblem::ClosingNotPhoto => t.closing_not_photo(),
        ReelProblem::MissingFile => t.missing_file(),
        ReelProblem::PastEnd => t.past_end(),
        ReelProblem::NoSound => t.no_sound(),
        ReelProblem::NotDraft => t.not_draft(),
        ReelProblem::Rendering => t.rendering(),
        ReelProblem::NoReel => t.no_reel(),
    }
}

impl ErrorsTexts {
    fn by_type(self, error: &ApiError) -> String {
        if let Some(text) = ReelProblem::of(error).map(|problem| reel_problem(problem, self.root())) {
            return text.to_owned();
        }
        match error {
            ApiError { reject: Some(reject), .. } => self.reject(reject),
            ApiError { file: Some(file), .. } => self.file(*file).to_owned(),
            ApiError { model: Some(fault), .. } => self.root().assistant.model_fault(*fault).to_owned(),
            ApiError { machine: Some(problem), .. } => self.root().machine.problem(*problem).to_owned(),
            ApiError { backup: Some(_), message, .. } | ApiError { plugin: Some(_), message, .. } => message.clone(),
            ApiError { input: Some(input), .. } => self.input(input),
            ApiError { code, .. } => match contract::ffmpeg::FfmpegProblem::of(error) {
                Some(problem) => self.root().video_editor.ffmpeg_problem(problem),
                None => self.code(*code).to_owned(),
            },
        }
    }

    fn code(self, code: Code) -> &'static str {
        match code {
            Code::BadRequest => self.code_bad_request(),
            Code::UnknownCommand | Code::Internal => self.code_unknown_command(),
            Code::ModelMissing | Code::ModelFailed => self.code_model_missing(),
            Code::NotFound => self.code_not_found(),
            Code::Rejected => self.code_rejected(),
            Code::VaultMissing => self.code_vault_missing(),
            Code::VaultExists => self.code_vault_exists(),
            Code::VaultLocked => self.code_vault_locked(),
            Code::KeyringUnavailable => self.code_keyring_unavailable(),
            Code::KeyringDenied => self.code_keyring_denied(),
            Code::WrongKey => self.code_wrong_key(),
            Code::WrongCredentials => self.code_wrong_credentials(),
            Code::Unreachable => self.code_unreachable(),
            Code::AddressNotAllowed => self.code_address_not_allowed(),
            Code::BadAnswer => self.code_bad_answer(),
            Code::NetworkRefused => self.code_network_refused(),
            Code::AppKeys => self.code_app_keys(),
            Code::NoCredits => self.code_no_credits(),
            Code::PortInUse => self.code_port_in_use(),
            Code::ManualMismatch => self.code_manual_mismatch(),
            Code::RateLimited => self.code_rate_limited(),
            Code::SignInEnded => self.code_sign_in_ended(),
            Code::SignedOut => self.code_signed_out(),
            Code::ServerTooOld => self.code_server_too_old(),
            Code::FactorNeeded => self.code_factor_needed(),
            Code::Forbidden => self.code_forbidden(),
            Code::BadImage => self.code_bad_image(),
            Code::DiskFull => self.code_disk_full(),
            Code::Storage => self.code_storage(),
            Code::NewerSchema => self.code_newer_schema(),
            Code::Corrupt => self.code_corrupt(),
            Code::ProfileMissing => self.code_profile_missing(),
            Code::ProfileInUse => self.code_profile_in_use(),
            Code::SampleOnly => self.code_sample_only(),
            Code::NothingToUndo => self.code_nothing_to_undo(),
            Code::Stopped => self.code_stopped(),
            Code::ProgramMissing => self.code_program_missing(),
        }
    }

    pub fn file(self, file: BadFile) -> &'static str {
        match file {
            BadFile::Empty => self.file_empty(),
            BadFile::ManyBytes => self.file_many_bytes(),
            BadFile::ManyPixels => self.file_many_pixels(),
            BadFile::TooLarge => self.file_too_large(),
            BadFile::Damaged => self.file_damaged(),
            BadFile::Heic => self.file_heic(),
            BadFile::Avif => self.file_avif(),
            BadFile::Video => self.file_video(),
            BadFile::LargeVideo => self.file_large_video(),
            BadFile::LongVideo => self.file_long_video(),
            BadFile::DamagedVideo => self.file_damaged_video(),
            BadFile::NoPicture => self.file_no_picture(),
            BadFile::CameraTrack => self.file_camera_track(),
            BadFile::Svg => self.file_svg(),
            BadFile::WebPage => self.file_web_page(),
            BadFile::Unsupported => self.file_unsupported(),
            BadFile::Unknown => self.file_unknown(),
            BadFile::Incompressible => self.file_incompressible(),
            BadFile::LongAnimation => self.file_long_animation(),
            BadFile::Moves => self.file_moves(),
            BadFile::DamagedPdf => self.file_damaged_pdf(),
            BadFile::LockedPdf => self.file_locked_pdf(),
            BadFile::LongPdf => self.file_long_pdf(),
            BadFile::Captions => self.file_captions(),
            BadFile::LargeAnimation => self.file_large_animation(),
        }
    }

    fn input(self, input: &BadInput) -> String {
        match input {
            BadInput::Plan { problem } => self.root().plan_problems.sentence(problem),
            BadInput::LongRule => self.input_long_rule().to_owned(),
            BadInput::NoRulePart { part } => self.input_no_rule_part(part),
            BadInput::UnknownRulePart { name, parts } => self.input_unknown_rule_part(name, parts),
            BadInput::RepeatedRulePart { name } => self.input_repeated_rule_part(name),
            BadInput::RuleNumber { name, max } => self.input_rule_number(name, max),
            BadInput::TwoRuleEnds => self.input_two_rule_ends().to_owned(),
            BadInput::NoRuleEnd => self.input_no_rule_end().to_owned(),
            BadInput::PlaceInWeek => self.input_place_in_week().to_owned(),
            BadInput::DayWithoutMonth => self.input_day_without_month().to_owned(),
            BadInput::NoFrequency => self.input_no_frequency().to_owned(),
            BadInput::UnclearRule => self.input_unclear_rule().to_owned(),
            BadInput::LeadsNowhere => self.input_leads_nowhere().to_owned(),
            BadInput::UnknownZone { zone } => self.input_unknown_zone(zone),
            BadInput::FactSource { name, problem } => self.root().facts.refusal(name, *problem),
            BadInput::Website { problem } => self.root().website_problems.sentence(*problem).to_owned(),
            BadInput::Video { problem } => self.root().video_editor.problem(*problem).to_owned(),
            BadInput::Carousel { problem } => self.root().cards.refusal(*problem),
            BadInput::LargeTable => self.input_large_table().to_owned(),
            BadInput::NoTable => self.input_no_table().to_owned(),
            BadInput::NotASpreadsheet { name, kind: None } => self.input_not_a_spreadsheet(name),
            BadInput::NotASpreadsheet { name, kind: Some(kind) } => self.input_other_format(name, kind),
            BadInput::DamagedSpreadsheet { name } => self.input_damaged_spreadsheet(name),
            BadInput::UnclosedQuote { line } => self.input_unclosed_quote(line),
            BadInput::UnknownSheet { name } => self.input_unknown_sheet(name),
            BadInput::UnknownEncoding { name } => self.input_unknown_encoding(name),
            BadInput::EmptyTable => self.input_empty_table().to_owned(),
            BadInput::ManyColumns => self.input_many_columns().to_owned(),
            BadInput::ManyPosts => self.input_many_posts().to_owned(),
            BadInput::ManyFiles => self.input_many_files().to_owned(),
            BadInput::FiguresOfOtherAccount { account } => self.input_figures_of_other_account(account),
            BadInput::NoFreeTime => self.input_no_free_time().to_owned(),
        }
    }
}
