//! Toasts. The notification plugin hears a click only while the banner is on screen, and can't give a toast a link.

use windows::Data::Xml::Dom::XmlDocument;
use windows::UI::Notifications::{ToastNotification, ToastNotificationManager};
use windows::core::HSTRING;

use super::{Failure, Message, WindowNotifier, toast};

/// Clicks arrive as links.
pub fn listen(_notifier: &WindowNotifier) -> Result<(), Failure> {
    Ok(())
}

pub fn show(notifier: &WindowNotifier, message: Message, link: &str) -> Result<(), Failure> {
    let identifier = notifier.app.config().identifier.as_str();
    adapters::notice::introduce(identifier);
    let document = XmlDocument::new()?;
    document.LoadXml(&HSTRING::from(toast::xml(&message, link)))?;
    let toast = ToastNotification::CreateToastNotification(&document)?;
    Ok(ToastNotificationManager::CreateToastNotifierWithId(&HSTRING::from(identifier))?.Show(&toast)?)
}
