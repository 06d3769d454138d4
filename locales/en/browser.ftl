### Shown only when `sendoff serve --browser` serves the interface.

lost = This page can’t reach Sendoff
lost-advice = Check that “sendoff serve --browser” is running, and your SSH tunnel if you use one. The page reconnects automatically.
refused = This page needs Sendoff’s current link
refused-advice = “sendoff serve --browser” prints a new link at each start. Paste it into this tab’s address bar. What you typed here is kept.
stop-hint = Closing this tab doesn’t stop publishing. To stop Sendoff, press Ctrl+C where you started it.
stay-on = The computer that runs Sendoff must be on at that time. You can close this tab.
on-server = This folder is on the computer that runs Sendoff.
notifications = Notifications in this browser
notifications-not-asked = Until you allow them, notifications appear only on the computer that runs Sendoff.
notifications-granted = Shown while a Sendoff tab is open.
notifications-denied = Your browser blocks them. You can allow them in its settings for this site.
notifications-allow = Allow notifications
