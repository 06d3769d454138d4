//! Text from standard input.

use std::io::{self, Read};

/// Reads UTF-8, or UTF-16 with a byte order mark, which is what Windows PowerShell's `>` saves. Lines end in `\n`.
pub fn text(max_mb: u64) -> io::Result<String> {
    let (mut bytes, max) = (Vec::new(), max_mb * 1024 * 1024);
    if io::stdin().take(max + 1).read_to_end(&mut bytes)? as u64 > max {
        return Err(io::Error::other(format!("it's larger than {max_mb} MB")));
    }
    decode(&bytes)
}

fn decode(bytes: &[u8]) -> io::Result<String> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    // UTF-16 without the mark can pass for UTF-8 with a NUL beside each letter
    if is_malformed || text.contains('\0') {
        return Err(io::Error::other("it's in an unsupported encoding. Save it as UTF-8."));
    }
    Ok(text.replace("\r\n", "\n"))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::decode;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn text_saved_on_windows_reads_the_same_or_is_refused(text in "a(\\PC|\n){0,40}") {
            let saved = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            prop_assert_eq!(&decode(saved.as_bytes())?, &text);
            for byte_order in [u16::to_le_bytes, u16::to_be_bytes] {
                let bytes: Vec<u8> = saved.encode_utf16().flat_map(byte_order).collect();
                prop_assert_eq!(&decode(&bytes)?, &text);
                prop_assert!(decode(&bytes[2..]).is_err(), "without the byte order mark");
                prop_assert!(decode(&bytes[..bytes.len() - 1]).is_err(), "truncated");
            }
        }
    }
}
