//! Sorting by phrases, and learning from corrections. The messages are made up.

use meaning::sort::{Classifier, Evidence, Kind, Message, Signal};

#[test]
fn messages_are_sorted_by_rules() {
    let cases = [
        (
            "answer",
            "@ada Are you open on Sunday?|@ada do you ship to Norway|Love it! How much is it?|Please send me the menu|Wann habt ihr offen|¿Tienen pan sin gluten",
        ),
        (
            "complaint",
            "My order never arrived. Where is it?|Not happy with this at all|The bread wasn't very good|Thanks for nothing, worst service ever|Das Brot war leider nicht lecker|Sehr enttäuscht!|Je suis très déçue|Paid on Monday and I have been trying to call since, thanks",
        ),
        (
            "praise",
            "Best buns in town|😍😍|No complaints, great coffee|Couldn't be happier|Can't recommend them enough|Vielen Dank, war super|Adorei, parabéns",
        ),
        ("spam", "Buy followers now!|Earn $500 with crypto, DM me|Click https://win.example/x|Sie haben gewonnen"),
        (
            "none",
            "See you there|Not bad|I read it at https://a.example/?q=1|I paid with bitcoin|Bis morgen|No problem, see you again|But I was still on my way after all that|",
        ),
    ];
    let sorted = |text: &str| match Message::new(text).signal() {
        Some(Signal::Question | Signal::Request(_)) => "answer",
        Some(Signal::Complaint(_)) => "complaint",
        Some(Signal::Praise(_)) => "praise",
        Some(Signal::Spam(_)) => "spam",
        None => "none",
    };
    let wrong = cases.iter().flat_map(|(expected, texts)| texts.split('|').filter(|text| sorted(text) != *expected));
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

fn kind(classifier: &Classifier, message: &Message<'_>) -> Option<Kind> {
    classifier.sort(message).map(|(kind, _)| kind)
}

/// Every pairing of a start and an end.
fn pairings(starts: &str, ends: &str) -> Vec<String> {
    starts.split('|').flat_map(|start| ends.split('|').map(move |end| format!("{start} {end}"))).collect()
}

#[test]
fn words_that_the_messages_left_alone_have_too_are_no_sign_of_spam() {
    let spam =
        pairings("this is it|look at this|here it is|so this is", "zorbix pills|zorbix shop|try zorbix|zorbix deal");
    let genuine =
        pairings("this is it|look at this|here it is|so this is", "the rye|for Sunday|my lunch|at the market");
    let corrected: Vec<_> = spam.iter().map(|text| (Message::new(text), Some(Kind::Spam))).collect();
    let left_alone: Vec<_> = genuine.iter().map(|text| Message::new(text)).collect();
    let (new_genuine, new_spam) = (Message::new("look at this cake"), Message::new("zorbix pills for you"));
    assert_eq!(kind(&Classifier::new(&corrected, &[]), &new_genuine), Some(Kind::Spam));

    let classifier = Classifier::new(&corrected, &left_alone);
    assert_eq!(kind(&classifier, &new_genuine), None);
    let Some((Kind::Spam, Evidence::Similar(words))) = classifier.sort(&new_spam) else { panic!("not spam") };
    assert!(words.contains(&"zorbix".to_owned()), "{words:?}");
}

#[test]
fn a_correction_reaches_a_similar_message_that_was_already_there() {
    let there = [Message::new("A queue round the block")];
    let classifier =
        Classifier::new(&[(Message::new("The queue went round the block"), Some(Kind::Complaint))], &there);
    assert_eq!(kind(&classifier, &there[0]), Some(Kind::Complaint));
}

#[test]
fn a_correction_overturns_the_phrases_for_its_like_only() {
    let corrected = [(Message::new("Your Dirty Dozen doughnut box"), None)];
    let classifier = Classifier::new(&corrected, &[Message::new("The table was dirty"), Message::new("Rude staff")]);
    let again = Message::new("One Dirty Dozen box for me");
    assert_eq!((kind(&Classifier::default(), &again), kind(&classifier, &again)), (Some(Kind::Complaint), None));
    assert_eq!(kind(&classifier, &Message::new("The toilets were dirty and the waiter rude")), Some(Kind::Complaint));
}

#[test]
fn one_accounts_bad_week_says_little_about_another() {
    let texts = pairings("gate|seat|bag|crew|lounge", "chaos|drama|saga|circus|ordeal|mayhem");
    let corrected: Vec<_> = texts.iter().map(|text| (Message::new(text).to(1), Some(Kind::Complaint))).collect();
    let classifier = Classifier::new(&corrected, &[]);
    let to = |account| kind(&classifier, &Message::new("Tuesday then").to(account));
    assert_eq!((to(1), to(2)), (Some(Kind::Complaint), None));
}

#[test]
fn any_text_and_vector_is_sorted_and_quoted_from_itself() {
    let mut random = fastrand::Rng::with_seed(1);
    let pieces = [
        "not ",
        "good",
        " ",
        "\n",
        "?",
        "é",
        "e\u{301}",
        "😡",
        "http://a.example/",
        "@x",
        "'",
        "dm me",
        "𝗯𝗮𝗱",
        "字",
        "12,5",
    ];
    let texts: Vec<String> =
        (0..200).map(|_| (0..random.usize(..12)).filter_map(|_| random.choice(pieces)).collect()).collect();
    let mut message = |text| {
        let length = random.choice([0, 3, 384]).unwrap();
        Message::new(text).with_vector(&(0..length).map(|_| random.u8(..)).collect::<Vec<_>>())
    };
    let labels = [None, Some(Kind::Spam), Some(Kind::Complaint), Some(Kind::Praise)].into_iter().cycle();
    let corrected: Vec<_> = texts.iter().take(30).map(|text| message(text)).zip(labels).collect();
    let classifier = Classifier::new(&corrected, &[]);
    for text in &texts {
        if let Some((_, Evidence::Phrases(words) | Evidence::Similar(words))) = classifier.sort(&message(text)) {
            assert!(words.len() <= 3 && words.iter().all(|word| text.contains(word)), "{text}: {words:?}");
        }
    }
}

#[test]
#[allow(clippy::disallowed_methods, reason = "it measures time")]
fn learning_and_sorting_a_thousand_messages_takes_under_a_second() {
    let examples = include_str!("../data/sort/examples.txt").lines().filter_map(|line| line.split_once(": "));
    let texts: Vec<&str> = examples.map(|(_, text)| text).collect();
    let texts = pairings(&texts.join("|"), &texts.iter().step_by(6).copied().collect::<Vec<_>>().join("|"));
    let once = |_| {
        let begun = std::time::Instant::now();
        let mut messages = texts.iter().map(|text| Message::new(text));
        let labels = [None, Some(Kind::Spam), Some(Kind::Complaint)].into_iter().cycle();
        let corrected: Vec<_> = messages.by_ref().take(300).zip(labels).collect();
        let classifier = Classifier::new(&corrected, &messages.by_ref().take(300).collect::<Vec<_>>());
        let sorted: Vec<_> = messages.take(1_000).map(|message| classifier.sort(&message)).collect();
        assert!(sorted.len() == 1_000 && sorted.iter().any(Option::is_some));
        begun.elapsed()
    };
    // other work on the machine only ever adds time
    let best = (0..3).map(once).min().unwrap();
    println!("{best:?}");
    assert!(best.as_millis() < 1_000, "{best:?}");
}
