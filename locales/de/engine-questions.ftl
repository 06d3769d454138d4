no-answer = Das reicht nicht für einen Beitrag. Ergänzen Sie ein Detail oder überspringen Sie die Frage.
already-answered = Diese Frage ist schon beantwortet. Bearbeiten Sie stattdessen den Entwurf.
none-found = Keine neuen Antworten gefunden. Beginnen Sie jede Antwort in einer neuen Zeile mit der Nummer ihrer Frage, etwa „1.“
origin = Ihre Antwort
bio = Kurzprofil
too-long = Dieser Text hat mehr als { $limit } Zeichen. Fügen Sie nur den Teil mit den Antworten ein.
other-business = Dieser Text zitiert die Fragen für { $name }. Wählen Sie diese Persona und fügen Sie ihn dort ein.
