use contract::library::MediaSort;
use domain::text::rule::per_second;
use domain::video::Video;

use crate::i18n::LibraryTexts;

impl LibraryTexts {
    pub fn sort(&self, sort: MediaSort) -> &'static str {
        match sort {
            MediaSort::Newest => self.sort_newest(),
            MediaSort::Oldest => self.sort_oldest(),
            MediaSort::Name => self.sort_name(),
            MediaSort::Largest => self.sort_largest(),
            MediaSort::MostUsed => self.sort_most_used(),
        }
    }

    /// Three figures at most: "812 KB", "1.9 MB".
    pub fn size(&self, bytes: u64) -> String {
        let (language, tenths) = (self.root().language, bytes.saturating_add(50_000) / 100_000);
        match bytes {
            0..1_000 => self.size_bytes(bytes),
            1_000..1_000_000 => self.size_kilobytes(bytes / 1_000),
            1_000_000..10_000_000 => {
                self.size_megabytes(&language.number(format_args!("{}.{}", tenths / 10, tenths % 10)))
            }
            _ => self.size_megabytes(&language.number(bytes / 1_000_000)),
        }
    }

    /// How a video is coded, how fast, and how long.
    pub fn film(&self, video: Video) -> String {
        let rate = (video.rate > 0).then(|| self.frame_rate(&self.root().language.digits(per_second(video.rate))));
        let codec = video.codec.name().unwrap_or(self.unknown_video_codec()).to_owned();
        let sound = match video.audio.map(|audio| audio.name()) {
            Some(Some(codec)) => self.audio_codec(codec),
            Some(None) => self.unknown_audio_codec().to_owned(),
            None => self.no_audio().to_owned(),
        };
        [Some(video.clock()), Some(codec), rate, Some(sound)].into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }

    pub fn deleted(&self, name: &str, count: usize, used: u32) -> String {
        match (count, used) {
            (_, 0) => self.deleted_unused(name, count),
            (1, _) => self.deleted_used(name),
            _ => self.deleted_some_used(count, used),
        }
    }

    pub fn filed(&self, count: usize, folder: &str) -> String {
        match folder.trim() {
            "" => self.removed_from_folder(count),
            folder => self.moved_to_folder(count, folder),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pictures_in_a_second_are_said_as_people_know_them() {
        let said = [25_000, 29_970, 23_976, 59_940, 12_500, 0].map(per_second);
        assert_eq!(said, ["25", "29.97", "23.98", "59.94", "12.5", "0"]);
    }

    #[test]
    fn sizes_are_said_in_three_figures() {
        let said = [999, 1_000, 812_345, 1_949_999, 9_999_999, 15_000_000]
            .map(|bytes| crate::i18n::english().library.size(bytes));
        assert_eq!(said, ["999 B", "1 KB", "812 KB", "1.9 MB", "10.0 MB", "15 MB"]);
    }
}
