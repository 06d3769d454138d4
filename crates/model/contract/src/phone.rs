//! The team server's pages for phones.

use serde::{Deserialize, Serialize};

/// The link to the open organisation's phone pages. It holds no secret: whoever opens it signs in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPhoneLink {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PhoneLink {
    pub url: String,
    /// The URL's QR code, as an SVG document.
    pub qr_svg: String,
}
