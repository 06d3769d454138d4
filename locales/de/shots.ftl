noun = Fotoidee
title =
    { $count ->
        [0] Die Fotos dieser Woche sind gemacht
        [one] 1 Foto aufnehmen
       *[other] { $count } Fotos aufnehmen
    }
suggestion = Fotoidee: { $what }
from-phone = Vom Handy senden
step-take = Jedes Foto der Liste aufnehmen
choose = Foto wählen oder ablegen: { $what }
retake = Dieses Foto ersetzen: { $what }
skip-named = Überspringen: { $what }
skipped = Foto übersprungen
on-post = Das Foto ist in seinem Beitrag
in-library = Das Foto ist in Ihrer Mediathek, für den nächsten Plan
unconfirmed = Der Beitrag mit „{ $what }“ wurde geändert. Er erscheint erst, wenn Sie ihn bestätigen.
open-post = Beitrag öffnen
