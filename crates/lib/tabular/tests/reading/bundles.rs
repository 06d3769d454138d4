use std::io::{Cursor, Write};

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use tabular::{Error, read_bundle};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

fn archive(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(content).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

#[test]
fn an_archive_gives_its_tables_within_the_limits() {
    let book =
        read_bundle(&archive(&[("a/Days.CSV", b"a,b"), ("empty.csv", b""), ("notes.md", b"c,d")]), None).unwrap();
    assert_eq!(book.sheets.iter().map(|sheet| sheet.name.as_str()).collect::<Vec<_>>(), ["Days.CSV"]);
    assert_eq!(read_bundle(&archive(&[("notes.md", b"c,d")]), None), Err(Error::NotASpreadsheet { kind: Some("zip") }));
    assert_eq!(
        read_bundle(&archive(&[("large.csv", &vec![b' '; tabular::BYTES_MAX + 1])]), None),
        Err(Error::TooLarge)
    );
}

#[test]
fn lines_that_excel_saved_as_one_column_are_split() {
    let book = read_bundle(b"\"Text,Views\"\n\"\"\"Rye, fresh\"\",12\"\n", None).unwrap();
    assert_eq!(book.sheets[0].rows[1].cells().collect::<Vec<_>>(), ["Rye, fresh", "12"]);

    let paragraphs = b"\"ID,\"\"Post text\"\",Views\"\n\"7,\"\"Rye\"\n\nOnly 2,50 today\n\"#bread\"\",12\"\n";
    let book = read_bundle(paragraphs, None).unwrap();
    assert_eq!(book.sheets[0].rows[1].cells().collect::<Vec<_>>(), ["7", "Rye\n\nOnly 2,50 today\n#bread", "12"]);

    let titled = b"Views, March 17, 2025\nDate;Views\n2025-03-17;4\n2025-03-18;5\n";
    assert_eq!(read_bundle(titled, None), tabular::read(titled, None));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn a_damaged_archive_is_refused_or_read_right(at in 4..140_usize, byte: u8) {
        let mut bytes = archive(&[("days.csv", b"Date,Views\n2025-03-17,400")]);
        let at = at.min(bytes.len() - 1);
        bytes[at] = byte;
        if let Ok(book) = read_bundle(&bytes, None) {
            prop_assert_eq!(book.sheets[0].rows[1].get(1), "400");
        }
    }
}
