//! Bold and italic, in a draft and on their way out.

use domain::network::Network;
use domain::text::compare::{Likeness, compare};
use domain::text::markdown::{Dialect, reddit_post, unescape};
use domain::text::phrases::Words;
use domain::text::style::{Markup, Style, markdown, pieces, plain, toggled, typed};
use domain::text::{NetworkRules, PartText, Rule, measure};

fn all(text: &str, style: Style) -> String {
    toggled(text, 0..text.len(), style, &[]).unwrap()
}

#[test]
fn styles_combine_and_toggle_off() {
    assert_eq!(all("Rye 2", Style::BOLD), "𝗥𝘆𝗲 𝟮");
    assert_eq!(all("Rye 2", Style::ITALIC), "𝘙𝘺𝘦 2");
    assert_eq!(all("𝗥𝘆𝗲 𝟮", Style::ITALIC), "𝙍𝙮𝙚 𝟮");
    assert_eq!(all("𝙍𝙮𝙚 𝟮", Style::BOLD), "𝘙𝘺𝘦 2");
    assert_eq!(all("𝗥ye", Style::BOLD), "𝗥𝘆𝗲");
    assert_eq!(all("Café", Style::BOLD), "𝗖𝗮𝗳𝗲\u{301}");
    assert_eq!(all("𝗖𝗮𝗳𝗲\u{301}", Style::BOLD), "Café");
    for unstylable in ["хлеб", "パン", "خبز", "1\u{FE0F}\u{20E3}", "#bread", "", "!"] {
        assert_eq!(toggled(unstylable, 0..unstylable.len(), Style::BOLD, &[]), None, "{unstylable}");
    }
}

#[test]
fn references_stay_intact() {
    let references =
        "https://a.example/rye bakery.com #Brot @ada@oslo.town ada@mail.example $RYE r/bread :wave: {name}";
    assert_eq!(all(&format!("Go {references} go"), Style::BOLD), format!("𝗚𝗼 {references} 𝗴𝗼"));
    assert_eq!(toggled("@Old Mill is", 0..12, Style::BOLD, &[0..4, 4..9]).unwrap(), "@Old Mill 𝗶𝘀");
    assert_eq!(toggled("see bakery.com", 6..9, Style::BOLD, &[]), None);
    assert_eq!(typed("𝗿𝘆", "é", Style::BOLD), "𝗿𝘆𝗲\u{301}");
    assert_eq!(typed("#", "b", Style::BOLD), "#b");
    assert_eq!(typed("𝗿𝘆𝗲.𝗰𝗼", "m", Style::BOLD), "rye.com");
}

#[test]
fn markdown_marks_whole_phrases_and_leaves_the_writers_own_signs() {
    for (draft, sent) in [
        (all("Grüße, Ørsted & Fuß!", Style::BOLD), "**Grüße, Ørsted & Fuß**!"),
        (all("€5 or 50% off\nnow 10%", Style::BOLD), "**€5 or 50% off**\n**now 10%**"),
        (all("open 24 hours", Style::ITALIC), "*open 24 hours*"),
        (all("5th of 12 days", Style::BOTH), "***5th of 12 days***"),
        (all("Rye #bread now", Style::BOLD), "**Rye** #bread **now**"),
        ("𝗥𝘆𝗲 and 𝘴𝘱𝘦𝘭𝘵, 2*3, *old* **news**".to_owned(), "**Rye** and *spelt*, 2*3, *old* **news**"),
        ("`𝗰𝗼𝗱𝗲` 𝗦𝗮𝗹𝗲* 𝗮𝘣".to_owned(), "`𝗰𝗼𝗱𝗲` 𝗦𝗮𝗹𝗲* 𝗮𝘣"),
    ] {
        assert_eq!(markdown(&draft), sent);
    }
    assert_eq!(domain::text::heading::heading(["𝗥𝘆𝗲 is back"]), "Rye is back");
    assert_eq!(Markup::MarkdownBelowTitle.write("𝗥𝘆𝗲\nis 𝗯𝗮𝗰𝗸"), "Rye\nis **back**");
}

#[test]
fn a_counter_counts_what_the_network_gets() {
    let used = |rules| {
        let measures = measure(rules, PartText { text: "𝗥𝘆𝗲", ..PartText::default() });
        measures.iter().find(|measure| measure.rule == Rule::TextLength).unwrap().used
    };
    let api = |network| NetworkRules::Api { network, premium: false };
    assert_eq!([Network::Telegram, Network::Discord, Network::X].map(|network| used(api(network))), [3, 7, 6]);
    assert_eq!(Markup::of(NetworkRules::Book { network: Network::Telegram, premium: false }, false), Markup::Letters);
}

#[test]
fn any_styled_text_reads_as_its_plain_words() {
    let words =
        ["rye", "Café", "Fuß", "5", "%", "€", " ", " ", "\n", "*", "`", "#b", "@a", "a.com", "パン", "👩‍🍳", ", "];
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..1_000 {
        let text: String = (0..random.usize(1..12)).map(|_| words[random.usize(..words.len())]).collect();
        assert_eq!(markdown(&text), text);
        let mut styled = text.clone();
        for style in [Style::BOLD, Style::ITALIC] {
            let start = styled.char_indices().nth(random.usize(..8)).map_or(0, |(at, _)| at);
            if let Some(new) = toggled(&styled, start..styled.len(), style, &[]) {
                styled.replace_range(start.., &new);
            }
        }
        assert_eq!(plain(&styled), text);
        assert_eq!(pieces(&styled).into_iter().map(|(_, piece)| piece).collect::<String>(), text);
        assert_eq!(plain(&markdown(&styled)).replace('*', ""), text.replace('*', ""));
        assert_eq!(compare(&styled, &text), Likeness::Same, "{styled:?}");
        assert_eq!(Words::of(&styled), Words::of(&text));
    }
}

#[test]
fn typed_signs_stay_text_on_discord_and_reddit() {
    for (typed, sent) in [
        ("Kund*innen, _all_ `x` ~~5~~ ||a||", r"Kund\*innen, \_all\_ \`x\` \~\~5\~\~ \|\|a\|\|"),
        ("# 1\n\n> 5 kg\n\n3. Mai\n\n- Ada", "\\# 1\n\n\\> 5 kg\n\n3\\. Mai\n\n\\- Ada"),
        ("[menu](https://a.example/_a_/~b*) C:\\", r"\[menu](https://a.example/_a_/~b*) C:\\"),
        ("𝗥𝘆𝗲 2*3 :ear_of_rice: [new] Q&A", r"**Rye** 2\*3 :ear_of_rice: [new] Q&A"),
    ] {
        assert_eq!([Dialect::Discord, Dialect::Reddit].map(|dialect| dialect.write(typed)), [sent; 2]);
    }
    let harmless = "#bread ~5 m^2 | <@12> <:_rye_:34>\n-5";
    assert_eq!(Dialect::Discord.write(harmless), harmless);
    assert_eq!(reddit_post("2*3\nm^2 &lt; u/_ada_\n#bread"), "2*3\nm\\^2 \\&lt; u/_ada_  \n\\#bread");
    let used = |rules| measure(rules, PartText { text: "2*3", ..PartText::default() })[0].used;
    let network = Network::Discord;
    assert_eq!([NetworkRules::Api { network, premium: false }, NetworkRules::of(network)].map(used), [4, 3]);
}

#[test]
fn an_escaped_text_reads_back_as_it_was_typed() {
    let (signs, mut random) = (Vec::from_iter("aé1 \n\\*_~|`[]()#>-.<:".chars()), fastrand::Rng::with_seed(1));
    for _ in 0..1_000 {
        let text: String = (0..12).map(|_| signs[random.usize(..signs.len())]).collect();
        assert_eq!(unescape(&Dialect::Discord.escape(&text)), text);
        assert_eq!(compare(&text, &unescape(&Dialect::Reddit.escape(&text))), Likeness::Same, "{text:?}");
    }
}
