late = Verspätet
late-note = verspätete Beiträge werden je Konto im Abstand von fünf Minuten gesendet
late-why = Dieser Beitrag ist verspätet und noch nicht gesendet. Verspätete Beiträge werden je Konto im Abstand von fünf Minuten gesendet.
retrying-until = Sendoff versucht es weiter bis { $time }.
send-now = Jetzt senden
sending-now = Wird jetzt gesendet
server-says = Begründung: { $words }
account-refused = { $host } lehnt dieses Konto ab: „{ $words }“. Bis das geklärt ist, wird nichts veröffentlicht. Öffnen Sie das Konto im Browser, um den Grund zu sehen. Sendoff prüft es weiter.
browser-sign-in-ends = Bluesky beendet diese Art der Anmeldung nach 14 Tagen; dann müssen Sie das Konto neu verbinden. Wenn Sie weiter voraus planen, verwenden Sie ein App-Passwort.
sign-in-ends-first = Die Anmeldung von { $handle } endet am { $when }, bevor dieser Beitrag fällig ist. Verbinden Sie das Konto rechtzeitig neu, sonst wird er nicht gesendet.
email-unverified = Bluesky nimmt von { $handle } erst Videos an, wenn die E-Mail-Adresse in der Bluesky-App bestätigt ist.

similar-one = Sendoff hat einen ähnlichen Beitrag gefunden. Ist es dieser?
similar-several = Sendoff hat ähnliche Beiträge gefunden. Ist es einer davon?
similar-is-it = Das ist er
similar-send-anyway = Das ist er nicht, trotzdem senden
similar-send-despite-all = Keiner davon, trotzdem senden
similar-no-text = (Kein Text)
