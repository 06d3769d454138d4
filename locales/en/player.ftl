play = Play video
video = Video
loading = Loading…
converting = Preparing a preview…
# $seconds (Number)
reduced = Preview in lower quality, up to { $seconds } seconds
unsupported = This computer can’t play this video. That doesn’t affect publishing.
needs-ffmpeg = Install ffmpeg to preview a video of this size or format. Publishing works without it.
missing = This video isn’t on this computer yet.
