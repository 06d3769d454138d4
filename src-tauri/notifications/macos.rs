//! Notification Center, with one delegate for all clicks. The notification plugin keeps a thread and a timer for each unread one.
#![expect(unsafe_code, reason = "a delegate is an Objective-C class")]
#![allow(deprecated, reason = "its successor, UserNotifications, only works in a signed bundle")]

use std::sync::OnceLock;

use objc2::rc::{Retained, autoreleasepool};
use objc2::runtime::ProtocolObject;
use objc2::{AnyThread as _, ClassType as _, define_class, msg_send};
use objc2_foundation::{
    NSBundle, NSObject, NSObjectProtocol, NSString, NSUserNotification, NSUserNotificationActivationType,
    NSUserNotificationCenter, NSUserNotificationCenterDelegate,
};
use tauri::AppHandle;

use super::{Failure, Message, WindowNotifier, link};

static APP: OnceLock<AppHandle> = OnceLock::new();

define_class!(
    // SAFETY: NSObject has no requirements for subclasses, and this class has no `Drop`
    #[unsafe(super(NSObject))]
    #[name = "SendoffNotificationDelegate"]
    struct Delegate;

    unsafe impl NSObjectProtocol for Delegate {}

    // SAFETY: the signature is the protocol's
    unsafe impl NSUserNotificationCenterDelegate for Delegate {
        #[unsafe(method(userNotificationCenter:didActivateNotification:))]
        fn did_activate(&self, center: &NSUserNotificationCenter, notification: &NSUserNotification) {
            clicked(notification);
            center.removeDeliveredNotification(notification);
        }
    }
);

fn clicked(notification: &NSUserNotification) {
    let (Some(app), Some(identifier)) = (APP.get(), notification.identifier()) else { return };
    let button = notification.activationType() == NSUserNotificationActivationType::ActionButtonClicked;
    let link = format!("{identifier}{}", if button { link::BUTTON } else { "" });
    // an older version's notification has no link
    if !super::follow(app, &link) {
        crate::window::open(app);
    }
}

/// Also hears the notifications of earlier runs.
pub fn listen(notifier: &WindowNotifier) -> Result<(), Failure> {
    APP.get_or_init(|| notifier.app.clone());
    if is_bundled() {
        center();
    }
    Ok(())
}

pub fn show(notifier: &WindowNotifier, message: Message, link: &str) -> Result<(), Failure> {
    autoreleasepool(|_| {
        if !is_bundled() {
            adapters::notice::introduce(&notifier.app.config().identifier);
        }
        let center = center().ok_or("Notification Center is only available to an app bundle")?;
        let notification = NSUserNotification::new();
        notification.setIdentifier(Some(&NSString::from_str(link)));
        notification.setTitle(Some(&NSString::from_str(&message.title)));
        notification.setInformativeText(Some(&NSString::from_str(&message.body)));
        notification.setHasActionButton(message.button.is_some());
        if let Some(label) = &message.button {
            notification.setActionButtonTitle(&NSString::from_str(label));
        }
        center.deliverNotification(&notification);
        Ok(())
    })
}

fn is_bundled() -> bool {
    NSBundle::mainBundle().bundleIdentifier().is_some()
}

/// The app's notification center, with our delegate.
fn center() -> Option<Retained<NSUserNotificationCenter>> {
    static DELEGATE: OnceLock<Retained<Delegate>> = OnceLock::new();
    // SAFETY: the method takes nothing. It returns nil outside a bundle, on which the generated binding would panic
    let center: Option<Retained<NSUserNotificationCenter>> =
        unsafe { msg_send![NSUserNotificationCenter::class(), defaultUserNotificationCenter] };
    let center = center?;
    // SAFETY: NSObject's `init` takes nothing and returns the object
    let delegate = DELEGATE.get_or_init(|| unsafe { msg_send![super(Delegate::alloc().set_ivars(())), init] });
    // SAFETY: the center doesn't retain its delegate, but the static does
    unsafe { center.setDelegate(Some(ProtocolObject::from_ref(&**delegate))) };
    Some(center)
}
