/// An invitation to an organisation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invitation {
    /// The address of the server that it is from, if it says so.
    pub server: Option<String>,
    pub code: String,
}
