empty = Noch keine Trendquellen
empty-text = Fügen Sie einen Feed, einen Mastodon-Server, einen Hashtag, Bluesky, Hacker News oder einen Wikipedia-Artikel hinzu. Sendoff lernt, was dort üblich ist, und meldet steigende Themen. Ohne Quelle wird nichts abgefragt.
read-only = Ihre Rolle kann Quellen nicht ändern.
sample = Beispieldaten: Die Zahlen sind erfunden, und keine Quelle wird abgefragt.
rising = Steigt gerade
others = Weitere Themen
nothing-rising = Gerade liegt nichts weit über dem Üblichen.
not-checked = Noch wurde keine Quelle gelesen.
no-fit = Passt zu keinem Thema Ihrer Zielgruppen.
audience = Zielgruppe
drafted = Entwurf angelegt.
sources = Quellen
paused = Pausiert
never-read = noch nicht gelesen
muted = Stummgeschaltete Themen
unmute = Wieder anzeigen
mute-word = Wort eingeben, dann Enter
retention = Verlauf behalten für
retention-hint = Er wird nur auf diesem Computer gespeichert.
new-title = Quelle hinzufügen
edit-title = Quelle bearbeiten
kind-label = Art
feed-url = URL des Feeds
server = Server
api-url = URL der API
api-url-hint = Für den öffentlichen Dienst leer lassen.
hashtag = Hashtag
search = Wörter im Titel
article = Artikel
article-hint = Der genaue Titel.
edition = Sprachversion
contact = E-Mail oder URL für Rückfragen
contact-hint = Optional. Wikipedia bittet darum und kann Abfragen sonst begrenzen.
for-audiences = Zielgruppen (ohne Auswahl alle)
privacy = Der Server sieht Ihre IP-Adresse und Ihre Abfrage. In einer Organisation fragt der Computer jedes Mitglieds die Quelle ab.
kind-feed = Feed
kind-mastodon = Mastodon-Trends
kind-hashtag = Mastodon-Hashtag
kind-bluesky = Bluesky-Trends
kind-hacker-news = Hacker News
kind-wikipedia = Wikipedia-Aufrufe
kind-hint-feed = RSS, Atom oder JSON. Zählt stündlich die Themen Ihrer Zielgruppen und die Wörter in Überschriften.
kind-hint-mastodon = Die angesagten Hashtags und Links eines Servers, alle 30 Minuten.
kind-hint-hashtag = Wie viele Konten einen Hashtag nutzen, alle 30 Minuten.
kind-hint-bluesky = Was Bluesky als Trend führt, alle 30 Minuten.
kind-hint-hacker-news = Neue Beiträge zu einem Thema, stündlich.
kind-hint-wikipedia = Wie oft ein Artikel gelesen wird. Die Zahlen kommen einen Tag später.
checked =
    { $failed ->
        [0] Die Quellen sind aktuell.
        [one] { $failed } Quelle ließ sich nicht lesen.
       *[other] { $failed } Quellen ließen sich nicht lesen.
    }
more = { $count } weitere anzeigen
days = { $days } Tage
span =
    { $in_hours ->
        [true] { $count } Stunden
       *[false] { $count } Tage
    }
curve = { $span }: zwischen { $low } und { $high }
fits = Passt zu „{ $audience }“: { $topics }
avoided = Für „{ $audience }“ zu vermeiden: { $words }
as-of = Stand { $time }
next-try = Nächster Versuch: { $time }.
saved = „{ $name }“ gespeichert.
deleted = „{ $name }“ gelöscht.
idea-saved = „{ $topic }“ als Idee gespeichert.
was-muted = „{ $topic }“ stummgeschaltet.
was-unmuted = „{ $topic }“ wird wieder angezeigt.
title = Trends
next-trend = Nächster Trend
previous-trend = Voriger Trend
save-as-idea = Als Idee speichern
draft-a-post = Beitrag entwerfen
draft-with-ai = Mit KI entwerfen
mute-topic = Thema stummschalten
add-source = Quelle hinzufügen
check-now = Jetzt abfragen
go-to-trends = Zu den Trends
