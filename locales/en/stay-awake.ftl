title = Stay awake for posts
hint = Keeps this computer from falling asleep before a post that it must send. Sendoff can’t wake it, and closing the lid still puts it to sleep.
never = Never
# $span (String)
before = { $span } before a post
holding = Staying awake for a post
refused = This computer may fall asleep before a post
refused-hint = The system didn’t let Sendoff keep this computer awake. Turn off automatic sleep in your system settings.
