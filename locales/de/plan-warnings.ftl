confirm = Das stimmt
confirmed = Als richtig bestätigt: „{ $words }“
take-back = Zurücknehmen
use-value = { $value } übernehmen
fixed = Im Beitrag steht jetzt { $value }.
past-event = Er kündigt etwas an, das dann schon vorbei ist: { $date }.
sold-out = Laut Ihren Fakten ist „{ $name }“ ausverkauft.
quotation-not-found = Dieses Zitat steht nicht in Ihren Quellen: „{ $words }“
no-source = Er zitiert keine Ihrer Quellen.
meaning = Die letzte Durchsicht bezweifelt „{ $words }“ { $reason }
meaning-unchecked = Sendoff hat Preise, Daten und Namen mit Ihren Quellen verglichen. Den Sinn und ob ein Foto passt, kann es nicht beurteilen.
language-unchecked = In dieser Sprache kann Sendoff Behauptungen, ein fehlendes „nicht“ und Ruhetage nicht prüfen.
week-unread = Für diese Entwürfe gab es keine letzte Durchsicht. Sinn und Fotos sind ungeprüft.
take-last-look = Jetzt durchsehen
ask-chat = Letzte Durchsicht durch einen Chat
copy-hint = Fügen Sie diese Anfrage in einen neuen Chat ein. Er nennt, was Ihnen peinlich wäre, jeweils mit Korrektur.
copy = Anfrage kopieren
no-answer = Das ist keine Antwort zu diesen Entwürfen. Kopieren Sie die Anfrage erneut, und fügen Sie die ganze Antwort des Chats ein.
read = Geprüfte Entwürfe: { $read }. Korrigiert: { $fixed }. Von Ihnen zu entscheiden: { $doubtful }.
picture = Die letzte Durchsicht bezweifelt Bild { $number }. { $reason }
picture-is-fine = Bild behalten
picture-kept = Sie haben das Bild behalten.
use-other-photo = Vorgeschlagenes Foto verwenden
use-no-photo = Foto entfernen
use-whole-photo = Ganzes Foto zeigen
use-words = Diese Worte übernehmen
delete-sentence = Satz löschen
fix-applied = Korrigiert.
sheet = Die fertigen Bilder, nummeriert
paste-sheet = Fügen Sie dort auch die fertigen Bilder ein
no-last-look = Es gab keine letzte Durchsicht. Sinn und Fotos sind ungeprüft.
last-look-words = Eine letzte Durchsicht hat den Sinn geprüft, die Bilder aber nicht gesehen.
last-look-all = Eine letzte Durchsicht hat Sinn und Bilder geprüft.
on-card = Auf der Karte:
card-differs = Im Text steht { $words }, auf der Karte { $other }. Wenn Sie { $words } bestätigen, wird die Karte angepasst.
version-differs = Im Text steht { $words }, in der Fassung für ein Netzwerk { $other }. Wenn Sie { $words } bestätigen, wird sie angepasst.
not-confirmed =
    { $count ->
        [one] { $count } Beitrag widerspricht Ihren Fakten und wurde nicht bestätigt. Klären Sie zuerst seine Warnung.
       *[other] { $count } Beiträge widersprechen Ihren Fakten und wurden nicht bestätigt. Klären Sie zuerst die Warnungen.
    }
