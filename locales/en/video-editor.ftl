### The video editor, and its settings.

edit = Edit video
# $number (Number)
edit-number = Edit video { $number }
original-stays = The original stays in your library.
save = Save video
# $name (String)
saved = Saved “{ $name }”.
edited = Video edited.
saving = Saving the video
close-warning = Close without saving the video? Its subtitles are kept.
pause = Pause
playhead = Playback position
start = Start
end = End
# $time (String)
length = Length: { $time }
shape = Shape
original = Original
frame = Position of the frame
frame-hint = Drag the frame, or move it with the arrow keys.

subtitles = Subtitles
no-subtitles-yet = Transcribe the speech on this computer, import an SRT or WebVTT file, or type the subtitles.
choose-hint = Select sentences to keep only those.
transcribe = Transcribe
transcribing = Transcribing
language = Spoken language
detect = Detect language
import = Import file
replaced = The subtitles were replaced.
page = Subtitles shown
# $count (Number)
after-end =
    { $count ->
        [one] { $count } subtitle starts after the video ends and won’t be shown.
       *[other] { $count } subtitles start after the video ends and won’t be shown.
    }
add = Add a sentence at the playback position
# $number (Number)
sentence = Sentence { $number }
# $number (Number)
keep-sentence = Keep sentence { $number }
from-second = From (s)
to-second = To (s)
burn = Burn subtitles into the video
already-burned = This video already shows its subtitles. To change them, edit the original.
# $networks (String)
attach = Attach a caption file for { $networks }
save-file = Save a caption file (SRT)
stale-file = The post’s caption file won’t match the shorter video. Import it here and attach it again.

speech = Subtitles from speech
speech-hint = whisper.cpp transcribes your videos on this computer. Nothing is uploaded.
# $megabytes (Number)
download-model = Download ({ $megabytes } MB)
needs-model = Transcribing needs the speech model. It’s downloaded once.
paths = Use your own program or model
program-path = Path of whisper-cli
model-path = Path of a Whisper model (ggml)

no-ffmpeg = Editing and transcribing videos needs ffmpeg. Install it (Linux: the package ffmpeg; macOS: brew install ffmpeg; Windows: winget install ffmpeg) and try again.
no-libass = Your ffmpeg can’t draw subtitles. Install a build with libass, or save the video without burning them in.
no-whisper = Transcribing needs whisper.cpp. Install it, or enter the path of its whisper-cli in Settings, under AI. You can also import an SRT or WebVTT file.
no-speech-model = Transcribing needs the speech model. Download it in Settings, under AI.
whisper-failed = whisper.cpp couldn’t transcribe this video. Check that there’s enough memory, or install a current whisper.cpp.
not-whisper = Enter the full path of a program named whisper-cli.
not-speech-model = This isn’t a whisper.cpp model. Enter the full path of a file such as ggml-small.bin.
unknown-language = Whisper doesn’t know this language. Choose another one, or let it detect the language.
no-audio = This video has no sound. Import an SRT or WebVTT file, or type the subtitles.
no-speech = No speech was found in this video. Import an SRT or WebVTT file, or type the subtitles.
too-long = Sendoff transcribes videos of up to two hours. Trim this one first.
no-subtitles = This video has no subtitles yet. Transcribe it, or import an SRT or WebVTT file.
unknown-sentence = A chosen sentence is no longer in the subtitles. Choose the sentences again.
nothing-left = Nothing would be left of this video. Move its start or end, or choose other sentences.
many-parts = A clip can have up to 100 separate parts. Choose fewer sentences, or neighbouring ones.
not-downloaded = This video isn’t on this computer yet. Check your connection and try again.

videos = Videos
ffmpeg-path = Path of ffmpeg
ffmpeg-hint = Sendoff uses ffmpeg for videos and HEIC photos. Leave this empty to find it automatically.
ffmpeg-checking = Checking ffmpeg…
# $version (String), $path (String)
ffmpeg-used = Using ffmpeg { $version } at { $path }
ffmpeg-gone = There’s no ffmpeg at this path any more.
not-ffmpeg = Enter the full path of a working program named ffmpeg.
no-encoder = Your ffmpeg has no working H.264 encoder, so it can’t save videos.
ffmpeg-incomplete = Your ffmpeg lacks a codec or filter that this video needs.
install-full = Install a full build (Debian, Ubuntu: apt install ffmpeg; Fedora: ffmpeg from RPM Fusion; macOS: brew install ffmpeg-full; Windows: winget install Gyan.FFmpeg), or enter its path in Settings, under Advanced.
hdr-converted = HDR was converted to standard colours.
tracks-mixed = The sound tracks were mixed into one.
tracks-dropped = Sound tracks in another language or format were left out.
dolby-vision = This kind of Dolby Vision can’t be converted, so the colours are wrong. Export the original without it.
source-damaged = Part of the original is damaged. Watch the new video before you post it.
sound-lost = The new video has no sound, although the original has.
other-length = The new video’s length isn’t as expected.
other-size = The new video’s size isn’t as expected.
other-rate = The new video’s frame rate isn’t as expected.
