use domain::Mutation;
use domain::account::Account;
use domain::job::{Decision, Job, JobState, Lookup, Outcome, Reason};
use domain::mutation::PostsChange;
use networks::link::LinkError;

use super::{Sentences, ended, has_advice, part_of, quoting};

pub(super) static SENTENCES: Sentences = Sentences {
    step,
    trouble,
    found_later: "Netzwerk erneut geprüft: Der Beitrag ist da.",
    identified: "Der Beitrag wurde im Netzwerk zugeordnet.",
    not_checked: "Sendoff konnte noch nicht prüfen, was schon angekommen ist",
    not_sent_again: |network| {
        format!(
            "Nichts wurde gesendet: Es ist unklar, ob der Beitrag bei {network} angekommen ist. Versuchen Sie es später erneut. \
             Wenn Sie ihn dort sehen oder selbst posten, markieren Sie ihn mit seinem Link als veröffentlicht."
        )
    },
    not_identified: "Sendoff kann den Beitrag im Netzwerk nicht zuordnen. Ergänzen Sie seinen Link, falls er fehlt, oder löschen Sie ihn dort.",
    cannot_delete: "Sendoff kann in diesem Netzwerk keine Beiträge löschen. Löschen Sie den Beitrag dort.",
    wrong_link,
    may_be_live: |job, account| {
        format!(
            "{} ist unbestätigt und auf {} vielleicht online. Wenn Sie ihn dort sehen, markieren Sie ihn mit seinem Link als \
             veröffentlicht und nehmen Sie ihn dann offline.",
            subject(job),
            account.network.name()
        )
    },
    plain_mention: |handle| {
        format!("@{handle} wurde nicht gefunden und wird als einfacher Text gesendet; niemand wird benachrichtigt.")
    },
    late: "Beiträge verspäten sich",
    account_refused: |network| format!("{network} lehnt Ihr Konto ab"),
    live: "Ihr Beitrag ist veröffentlicht",
    live_as: |network, handle| format!("Auf {network} als {handle}. Klicken, um ihn zu öffnen."),
    unsure: "Ist dieser Beitrag erschienen?",
    missed: "Ein Beitrag wurde nicht gesendet",
    missed_many: "Beiträge wurden nicht gesendet",
    missed_count: |count| {
        format!(
            "{count} Beiträge wurden nicht rechtzeitig gesendet. Nichts ist verloren: Entscheiden Sie, was daraus wird."
        )
    },
    your_turn: "Zeit zu posten",
    failed: "Ein Beitrag wurde abgelehnt",
    paused: "Veröffentlichung pausiert",
    clock_jumped: |minutes| {
        format!(
            "Die Uhr dieses Computers geht womöglich {minutes} Minuten falsch. Prüfen Sie die Zeit und setzen Sie dann die \
             Veröffentlichung fort."
        )
    },
    restored: "Dieses Profil wurde aus einer Sicherung wiederhergestellt, in der fehlt, was seitdem veröffentlicht wurde. Prüfen Sie \
               Ihre Konten und setzen Sie dann die Veröffentlichung fort.",
    vault_locked: "Entsperren Sie den Tresor",
    vault_awaited: |at| {
        format!("Um {at} Uhr ist ein Beitrag fällig. Veröffentlicht wird erst, wenn Sie den Tresor entsperren.")
    },
    reconnect: |network| format!("Verbinden Sie Ihr {network}-Konto neu"),
    signed_out: |handle| format!("{handle} ist abgemeldet. Geplante Beiträge bleiben erhalten und warten."),
    refused: "Eine Änderung wurde von Ihrem Team nicht übernommen",
    refused_count: |count| match count {
        1 => "Was Sie geschrieben haben, ist erhalten. Sehen Sie es an und entscheiden Sie.".to_owned(),
        count => format!(
            "{count} Änderungen. Was Sie geschrieben haben, ist erhalten. Sehen Sie sie an und entscheiden Sie."
        ),
    },
    asked: "Wartet auf Ihre Zustimmung",
    asked_count: |count| format!("{count} Beiträge warten auf Ihr Wort."),
    soon: "Ihre Zustimmung wird binnen einer Stunde gebraucht",
    soon_count: |count| format!("{count} Beiträge brauchen binnen einer Stunde Ihr Wort."),
    overdue: "Ihre Zustimmung ist überfällig",
    overdue_count: |count| format!("{count} Beiträge warten länger auf Ihr Wort, als sie sollten."),
    approved: "Genehmigt",
    approved_count: |count| format!("{count} Ihrer Beiträge sind genehmigt."),
    approve: "Zustimmen",
    not_approved: "Ihre Zustimmung zählte nicht: Sehen Sie es noch einmal an",
    changes_requested: "Änderung erbeten",
    rejected: "Abgelehnt",
    sent_back_count: |count| format!("{count} Ihrer Beiträge kamen zurück. Sehen Sie an, was gesagt wurde."),
    held: "Bei der Genehmigung zurückgestellt",
    held_count: |count| format!("{count} Ihrer Beiträge werden nicht gesendet, solange sie zurückgestellt sind."),
    commented: "Ein Gast hat kommentiert",
    commented_count: |count| format!("Gäste haben {count} Ihrer Beiträge kommentiert."),
    unapproved: "Binnen einer Stunde fällig und noch nicht genehmigt",
    unapproved_count: |count| format!("{count} Ihrer Beiträge werden nicht gesendet, bevor jemand sie genehmigt."),
    stuck: "Niemand ist mehr da, der das genehmigen könnte",
    stuck_count: |count| {
        format!(
            "{count} Beiträge warten auf Personen, die sie nicht genehmigen können. Sehen Sie die Genehmigungsketten an."
        )
    },
    not_opened: |organisation| format!("{organisation} konnte nicht geöffnet werden"),
    not_opened_what: "Sie sind in Ihrem persönlichen Bereich. Wechseln Sie zur Organisation, um den Grund zu sehen.",
    history_changed: |organisation| format!("Der Verlauf von {organisation} hat sich auf dem Server geändert"),
    history_changed_what: "Fragen Sie beim Betreiber des Servers nach, ob eine Sicherung eingespielt wurde.",
    removed: |organisation| format!("Sie sind kein Mitglied von {organisation} mehr"),
    removed_unsent: |count| {
        match count {
        0 => "Die Organisation wurde von diesem Computer entfernt.".to_owned(),
        1 => "Die Organisation wurde von diesem Computer entfernt. Eine noch nicht gesendete Änderung liegt bei ihren Administratoren."
            .to_owned(),
        count => format!(
            "Die Organisation wurde von diesem Computer entfernt. {count} noch nicht gesendete Änderungen liegen bei ihren \
             Administratoren."
        ),
    }
    },
};

fn step(mutation: &Mutation, job: &Job) -> String {
    let part = part_of(job).map(|(part, all)| format!(" (Teil {part} von {all})")).unwrap_or_default();
    match mutation {
        Mutation::SchedulePost { .. } => "Geplant und freigegeben.".to_owned(),
        Mutation::SignOff { .. } => "Änderungen freigegeben.".to_owned(),
        Mutation::Unschedule { .. } | Mutation::DeletePost { .. } => "Planung aufgehoben.".to_owned(),
        Mutation::RestorePost { .. } => "Wieder geplant.".to_owned(),
        Mutation::ChangePosts { .. } if job.state == JobState::Held => "Angehalten.".to_owned(),
        Mutation::ChangePosts { .. } if job.state == JobState::Missed => {
            "Nach seiner Zeit fortgesetzt, deshalb wurde nichts gesendet.".to_owned()
        }
        Mutation::ChangePosts { change: PostsChange::Resume, .. } => {
            "Fortgesetzt: Er erscheint wie geplant.".to_owned()
        }
        Mutation::ChangePosts { .. } if job.state == JobState::Cancelled => "Planung aufgehoben.".to_owned(),
        Mutation::ChangePosts { change: PostsChange::Persona { .. } | PostsChange::Speak { .. }, .. } => {
            "Eine andere Persona spricht. Er wartet auf eine neue Freigabe.".to_owned()
        }
        Mutation::ChangePosts { change: PostsChange::Label { .. }, .. } => "Etiketten geändert.".to_owned(),
        Mutation::ChangePosts { .. } => "Auf eine andere Zeit verschoben und freigegeben.".to_owned(),
        Mutation::RestorePosts { .. } | Mutation::PutBackPosts { .. } => "Zurück auf den alten Stand.".to_owned(),
        Mutation::Claim { .. } => "Sendoff hat die Zustellung begonnen.".to_owned(),
        Mutation::Prepare { .. } => format!("Bilder hochgeladen und Anfrage vorbereitet{part}."),
        Mutation::BeginSend { .. } => format!("Freigabe, Konto und Zeit geprüft; wird gesendet{part}."),
        Mutation::Report { outcome, .. } => report(outcome),
        Mutation::LoseAnswer { reason, .. } => why(reason),
        Mutation::LookedUp { found, .. } => looked_up(found, job.state),
        Mutation::Release { reason: Reason::Interrupted, .. } => {
            "Sendoff wurde beendet, bevor der Beitrag gesendet war. Jetzt geht es weiter.".to_owned()
        }
        Mutation::Release { reason, .. } => format!("{} Sendoff versucht es erneut.", why(reason)),
        Mutation::HandOver { .. } => "Es war so weit, und Sie wurden gebeten, ihn zu posten.".to_owned(),
        Mutation::Miss { reason, .. } => format!("Die Zeit ist vorbei. {}", why(reason)),
        Mutation::Stop { reason, .. } => why(reason),
        Mutation::Decide { decision, .. } => match decision {
            Decision::ItIsThere { .. } => "Sie haben bestätigt, dass er erschienen ist.".to_owned(),
            Decision::PublishNow => "Sie haben entschieden, ihn jetzt zu veröffentlichen.".to_owned(),
            Decision::TakenDown => "Aus dem Netzwerk entfernt.".to_owned(),
            Decision::Skip => "Sie haben entschieden, ihn zu überspringen.".to_owned(),
        },
        other => ended(&other.name().replace('_', " ")),
    }
}

fn report(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Published { .. } => "Das Netzwerk hat den Beitrag angenommen und seine Adresse genannt.".to_owned(),
        Outcome::NeverSent { .. } => "Keine Verbindung, es wurde nichts gesendet.".to_owned(),
        Outcome::Refused { status, detail } => domain::job::Refusal::of(*status, detail)
            .german("Das Netzwerk")
            .unwrap_or_else(|| format!("Das Netzwerk hat den Beitrag abgelehnt (Status {status}).")),
        Outcome::SignInRefused => {
            "Das Netzwerk hat die Anmeldung nicht akzeptiert. Es wurde nichts veröffentlicht.".to_owned()
        }
        Outcome::RateLimited { .. } => {
            "Das Netzwerk begrenzt gerade die Anfragen. Es wurde nichts veröffentlicht.".to_owned()
        }
        Outcome::Ambiguous { .. } => {
            "Die Antwort ging verloren, nachdem der Beitrag gesendet war. Das Netzwerk wird geprüft.".to_owned()
        }
    }
}

fn looked_up(found: &Lookup, state: JobState) -> String {
    match (found, state) {
        (Lookup::Found { .. }, _) => "Netzwerk geprüft: Der Beitrag ist da.",
        (Lookup::MaybeDeleted, _) => {
            "Netzwerk geprüft: Der Beitrag ist nicht da, wurde aber vielleicht gelöscht. Sendoff sendet ihn nur auf Ihren Wunsch erneut."
        }
        (Lookup::Absent, JobState::Prepared) => {
            "Netzwerk geprüft: Der Beitrag ist nicht da. Dieselbe Anfrage wird unter ihrem Schlüssel erneut gesendet; ein zweiter \
             Beitrag kann dabei nicht entstehen."
        }
        (Lookup::Absent, JobState::Unsure) => {
            "Mehrmals geprüft: Der Beitrag ist nicht zu finden. Sie müssen entscheiden."
        }
        (Lookup::Absent, _) => "Netzwerk geprüft: Der Beitrag ist noch nicht da. Sendoff prüft es erneut.",
        (Lookup::Unknown { .. } | Lookup::Unknowable { .. }, JobState::Unsure) => {
            "Das Netzwerk konnte nicht geprüft werden. Sie müssen entscheiden."
        }
        (Lookup::Unknown { .. } | Lookup::Unknowable { .. }, _) => "Das Netzwerk konnte nicht geprüft werden. Sendoff prüft es erneut.",
    }
    .to_owned()
}

fn why(reason: &Reason) -> String {
    match reason {
        Reason::RefusedByNetwork { status, detail }
            if let Some(sentence) = domain::job::Refusal::of(*status, detail).german("Das Netzwerk") =>
        {
            sentence
        }
        Reason::RefusedByNetwork { status, detail } => {
            quoting(format!("Das Netzwerk hat den Beitrag abgelehnt (Status {status})"), detail)
        }
        Reason::ReconnectNeeded => {
            "Das Netzwerk akzeptiert die Anmeldung nicht mehr. Verbinden Sie das Konto neu.".into()
        }
        Reason::NeverSent { detail } => format!("Es wurde nichts gesendet: {}", ended(detail)),
        Reason::RateLimited { .. } => "Das Netzwerk begrenzt gerade die Anfragen.".into(),
        Reason::AnswerLost { .. } => "Das Netzwerk hat nach dem Senden nicht mehr geantwortet.".into(),
        Reason::Interrupted => "Sendoff wurde beendet, während der Beitrag gesendet wurde.".into(),
        Reason::NotFoundAfterwards => "Das Netzwerk zeigt den Beitrag nicht an.".into(),
        Reason::ChangedAfterSignOff => "Text, Zeit oder Konten wurden nach der Freigabe geändert.".into(),
        Reason::NotApproved => "Nicht alle, die zustimmen müssen, hatten zugestimmt.".into(),
        Reason::AccountUnavailable => "Das Konto ist getrennt.".into(),
        Reason::NobodyPublishing => "Sendoff war beendet oder pausiert, oder der Computer war im Ruhezustand.".into(),
        Reason::BreaksRules { detail } => {
            format!("Der Beitrag verstößt gegen eine Regel des Netzwerks: {}", ended(detail))
        }
        Reason::MediaMissing => "Ein Bild des Beitrags fehlt auf diesem Computer.".into(),
        Reason::OnHold => "Er war angehalten, als seine Zeit kam.".into(),
        Reason::ByPerson => "Das haben Sie so entschieden.".into(),
    }
}

fn trouble(job: &Job, account: &Account) -> String {
    let network = account.network.name();
    let reason = job.reason.as_ref().map(why).unwrap_or_default();
    match job.state {
        JobState::Unsure => {
            let reason = match (&job.cannot_confirm, &job.reason) {
                (Some(why), _) => quoting(format!("{network} kann ihn nicht bestätigen"), why),
                _ if job.unconfirmed().is_none() => reason,
                (_, Some(Reason::NotFoundAfterwards)) => format!("{network} zeigt ihn noch nicht. Sendoff prüft eine Woche lang weiter."),
                _ => format!("{reason} Sendoff prüft eine Woche lang weiter."),
            };
            format!("{} ist unbestätigt. {reason} Erneutes Senden könnte ihn doppelt veröffentlichen: Sehen Sie im Profil nach und \
                 entscheiden Sie dann.", subject(job))
        }
        JobState::Handed => format!(
            "Posten Sie ihn jetzt auf {network} als {} und bestätigen Sie danach, dass er erschienen ist.",
            account.full_handle()
        ),
        JobState::Missed | JobState::Refused if job.unconfirmed().is_some() => {
            format!("{reason} {} wurde nicht erneut gesendet, der frühere Versuch ist aber vielleicht auf {network} online.", subject(job))
        }
        JobState::Missed => format!(
            "{reason} Auf {network} wurde nichts veröffentlicht. Veröffentlichen Sie den Beitrag jetzt oder überspringen Sie ihn."
        ),
        JobState::Refused if job.needs_link() && !job.has_ticket() => {
            format!("{} kann nicht erscheinen, weil Sendoff den Beitrag davor auf {network} nicht findet. Fügen Sie dessen Link hinzu.", subject(job))
        }
        JobState::Refused => {
            let (state, what) = match job.next_part().unwrap_or(0) {
                0 => (format!("Auf {network} wurde nichts veröffentlicht."), "Beitrag"),
                1 => (format!("Der erste Teil ist auf {network} erschienen, der Rest nicht."), "Rest"),
                out => (format!("Die ersten {out} Teile sind auf {network} erschienen, der Rest nicht."), "Rest"),
            };
            if has_advice(job) { format!("{state} {reason}") } else { format!("{reason} {state} Ändern Sie den {what} oder versuchen Sie es erneut.") }
        }
        JobState::Scheduled | JobState::Claimed | JobState::Prepared if !job.begun() => format!(
            "Dieser Beitrag ist verspätet und noch nicht gesendet. Sendoff sendet verspätete Beiträge an {network} im Abstand von \
             fünf Minuten; Sie können ihn auch sofort senden. {reason}"
        )
        .trim_end()
        .to_owned(),
        _ => reason,
    }
}

fn subject(job: &Job) -> String {
    part_of(job).map_or_else(|| "Dieser Beitrag".to_owned(), |(part, all)| format!("Teil {part} von {all}"))
}

fn wrong_link(error: &LinkError, job: &Job, account: &Account) -> Option<String> {
    let (network, handle) = (account.network.name(), account.full_handle());
    let problem = match error {
        LinkError::NotAPost => format!("Das ist kein Link zu einem Beitrag auf {network}."),
        LinkError::OtherAccount => format!("Dieser Link führt zum Beitrag eines anderen Kontos, nicht zu {handle}."),
        LinkError::OtherPost => format!("Dieser Link führt zu einem anderen Beitrag von {handle}."),
        LinkError::NotFound => format!("{network} zeigt diesen Beitrag nicht im Konto {handle}."),
        LinkError::Opaque | LinkError::Call(_) => return None,
    };
    Some(match part_of(job).filter(|_| !job.needs_link()) {
        Some((part, _)) => format!("{problem} Öffnen Sie Teil {part} und kopieren Sie seinen Link."),
        None => format!("{problem} Öffnen Sie den Beitrag und kopieren Sie seinen Link."),
    })
}
