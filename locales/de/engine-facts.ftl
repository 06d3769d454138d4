recognised = Dieser Text wurde aus einem Bild erkannt. Prüfen Sie Namen und Preise.
unread-pages =
    { $count ->
        [one] Seite { $pages } ist ein Bild oder war nicht lesbar. Ihre Fakten fehlen möglicherweise.
       *[other] Die Seiten { $pages } sind Bilder oder waren nicht lesbar. Ihre Fakten fehlen möglicherweise.
    }
lost-characters = Einige Zeichen waren nicht lesbar. Sie erscheinen als �.
