login-failed = Der Start bei der Anmeldung ließ sich nicht ändern
kept-title = Sendoff läuft weiter
kept = Ihre Beiträge werden pünktlich veröffentlicht. Zum Beenden wählen Sie „Sendoff beenden“ unter Einstellungen > Über Sendoff.
update-title = Sendoff { $version } ist verfügbar
update = Sie können es unter Einstellungen > Über Sendoff installieren.
locked-title = Ihr Arbeitsbereich ist gesperrt
locked = Geplante Beiträge gehen von diesem Computer erst hinaus, wenn Sie Sendoff öffnen und ihn entsperren.
