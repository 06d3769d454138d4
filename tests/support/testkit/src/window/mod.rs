//! The interface, driven through WebDriver: in the real window on the test's screen and session bus, or in Chromium.

mod axe;
mod chromium;
mod driver;
mod input;
mod page;
mod screen;
mod session;

pub use axe::Axe;
pub use chromium::Engine;
pub use driver::{Element, Window, key};
pub use input::{Clipboard, Drag, Input};
pub use screen::Screen;
pub use session::{
    Notification, answer_the_notification, choose_in_the_tray, click_the_notification, notifications, unlock_keyring,
    watch_notifications,
};
