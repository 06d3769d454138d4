### How to connect each network. Quoted names are those in the network’s developer console.

## Bluesky

bluesky-summary = bsky.social or your own server

## Discord

discord-summary = With a webhook or your own bot. Free, no review.
discord-token = Webhook URL or bot token
discord-target = Channel link
discord-target-hint = Only for a bot. Right-click the channel and choose Copy Link.
discord-use-webhook = Quickest: in the channel’s settings, open Integrations, create a webhook and copy its URL.
discord-use-bot = A bot can also reply, count reactions and confirm a post after a lost reply. It needs Send Messages, Attach Files and Read Message History.

## Facebook

facebook-summary = Pages. Through Buffer, Postiz or your own app.
facebook-needs = You need a Facebook Page and a free Meta developer account. Personal profiles can’t be connected.
facebook-create-app = Create an app with the use cases “Manage everything on your Page” and “Messenger from Meta”.
facebook-permissions = Under each use case’s “Permissions and features”, add every permission listed below. pages_messaging belongs to Messenger.
facebook-callback = Under “Facebook Login > Settings”, switch on “Client OAuth login” and “Web OAuth login”, and add the URL shown below.
facebook-go-live = Enter a privacy policy URL under “App settings > Basic”, then switch the app to Live. Until then, only you can see its posts.
facebook-copy-keys = Copy the two keys from “App settings > Basic” into the fields below.

## Instagram

instagram-summary = Professional accounts. Through Buffer, Postiz or your own app.
instagram-needs = Instagram fetches every picture from the internet, so you need online storage first: an S3 bucket (Settings > Advanced) or a team server. You also need a business or creator account and a free Meta developer account.
instagram-create-app = Create an app with the Instagram use case.
instagram-permissions = Under “Permissions and features”, add every permission listed below.
instagram-tester = Under “App roles”, add your account as an Instagram Tester. Accept the invitation in the settings of Instagram, under “Apps and websites”.
instagram-callback = Under “Set up Instagram business login”, add the URL shown below.
instagram-copy-keys = Copy the two keys from “API setup with Instagram login” into the fields below.

## LinkedIn

linkedin-summary = Profiles and pages. Through Buffer, Postiz or your own app.
linkedin-kind-profile = My profile
linkedin-kind-pages = Company pages
linkedin-needs = You need a free LinkedIn developer app. Profiles and company pages each need their own.
linkedin-create-app = Choose “Create app” and fill in the form.
linkedin-callback = Under “Auth”, add the URL shown below, and check that the page lists the permissions below.
linkedin-copy-keys = Copy the two keys from “Auth” into the fields below.
linkedin-profile-products = For a profile, add “Share on LinkedIn” and “Sign In with LinkedIn using OpenID Connect” under “Products”. There is no review. You sign in again every 60 days.
linkedin-pages-products = For company pages, request only the “Community Management API” under “Products”, and wait for LinkedIn’s approval.

## Mastodon

mastodon-summary = Any server with the Mastodon API

## Pinterest

pinterest-summary = Through Buffer, Postiz or your own app.
pinterest-needs = You need a business account and Pinterest’s approval. Its review asks for a video of the app in use.
pinterest-create-app = Create an app and apply for standard access. With trial access, pins aren’t public.
pinterest-callback = Under “Configure”, add the URL shown below.
pinterest-copy-keys = Copy the two keys from “Configure” into the fields below.

## Reddit

reddit-summary = Through Postiz, or manually with a reminder.
reddit-needs = Reddit approves almost no new apps, so choose this only if you already have one.
reddit-create-app = Create an “installed app” with the URL shown below.
reddit-copy-keys = Copy the client ID, the code under the app’s name, into the field below. An installed app has no secret.

## Telegram

telegram-summary = With your own bot. Free, no review.
telegram-token = Bot token
telegram-target = Channel or group
telegram-target-hint = Its @name or link, or the link to a topic. For a private one, the link to any of its messages.
telegram-create-bot = In Telegram, send /newbot to @BotFather and copy the token.
telegram-add-bot = Add the bot to your channel as an administrator who may post.
telegram-limits = Bots can’t read a channel. Sendoff shows subscribers but no views, and asks you if Telegram’s reply is lost.

## Threads

threads-summary = Through Buffer, Postiz or your own app.
threads-needs = You need a free Meta developer account, and a team server or a website of your own. Pictures and videos need that server or an S3 bucket (Settings > Advanced).
threads-create-app = Create an app with the use case “Access the Threads API”.
threads-permissions = Under “Permissions and features”, add every permission listed below.
threads-tester = Under “App roles”, add your account as a Threads Tester. Accept the invitation in the settings of Threads, under “Website permissions”.
threads-callback = Threads refuses localhost. If the URL below says localhost, replace it with an https page of your own.
threads-copy-keys = In the use case’s “Settings”, enter that URL as the redirect, uninstall and delete callback. All three are required. Copy the two keys from there into the fields below.

## TikTok

tiktok-summary = Videos. Through Buffer, Postiz or your own app.
tiktok-kind-direct = Posts, drafts and figures
tiktok-kind-drafts = Drafts only
tiktok-needs = Public posts need an audit that TikTok rarely grants. Without it, Sendoff sends each video to your TikTok inbox as a draft, and you publish it there.
tiktok-create-app = Create a Desktop app with “Login Kit” and the “Content Posting API”. Until TikTok approves it, use its Sandbox and add your account as a target user.
tiktok-callback = Under “Login Kit”, add the URL shown below.
tiktok-copy-keys = Copy the two keys into the fields below. The Sandbox has its own keys.
tiktok-direct-scopes = To publish, switch on “Direct Post” and add every scope listed below.
tiktok-drafts-scopes = For drafts only, add the two scopes listed below.

## X

x-summary = Through Buffer, Postiz or your own app.
x-needs = You need an X developer account with prepaid credits. There is no review.
x-create-app = Create an app and buy credits.
x-permissions = Under “User authentication settings”, choose “Read and write and Direct message” and “Native App”.
x-callback = On the same page, add the URL shown below, enter your own site as the “Website URL”, and save.
x-copy-keys = Copy the OAuth 2.0 Client ID, not the API key, into the field below. A Native App needs no secret.

## YouTube

youtube-summary = Videos. Through Buffer, Postiz or your own app.
youtube-needs = You need a free Google Cloud project. Until Google has audited it, YouTube keeps its uploads private.
youtube-create-project = Create a project and enable the “YouTube Data API v3”.
youtube-consent-screen = On the OAuth consent screen, choose “External”, add the scope listed below and set it to “In production”. In testing, you are signed out every 7 days.
youtube-copy-keys = Create an OAuth client of the type “Desktop app”, and copy its two keys into the fields below.
