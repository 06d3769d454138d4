//! Who did what, as a file for those who check it.

use std::io::Write;
use std::path::Path;

use contract::ApiError;
use contract::guests::{AuditFormat, AuditLine, ExportedAudit};
use engine_core::errors::{internal, storage_io};
use engine_core::files::Fresh;
use jiff::Timestamp;
use serde_json::json;

use super::table;

/// A line with what the server says of it.
pub(crate) type Line = (AuditLine, wire::audit::Line);

/// Written page by page: an organisation of many years has more lines than fit into memory. Given up, it leaves nothing.
#[derive(Debug)]
pub(crate) struct AuditFile {
    file: Fresh,
    format: AuditFormat,
    lines: u64,
}

impl AuditFile {
    pub(crate) fn begin(format: AuditFormat, documents: &Path, now: Timestamp) -> Result<Self, ApiError> {
        let (extension, head) = match format {
            AuditFormat::Table => {
                let names =
                    ["Number", "Time (UTC)", "Who", "What", "About", "Role", "Note", "Version", "Seen", "Chain"];
                ("csv", table::rows(names, std::iter::empty::<[String; 10]>())?)
            }
            AuditFormat::Document => {
                let head = format!(r#"{{"format":"sendoff/audit/1","exported_at":{},"lines":["#, json!(now));
                ("json", head.into_bytes())
            }
        };
        std::fs::create_dir_all(documents).map_err(|error| storage_io(&error))?;
        let path = documents.join(format!("sendoff-audit-{}.{extension}", now.strftime("%Y-%m-%d-%H%M%S")));
        let mut file = Fresh::begin(&path).map_err(|error| storage_io(&error))?;
        file.write_all(&head).map_err(|error| storage_io(&error))?;
        Ok(Self { file, format, lines: 0 })
    }

    pub(crate) fn add(&mut self, lines: &[Line]) -> Result<(), ApiError> {
        let bytes = match self.format {
            AuditFormat::Table => table::more(lines.iter().map(row))?,
            AuditFormat::Document => {
                let mut bytes = Vec::new();
                for (known, line) in lines {
                    let between: &[u8] = if self.lines == 0 && bytes.is_empty() { b"\n" } else { b",\n" };
                    bytes.extend_from_slice(between);
                    // with the names that these people and things have now, beside their ids
                    let line = json!({ "line": line, "who": known.who, "about": known.about });
                    serde_json::to_writer(&mut bytes, &line).map_err(|error| internal(&error))?;
                }
                bytes
            }
        };
        self.lines = self.lines.saturating_add(lines.len() as u64);
        self.file.write_all(&bytes).map_err(|error| storage_io(&error))
    }

    pub(crate) fn end(mut self) -> Result<ExportedAudit, ApiError> {
        if self.format == AuditFormat::Document {
            self.file.write_all(b"\n]}\n").map_err(|error| storage_io(&error))?;
        }
        let path = self.file.path().display().to_string();
        self.file.take_over().map_err(|error| storage_io(&error))?;
        Ok(ExportedAudit { path, lines: self.lines })
    }
}

fn row((known, line): &Line) -> [String; 10] {
    let role = known.role.and_then(|role| serde_json::to_value(role).ok());
    [
        line.seq.to_string(),
        line.at.to_string(),
        known.who.clone(),
        known.what.clone(),
        known.about.clone(),
        known.own_role.clone().or_else(|| Some(role?.as_str()?.to_owned())).unwrap_or_default(),
        known.words.clone(),
        line.version.map(|version| version.to_string()).unwrap_or_default(),
        line.seen.map(|seen| seen.to_string()).unwrap_or_default(),
        line.chain.to_string(),
    ]
}

#[cfg(test)]
mod tests {
    use domain::id::PersonId;
    use domain::witness::Topic;

    use super::*;

    fn line(seq: u64) -> Line {
        let (at, what) = (Timestamp::UNIX_EPOCH, "leave".to_owned());
        let known = AuditLine {
            seq,
            at,
            who: "Ada, of the bakery".into(),
            what: what.clone(),
            topic: Topic::Access,
            about: String::new(),
            post: None,
            role: None,
            own_role: None,
            version: None,
            words: "=1+1".into(),
        };
        let (actor, chain) = (PersonId::new(uuid::Uuid::nil()), wire::Digest::default());
        let told = wire::audit::Line {
            seq,
            at,
            actor,
            what,
            topic: Topic::Access,
            about: None,
            role: None,
            version: None,
            seen: None,
            publisher: None,
            words: String::new(),
            chain,
        };
        (known, told)
    }

    #[test]
    fn pages_become_one_file_and_one_that_is_given_up_leaves_none() {
        let folder = tempfile::tempdir().unwrap();
        for format in [AuditFormat::Table, AuditFormat::Document] {
            let mut file = AuditFile::begin(format, folder.path(), Timestamp::UNIX_EPOCH).unwrap();
            for page in [vec![], vec![line(3), line(2)], vec![], vec![line(1)]] {
                file.add(&page).unwrap();
            }
            let written = file.end().unwrap();
            assert_eq!(written.lines, 3);
            let text = std::fs::read_to_string(&written.path).unwrap();
            std::fs::remove_file(&written.path).unwrap();
            match format {
                AuditFormat::Table => {
                    assert_eq!(text.lines().count(), 4, "{text}");
                    assert!(text.starts_with("\u{FEFF}Number,") && text.matches("\"Ada, of the bakery\"").count() == 3);
                }
                AuditFormat::Document => {
                    let document: serde_json::Value = serde_json::from_str(&text).unwrap();
                    let numbers = document["lines"].as_array().unwrap().iter().map(|one| one["line"]["seq"].as_u64());
                    assert_eq!(numbers.collect::<Vec<_>>(), [Some(3), Some(2), Some(1)]);
                }
            }
            let mut given_up = AuditFile::begin(format, folder.path(), Timestamp::UNIX_EPOCH).unwrap();
            given_up.add(&[line(1)]).unwrap();
            drop(given_up);
            assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
        }
    }
}
