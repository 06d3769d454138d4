//! Texts about deliveries and what may keep them from going out. Several screens show them.

pub struct Texts {
    pub late: &'static str,
    pub late_note: &'static str,
    pub late_why: &'static str,
    pub send_now: &'static str,
    pub sending_now: &'static str,
    pub server_says: fn(words: &str) -> String,
    pub account_refused: fn(host: &str, words: &str) -> String,
    pub browser_sign_in_ends: &'static str,
    pub sign_in_ends_first: fn(handle: &str, when: &str) -> String,
    pub email_unverified: fn(handle: &str) -> String,
}

pub const EN: Texts = Texts {
    late: "Running late",
    late_note: "late posts go out five minutes apart on each account",
    late_why: "This post is late and hasn't gone out yet. Late posts go out five minutes apart on each account.",
    send_now: "Send now",
    sending_now: "Sending now",
    server_says: |words| format!("Reason: {words}"),
    account_refused: |host, words| {
        format!(
            "{host} refuses this account: “{words}”. Nothing is published until that's resolved. Open the account in your browser \
             to see why. Sendoff keeps checking."
        )
    },
    browser_sign_in_ends: "Bluesky ends this kind of login after 14 days, and you'll have to reconnect then. To schedule further \
                           ahead, use an app password.",
    sign_in_ends_first: |handle, when| {
        format!(
            "The login for {handle} ends on {when}, before this post is due. Reconnect in time, or it won't go out."
        )
    },
    email_unverified: |handle| {
        format!("Bluesky won't take a video from {handle} until its email address is verified in the Bluesky app.")
    },
};

pub const DE: Texts = Texts {
    late: "Verspätet",
    late_note: "verspätete Beiträge werden je Konto im Abstand von fünf Minuten gesendet",
    late_why: "Dieser Beitrag ist verspätet und noch nicht gesendet. Verspätete Beiträge werden je Konto im Abstand von fünf \
               Minuten gesendet.",
    send_now: "Jetzt senden",
    sending_now: "Wird jetzt gesendet",
    server_says: |words| format!("Begründung: {words}"),
    account_refused: |host, words| {
        format!(
            "{host} lehnt dieses Konto ab: „{words}“. Bis das geklärt ist, wird nichts veröffentlicht. Öffnen Sie das Konto im \
             Browser, um den Grund zu sehen. Sendoff prüft es weiter."
        )
    },
    browser_sign_in_ends: "Bluesky beendet diese Art der Anmeldung nach 14 Tagen; dann müssen Sie das Konto neu verbinden. Wenn Sie \
                           weiter voraus planen, verwenden Sie ein App-Passwort.",
    sign_in_ends_first: |handle, when| {
        format!(
            "Die Anmeldung von {handle} endet am {when}, bevor dieser Beitrag fällig ist. Verbinden Sie das Konto rechtzeitig neu, \
             sonst wird er nicht gesendet."
        )
    },
    email_unverified: |handle| {
        format!("Bluesky nimmt von {handle} erst Videos an, wenn die E-Mail-Adresse in der Bluesky-App bestätigt ist.")
    },
};
