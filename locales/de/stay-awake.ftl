title = Für Beiträge wach bleiben
hint = Verhindert den Ruhezustand vor einem Beitrag, den dieser Computer senden muss. Sendoff kann ihn nicht wecken, und beim Zuklappen schläft er trotzdem ein.
never = Nie
before = { $span } vor einem Beitrag
holding = Bleibt für einen Beitrag wach
refused = Dieser Computer kann vor einem Beitrag einschlafen
refused-hint = Das System lässt nicht zu, dass Sendoff diesen Computer wach hält. Schalten Sie den automatischen Ruhezustand in den Systemeinstellungen aus.
