workspace-name = Arbeitsbereich im Dauerbetrieb
publisher-name = Dauerrechner
moved = Ihr Arbeitsbereich ist jetzt auf dem Rechner
moved-what = Öffnen Sie ihn über das Menü oben in der Seitenleiste.
sent-before-restore = Der Beitrag wurde vielleicht vor der Wiederherstellung des Teamservers veröffentlicht. Prüfen Sie das Konto, bevor Sie es erneut versuchen.
