use contract::assistant::Task;

use crate::i18n::{Localized, grouped};

/// Each row: the name, its type if it isn't plain text, English and German.
macro_rules! texts {
    (@type) => { &'static str };
    (@type $kind:ty) => { $kind };
    ($($name:ident $(: $kind:ty)? = $english:expr, $german:expr;)+) => {
        pub struct Texts {
            $(pub $name: texts!(@type $($kind)?),)+
        }

        pub static TEXTS: Localized<Texts> = Localized { en: Texts { $($name: $english,)+ }, de: Texts { $($name: $german,)+ } };
    };
}

texts! {
    // settings
    section = "AI", "KI";
    off = "No model is set up", "Kein Modell eingerichtet";
    off_hint = "Nothing is sent anywhere until you choose one.", "Solange Sie keines wählen, wird nichts gesendet.";
    sample = "You can try the assistant here with a real model: the one you’ve set up, or a free one on this computer.",
        "Sie können den Assistenten hier mit einem echten Modell ausprobieren: mit Ihrem eingerichteten oder einem kostenlosen auf diesem Computer.";
    try_in_sample = "Try the assistant", "Assistent ausprobieren";
    on_in_sample = "The assistant is on in the sample.", "Der Assistent ist im Beispiel eingeschaltet.";
    shared_with_sample = "The model and its token use are real. What you set up here stays when you leave the sample.",
        "Das Modell und sein Token-Verbrauch sind echt. Was Sie hier einrichten, bleibt auch außerhalb des Beispiels bestehen.";
    stop_in_sample = "Turn off in the sample", "Im Beispiel ausschalten";
    stays_here = "Runs on this computer.", "Läuft auf diesem Computer.";
    goes_to: fn(&str) -> String = |host| format!("Prompts leave this computer through {host}."), |host| format!("Anfragen verlassen diesen Computer über {host}.");
    chosen: fn(&str) -> String = |name| format!("Now using {name}."), |name| format!("{name} wird jetzt verwendet.");
    test = "Test", "Testen";
    answered: fn(f64, u64) -> String = |seconds, tokens| format!("The model shortened a sample post in {seconds:.1} seconds, using {tokens} tokens:"),
        |seconds, tokens| format!("Das Modell hat einen Beispielbeitrag in {} Sekunden mit {tokens} Tokens gekürzt:", format!("{seconds:.1}").replace('.', ","));
    turn_off = "Turn off", "Ausschalten";
    turned_off = "The assistant is off.", "Der Assistent ist ausgeschaltet.";
    servers = "A model on this computer", "Ein Modell auf diesem Computer";
    servers_hint = "Uses Ollama, LM Studio or llama-server if one is running. No key needed.", "Nutzt ein laufendes Ollama, LM Studio oder llama-server. Kein Schlüssel nötig.";
    find = "Find local models", "Lokale Modelle suchen";
    none_found = "No running server offers a model. Start one and search again, or download a model below.",
        "Kein laufender Server bietet ein Modell an. Starten Sie einen, oder laden Sie unten ein Modell herunter.";
    ports = "Ports to search", "Durchsuchte Ports";
    ports_invalid = "Enter up to 10 port numbers, separated by commas.", "Geben Sie bis zu 10 Portnummern ein, durch Kommas getrennt.";
    in_cloud = "runs in the cloud", "läuft in der Cloud";
    use_it = "Use", "Verwenden";
    in_use = "In use", "In Verwendung";
    pull = "Pull with Ollama", "Mit Ollama laden";
    downloads = "Download a model", "Modell herunterladen";
    downloads_hint = "From huggingface.co, verified by its checksum. Sendoff runs it when you need it and stops it when idle.",
        "Von huggingface.co, per Prüfsumme geprüft. Sendoff startet es bei Bedarf und beendet es danach.";
    recommended = "Recommended", "Empfohlen";
    vision = "sees images", "erkennt Bilder";
    gigabytes: fn(f64) -> String = |size| format!("{size:.1} GB"), |size| format!("{size:.1} GB").replace('.', ",");
    download = "Download", "Herunterladen";
    resume = "Resume", "Fortsetzen";
    verifying = "Verifying…", "Wird geprüft …";
    deleted = "Deleted the model’s files.", "Die Dateien des Modells wurden gelöscht.";
    file = "Or use a GGUF file that you have", "Oder eine vorhandene GGUF-Datei verwenden";
    file_example = "The file’s full path", "Der vollständige Pfad der Datei";
    no_runtime = "A downloaded model or a file needs llama-server, which wasn’t found. Install llama.cpp with Homebrew, winget or your package manager.",
        "Ein heruntergeladenes Modell oder eine Datei braucht llama-server, das nicht gefunden wurde. Installieren Sie llama.cpp mit Homebrew, winget oder Ihrer Paketverwaltung.";
    runtime = "Path of llama-server", "Pfad von llama-server";
    runtime_hint = "Leave this empty to use the one that Sendoff finds. If a model doesn’t load, enter another build.",
        "Bleibt das Feld leer, sucht Sendoff selbst danach. Lädt ein Modell nicht, geben Sie eine andere Version an.";
    provider = "A provider with your API key", "Ein Anbieter mit Ihrem API-Schlüssel";
    provider_hint = "OpenAI, Anthropic, Gemini, Mistral, OpenRouter or any OpenAI-compatible endpoint.", "OpenAI, Anthropic, Gemini, Mistral, OpenRouter oder jeder OpenAI-kompatible Endpunkt.";
    connect = "Connect a provider", "Anbieter verbinden";
    provider_name = "Provider", "Anbieter";
    other_provider = "Other", "Anderer";
    url = "Base URL", "Basis-URL";
    key = "API key", "API-Schlüssel";
    key_hint = "Stored encrypted in your vault, and sent only to this URL.", "Wird verschlüsselt im Tresor gespeichert und nur an diese URL gesendet.";
    key_kept = "Your key is saved. Leave this empty to keep it.", "Ihr Schlüssel ist gespeichert. Lassen Sie das Feld leer, um ihn zu behalten.";
    key_of_workspace = "Create the key for a single workspace.", "Erstellen Sie den Schlüssel für einen einzelnen Workspace.";
    tested_on_save = "Saving sends one short test request.", "Beim Speichern wird eine kurze Testanfrage gesendet.";
    testing = "Testing the model…", "Das Modell wird getestet …";
    save_untested = "Save without testing", "Ohne Test speichern";
    model = "Model", "Modell";
    choose_model = "Choose a model", "Modell wählen";
    load_models = "List models", "Modelle abrufen";
    limit = "Monthly token limit", "Monatliches Token-Limit";
    limit_hint = "The assistant stops at this number until the next month. 0 means no limit.", "Bei dieser Zahl pausiert der Assistent bis zum nächsten Monat. 0 heißt: kein Limit.";
    limit_invalid = "Enter a whole number.", "Geben Sie eine ganze Zahl ein.";
    used: fn(u64) -> String = |tokens| format!("{} used this month", grouped(tokens)), |tokens| format!("{} in diesem Monat verbraucht", grouped(tokens));
    save = "Save", "Speichern";
    saved = "Saved.", "Gespeichert.";
    local_only = "Local models only", "Nur lokale Modelle";
    local_only_hint = "No text of this workspace goes to a model outside the computer. In an organisation, this applies to every member.",
        "Kein Text dieses Profils geht an ein Modell außerhalb des Computers. In einer Organisation gilt das für alle Mitglieder.";
    local_only_personas = "Local models only for these personas", "Nur lokale Modelle für diese Personas";
    sent = "Sent prompts", "Gesendete Anfragen";
    what_is_sent = "A prompt holds your text, the persona’s voice, the audience and up to five published or example posts.",
        "Eine Anfrage enthält Ihren Text, die Stimme der Persona, die Zielgruppe und bis zu fünf veröffentlichte oder Beispielbeiträge.";
    show_sent = "Show the last 50", "Die letzten 50 zeigen";
    nothing_sent = "Nothing has been sent to a model.", "Es wurde nichts an ein Modell gesendet.";
    this_computer = "this computer", "dieser Computer";
    clear = "Clear list", "Liste leeren";
    // suggestions
    assistant = "Assistant", "Assistent";
    task: fn(Task) -> &'static str = |task| task_name(task).0, |task| task_name(task).1;
    tasks = "Task", "Aufgabe";
    no_model = "The assistant needs an AI model. It can run on this computer, without a key.", "Der Assistent braucht ein KI-Modell. Es kann ohne Schlüssel auf diesem Computer laufen.";
    set_up = "Set up", "Einrichten";
    close = "Close the assistant", "Assistent schließen";
    brief = "What should the post say?", "Was soll der Beitrag sagen?";
    wish = "Anything else?", "Weitere Wünsche?";
    tone = "Tone", "Ton";
    tone_example = "Warmer, more formal, playful…", "Wärmer, förmlicher, verspielt …";
    usual_tone = "friendlier", "freundlicher";
    page = "From a web page", "Aus einer Webseite";
    from_source = "From an idea", "Aus einer Idee";
    nothing = "None", "Keine";
    language = "Into", "In";
    audience = "Audience", "Zielgruppe";
    image = "Image", "Bild";
    no_image = "Add an image first.", "Fügen Sie zuerst ein Bild hinzu.";
    no_accounts = "Choose the accounts first.", "Wählen Sie zuerst die Konten.";
    no_audience = "Choose an audience, or describe one below.", "Wählen Sie eine Zielgruppe, oder beschreiben Sie eine.";
    suggest = "Suggest", "Vorschlagen";
    stop = "Stop", "Anhalten";
    show_prompt = "What is sent", "Was gesendet wird";
    starting = "Starting the model…", "Das Modell startet …";
    writing = "Writing…", "Schreibt …";
    retrying = "That answer failed a check. Trying again…", "Die Antwort hat eine Prüfung nicht bestanden. Neuer Versuch …";
    passed = "Passed all checks", "Alle Prüfungen bestanden";
    failed = "Still failed a check after three tries:", "Auch nach drei Versuchen nicht bestanden:";
    refused = "Refused after three tries:", "Nach drei Versuchen abgelehnt:";
    details = "Details", "Details";
    suggestion = "Suggestion", "Vorschlag";
    edited_since = "You’ve edited the text since you asked. Accepting replaces what it says now.",
        "Sie haben den Text inzwischen geändert. Das Übernehmen ersetzt den jetzigen Text.";
    show_changes = "Show changes", "Änderungen zeigen";
    accept = "Accept", "Übernehmen";
    accept_all = "Accept all that passed", "Alle bestandenen übernehmen";
    use_anyway = "Use anyway", "Trotzdem übernehmen";
    does_not_fit = "This no longer fits the post, so nothing was changed.", "Das passt nicht mehr zum Beitrag. Es wurde nichts geändert.";
    accepted = "Suggestion accepted.", "Vorschlag übernommen.";
    assisted: fn(&str) -> String = |models| format!("Written with help from AI: {models}"), |models| format!("Mit Hilfe von KI geschrieben: {models}");
    voice = "Voice hints", "Hinweise zur Stimme";
    // the week
    persona = "Persona", "Persona";
    plan_hint = "A draft for each free queue slot in the next seven days, from unused ideas and rising trends.",
        "Ein Entwurf für jeden freien Platz der nächsten sieben Tage, aus ungenutzten Ideen und aktuellen Trends.";
    plan_summary: fn(usize, u32) -> String = |posts, slots| format!("Free slots with a topic: {posts} of {slots}."), |posts, slots| format!("Freie Plätze mit Thema: {posts} von {slots}.");
    no_persona = "Create a persona first.", "Legen Sie zuerst eine Persona an.";
    no_slots = "This persona has no free slot in the next seven days. Add a queue in the calendar.",
        "Diese Persona hat in den nächsten sieben Tagen keinen freien Platz. Legen Sie im Kalender eine Warteschlange an.";
    no_topics = "There are free slots, but no unused ideas or rising trends. Add an idea first.",
        "Es gibt freie Plätze, aber keine ungenutzten Ideen oder Trends. Legen Sie zuerst eine Idee an.";
    write_drafts = "Write drafts", "Entwürfe schreiben";
    schedule = "Schedule", "Einplanen";
    save_as_draft = "Save as draft", "Als Entwurf speichern";
    saved_as_draft = "Saved as a draft", "Als Entwurf gespeichert";
    again = "Try again", "Neu schreiben";
    idea = "Idea", "Idee";
    trend = "Trend", "Trend";
}

const fn task_name(task: Task) -> (&'static str, &'static str) {
    match task {
        Task::Draft => ("Draft", "Entwerfen"),
        Task::Alternatives => ("Three alternatives", "Drei Alternativen"),
        Task::Shorten => ("Shorten", "Kürzen"),
        Task::Variants => ("For each network", "Für jedes Netzwerk"),
        Task::Adapt => ("Adapt to audience", "An Zielgruppe anpassen"),
        Task::Tone => ("Change tone", "Ton ändern"),
        Task::Translate => ("Translate", "Übersetzen"),
        Task::Thread => ("Make a thread", "Thread erstellen"),
        Task::Hashtags => ("Hashtags", "Hashtags"),
        Task::AltText => ("Alt text", "Alternativtext"),
        Task::Review => ("Review voice", "Stimme prüfen"),
        Task::Summarise => ("Summarise", "Zusammenfassen"),
    }
}
