//! WebView2 reloads on F5, prints on Ctrl+P and has more keys of a browser. Only those for zooming stay on.

/// Whether Ctrl and this virtual key zoom: plus, minus and 0, on the main keys and the number pad.
const fn zooms(virtual_key: u32) -> bool {
    matches!(virtual_key, 0xBB | 0xBD | 0x30 | 0x6B | 0x6D | 0x60)
}

/// The page still gets every key.
#[cfg(windows)]
#[expect(unsafe_code, reason = "Tauri doesn't pass this setting on")]
pub fn switch_off(view: &tauri::webview::PlatformWebview) -> windows::core::Result<()> {
    use webview2_com::AcceleratorKeyPressedEventHandler;
    use webview2_com::Microsoft::Web::WebView2::Win32::{
        ICoreWebView2AcceleratorKeyPressedEventArgs2, ICoreWebView2Settings3,
    };
    use windows::core::Interface as _;

    let allow_zooming = AcceleratorKeyPressedEventHandler::create(Box::new(|_, pressed| {
        let Some(pressed) = pressed else { return Ok(()) };
        let mut key = 0;
        // SAFETY: WebView2 calls this on its own thread with live arguments, and `key` outlives the call
        unsafe {
            pressed.VirtualKey(&raw mut key)?;
            pressed
                .cast::<ICoreWebView2AcceleratorKeyPressedEventArgs2>()?
                .SetIsBrowserAcceleratorKeyEnabled(zooms(key))
        }
    }));
    let (controller, mut token) = (view.controller(), 0);
    // SAFETY: Tauri hands the view over on its own thread, and `token` outlives the call
    unsafe {
        let settings = controller.CoreWebView2()?.Settings()?.cast::<ICoreWebView2Settings3>()?;
        settings.SetAreBrowserAcceleratorKeysEnabled(false)?;
        controller.add_AcceleratorKeyPressed(&allow_zooming, &raw mut token)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zooming_stays_but_not_reloading_printing_or_finding() {
        const F5: u32 = 0x74;
        const OEM_PLUS: u32 = 0xBB;
        assert!(zooms(OEM_PLUS) && zooms('0'.into()));
        assert!(![F5, 'R'.into(), 'P'.into(), 'F'.into()].into_iter().any(zooms));
    }
}
