back = Zurück
confirm = Bestätigen
proceed = Weiter
open-sendoff =
    { $branded ->
        [true] App öffnen
       *[false] Sendoff öffnen
    }
close = Sie können diese Seite schließen.
close-and-return = Sie können diese Seite schließen und zur App zurückkehren.
code-label = Code aus der E-Mail
code-sent = Wir haben Ihnen einen Code per E-Mail geschickt. Geben Sie ihn unten ein.
wrong-code = Dieser Code ist falsch oder abgelaufen. Ein Code gilt 30 Minuten und für fünf Versuche. Gehen Sie zurück, um einen neuen anzufordern.
join-title = Organisation beitreten
join-invited = Sie sind zu einer Organisation auf { $server } eingeladen.
join-copy-code =
    { $branded ->
        [true] Die App hat sich nicht geöffnet? Fragen Sie Ihr Team nach der Installation, oder kopieren Sie diesen Code und wählen Sie in der App „Organisation beitreten“:
       *[false] Sendoff hat sich nicht geöffnet? Installieren Sie es zuerst, oder kopieren Sie diesen Code und wählen Sie in Sendoff „Organisation beitreten“:
    }
join-copy-link = Kopieren Sie den Link aus der E-Mail und wählen Sie dann in der App „Organisation beitreten“.
connect-title = Konto verbinden
connect-copy-url = Sendoff hat sich nicht geöffnet? Kopieren Sie die URL dieser Seite aus der Adressleiste und fügen Sie sie in Sendoff ein.
connect-start = Diese Seite schließt das Verbinden eines Social-Media-Kontos ab. Beginnen Sie in Sendoff unter „Konten“.
paid-title = Vielen Dank
paid = Ihr neuer Tarif erscheint in Sendoff, sobald Stripe die Zahlung bestätigt.
billing-title = Zurück zu Sendoff
billing = Änderungen an Ihrem Abonnement erscheinen gleich in Sendoff.
source = Quellcode
licence = Dieser Dienst nutzt Sendoff { $version }, freie Software unter der GNU Affero General Public License, Version 3 oder neuer. Es besteht keine Gewährleistung.
get-source = Zum Quellcode
ask-for-source = Eine Kopie des Quellcodes erhalten Sie beim Betreiber dieses Servers.
