title = Mediathek
count =
    { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    }
files = Dateien
inspector = Über die Datei
filter = Mediathek durchsuchen
folder = Ordner
no-folder = Kein Ordner
choose-folder = Ordner wählen
tag = Schlagwort
unused = Noch nicht verwendet
videos = Videos
sorted = Reihenfolge
sort-newest = Neueste zuerst
sort-oldest = Älteste zuerst
sort-name = Nach Namen
sort-largest = Größte zuerst
sort-most-used = Meistverwendete zuerst
empty = Hier liegen die Bilder und Videos, die Sie posten
empty-what = Fügen Sie Dateien hinzu, ziehen Sie sie hierher oder fügen Sie sie ein. Jede bekommt einmal ihren Alternativtext, lässt sich wiederfinden und zeigt, wo sie verwendet wurde.
nothing-found = Keine Datei passt dazu.
choose-one = Wählen Sie eine Datei, um zu sehen, was sie zeigt und wo sie verwendet wird.
uses =
    { $count ->
        [one] { $count } Beitrag
       *[other] { $count } Beiträge
    }
no-alt = ohne Alternativtext

## One file

alt = Alternativtext
alt-hint = Jede Verwendung beginnt damit und darf etwas anderes sagen.
name = Name
fault-name = Eine Datei braucht einen Namen; der letzte bleibt.
tags = Schlagwörter
tags-hint = Durch Kommas getrennt.
frames = { " " }· { $frames } Bilder
added-at = Hinzugefügt { $when }
share = Öffentlichen Link erzeugen
address = Öffentlicher Link
address-until = Wer ihn hat, kann diese Datei bis { $time } abrufen: ein Netzwerk oder Ihr Telefon.
has-place = In dieser Datei steht noch, was die Kamera geschrieben hat, auch der Ort der Aufnahme. Es wird mit veröffentlicht.
used-in = Verwendet in
used-nowhere = Noch in keinem Beitrag.
deleted-unused =
    { $count ->
        [one] „{ $name }“ gelöscht
       *[other] { $count } Dateien gelöscht
    }
deleted-used = „{ $name }“ gelöscht. Die Beiträge, die sie verwenden, behalten sie
deleted-some-used =
    { $used ->
        [one] { $count } Dateien gelöscht. Die Beiträge, die eine davon verwenden, behalten sie
       *[other] { $count } Dateien gelöscht. Die Beiträge, die { $used } davon verwenden, behalten sie
    }

## Several

chosen =
    { $count ->
        [one] { $count } Datei ausgewählt
       *[other] { $count } Dateien ausgewählt
    }
put-in = In „{ $folder }“ legen
take-out = Aus dem Ordner nehmen
moved-to-folder =
    { $count ->
        [one] { $count } Datei in „{ $folder }“ gelegt
       *[other] { $count } Dateien in „{ $folder }“ gelegt
    }
add-tag = Schlagwort geben
tagged =
    { $count ->
        [one] { $count } Datei mit „{ $tag }“ versehen
       *[other] { $count } Dateien mit „{ $tag }“ versehen
    }
delete-count =
    { $count ->
        [one] { $count } Datei löschen
       *[other] { $count } Dateien löschen
    }

## Files that come in

add = Dateien hinzufügen
add-count =
    { $count ->
        [0] Hinzufügen
        [one] { $count } Datei hinzufügen
       *[other] { $count } Dateien hinzufügen
    }
drop-here = Dateien hier loslassen
drop-or-choose = Ziehen Sie Bilder und Videos hierher, fügen Sie Bilder ein oder wählen Sie Dateien.
what-happens = Bilder bis 30 MB als JPEG, PNG, WebP, GIF, HEIC oder AVIF werden aufrecht gestellt und für die Netzwerke passend gemacht; Videos bis 1 GB als MP4, MOV, WebM oder Matroska bleiben, wie sie sind. Beide werden von Ort und Kamera befreit.
choose-files = Dateien wählen
more-files = Weitere Dateien
too-many =
    { $count ->
        [one] { $count } Datei wurde weggelassen: Höchstens { $count } 000 werden auf einmal hinzugefügt.
       *[other] { $count } Dateien wurden weggelassen: Höchstens 1 000 werden auf einmal hinzugefügt.
    }
files-to-add = Dateien, die hinzukommen
keep-all = Kameradaten in allen Dateien behalten
keep-hint = Kamera, Zeit und Ort bleiben in der Datei und werden mit veröffentlicht.
keep-short = Kameradaten behalten
keep-of = Kameradaten in { $name } behalten
keeps = Kameradaten und Ort bleiben darin
leave-out = { $name } weglassen
adding = { $done } von { $all }
reading = Wird gelesen, { $percent } %
storing = Wird geprüft und gespeichert…
was-added = Hinzugefügt
first-only = Hinzugefügt; von dieser Art Animation bleibt nur das erste Bild
known = Liegt schon als „{ $name }“ in der Mediathek
left-out = Weggelassen
added =
    { $count ->
        [one] { $count } Datei zur Mediathek hinzugefügt
       *[other] { $count } Dateien zur Mediathek hinzugefügt
    }
sum-added = { $count } hinzugefügt
sum-known = { $count } schon vorhanden
sum-not = { $count } nicht hinzugefügt

## In Compose

from-library-hint = Dateien aus der Mediathek wählen
pick = Dateien aus der Mediathek
pick-hint = Jede bringt ihren Alternativtext mit.
pick-empty = Die Mediathek ist leer. Auch Bilder, die Sie Beiträgen hinzufügen, kommen hinein.
insert =
    { $count ->
        [0] Einfügen
        [one] { $count } Datei einfügen
       *[other] { $count } Dateien einfügen
    }
removed-from-folder =
    { $count ->
        [one] { $count } Datei aus dem Ordner genommen
       *[other] { $count } Dateien aus dem Ordner genommen
    }

## Facts about a file

size-bytes = { $size } B
size-kilobytes = { $size } KB
size-megabytes = { $size } MB
frame-rate = { $rate } Bilder je Sekunde
unknown-video-codec = unbekannte Videokodierung
audio-codec = Ton in { $codec }
unknown-audio-codec = Ton in unbekannter Kodierung
no-audio = ohne Ton
