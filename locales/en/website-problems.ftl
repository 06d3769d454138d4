### Why a website can’t be read.

bad-url = Enter a website, such as example.com.
not-allowed = Sendoff only reads public websites that use HTTPS. Paste the text instead, or allow your own server in the settings.
unreachable = This website isn’t responding. Check the URL and try again, or paste its text.
not-found = There’s no page at this URL. Check it, or paste the website’s text.
blocked = This website needs a login or blocks apps like Sendoff. Paste its text instead.
robots = This website’s robots.txt asks apps not to read it. Paste its text instead.
needs-javascript = This website only shows its text with JavaScript, which Sendoff doesn’t run. Paste its text instead.
empty = This page has no text that Sendoff can read. Paste the text instead.
too-large = This page is too large to read. Paste the part that you need.
sample = The sample workspace doesn’t connect to the internet. Paste a text instead.
