use std::io::{Cursor, Write as _};

use facts::read::{Unreadable, article, contents, file, page, pdf_without_metadata, recognised};
use lopdf::{Dictionary, Document, Object, Stream, dictionary};
use proptest::prelude::*;

use crate::{index, marked, seeded};

const POST: &str = "Sourdough [€4.20]. Käsebrötchen €1.80. Käsebrötchen [€2]. Truffle waffles [€3.90].";

fn bytes(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/files/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

#[test]
fn prices_stay_with_their_products_in_files_of_other_programs() {
    for name in ["chromium.pdf", "cairo.pdf", "reportlab.pdf", "restricted.pdf", "menu.xlsx", "pandoc.docx"] {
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
    pdf_in(dictionary! { "Type" => "Font", "Subtype" => "Type1" }, content, pages)
}

fn pdf_in(font: Dictionary, content: &[u8], pages: usize) -> Vec<u8> {
    let mut document = Document::with_version("1.5");
    let mut stream = Stream::new(dictionary! { "Subtype" => "Form" }, content.to_vec());
    stream.compress().unwrap();
    let content = document.add_object(stream);
    let font = dictionary! { "F" => font };
    let resources = dictionary! { "XObject" => dictionary! { "X" => content }, "Font" => font };
    let page = dictionary! { "Type" => "Page", "Contents" => content, "Resources" => resources };
    let kids: Vec<Object> = (0..pages).map(|_| document.add_object(page.clone()).into()).collect();
    let tree = document.add_object(dictionary! { "Type" => "Pages", "Kids" => kids });
    let root = document.add_object(dictionary! { "Type" => "Catalog", "Pages" => tree });
    document.trailer.set("Root", root);
    let mut bytes = Vec::new();
    document.save_to(&mut bytes).unwrap();
    bytes
}

#[test]
fn a_pdf_loses_its_metadata_once_and_keeps_its_text() {
    for name in ["chromium.pdf", "cairo.pdf", "reportlab.pdf", "restricted.pdf"] {
        let plain = pdf_without_metadata(&bytes(name)).unwrap();
        assert!(!String::from_utf8_lossy(&plain).contains("/Producer"), "{name}");
        assert_eq!(file(name, &plain), file(name, &bytes(name)), "{name}");
        assert!(pdf_without_metadata(&plain).unwrap() == plain, "{name}");
    }
}

#[test]
fn xmp_comments_attached_files_and_a_photos_camera_data_leave_a_pdf() {
    let mut document = Document::load_mem(&pdf(b"BT /F 9 Tf (Rye) Tj", 1)).unwrap();
    let xmp = document.add_object(Stream::new(Dictionary::new(), b"by Ada".to_vec()));
    let jpeg = b"\xFF\xD8\xFF\xE1\x00\x08by Ada\xFF\xDA\x00\x02pixels".to_vec();
    let photo = document.add_object(Stream::new(dictionary! { "Filter" => "DCTDecode" }, jpeg));
    let private = || Object::string_literal("by Ada");
    let annotation = |kind: &str, title: &str, text: &str| {
        Object::Dictionary(dictionary! {
            "Subtype" => kind,
            "Rect" => vec![Object::Integer(9); 4],
            "T" => Object::string_literal(title),
            "Contents" => Object::string_literal(text),
        })
    };
    let note = document.add_object(annotation("Text", "by Ada", "by Ada"));
    let annotations = vec![
        Object::Reference(note),
        annotation("FileAttachment", "by Ada", "by Ada"),
        annotation("Highlight", "by Ada", "by Ada"),
        annotation("FreeText", "by Ada", "Sold out"),
        annotation("Widget", "Your order", ""),
        annotation("Link", "", "Our shop"),
    ];
    let attached = document.add_object(Stream::new(Dictionary::new(), b"by Ada".to_vec()));
    let attached = document
        .add_object(dictionary! { "Type" => "Filespec", "F" => private(), "EF" => dictionary! { "F" => attached } });
    let files = dictionary! { "Names" => vec![private(), Object::Reference(attached)] };
    let catalog = document.catalog_mut().unwrap();
    catalog.set("Names", dictionary! { "EmbeddedFiles" => files });
    catalog.set("AF", vec![Object::Reference(attached)]);
    catalog.set("StructTreeRoot", dictionary! { "K" => dictionary! { "Type" => "OBJR", "Obj" => note } });
    let page = document.page_iter().next().unwrap();
    let page = document.get_dictionary_mut(page).unwrap();
    page.set("Annots", annotations);
    page.set("PTEX.FileName", private());
    page.set("Resources", dictionary! { "Font" => dictionary! { "AF" => dictionary! { "BaseFont" => "Courier" } } });
    page.set("Metadata", xmp);
    page.set("Thumb", photo);
    let mut written = Vec::new();
    document.save_to(&mut written).unwrap();

    let plain = pdf_without_metadata(&written).unwrap();
    assert!(pdf_without_metadata(&plain).unwrap() == plain);
    let plain = String::from_utf8_lossy(&plain);
    for kept in ["pixels", "Highlight", "Sold out", "Your order", "Our shop", "Courier"] {
        assert!(plain.contains(kept), "{kept}: {plain}");
    }
    assert!(!plain.contains("by Ada") && !plain.contains("FileAttachment"), "{plain}");
}

#[test]
fn letters_are_read_without_an_encoding_and_unknown_ones_are_shown() {
    let content = b"BT /F 9 Tf (K\\344sesp\\344tzle mit Salat \\001 So\\002e \\003\\004sh) Tj";
    let true_type = dictionary! { "Type" => "Font", "Subtype" => "TrueType" };
    assert_eq!(file("a.pdf", &pdf_in(true_type.clone(), content, 1)).unwrap(), "Käsespätzle mit Salat So�e �sh");
    let mut named = true_type;
    let names = vec![2.into(), "uni00DF".into(), "f.alt".into(), "i".into(), 83.into(), "g53".into()];
    named.set("Encoding", dictionary! { "Differences" => names });
    assert_eq!(file("a.pdf", &pdf_in(named, content, 1)).unwrap(), "Käsespätzle mit �alat �oße fish");
}

#[test]
fn a_designed_page_is_read_from_the_top_and_without_its_letter_spacing() {
    let text = |y: u8, spacing: u8, text: &str| format!("BT /F 10 Tf {spacing} Tc 0 {y} Td ({text}) Tj ET\n");
    let boxes =
        [text(48, 0, "with toast"), text(60, 5, "BEAN STEW"), text(12, 0, "with cream"), text(24, 5, "PLUM PIE")];
    let content = boxes.concat() + "BT 5 Tc 200 60 Td (11) Tj ET";
    assert_eq!(file("a.pdf", &pdf(content.as_bytes(), 1)).unwrap(), "BEAN STEW | 11\nwith toast\nPLUM PIE\nwith cream");
}

#[test]
fn a_page_with_only_a_picture_or_stray_numbers_is_a_scan() {
    let scans = |bytes: &[u8]| contents("a.pdf", bytes).unwrap().scans.iter().map(|scan| scan.page).collect::<Vec<_>>();
    assert_eq!(scans(&bytes("scan.pdf")), [0]);
    assert_eq!(scans(&pdf(b"BT /F 9 Tf (22.90 24.00) Tj", 2)), [0, 1]);
    assert!(scans(&bytes("chromium.pdf")).is_empty());
}

#[test]
fn recognised_prices_join_their_names_and_doubtful_words_are_left_out() {
    let line = |left: u32, word: &str, confidence: u32| {
        format!(
            "4\t1\t1\t1\t1\t0\t{left}\t50\t200\t20\t-1\t\n5\t1\t1\t1\t1\t1\t{left}\t50\t90\t20\t{confidence}\t{word}\n"
        )
    };
    let words = [
        line(900, "4.20", 90),
        line(0, "Warm", 95),
        line(100, "truffle", 80),
        line(200, "waffle", 91),
        line(300, "~ee", 12),
    ];
    assert_eq!(recognised(&words.concat()), "Warm truffle waffle | 4.20");
    assert_eq!(recognised(&line(0, "Exit", 95)), "");
}

#[test]
fn a_word_file_reads_as_with_its_changes_accepted() {
    let text = file("menu.docx", &bytes("libreoffice.docx")).unwrap();
    let lines: Vec<&str> = text.lines().filter(|line| !line.is_empty()).collect();
    assert_eq!(
        lines,
        [
            "# Bread & cakes",
            "Product | Price",
            "Sourdough loaf – with a dark crust | €6.50",
            "Truffle waffle | €4.20",
            "- Käsebrötchen €1.80",
            "Baking workshop",
            "€45",
            "Ask us about allergens.",
            "Open Monday to Friday, 7:00–18:00",
        ]
    );
    let post = format!("{POST} The baking workshop is [€40]. We close at [5 pm] on Friday.");
    assert_eq!(marked(&index(&text), &post), post);
}

#[test]
fn a_page_keeps_names_with_values_in_cells_and_inline_elements() {
    let html = "<meta name=description content=Lunch><table><tr><td>Tea<br>Cocoa<td>2.50<br>3.50</table>\
        <p><span>Menu 1</span><span>9<sup>50</sup></span><dl><dt>Soup</dt><dd>€4</dd></dl><aside>Ads</aside>";
    assert_eq!(page(html).text, "Tea | 2.50\nCocoa | 3.50\n\nMenu 1 9.50\nSoup | €4\nAds");
    assert_eq!(article(html).text, "Lunch\nTea | 2.50\nCocoa | 3.50\n\nMenu 1 9.50\nSoup | €4");
}

#[test]
fn a_cell_of_prices_is_paired_with_the_names_that_are_level_with_them_or_with_none() {
    let read = |prices: &str| page(&format!("<table><tr><td>Drinks<br>Tea<br>Cocoa<td>{prices}</table>")).text;
    assert_eq!(read("<br>2.50<br>3.50<br><br>"), "Drinks\nTea | 2.50\nCocoa | 3.50");
    assert_eq!(read("2.50<br>3.50"), "Drinks\nTea\nCocoa\n---\n2.50\n3.50\n---");
}

#[test]
fn a_price_above_a_card_s_heading_belongs_to_that_card() {
    let card = |price: u8, name: &str| {
        format!("<div><div>€{price} / night</div><div><h3>{name}</h3><p>With a view.</div></div>")
    };
    let text = page(&format!("<h2>Rooms</h2>{}{}", card(80, "Attic"), card(95, "Loft"))).text;
    let post = "The Attic is €80. The Loft is [€80].";
    assert_eq!(marked(&index(&text), post), post, "{text}");
}

#[test]
fn a_rule_ends_a_section_and_a_quotation_stays_whole() {
    let text = "# Attic\nA room with a view of\n---\n€95\n# Guests\n“We paid for the Loft €60” — Joan";
    assert_eq!(marked(&index(text), "The Attic is €80."), "The Attic is €80.");
    assert!(index(text).passages().iter().any(|passage| passage.text().contains("“We paid for the Loft €60” — Joan")));
}

#[test]
fn inline_elements_part_days_from_times_but_not_a_word_or_a_number() {
    let html = "<p><span>Mo.</span><span>9–17</span><p><span>Sa</span>9–12<p><span>T</span>ea <span>€</span><span>2.</span><span>50</span>";
    assert_eq!(page(html).text, "Mo. 9–17\nSa 9–12\nTea €2.50");
}

fn docx(body: &str) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    zip.start_file("word/document.xml", zip::write::SimpleFileOptions::default()).unwrap();
    zip.write_all(body.as_bytes()).unwrap();
    zip.finish().unwrap().into_inner()
}

#[test]
fn a_file_that_cannot_be_used_is_refused_with_its_reason() {
    for (name, bytes, reason) in [
        ("password.pdf", bytes("password.pdf"), Unreadable::Encrypted),
        ("scan.pdf", bytes("scan.pdf"), Unreadable::NoText),
        ("numbers.pdf", pdf(b"BT /F 9 Tf (22.90 24.00) Tj", 1), Unreadable::NoText),
        ("menu.doc", bytes("libreoffice.doc"), Unreadable::OldWord),
        ("password.docx", bytes("password.docx"), Unreadable::Encrypted),
        ("cut.docx", bytes("libreoffice.docx")[..2_000].to_vec(), Unreadable::Damaged),
        ("open.docx", docx("<w:p><w:r><w:t>Rye €5</w:t>"), Unreadable::Damaged),
        ("bomb.docx", docx(&" ".repeat(tabular::BYTES_MAX + 1)), Unreadable::TooLarge),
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

fn word_body() -> impl Strategy<Value = String> {
    "<w:t>ä</w:t>|<w:tab/>|<w:br/>".prop_recursive(6, 40, 4, |inner| {
        let parts = ("p|r|tbl|tr|tc|txbxContent|ins", prop::collection::vec(inner, 0..4));
        parts.prop_map(|(name, children)| format!("<w:{name}>{}</w:{name}>", children.concat()))
    })
}

proptest! {
    #![proptest_config(seeded())]
    #[test]
    fn no_layout_loses_or_repeats_a_character(moves in prop::collection::vec("(-?[0-9]{1,2} ){0,6}(Td|TD|Tm|cm|Tc|Tz|q|Q|BT)", 1..12)) {
        let content = format!("BT /F 9 Tf (a) Tj {} (7) Tj", moves.join(" (7) Tj "));
        prop_assert_eq!(file("a.pdf", &pdf(content.as_bytes(), 1)).unwrap().matches('7').count(), moves.len());
    }

    #[test]
    fn no_nesting_in_a_word_file_loses_or_repeats_a_word(body in word_body()) {
        let text = file("a.docx", &docx(&format!("<w:p>{body}<w:t>a</w:t></w:p>"))).unwrap();
        prop_assert_eq!(text.matches('ä').count(), body.matches('ä').count());
    }

    #[test]
    fn no_markup_loses_or_repeats_a_word(html in "(</?(p|td|tr|table|h2|dt|dd|span|br)>| |ä){0,30}") {
        prop_assert_eq!(page(&html).text.matches('ä').count(), html.matches('ä').count());
    }
}
