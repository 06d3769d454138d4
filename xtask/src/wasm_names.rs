//! Removes the function names from a WASM file. They are a fifth of it, and the web view keeps them in memory.

const HEADER: usize = 8;
const CUSTOM_SECTION: u8 = 0;

/// `None` if the module is cut short.
pub fn strip(module: &[u8]) -> Option<Vec<u8>> {
    let (header, mut rest) = module.split_at_checked(HEADER)?;
    let mut kept = header.to_vec();
    while let Some((id, after_id)) = rest.split_first() {
        // the size is in LEB128
        let digits = 1 + after_id.iter().take(5).position(|byte| byte & 0x80 == 0)?;
        let (size, content) = after_id.split_at_checked(digits)?;
        let size = size.iter().rev().fold(0, |size, byte| (size << 7) | usize::from(byte & 0x7f));
        let (section, next) = rest.split_at_checked(1 + digits + size)?;
        if *id != CUSTOM_SECTION || !content.starts_with(b"\x04name") {
            kept.extend(section);
        }
        rest = next;
    }
    Some(kept)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_names_go_and_a_cut_section_is_refused() {
        let code = [&[10, 0x82, 1][..], &[7; 130]].concat();
        let [header, names, other]: [&[u8]; 3] = [b"\0asm\x01\0\0\0", b"\0\x07\x04nameab", b"\0\x06\x05names"];
        let module = [header, &code, names, other].concat();
        assert_eq!(strip(&module), Some([header, &code, other].concat()));
        let whole: Vec<usize> = (0..module.len()).filter(|end| strip(&module[..*end]).is_some()).collect();
        assert_eq!(whole, [8, 141, 150]);
    }
}
