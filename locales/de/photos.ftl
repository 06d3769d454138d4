menu = Fotos
title = Beiträge aus Fotos
group = Fotogruppe
drop-here = Ziehen Sie Fotos von Ihrem Handy hierher
how = Sendoff gruppiert sie nach Zeit und entfernt Standortdaten. Eine Zeile zu einer Gruppe ergibt einen Entwurf.
choose = Fotos auswählen
added =
    { $count ->
        [one] { $count } Foto hinzugefügt
       *[other] { $count } Fotos hinzugefügt
    }
known =
    { $count ->
        [one] { $count } Foto war schon da.
       *[other] { $count } Fotos waren schon da.
    }
videos =
    { $count ->
        [one] { $count } Video oder Live-Photo-Clip wurde übersprungen.
       *[other] { $count } Videos oder Live-Photo-Clips wurden übersprungen.
    }
failed =
    { $count ->
        [one] { $count } Datei wurde nicht hinzugefügt: { $names }
       *[other] { $count } Dateien wurden nicht hinzugefügt: { $names }
    }
waiting =
    { $count ->
        [one] Sagen Sie, was Ihre Fotos zeigen, und Sendoff macht daraus einen Beitrag.
       *[other] Sagen Sie, was Ihre Fotos zeigen, und Sendoff macht daraus { $count } Beiträge.
    }
describe = Fotos beschreiben
estimated = Ohne Aufnahmezeit
line = Was möchten Sie Ihren Followern dazu sagen?
draft = Entwurf erstellen
drafted = Entwurf zum Wochenplan hinzugefügt
suggest = Zeilen vorschlagen
suggest-hint = Zeigt Ihrem KI-Modell das erste Foto jeder Gruppe
suggesting = Ihre Fotos werden beschrieben …
photo = Optionen für Foto { $count }
blurred = Unscharf
similar = Ähnlich
unused = Aussortiert
set-aside = Aussortieren
aside-count = Aussortierte Fotos: { $count }
use-anyway = Trotzdem verwenden
bring-back = Zurückholen
put-first = An den Anfang
own-group = Für eigenen Beitrag verwenden
moved = Foto verschoben
discard = Diese Fotos verwerfen
discarded = Fotos verworfen
more = Ältere Fotos anzeigen
folder = Überwachter Ordner
folder-hint = Etwa in Dropbox, Google Drive oder Nextcloud. Die neuesten 200 Fotos und alle neuen werden in die Mediathek kopiert, wo Ihr Team sie sieht.
watch = Überwachen
stop-watching = Nicht mehr überwachen
syncing =
    { $count ->
        [one] { $count } Foto ist unvollständig oder nur in der Cloud. Es wird nach dem Herunterladen hinzugefügt.
       *[other] { $count } Fotos sind unvollständig oder nur in der Cloud. Sie werden nach dem Herunterladen hinzugefügt.
    }
folder-problem = Einige Fotos im überwachten Ordner konnten nicht hinzugefügt werden.
original = Unbearbeitet
aside-names = Aussortiert: { $names }
skipped-names = Übersprungen, weil Sendoff sie nicht als Fotos liest: { $names }
