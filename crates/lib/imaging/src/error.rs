//! Why an image cannot be used. The caller puts it into words for the user.

use std::fmt;

/// What is wrong with a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Problem {
    Empty,
    /// The file is larger than [`FILE_MAX`](crate::FILE_MAX).
    ManyBytes,
    ManyPixels,
    /// Decoding it would take too much memory.
    TooLarge,
    Damaged,
    /// No installed program decodes it.
    Heic,
    Avif,
    /// A decoder could not be started, or its temporary files could not be written.
    System,
    Video,
    Svg,
    WebPage,
    /// A known image format that is not decoded here.
    Unsupported,
    Unknown,
    /// No size and quality brings it below the byte limit.
    Incompressible,
    LongAnimation,
    LargeAnimation,
    /// Animations cannot be cropped or converted.
    Moves,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Error {
    pub problem: Problem,
    /// The message of the decoder or encoder.
    pub detail: Option<String>,
}

impl Error {
    pub(crate) fn caused(problem: Problem, cause: &dyn std::error::Error) -> Self {
        Self { problem, detail: Some(cause.to_string()) }
    }
}

impl From<Problem> for Error {
    fn from(problem: Problem) -> Self {
        Self { problem, detail: None }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.problem)?;
        self.detail.iter().try_for_each(|detail| write!(f, ": {detail}"))
    }
}

impl std::error::Error for Error {}
