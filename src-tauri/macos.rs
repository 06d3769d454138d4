//! What Tauri leaves out on macOS: asking before the Dock quits the app, and spell checking.
#![expect(unsafe_code, reason = "Tauri has no API for either")]

use std::sync::OnceLock;

use objc2::rc::Retained;
use objc2::runtime::{AnyObject, Imp, Sel};
use objc2::{class, ffi, msg_send, sel};
use objc2_foundation::{NSDictionary, NSNumber, NSString, NSUserDefaults, ns_string};
use tauri::AppHandle;

/// Values of `NSApplicationTerminateReply`.
const TERMINATE_CANCEL: usize = 0;
const TERMINATE_NOW: usize = 1;
/// `kAEQuitReason`, which a request to quit has only when the user logs out, restarts or shuts down.
const QUIT_REASON: u32 = u32::from_be_bytes(*b"why?");

static APP: OnceLock<AppHandle> = OnceLock::new();

/// Underlines misspelt words, unless the user turned that off in the context menu. WebKit reads this once, before its first view.
pub fn check_spelling() {
    let on = NSNumber::new_bool(true);
    let on: &AnyObject = &on;
    let defaults =
        NSDictionary::<NSString, AnyObject>::from_slices(&[ns_string!("WebContinuousSpellCheckingEnabled")], &[on]);
    // SAFETY: the keys are strings and the values belong in a property list
    unsafe { NSUserDefaults::standardUserDefaults().registerDefaults(&defaults) };
}

/// Adds `applicationShouldTerminate:` to tao's application delegate, which lacks it (tauri #9198). Call it on the main thread.
pub fn ask_before_quitting(app: &AppHandle) {
    type Method = extern "C-unwind" fn(&AnyObject, Sel, *mut AnyObject) -> usize;
    APP.get_or_init(|| app.clone());
    // SAFETY: both getters take nothing and return an object, and the type encoding is that of `Method`
    let added = unsafe {
        let application: Retained<AnyObject> = msg_send![class!(NSApplication), sharedApplication];
        let delegate: Option<Retained<AnyObject>> = msg_send![&*application, delegate];
        delegate.is_some_and(|delegate| {
            let class = std::ptr::from_ref(delegate.class()).cast_mut();
            let method = std::mem::transmute::<Method, Imp>(should_terminate);
            ffi::class_addMethod(class, sel!(applicationShouldTerminate:), method, c"Q@:@".as_ptr()).as_bool()
        })
    };
    if !added {
        tracing::warn!("quitting from the Dock won't warn about scheduled posts");
    }
}

/// Logging out is never held up. It still closes the workspace, through `RunEvent::Exit`.
extern "C-unwind" fn should_terminate(_delegate: &AnyObject, _selector: Sel, _sender: *mut AnyObject) -> usize {
    let Some(app) = APP.get().filter(|_| !session_is_ending()) else { return TERMINATE_NOW };
    crate::stop::once_stored(app);
    TERMINATE_CANCEL
}

fn session_is_ending() -> bool {
    // SAFETY: these are the signatures in NSAppleEventManager.h and NSAppleEventDescriptor.h, where a keyword is 32 bits
    unsafe {
        let manager: Retained<AnyObject> = msg_send![class!(NSAppleEventManager), sharedAppleEventManager];
        let event: Option<Retained<AnyObject>> = msg_send![&*manager, currentAppleEvent];
        let Some(event) = event else { return false };
        // Apple documents it as a parameter, and apps find it among the attributes
        let attribute: Option<Retained<AnyObject>> = msg_send![&*event, attributeDescriptorForKeyword: QUIT_REASON];
        let parameter: Option<Retained<AnyObject>> = msg_send![&*event, paramDescriptorForKeyword: QUIT_REASON];
        attribute.is_some() || parameter.is_some()
    }
}
