pub mod import_texts;
pub mod report_texts;
