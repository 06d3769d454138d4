//! Reports as Poppler and a spreadsheet reader see them.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing)]

use std::process::Command;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use report::{Block, Gallery, KeyFigure, Overview, Paper, Pdf, Rating, Report, Row, Sheet, Table, Theme, Tile, Value};

fn with_posts(texts: impl IntoIterator<Item = String>) -> Report {
    let rows =
        (1..).zip(texts).map(|(number, text)| Row { text, figures: vec![format!("{number}")], ..Row::default() });
    let table = Table { columns: vec!["Post".to_owned(), "Likes".to_owned()], rows: rows.collect() };
    Report {
        title: "March".to_owned(),
        subtitles: Vec::new(),
        footer: "Bakery".to_owned(),
        language: "en".to_owned(),
        color: [200, 80, 20],
        logo: None,
        paper: Paper::A4,
        blocks: vec![Block::Heading("Posts".to_owned()), Block::Table(table)],
    }
}

fn text_of(pdf: &Pdf) -> String {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("report.pdf");
    std::fs::write(&file, &pdf.bytes).unwrap();
    let output = Command::new("pdftotext").arg("-layout").arg(file).arg("-").output().expect("Poppler is installed");
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn emoji_and_other_scripts_can_be_read_back() {
    let texts = ["Frisches Roggenbrot 🥖", "Свежий хлеб", "新鮮なパン", "שלום", "مرحبا"];
    let pdf = report::pdf(&with_posts(texts.map(str::to_owned))).unwrap();
    assert!(pdf.missing.is_empty(), "{:?}", pdf.missing);
    let read = text_of(&pdf);
    for word in texts.iter().flat_map(|text| text.split(' ')) {
        assert!(read.contains(word), "{word} is not in {read}");
    }
}

#[test]
fn an_overview_has_two_pages_and_nothing_below_their_footers() {
    let scripts = ["Frisches Roggenbrot 🥖 ", "新鮮なパン", "مرحبا بكم "];
    for (count, paper, script) in
        [(0, Paper::A4, 0), (14, Paper::Letter, 1), (100, Paper::A4, 2), (120, Paper::Letter, 0)]
    {
        let long = scripts[script].repeat(200);
        let tile =
            |number| Tile { text: long.clone(), caption: format!("N{number}x"), detail: long.clone(), photo: None };
        let gallery =
            |count| Gallery { title: "Posts".to_owned(), detail: long.clone(), tiles: (0..count).map(tile).collect() };
        let figure =
            KeyFigure { label: "Calls".to_owned(), value: "123,456,789".to_owned(), change: String::new(), rose: None };
        let overview = Overview {
            client: long.clone(),
            sentence: long.clone(),
            figures: vec![figure; 5],
            best: gallery(count.min(3)),
            rating: Some(Rating { quote: long.clone(), author: long.clone(), ..Rating::default() }),
            small_print: long.clone(),
            published: gallery(count),
            next: gallery(count.min(4)),
            agenda: vec![("Mon 1".to_owned(), long.clone()); 9],
            note: Some(("Note".to_owned(), long.clone())),
            page_labels: ["FirstEnd".to_owned(), "SecondEnd".to_owned()],
            ..Overview::default()
        };
        let (pdf, _) = report::overview_pdf(&Report { paper, ..with_posts([]) }, &Theme::default(), &overview).unwrap();
        // on a right-to-left page, the reader wraps Latin words in direction marks
        let read = text_of(&pdf).replace(['\u{202a}', '\u{202b}', '\u{202c}'], "");
        let pages: Vec<&str> = read.split_terminator('\u{c}').map(str::trim_end).collect();
        assert_eq!(pages.len(), 2);
        assert!(pages[0].ends_with("FirstEnd") && pages[1].ends_with("SecondEnd"), "{count}: {read}");
        assert_eq!(pages[0].matches("123,456,789").count(), 5, "{read}");
        assert!((0..count).all(|number| pages[1].contains(&format!("N{number}x"))), "{count}: {read}");
    }
}

#[test]
fn a_long_comparison_wraps_instead_of_shrinking() {
    let change = "338 on the same days before".to_owned();
    let figure = KeyFigure { label: "Calls".to_owned(), value: "424".to_owned(), change, rose: None };
    let overview = Overview { figures: vec![figure; 5], ..Overview::default() };
    let (pdf, _) = report::overview_pdf(&with_posts([]), &Theme::default(), &overview).unwrap();
    let read = text_of(&pdf);
    assert_eq!(read.matches("before").count(), 5, "{read}");
    assert!(!read.lines().any(|line| line.contains("338") && line.contains("before")), "{read}");
}

#[test]
fn a_character_without_a_font_is_reported() {
    assert_eq!(report::pdf(&with_posts(["\u{10FFF0}".to_owned()])).unwrap().missing, ['\u{10FFF0}']);
}

#[test]
fn a_long_table_keeps_every_row_and_repeats_its_header() {
    let pdf = report::pdf(&with_posts((1..=70).map(|number| format!("Loaf{number}x")))).unwrap();
    let read = text_of(&pdf);
    assert_eq!((pdf.pages, read.matches("Likes").count(), read.matches("Loaf").count()), (3, 3, 70));
    assert!(read.replace(' ', "").contains("3/3"), "{read}");
}

#[test]
fn a_table_stays_with_its_heading_and_leaves_no_stray_rows() {
    for (rows, filler) in [(3, 24..38), (8, 22..28), (20, 8..16)] {
        for lines in filler.step_by(2) {
            let mut report = with_posts((0..rows).map(|_| "Loaf".to_owned()));
            report.blocks.insert(0, Block::Paragraph("Text\n".repeat(lines)));
            let read = text_of(&report::pdf(&report).unwrap());
            for page in read.split('\u{c}').filter(|page| page.contains("Posts") || page.contains("Loaf")) {
                let least = if rows < 20 { rows } else { 3 };
                assert!(page.matches("Loaf").count() >= least, "{rows} rows after {lines} lines: {read}");
            }
        }
    }
}

#[test]
fn notes_stay_on_one_page_with_their_heading() {
    for rows in (14..26).step_by(3) {
        let mut report = with_posts((0..rows).map(|_| "Loaf".to_owned()));
        report.blocks.push(Block::Heading("Definitions".to_owned()));
        report.blocks.extend((0..15).map(|_| Block::Note("Term".to_owned())));
        let read = text_of(&report::pdf(&report).unwrap());
        let page = read.split('\u{c}').find(|page| page.contains("Definitions")).unwrap();
        assert_eq!(page.matches("Term").count(), 15, "{read}");
    }
}

#[test]
fn a_long_text_is_cut_after_three_lines() {
    for long in ["rye ".repeat(2_000), "r".repeat(8_000)] {
        let read = text_of(&report::pdf(&with_posts([long])).unwrap());
        let lines: Vec<&str> = read.lines().filter(|line| line.trim_start().starts_with('r')).collect();
        assert_eq!(lines.len(), 3, "{read}");
        assert!(lines[2].ends_with('…'));
    }
}

#[test]
fn a_workbook_keeps_text_as_text_and_missing_as_empty() {
    let row = vec![
        Value::Text("=1+1".to_owned()),
        Value::Empty,
        Value::Count(1_200),
        Value::Time("2031-03-04 09:30".to_owned()),
    ];
    let columns = ["Text", "Views", "Likes", "Published"].map(str::to_owned).to_vec();
    let bytes = report::xlsx(&[Sheet { name: "Posts".to_owned(), columns, rows: vec![row] }]).unwrap();
    let book = tabular::read(&bytes, None).unwrap();
    let cells: Vec<&str> = book.sheets[0].rows[1].cells().collect();
    assert_eq!(cells[..3], ["=1+1", "", "1200"]);
    assert!(cells[3].starts_with("2031-03-04") && cells[3].contains("09:30"), "{cells:?}");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn any_text_gives_a_pdf(texts in prop::collection::vec("[a-z \n\t\u{0}\u{202E}\u{200D}\u{301}אבمر🥖👩中]{0,200}", 0..4)) {
        prop_assert!(report::pdf(&with_posts(texts)).unwrap().bytes.starts_with(b"%PDF"));
    }
}
