unauthenticated = Melden Sie sich zuerst an.
forbidden = Dazu fehlt Ihnen die Berechtigung.
not-found = Nicht gefunden.
method-not-allowed = Diese URL unterstützt diese Methode nicht.
conflict = Das ist im aktuellen Zustand nicht möglich.
precondition-failed = Das wurde geändert, seit Sie es gelesen haben.
malformed = Die Anfrage ist fehlerhaft.
too-large = Die Anfrage ist zu groß.
unsupported-media-type = Diese URL nimmt diesen Inhaltstyp nicht an.
too-many-requests = Zu viele Versuche. Warten Sie einen Moment und versuchen Sie es erneut.
busy = Der Server ist ausgelastet. Versuchen Sie es gleich noch einmal.
timeout = Die Anfrage hat zu lange gedauert.
internal = Auf dem Server ist ein Fehler aufgetreten.
invalid-request = Diese Anmeldeanfrage ist ungültig.
invalid-grant = Diese Anmeldung ist nicht mehr gültig.
sign-in-over = Diese Anmeldung ist abgelaufen. Beginnen Sie von vorn.
weak-password = Dieses Passwort ist zu leicht zu erraten.
no-password = Diese Person meldet sich ohne Passwort an.
factor-needed = Bestätigen Sie das mit Ihrem zweiten Faktor.
factor-required = Diese Organisation verlangt einen zweiten Faktor. Richten Sie ihn in Ihrem Konto ein und versuchen Sie es erneut.
session-too-old = Diese Organisation begrenzt, wie lange Sie angemeldet bleiben. Melden Sie sich erneut an.
sso-required = Diese Organisation schreibt Single Sign-on vor. Bestätigen Sie es in Einstellungen > Team unter „Single Sign-on“.
plan-limit = Der Tarif Ihrer Organisation erlaubt das nicht.
plan-limit-detail = Der Tarif Ihrer Organisation erlaubt das nicht. Ein Inhaber sieht die Grenzen im Bereich „Team“ unter „Tarif und Nutzung“.
storage-full = Ihre Organisation hat nicht genug Speicherplatz für diese Datei.
wrong-content = Der Inhalt stimmt nicht mit den Angaben überein.
provider-refused = Ihr Anmeldeanbieter hat Ihre Identität nicht bestätigt.
failed-title = Das hat nicht geklappt
wait-title = Einen Moment
not-found-title = Seite nicht gefunden
error-title = Etwas ist schiefgegangen
retry-in =
    { $seconds ->
        [one] Versuchen Sie es in { $seconds } Sekunde erneut.
       *[other] Versuchen Sie es in { $seconds } Sekunden erneut.
    }
wrong-password = Das Passwort ist falsch.
