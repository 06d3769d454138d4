title = Social-Media-Bericht
all-accounts = Alle Konten
compared-with = { $period }, verglichen mit { $previous }
sample = Beispieldaten: Diese Zahlen sind erfunden
empty = Für diesen Zeitraum gibt es keine Zahlen.
before = vorher { $value }
in-period = { $change } in diesem Zeitraum
summary = Zusammenfassung
written-by = Geschrieben vom KI-Modell { $model }. Jede Zahl darin steht in diesem Bericht.
over-time = Verlauf
by-day = Pro Tag
by-week = Pro Woche
dashed = gestrichelt: der Zeitraum davor
grey = grau: der Zeitraum davor
activity = { $figure } bei Beiträgen jeden Alters
total-for = Summe für { $period }, bei Beiträgen jeden Alters
went-out =
    { $count ->
        [one] In diesem Zeitraum ist { $count } Beitrag erschienen.
       *[other] In diesem Zeitraum sind { $count } Beiträge erschienen.
    }
went-out-with =
    { $count ->
        [one] In diesem Zeitraum ist { $count } Beitrag erschienen und hat { $result } erzielt.
       *[other] In diesem Zeitraum sind { $count } Beiträge erschienen und haben { $result } erzielt.
    }
view-count =
    { $count ->
        [one] { $count } Aufruf
       *[other] { $count } Aufrufe
    }
engagement-count =
    { $count ->
        [one] { $count } Interaktion
       *[other] { $count } Interaktionen
    }
best-post = Bester Beitrag
latest-post = Neuester Beitrag
best-posts = Beste Beiträge
latest-posts = Neueste Beiträge
no-text = (ohne Text)
breakdowns = Im Einzelnen
audience = Zielgruppe
share = Anteil
definitions = Definitionen
dash = Ein Strich bedeutet, dass die Zahl nicht vorliegt. Er bedeutet nicht null.
totals = Summen
figure = Kennzahl
days = Tage
accounts = Konten
post = Beitrag
published = Veröffentlicht
date = Datum
network = Netzwerk
account = Konto
persona = Unternehmen
format = Format
label = Label
text = Text
link = Link
source = Quelle
no-summary = Der Bericht hat keine Zusammenfassung. { $reason }
unchecked-summary = Der Text des Modells hat die Prüfung nicht bestanden.
no-brand-font = Die Schrift { $font } ist auf diesem Computer nicht installiert oder lässt sich nicht einbetten. Der Bericht verwendet die Standardschrift.
no-logo = Das Logo ist nicht auf diesem Computer oder lässt sich nicht lesen. Der Bericht hat deshalb keines.
no-font = Keine Schrift auf diesem Computer hat diese Zeichen. Sie erscheinen als Kästchen: { $characters }
too-many = Nur die neuesten { $limit } Beiträge sind aufgeführt. Wählen Sie für die übrigen einen kürzeren Zeitraum.

## Demographics

country = Land
location = Ort
age = Alter
gender = Geschlecht
industry = Branche
job-title = Position
seniority = Karrierestufe
company-size = Unternehmensgröße
company = Unternehmen

## Numbers and dates

percentage = { $number } %
day-and-month =
    { $month ->
        [1] { $day }. Jan.
        [2] { $day }. Feb.
        [3] { $day }. März
        [4] { $day }. Apr.
        [5] { $day }. Mai
        [6] { $day }. Juni
        [7] { $day }. Juli
        [8] { $day }. Aug.
        [9] { $day }. Sept.
        [10] { $day }. Okt.
        [11] { $day }. Nov.
       *[12] { $day }. Dez.
    }
with-year = { $date } { $year }
inbox = Posteingang
inbox-days = Posteingang nach Tagen
inbox-received = Nachrichten
inbox-sent = Gesendete Antworten
inbox-rate = Antwortquote
inbox-median = Antwortzeit
inbox-median-seconds = Antwortzeit, Median (Sekunden)
inbox-mean-seconds = Antwortzeit, Mittel (Sekunden)
inbox-slowest-seconds = Längste Antwortzeit (Sekunden)
inbox-minutes = { $minutes } min
inbox-hours = { $hours } h { $minutes } min
inbox-note = Die Antwortzeit ist der Median der Zeit von der ersten unbeantworteten Nachricht einer Unterhaltung bis zur nächsten Antwort, Nächte und Wochenenden eingeschlossen. Die Antwortquote ist der Anteil der Nachrichten, auf die eine Antwort folgte.
in-month = { $value } im { $month }
same-days-before = { $value } an denselben Tagen davor
on-days = Zuvor: { $value } ({ $days })
days-until = { $first }.–{ $last }
your-best-post = Ihr bester Beitrag
your-best-posts = Ihre besten Beiträge
best-and-latest-posts = Ihre besten und neuesten Beiträge
click-count =
    { $count ->
        [one] { $count } Klick
       *[other] { $count } Klicks
    }
rating =
    { $count ->
        [0] von 5 Sternen bei Google
        [one] Sterne bei Google · { $count } neue Rezension
       *[other] Sterne bei Google · { $count } neue Rezensionen
    }
quotation = „{ $text }“
from-inbox = Die { $figures } stammen aus Ihren Nachrichten.
from-person = Die { $figures } wurden manuell erfasst.
from-inbox-and-person = Die { $figures } stammen aus Ihren Nachrichten oder wurden manuell erfasst.
from-google = Google hat { $figures } in Ihrem Unternehmensprofil gezählt.
from-posts = Zu den Website-Klicks zählen auch die auf Links in Ihren Beiträgen.
credited = Einem Beitrag wird nur zugerechnet, wenn jemand auf ihn geantwortet, ihn genannt oder seinen Link angeklickt hat.
reach-incomplete = Aufrufe und Interaktionen können höher sein, weil nicht alle Zahlen vorlagen.
one-enquiry = Anfrage
one-booking = Buchung
one-call = Anruf
one-direction-request = Routenanfrage
one-website-click = Website-Klick
one-post = Beitrag
one-view = Aufruf
one-engagement = Interaktion
one-follower = Follower
what-went-out = Was erschienen ist
story = Story
post-count =
    { $count ->
        [one] { $count } Beitrag
       *[other] { $count } Beiträge
    }
with-stories =
    { $count ->
        [one] { $posts } und { $count } Story
       *[other] { $posts } und { $count } Storys
    }
on-networks = { $posts }, auf { $networks }
some-shown = { $posts }, davon { $count } abgebildet
none-went-out = In diesem Zeitraum sind keine Beiträge erschienen.
posts-unknown = Die Zahlen dieses Zeitraums gelten pro Tag und nennen keine Beiträge.
next-month = Im { $month }
coming-up = Demnächst
none-ready = Noch sind keine Beiträge eingeplant.
ready-count =
    { $count ->
        [one] Mindestens { $count } Beitrag
       *[other] Mindestens { $count } Beiträge
    }
note-title = Eine Notiz für Sie
short-weekday =
    { $day ->
        [1] Mo.
        [2] Di.
        [3] Mi.
        [4] Do.
        [5] Fr.
        [6] Sa.
       *[7] So.
    }
column-rate-by-views = Interaktionsrate nach Aufrufen
column-rate-by-followers = Interaktionsrate nach Followern
