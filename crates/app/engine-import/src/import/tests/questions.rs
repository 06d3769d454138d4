//! What a file leaves open is asked about, and no row that depends on it is scheduled.

use contract::import::DateOrder;

use super::templates::{plan, plan_in, shown};
use super::*;

/// The plan after a change to the recognised columns.
fn answered(file: &str, answer: impl FnOnce(&mut Columns)) -> Plan {
    let mut columns = plan(file).columns;
    answer(&mut columns);
    let plan = plan_in("Europe/Berlin", &Upload { columns: Some(columns), ..upload(file) });
    assert_eq!(plan.questions, []);
    plan
}

#[test]
fn an_ambiguous_date_is_shown_as_the_region_reads_it() {
    let file = include_str!("files/hootsuite-ambiguous.csv");
    for (zone, suggested, day) in
        [("Europe/Berlin", DateOrder::DayFirst, "03-04"), ("America/Chicago", DateOrder::MonthFirst, "04-03")]
    {
        let read = plan_in(zone, &upload(file));
        assert_eq!(
            read.questions,
            [Question::DateOrder { line: 1, example: "04/03/2031 09:30".to_owned(), suggested }]
        );
        assert_eq!(shown(&read)[0], format!("Rye is back, come early | 2031-{day} 09:30 | XLF | unanswered"));
        assert_eq!(read.columns.order, None);
    }
    let read = answered(file, |columns| columns.order = Some(DateOrder::MonthFirst));
    assert_eq!(shown(&read)[1], "Two for one today | 2031-05-03 17:00 | XLF");
    assert_eq!(shown(&plan("Text,Date (MM/DD/YYYY)\nRye,04/03/2031\n")), ["Rye | 2031-04-03 09:00 | XLF"]);
    // dates that contradict each other prove nothing about the rest
    let mixed = plan("Text,Date\nRye,18/03/2031\nOats,03/19/2031\nSpelt,04/03/2031\n");
    assert_eq!(mixed.rows.iter().map(Planned::comes_in).collect::<Vec<_>>(), [true, true, false]);
}

#[test]
fn an_uncertain_text_column_is_asked_about() {
    for (file, candidates) in [
        ("Date,Post,Caption\n2031-03-04,Bread,Rye is back\n", vec![2, 1]),
        ("Date,Content,LinkedIn copy\n2031-03-04,Bread,Rye is back\n", vec![2, 1]),
        ("Date,Status,Wording,Notes\n2031-03-04,Approved,Rye is back,Ask Ben about the price\n", vec![2]),
        ("Date,Owner,Status\n2031-03-04,Ben,Rye is back\n", vec![2]),
        ("2031-03-04,Bread,Rye is back\n", vec![2, 1]),
    ] {
        let read = plan(file);
        assert_eq!(read.questions, [Question::TextColumn { candidates }], "{file}");
        assert!(!read.rows[0].comes_in());
        assert_eq!(shown(&answered(file, |columns| columns.text = Some(2))), ["Rye is back | 2031-03-04 09:00 | XLF"]);
    }
}

#[test]
fn uncertain_date_and_time_columns_are_asked_about() {
    let file = "Text,Created,Due\nRye,2031-01-01,2031-03-04 09:30\n";
    assert_eq!(plan(file).questions, [Question::DateColumn { candidates: vec![1, 2] }]);
    assert_eq!(shown(&plan(file)), ["Rye | draft | XLF"]);
    assert_eq!(shown(&answered(file, |columns| columns.date = Some(2))), ["Rye | 2031-03-04 09:30 | XLF"]);
    let file = "Text,Date,Slot\nRye,2031-03-04,17:00\n";
    assert_eq!(plan(file).questions, [Question::TimeColumn { candidates: vec![2] }]);
    assert!(!plan(file).rows[0].comes_in());
    assert_eq!(shown(&answered(file, |columns| columns.time = Some(2))), ["Rye | 2031-03-04 17:00 | XLF"]);
    assert_eq!(shown(&answered(file, |columns| columns.ignore(2))), ["Rye | 2031-03-04 09:00 | XLF"]);
}

#[test]
fn a_doubtful_encoding_holds_back_the_rows_with_accents() {
    let file = b"Text\n\x8Cwie\xBFy chleb\nRye\n";
    let read = plan(file);
    assert!(matches!(read.questions.as_slice(), [Question::Encoding { .. }]));
    assert_eq!(read.rows.iter().map(Planned::comes_in).collect::<Vec<_>>(), [false, true]);
    let read = plan_in("UTC", &Upload { encoding: Some("windows-1250".to_owned()), ..upload(file) });
    assert_eq!(shown(&read)[0], "Świeży chleb | draft | XLF");
}

#[test]
fn the_sheet_with_posts_is_read_unless_another_is_chosen() {
    let file = include_bytes!("../../../../../lib/tabular/tests/files/calendar.ods");
    let read = plan(file);
    assert_eq!((read.sheet.as_deref(), read.sheets.len(), read.rows.len()), (Some("March"), 2, 2));
    let notes = plan_in("UTC", &Upload { sheet: Some("notes".to_owned()), ..upload(file) });
    assert_eq!(shown(&notes), ["Ask Ben about prices | draft | XLF"]);
}
