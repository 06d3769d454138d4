title = Look
pick = Wählen Sie einen Look
hint = Ihre Karten wechseln sich ab, bleiben aber in diesem Stil.
suggested = Empfohlen
poster = Plakat
editorial = Magazin
soft = Sanft
classic = Klassisch
clean = Klar
sample-headline = Das ist diese Woche neu bei uns
small-photo = Dieses Foto ist zu klein für die ganze Breite einer Karte. Mit einem größeren sind mehr Layouts möglich.
logo-illegible = Ihr Logo ist zu fein oder zu klein, um auf einer Karte lesbar zu sein. Die Karten zeigen daher Ihren Namen. Versuchen Sie es mit einer kräftigeren oder größeren Version.
logo-elsewhere = Der gewählte Look zeigt Ihr Logo auf anderen Karten, nur nicht in diesem Beispiel.
another-design = Anderes Design
design-changed = Design geändert.
change-photo = Foto ändern
photo-changed = Foto geändert.
photo-removed = Foto entfernt.
choose-photo = Foto wählen
no-photos = In der Mediathek sind noch keine Fotos. Wählen Sie eine Datei, um eines hinzuzufügen.
move-photo = Verschieben Sie das Foto mit der Maus oder den Pfeiltasten.
zoom = Zoom
reset = Zurücksetzen
redraw-question =
    { $count ->
        [one] { $count } Karte neu zeichnen?
       *[other] { $count } Karten neu zeichnen?
    }
redraw-why = In unveröffentlichten Beiträgen sind Look, Farbe, Logo, Schrift oder Name noch auf dem alten Stand.
redraw-will-need-sign-off =
    { $count ->
        [one] { $count } Beitrag erscheint erst, wenn er erneut bestätigt oder freigegeben ist.
       *[other] { $count } Beiträge erscheinen erst, wenn sie erneut bestätigt oder freigegeben sind.
    }
redraw-will-skip =
    { $count ->
        [one] { $count } Beitrag wird übersprungen, weil ein Kunde ihn abgelehnt oder die Veröffentlichung begonnen hat.
       *[other] { $count } Beiträge werden übersprungen, weil ein Kunde sie abgelehnt oder die Veröffentlichung begonnen hat.
    }
redraw = Neu zeichnen
not-now = Jetzt nicht
redrawing = Die Karten werden neu gezeichnet …
redrawn =
    { $count ->
        [one] { $count } Karte neu gezeichnet.
       *[other] { $count } Karten neu gezeichnet.
    }
redraw-skipped =
    { $count ->
        [one] { $count } Beitrag wurde übersprungen.
       *[other] { $count } Beiträge wurden übersprungen.
    }
name-differs = Heißt Ihr Unternehmen „{ $suggested }“? Auf Ihren Karten steht „{ $current }“.
name-replaced = Ihr Unternehmen heißt jetzt „{ $name }“. Sendoff hatte „{ $guess }“ vermutet.
restore-name = Rückgängig
keep-new-name = Diesen Namen behalten
use-name = Diesen Namen verwenden
keep-name = Bisherigen Namen behalten
renamed = In „{ $name }“ umbenannt.
