reason-fresh = In den letzten drei Wochen gab es dazu keinen Beitrag.
reason-mentioned = Die letzten Beiträge haben es nur erwähnt.
reason-soon =
    { $days ->
        [0] Der Termin ist am Tag dieses Beitrags.
        [one] Der Termin ist am Tag nach diesem Beitrag.
       *[other] Der Termin ist { $days } Tage nach diesem Beitrag.
    }
reason-audience = „{ $topic }“ ist ein Thema Ihrer Zielgruppe.
reason-idea = Zu dieser Idee gibt es noch keinen Beitrag.
reason-dated-idea = Sie haben diese Idee für diesen Tag geplant.
reason-campaign = Die Kampagne „{ $name }“ läuft.
reason-article = Das ist ein neuer Artikel auf Ihrer Website.
reason-trend = Das Thema liegt im Trend und passt zu Ihrer Zielgruppe. { $evidence }
reason-top-post = Das kam schon einmal gut an. { $evidence }
reason-like-top-post = Ein Beitrag dazu kam gut an. { $evidence }
kind-fact = Themen aus Ihren Fakten
kind-audience = Themen Ihrer Zielgruppe
kind-idea = Ihre Ideen
kind-campaign = Kampagnen
kind-article = neue Artikel
kind-trend = Trends
kind-top-post = Themen, die gut ankamen
more-of = Öfter: { $kind }. Sie haben { $seen } von { $of } behalten.
less-of = Seltener: { $kind }. Sie haben { $seen } von { $of } verworfen.
shorter = Kürzere Beiträge mit etwa { $characters } Zeichen. Sie haben { $seen } von { $of } bearbeiteten Beiträgen gekürzt.
longer = Längere Beiträge mit etwa { $characters } Zeichen. Sie haben { $seen } von { $of } bearbeiteten Beiträgen verlängert.
with-emoji = Mit Emojis. Sie haben sie in { $seen } von { $of } Beiträgen ergänzt.
without-emoji = Keine Emojis. Sie haben sie aus { $seen } von { $of } Beiträgen entfernt.
with-hashtags = Mit Hashtags. Sie haben sie in { $seen } von { $of } Beiträgen ergänzt.
without-hashtags = Keine Hashtags. Sie haben sie aus { $seen } von { $of } Beiträgen entfernt.
without-word = Ohne „{ $word }“. Sie haben das Wort aus { $seen } von { $of } Beiträgen entfernt.
without-photos = Keine Fotos aus der Mediathek. Sie haben das Foto aus { $seen } von { $of } Beiträgen entfernt.
without-cards = Karten nur, wo ein Netzwerk ein Bild verlangt. Sie haben die Karte aus { $seen } von { $of } Beiträgen entfernt.
