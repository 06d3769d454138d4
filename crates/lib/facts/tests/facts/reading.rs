use facts::read::{Unreadable, file, page};
use lopdf::{Document, Stream, dictionary};
use proptest::prelude::*;

use crate::{index, marked, seeded};

const POST: &str = "Sourdough [€4.20]. Käsebrötchen €1.80. Käsebrötchen [€2]. Truffle waffles [€3.90].";

fn bytes(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/files/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

#[test]
fn prices_stay_with_their_products_in_files_of_other_programs() {
    for name in ["chromium.pdf", "cairo.pdf", "reportlab.pdf", "restricted.pdf", "menu.xlsx"] {
        let text = file(name, &bytes(name)).unwrap();
        assert_eq!(marked(&index(&text), POST), POST, "{name}: {text}");
    }
}

#[test]
fn a_page_and_its_printout_keep_tables_paragraphs_and_the_footer() {
    let page = page(&String::from_utf8(bytes("menu.html")).unwrap());
    assert_eq!(page.title, "Menu & hours");
    let post = format!("{POST} The baking workshop is [€40]. We close at [5 pm] on Friday.");
    for text in [page.text, file("menu", &bytes("chromium.pdf")).unwrap()] {
        assert_eq!(marked(&index(&text), &post), post, "{text}");
    }
}

#[test]
fn text_is_read_as_windows_saves_it() {
    let excel = b"Preisliste;;\r\n;;\r\nNr;Artikel;Preis in \x80\r\n1;Sourdough;6,5\r\n2;K\xE4sebr\xF6tchen;0.18E+01\r\n3;Truffle waffle;4\r\n";
    let notepad = "\u{FEFF}Sourdough ..... 6,50 €\r\nKäsebrötchen\t1,80 €\r\nTruffle waffle\r\n4,20 €";
    for (name, bytes) in
        [("A.CSV", excel.to_vec()), ("a.txt", notepad.encode_utf16().flat_map(u16::to_le_bytes).collect())]
    {
        let text = file(name, &bytes).unwrap();
        assert_eq!(marked(&index(&text), POST), POST, "{text}");
    }
}

/// Every page has this content, which is also the form `/X`.
fn pdf(content: &[u8], pages: usize) -> Vec<u8> {
    let mut document = Document::with_version("1.5");
    let mut stream = Stream::new(dictionary! { "Subtype" => "Form" }, content.to_vec());
    stream.compress().unwrap();
    let content = document.add_object(stream);
    let font = dictionary! { "F" => dictionary! { "Type" => "Font", "Subtype" => "Type1" } };
    let resources = dictionary! { "XObject" => dictionary! { "X" => content }, "Font" => font };
    let page = dictionary! { "Type" => "Page", "Contents" => content, "Resources" => resources };
    let kids: Vec<lopdf::Object> = (0..pages).map(|_| document.add_object(page.clone()).into()).collect();
    let tree = document.add_object(dictionary! { "Type" => "Pages", "Kids" => kids });
    let root = document.add_object(dictionary! { "Type" => "Catalog", "Pages" => tree });
    document.trailer.set("Root", root);
    let mut bytes = Vec::new();
    document.save_to(&mut bytes).unwrap();
    bytes
}

#[test]
fn a_file_that_cannot_be_used_is_refused_with_its_reason() {
    for (name, bytes, reason) in [
        ("password.pdf", bytes("password.pdf"), Unreadable::Encrypted),
        ("scan.pdf", bytes("scan.pdf"), Unreadable::NoText),
        ("cut.pdf", bytes("chromium.pdf")[..600].to_vec(), Unreadable::Damaged),
        ("loop.pdf", pdf(b"/X Do", 1), Unreadable::Damaged),
        ("long.pdf", pdf(b"BT ET", 501), Unreadable::TooLong),
        ("bomb.pdf", pdf(&vec![b')'; 1 << 20], 21), Unreadable::TooLarge),
        ("large.txt", vec![b'a'; tabular::BYTES_MAX + 1], Unreadable::TooLarge),
        ("empty.md", Vec::new(), Unreadable::NoText),
        ("letter.txt", br"{\rtf1 Hello}".to_vec(), Unreadable::Unsupported),
    ] {
        assert_eq!(file(name, &bytes), Err(reason), "{name}");
    }
}

proptest! {
    #![proptest_config(seeded())]
    #[test]
    fn no_layout_loses_or_repeats_a_character(moves in prop::collection::vec("(-?[0-9]{1,2} ){0,6}(Td|TD|Tm|cm|Tc|Tz|q|Q|BT)", 1..12)) {
        let content = format!("BT /F 9 Tf {} (7) Tj", moves.join(" (7) Tj "));
        prop_assert_eq!(file("a.pdf", &pdf(content.as_bytes(), 1)).unwrap().matches('7').count(), moves.len());
    }

    #[test]
    fn no_markup_loses_or_repeats_a_word(html in "(</?(p|td|tr|table|h2|dt|dd|span|br)>| |ä){0,30}") {
        prop_assert_eq!(page(&html).text.matches('ä').count(), html.matches('ä').count());
    }
}
