title = Sicherungen des Dauerrechners
what = Nur der Dauerrechner hat die Anmeldungen, die Sie ihm zugewiesen haben. Er kann sich täglich selbst sichern, auch wenn dieser Computer aus ist.
asking = Rechner wird abgefragt …
off = Der Dauerrechner wird nicht gesichert.
none-yet = Es gibt noch keine erfolgreiche Sicherung des Dauerrechners. Die erste beginnt spätestens eine Minute nach dem Einrichten.
folder-hint = Ein Ordner auf dem Dauerrechner, am besten auf einem USB- oder Netzlaufwerk.
key-text = Bewahren Sie den Wiederherstellungsschlüssel des Dauerrechners sicher auf. Sie brauchen ihn zum Wiederherstellen. Er ersetzt den bisherigen Schlüssel des Dauerrechners, aber nicht den dieses Computers.
restored = Der Dauerrechner wurde wiederhergestellt und sendet noch nichts. Sobald der alte endgültig aus ist, führen Sie auf dem neuen „sendoff-server machine call confirm_restore“ aus.
