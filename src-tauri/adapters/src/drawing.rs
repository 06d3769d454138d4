//! Who draws the window. Without a graphics card (virtual machines, remote desktops) WebKitGTK still draws through OpenGL, which
//! Mesa then computes on all cores, the whole window for every frame. Told to draw by itself it paints only what changed.

use std::path::Path;

/// `0` asks for OpenGL whatever the machine has.
const WITHOUT_OPENGL: &str = "WEBKIT_DISABLE_DMABUF_RENDERER";

/// As WebKitGTK 2.50 reads them.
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
    #[cfg(target_os = "linux")]
    if is_in_software() && !has_graphics_card(Path::new("/dev")) {
        // SAFETY: as above
        unsafe { leave_mesa_unloaded() };
    }
    if is_in_software() && std::env::var_os(ALWAYS_SHAPED).is_none() {
        // SAFETY: as above
        unsafe { std::env::set_var(ALWAYS_SHAPED, "0") };
    }
}

/// GTK and WebKit each load Mesa and its LLVM into this process, only to learn that there is no graphics card.
///
/// WebKit has no switch for that: with a device in `WEBKIT_WEB_RENDER_DEVICE_FILE` the page hears nothing of the system's theme. But
/// libglvnd reads its list of drivers once, so it is given an empty one. The page's process needs a driver, and gets the usual list.
///
/// # Safety
/// It changes the environment: the process must have no other thread yet.
#[cfg(target_os = "linux")]
#[expect(unsafe_code, reason = "it calls C libraries and changes the environment")]
unsafe fn leave_mesa_unloaded() {
    use std::ffi::{c_uint, c_void};

    const DRIVERS: &str = "__EGL_VENDOR_LIBRARY_FILENAMES";
    /// Some older versions abort without a driver.
    const WEBKIT_SINCE: c_uint = 50;
    // SAFETY: nobody else reads the environment, and the signatures are those of `WebKitVersion.h` and `egl.h`
    unsafe {
        let version = libc::dlsym(libc::RTLD_DEFAULT, c"webkit_get_minor_version".as_ptr());
        let version = std::mem::transmute::<*mut c_void, Option<extern "C" fn() -> c_uint>>(version);
        let is_open =
            std::env::var_os(DRIVERS).is_none() && std::env::var_os("GDK_GL").is_none_or(|gl| gl == "disable");
        if !is_open || version.is_none_or(|version| version() < WEBKIT_SINCE) {
            return;
        }
        std::env::set_var("GDK_GL", "disable");
        std::env::set_var(DRIVERS, "");
        let egl = libc::dlopen(c"libEGL.so.1".as_ptr(), libc::RTLD_LAZY);
        if !egl.is_null() {
            let get_display = libc::dlsym(egl, c"eglGetDisplay".as_ptr());
            let get_display =
                std::mem::transmute::<*mut c_void, Option<extern "C" fn(*mut c_void) -> *mut c_void>>(get_display);
            if let Some(get_display) = get_display {
                get_display(std::ptr::null_mut());
            }
        }
        std::env::remove_var(DRIVERS);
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
