//! The conformance data: public test files that are read where they lie and are no part of this repository.

/// The text of `path` within the data, or none, said aloud, on a machine that does not have the data.
///
/// The folder is named by `SENDOFF_CONFORMANCE_DATA`, else it is looked for beside the workspace. With `CI=true` a missing file
/// is a failure.
pub fn read(path: &str) -> Option<String> {
    Some(std::fs::read_to_string(suite::data(path)?).unwrap())
}
