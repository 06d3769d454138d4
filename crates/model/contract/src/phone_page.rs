//! A page that this computer serves to a phone on the same network, and manual posts saved as files.
//!
//! One page is open at a time, for at most 15 minutes and only while Sendoff runs.

use domain::id::{AccountId, JobId, MediaId, PersonaId, PostId};
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::photo_groups::PhotoProblem;

/// The manual posts of a week that may go out and aren't posted yet, earliest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListManualPosts {
    /// By default the call's persona, or all.
    pub persona: Option<PersonaId>,
    /// The first day. By default today, and posts that are already due are included.
    pub from: Option<Date>,
    /// The last day; six days after the first by default. Without either day, the planned week is included to its end.
    pub to: Option<Date>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualPosts {
    pub posts: Vec<ManualPost>,
    /// Scheduled manual posts that may not go out, because they are on hold, were edited or wait for an approval.
    pub withheld: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualPost {
    pub job: JobId,
    pub post: PostId,
    pub account: AccountId,
    pub due_at: Timestamp,
}

/// Marks manual deliveries as posted, or takes back a mark that was made before their time.
///
/// Before its time a delivery stays scheduled, and `list_posted_early` lists it. It also answers for posts that stayed manual
/// when their account was connected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MarkPosted {
    pub jobs: Vec<JobId>,
    pub posted: bool,
}

/// The deliveries that were marked as posted on this computer before their time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPostedEarly {}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostedEarly {
    pub jobs: Vec<JobId>,
    /// Their posts, if nothing else of them is left to go out.
    pub posts: Vec<PostId>,
    /// Their posts that are still scheduled for other accounts.
    pub partly: Vec<PostId>,
}

/// Opens a page on the local network where a phone saves manual posts' files, copies their text and marks them as posted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OpenPhonePage {
    /// Up to 100 deliveries. If empty, those of `list_manual_posts` for the next three fields.
    pub jobs: Vec<JobId>,
    pub persona: Option<PersonaId>,
    pub from: Option<Date>,
    pub to: Option<Date>,
    /// One of this computer's private IP addresses. By default the one that a phone most likely reaches.
    pub address: Option<String>,
    /// Also closes the page a minute after the last `get_phone_page`.
    pub while_watched: bool,
}

/// Opens a page on the local network where a phone sends photos and clips to a persona's library.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OpenPhoneUpload {
    /// May be left out if the call is for one, or if there is only one.
    pub persona: Option<PersonaId>,
    /// The page also lists `list_shots`, each with a camera button that works like `take_shot`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub shots: bool,
    /// As in `open_phone_page`.
    pub address: Option<String>,
    /// As in `open_phone_page`.
    pub while_watched: bool,
}

/// What has happened on the newest page for a phone, also after it has closed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPhonePage {
    pub page: u64,
}

/// Closes a page for a phone, and its port. Files that have arrived are kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClosePhonePage {
    pub page: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PhonePage {
    /// Names it in `get_phone_page` and `close_phone_page`.
    pub page: u64,
    /// Its fragment is the key that encrypts the page.
    pub url: String,
    /// The URL's QR code, as an SVG document.
    pub qr_svg: String,
    pub expires_at: Timestamp,
    pub state: PageState,
    /// Where it listens.
    pub address: LocalAddress,
    /// This computer's other private addresses, likeliest first. Open the page again with one if no phone arrives.
    pub other_addresses: Vec<LocalAddress>,
    /// The deliveries that it offers. Empty for an upload.
    pub jobs: Vec<JobId>,
    /// As in `list_manual_posts`.
    pub withheld: usize,
    /// Those of `jobs` that were marked as posted on the phone.
    pub posted: Vec<JobId>,
    pub received: Received,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PageState {
    /// No phone has opened it yet.
    Waiting,
    /// Still no phone after 45 seconds: it may be on another network, or a firewall may be in the way.
    NoPhone,
    Connected,
    Expired,
    Closed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalAddress {
    /// Such as `192.168.1.20`.
    pub ip: String,
    /// The system's name for the network interface, such as `wlan0` or `Wi-Fi`.
    pub interface: String,
    /// It seems to belong to a VPN, a container or a virtual machine, which a phone rarely reaches.
    pub is_virtual: bool,
}

/// What a phone has sent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Received {
    /// New photos in the library.
    pub photos: usize,
    pub videos: Vec<MediaId>,
    /// Files that the persona had already.
    pub known: usize,
    pub problems: Vec<PhotoProblem>,
    /// The file that is on its way.
    pub arriving: Option<Arriving>,
    /// Pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arriving {
    pub name: String,
    pub bytes_done: u64,
    pub bytes: u64,
}

/// Saves the files and captions of the posts that `list_manual_posts` lists in a new folder, named by day.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SaveWeek {
    pub persona: Option<PersonaId>,
    pub from: Option<Date>,
    pub to: Option<Date>,
}

/// Saves the files and the caption of one manual delivery that may go out in a new folder, named by day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SavePostFiles {
    pub job: JobId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedPosts {
    /// The folder on this computer.
    pub folder: String,
    /// Such as `2027-01-04 Mon Waffles.jpg` and `2027-01-04 Mon Waffles.txt`.
    pub files: Vec<String>,
    /// The deliveries that were saved.
    pub jobs: Vec<JobId>,
    /// How many posts these deliveries belong to.
    pub posts: usize,
    /// As in `list_manual_posts`.
    pub withheld: usize,
}
