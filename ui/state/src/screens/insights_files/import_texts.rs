use contract::metrics_import::{
    LeftOut, MetricField as Field, MetricTable, ReadingNote, SkipReason, SkippedRow, TableKind,
};

use crate::i18n::MetricsImportTexts;

impl MetricsImportTexts {
    pub fn reason(&self, SkippedRow { column, value, reason, .. }: &SkippedRow) -> String {
        match reason {
            SkipReason::NotADate if value.is_empty() => self.reason_no_date(column),
            SkipReason::NotADate => self.reason_not_a_date(value, column),
            SkipReason::InTheFuture => self.reason_in_the_future(value),
            SkipReason::NotACount => self.reason_not_a_count(value, column),
            SkipReason::NotAShare => self.reason_not_a_share(value, column),
            SkipReason::NoPost => self.reason_no_post().to_owned(),
            SkipReason::TooManyFields => self.reason_too_many_fields().to_owned(),
            SkipReason::OtherAccount => self.reason_other_account(value),
            SkipReason::Repeated => self.reason_repeated().to_owned(),
        }
    }

    pub fn kind(&self, MetricTable { kind, rows, left_out, .. }: &MetricTable) -> String {
        match kind {
            Some(TableKind::Posts) => self.kind_posts(rows),
            Some(TableKind::Days) => self.kind_days(rows),
            Some(TableKind::Demographics) => self.kind_demographics(rows),
            None => match left_out {
                Some(LeftOut::NoDates) => self.left_out_no_dates().to_owned(),
                Some(LeftOut::OtherNetwork) => self.left_out_other_network().to_owned(),
                Some(LeftOut::NoFigures) | None => self.left_out_no_figures().to_owned(),
            },
        }
    }

    pub fn note(&self, note: ReadingNote) -> &'static str {
        match note {
            ReadingNote::SuggestedColumns => self.note_suggested_columns(),
            ReadingNote::RememberedColumns => self.note_remembered_columns(),
            ReadingNote::ExportZone => self.note_export_zone(),
            ReadingNote::GuessedEncoding => self.note_guessed_encoding(),
            ReadingNote::PeriodFigures => self.note_period_figures(),
            ReadingNote::RowsAdded => self.note_rows_added(),
            ReadingNote::SponsoredIncluded => self.note_sponsored_included(),
            ReadingNote::SharesCalculated => self.note_shares_calculated(),
        }
    }

    pub fn field(&self, field: Field) -> &'static str {
        match field {
            Field::Date => self.field_date(),
            Field::PostId => self.field_post_id(),
            Field::Link => self.field_link(),
            Field::Text => self.field_text(),
            Field::Format => self.field_format(),
            Field::Account => self.field_account(),
            Field::Views => self.field_views(),
            Field::Reach => self.field_reach(),
            Field::Likes => self.field_likes(),
            Field::Replies => self.field_replies(),
            Field::Reposts => self.field_reposts(),
            Field::Quotes => self.field_quotes(),
            Field::Saves => self.field_saves(),
            Field::Clicks => self.field_clicks(),
            Field::Engagements => self.field_engagements(),
            Field::Followers => self.field_followers(),
            Field::Follows => self.field_follows(),
            Field::Unfollows => self.field_unfollows(),
            Field::Dimension => self.field_dimension(),
            Field::Group => self.field_group(),
            Field::Share => self.field_share(),
            Field::GroupSize => self.field_group_size(),
            Field::NetFollows => self.field_net_follows(),
            Field::Time => self.field_time(),
        }
    }
}
