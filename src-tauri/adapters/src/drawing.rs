//! Who draws the window. Without a graphics card (virtual machines, remote desktops) WebKitGTK still draws through OpenGL, which
//! Mesa then computes on all cores, the whole window for every frame. Told to draw by itself it paints only what changed.

use std::path::Path;

/// `0` asks for OpenGL whatever the machine has.
const WITHOUT_OPENGL: &str = "WEBKIT_DISABLE_DMABUF_RENDERER";

/// As WebKitGTK 2.50 reads them. Naming a device with `WEBKIT_WEB_RENDER_DEVICE_FILE` would spare it loading Mesa, but then the page
/// hears nothing of the system's dark theme or of less motion.
const IN_SOFTWARE: [&str; 2] = [WITHOUT_OPENGL, "WEBKIT_SKIA_ENABLE_CPU_RENDERING"];

/// `0` lets the page ask for letters that are set one after the other (`text-rendering: optimizeSpeed`). Otherwise WebKitGTK sends every
/// text through HarfBuzz, each time that it is measured or painted. Scripts that need that get it either way.
const ALWAYS_SHAPED: &str = "WEBKIT_FORCE_COMPLEX_TEXT";

/// Has the web view draw in software where there is no graphics card, unless the environment says how it is to draw.
///
/// # Safety
/// It changes the environment: the process must have no other thread yet.
#[expect(unsafe_code, reason = "the web view's processes take this from their environment alone")]
pub unsafe fn choose() {
    let is_open = IN_SOFTWARE.iter().all(|name| std::env::var_os(name).is_none());
    if cfg!(target_os = "linux") && is_open && !has_graphics_card(Path::new("/dev")) {
        for name in IN_SOFTWARE {
            // SAFETY: nobody else reads the environment, says the caller
            unsafe { std::env::set_var(name, "1") };
        }
    }
    if is_in_software() && std::env::var_os(ALWAYS_SHAPED).is_none() {
        // SAFETY: as above
        unsafe { std::env::set_var(ALWAYS_SHAPED, "0") };
    }
}

/// Whether every frame is the processor's work.
pub fn is_in_software() -> bool {
    std::env::var_os(WITHOUT_OPENGL).is_some_and(|value| value != "0")
}

/// A render node of the kernel, or the device of NVIDIA's own driver, of Mali's, or of Windows below a Linux.
fn has_graphics_card(devices: &Path) -> bool {
    let mut nodes = std::fs::read_dir(devices.join("dri")).into_iter().flatten().flatten();
    nodes.any(|node| node.file_name().as_encoded_bytes().starts_with(b"renderD"))
        || ["nvidiactl", "mali0", "dxg"].iter().any(|name| devices.join(name).exists())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_screen_alone_is_no_graphics_card() {
        for (device, draws) in [("dri/card0", false), ("dri/renderD128", true), ("nvidiactl", true)] {
            let devices = tempfile::tempdir().unwrap();
            assert!(!has_graphics_card(devices.path()));
            std::fs::create_dir(devices.path().join("dri")).unwrap();
            std::fs::write(devices.path().join(device), "").unwrap();
            assert_eq!(has_graphics_card(devices.path()), draws, "{device}");
        }
    }
}
