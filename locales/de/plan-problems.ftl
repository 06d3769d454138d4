no-other-topic = Es gibt kein weiteres neues Thema. Fügen Sie Fakten oder Ideen hinzu, und versuchen Sie es erneut.
no-other-wording = Das Modell hat keine andere Formulierung gefunden, die die Prüfungen besteht. Versuchen Sie es erneut, oder bearbeiten Sie den Beitrag.
needs-review = Bitte prüfen Sie diesen Beitrag. Klären Sie seine Warnungen. Hat er keine, bearbeiten oder behalten Sie ihn.
contradiction = „{ $found }“ widerspricht Ihren Fakten. Korrigieren Sie den Beitrag, oder planen Sie ihn im Editor.
time-taken = Zur selben Zeit ist ein anderer Beitrag geplant. Verschieben Sie einen der beiden.
starting-point = Dieser Entwurf ist ein Auszug aus Ihrer Website oder Ihren Fakten. Behalten oder bearbeiten Sie ihn zuerst.
