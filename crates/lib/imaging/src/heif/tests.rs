use std::path::PathBuf;

use image::{GenericImageView, ImageDecoder};

use super::Decoders;
use super::container::Container;
use crate::{Format, Problem, take_with};
use suite::data;

const GRID: &[u8] = include_bytes!("samples/grid-turned.heic");
const MIRRORED: &[u8] = include_bytes!("samples/mirrored-odd.heic");
const UPSIDE_DOWN: &[u8] = include_bytes!("samples/upside-down.avif");
const TRANSPARENT: [&[u8]; 2] =
    [include_bytes!("samples/transparent.heic"), include_bytes!("samples/transparent.avif")];
const CAMERA: &[u8] = b"Examplecam";

/// Only the programs whose name begins with `prefix`; `None` if none of them is installed.
fn only(prefix: &str) -> Option<Decoders> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let decoders = Decoders::find(|name| {
        let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
        let mut places = std::env::split_paths(&path).map(|folder| folder.join(&file));
        places.find(|program| name.starts_with(prefix) && program.is_file())
    });
    (decoders.ffmpeg.is_some() || decoders.converter.is_some()).then_some(decoders)
}

/// Each installed program by itself. CI on Linux has two.
fn each_decoder() -> Vec<Decoders> {
    let found: Vec<Decoders> = ["ffmpeg", "heif-", "sips"].into_iter().filter_map(only).collect();
    if found.len() < if cfg!(target_os = "linux") { 2 } else { 1 } {
        suite::missing("ffmpeg or libheif-examples is not installed");
    }
    found
}

fn position(bytes: &[u8], wanted: &[u8]) -> Option<usize> {
    bytes.windows(wanted.len()).position(|window| window == wanted)
}

#[test]
fn tiles_rotations_mirrors_and_crops_come_out_upright_with_every_decoder() {
    let corners = [(8, 8, [200, 40, 40]), (92, 8, [40, 180, 60]), (8, 142, [40, 60, 200]), (92, 142, [230, 220, 60])];
    for decoders in each_decoder() {
        for (file, size) in [(GRID, (100, 150)), (MIRRORED, (101, 151)), (UPSIDE_DOWN, (100, 150))] {
            let case = format!("{} bytes with {decoders:?}", file.len());
            let taken = take_with(file, false, &decoders).unwrap_or_else(|error| panic!("{case}: {error}"));
            assert_eq!((taken.format, (taken.width, taken.height)), (Format::Jpeg, size), "{case}");
            let image = image::load_from_memory(&taken.bytes).unwrap();
            for (x, y, colour) in corners {
                let pixel = image.get_pixel(x, y).0;
                assert!(pixel.iter().zip(colour).all(|(got, wanted)| got.abs_diff(wanted) <= 6), "{case}: {pixel:?}");
            }
        }
    }
}

#[test]
fn transparency_is_kept() {
    for decoders in each_decoder() {
        for file in TRANSPARENT {
            let taken = take_with(file, false, &decoders).unwrap();
            let image = image::load_from_memory(&taken.bytes).unwrap();
            let alpha = [(8, 8), (92, 142)].map(|(x, y)| image.get_pixel(x, y).0[3]);
            assert!(taken.format == Format::Png && alpha[0] >= 253 && alpha[1] <= 2, "{decoders:?}: {alpha:?}");
        }
    }
}

#[test]
fn camera_data_is_removed_unless_it_is_wanted_and_never_turns_the_image_again() {
    for decoders in each_decoder() {
        assert!(position(GRID, CAMERA).is_some());
        let plain = take_with(GRID, false, &decoders).unwrap();
        assert!(!plain.metadata && position(&plain.bytes, b"Exif").or(position(&plain.bytes, CAMERA)).is_none());
        let kept = take_with(GRID, true, &decoders).unwrap();
        assert!(kept.metadata && position(&kept.bytes, CAMERA).is_some());
        let mut decoder = image::codecs::jpeg::JpegDecoder::new(std::io::Cursor::new(&kept.bytes)).unwrap();
        assert_eq!(decoder.orientation().unwrap(), image::metadata::Orientation::NoTransforms);
    }
}

#[test]
fn ffmpeg_and_libheif_agree_on_a_photo() {
    let (Some(folder), Some(ffmpeg), Some(libheif)) = (data("images/heif"), only("ffmpeg"), only("heif-")) else {
        return;
    };
    let file = std::fs::read(folder.join("example.avif")).unwrap();
    let [one, other] = [ffmpeg, libheif]
        .map(|decoders| super::decode(&file, &decoders, Problem::Avif).unwrap().image.into_rgb8().into_raw());
    let difference: usize = one.iter().zip(&other).map(|(one, other)| usize::from(one.abs_diff(*other))).sum();
    // of 255: they interpolate subsampled colours differently
    assert!(one.len() == other.len() && difference < 4 * one.len(), "{difference} in {}", one.len());
}

#[test]
fn a_file_over_the_limits_is_refused_before_a_program_starts() {
    let absent = Decoders::find(|_| Some(PathBuf::from("/no/such/program")));
    let declaring = |width: u32, height: u32| {
        let (mut file, at) = (UPSIDE_DOWN.to_vec(), position(UPSIDE_DOWN, b"ispe").unwrap() + 8);
        file[at..at + 8].copy_from_slice(&[width.to_be_bytes(), height.to_be_bytes()].concat());
        take_with(&file, false, &absent).unwrap_err().problem
    };
    assert_eq!(declaring(9_000, 9_000), Problem::ManyPixels);
    assert_eq!(declaring(13_000, 10), Problem::TooLarge);
    assert_eq!(declaring(0, 10), Problem::Damaged);
    assert_eq!(declaring(100, 150), Problem::System);
}

#[test]
fn a_truncated_file_and_a_wrong_size_are_refused() {
    let (mut larger, at) = (UPSIDE_DOWN.to_vec(), position(UPSIDE_DOWN, b"ispe").unwrap() + 8);
    larger[at..at + 4].copy_from_slice(&400_u32.to_be_bytes());
    for decoders in each_decoder() {
        for file in [&GRID[..200], &larger] {
            assert_eq!(take_with(file, false, &decoders).unwrap_err().problem, Problem::Damaged, "{decoders:?}");
        }
    }
    if let Some(ffmpeg) = only("ffmpeg") {
        let cut = &GRID[..position(GRID, b"mdat").unwrap() + 60];
        assert_eq!(take_with(cut, false, &ffmpeg).unwrap_err().problem, Problem::Damaged);
    }
}

#[test]
fn without_a_decoder_the_format_is_named() {
    let problem = |file| take_with(file, false, &Decoders::default()).unwrap_err().problem;
    assert_eq!([GRID, UPSIDE_DOWN].map(problem), [Problem::Heic, Problem::Avif]);
}

#[test]
fn changed_bytes_never_panic_the_parser_or_yield_too_few_tiles() {
    let mut seed = 0x2545_f491_4f6c_dd1d_u64;
    let mut random = || {
        seed ^= seed << 13;
        seed ^= seed >> 7;
        seed ^= seed << 17;
        (seed >> 16) as usize
    };
    let mut accepted = 0;
    for sample in [GRID, MIRRORED, TRANSPARENT[1]].into_iter().cycle().take(6_000) {
        let mut file = sample.to_vec();
        for _ in 0..=random() % 4 {
            let at = random() % file.len();
            file[at] = [0, 1, 255, random() as u8][random() % 4];
        }
        let Ok(container) = Container::read(&file) else { continue };
        assert_eq!(container.unturned(&file).len(), file.len());
        let _ = (container.exif(), container.alpha());
        let Ok(picture) = container.primary() else { continue };
        if let Ok(Some(tiles)) = container.tiles(&picture) {
            let area = |(width, height): (u32, u32)| u64::from(width) * u64::from(height);
            assert!(area(tiles.size) * tiles.data.len() as u64 >= area(picture.size));
            accepted += 1;
        }
    }
    assert!(accepted > 1_000, "{accepted}");
}
