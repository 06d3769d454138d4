//! Text from standard input.

use std::io::{self, Read};

/// Reads UTF-8, or UTF-16 with a byte order mark, which is what Windows PowerShell's `>` saves. Lines end in `\n`.
pub fn text(max_mb: u64) -> io::Result<String> {
    let (mut bytes, max) = (Vec::new(), max_mb * 1024 * 1024);
    if io::stdin().take(max + 1).read_to_end(&mut bytes)? as u64 > max {
        return Err(io::Error::other(format!("it's larger than {max_mb} MB")));
    }
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(&bytes);
    // UTF-16 without the mark can pass for UTF-8 with a NUL beside each letter
    if is_malformed || text.contains('\0') {
        return Err(io::Error::other("it's in an unsupported encoding. Save it as UTF-8."));
    }
    Ok(text.replace("\r\n", "\n"))
}
