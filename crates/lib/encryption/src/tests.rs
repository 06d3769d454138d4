use std::io::{self, Read, Seek, SeekFrom};

use proptest::prelude::*;

use super::*;

const CHUNK: usize = 64 * 1024;

fn key(byte: u8) -> Key {
    Key::from_bytes([byte; 32])
}

fn content(len: usize) -> Vec<u8> {
    (0..251).cycle().take(len).collect()
}

fn lengths() -> impl Strategy<Value = usize> {
    prop_oneof![Just(0), Just(CHUNK), Just(2 * CHUNK), 0..3 * CHUNK]
}

#[test]
fn a_value_opens_only_with_its_key_and_context() {
    let sealed = key(1).seal(b"here", b"embargo").unwrap();
    assert_eq!(key(1).open(b"here", &sealed).unwrap(), b"embargo");
    assert_ne!(key(1).seal(b"here", b"embargo").unwrap(), sealed);
    assert!(key(1).open(b"there", &sealed).is_err());
    assert!(key(2).open(b"here", &sealed).is_err());
    assert!(key(1).open(b"here", b"short").is_err());
}

#[test]
fn a_file_is_converted_both_ways_and_a_wrong_key_changes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let (path, files) = (folder.path().join("file"), Files::default());
    files.write(&path, &b"embargo"[..]).unwrap();
    files.set_mode(Mode::Encrypted(key(1)));
    assert_eq!(files.read(&path).unwrap(), b"embargo");
    assert_eq!((files.convert(&path).unwrap(), files.convert(&path).unwrap()), (true, false));
    assert!(!String::from_utf8_lossy(&std::fs::read(&path).unwrap()).contains("embargo"));
    for mode in [Mode::Plain, Mode::Decrypting(key(2))] {
        assert_eq!(Error::of(&Files::new(mode).convert(&path).unwrap_err()), Some(Error::WrongKey));
    }
    assert!(files.write_with(&path, |_| Err(io::ErrorKind::StorageFull.into())).is_err());
    files.set_mode(Mode::Decrypting(key(1)));
    assert!(files.convert(&path).unwrap());
    assert_eq!(std::fs::read(&path).unwrap(), b"embargo");
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
}

#[cfg(target_os = "linux")]
#[test]
fn the_age_program_decrypts_a_file() {
    let folder = tempfile::tempdir().unwrap();
    let (path, identity) = (folder.path().join("file"), folder.path().join("identity"));
    Files::new(Mode::Encrypted(key(1))).write(&path, &content(2 * CHUNK + 7)[..]).unwrap();
    std::fs::write(&identity, key(1).age_identity()).unwrap();
    let output = subprocess::command("age").args(["--decrypt", "--identity"]).args([identity, path]).output().unwrap();
    assert!(output.stdout == content(2 * CHUNK + 7), "{}", String::from_utf8_lossy(&output.stderr));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn any_range_reads_as_written(len in lengths(), ranges in prop::collection::vec((lengths(), lengths()), 4)) {
        let folder = tempfile::tempdir().unwrap();
        let (path, files, plain) = (folder.path().join("file"), Files::new(Mode::Encrypted(key(1))), content(len));
        files.write(&path, &plain[..]).unwrap();
        let mut reader = files.open(&path).unwrap();
        for (start, most) in ranges {
            let (start, mut read) = (start.min(len), Vec::new());
            reader.seek(SeekFrom::Start(start as u64)).unwrap();
            prop_assert_eq!(reader.size().unwrap(), len as u64);
            reader.by_ref().take(most as u64).read_to_end(&mut read).unwrap();
            prop_assert!(read == plain[start..len.min(start + most)]);
        }
    }

    #[test]
    fn damage_and_truncation_are_detected(len in lengths(), at: prop::sample::Index, truncate: bool) {
        let mut writer = key(1).encrypt(Vec::new()).unwrap();
        io::copy(&mut &content(len)[..], &mut writer).unwrap();
        let mut stored = writer.finish().unwrap();
        let at = at.index(stored.len());
        if truncate { stored.truncate(at) } else { stored[at] ^= 1 }
        let read = key(1).decrypt(&stored[..]).and_then(|mut reader| io::copy(&mut reader, &mut io::sink()));
        prop_assert!(Error::of(&read.unwrap_err()).is_some());
    }
}
