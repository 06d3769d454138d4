//! The texts of the menus and of the shell's own notifications, from `locales/*/desktop-*.ftl`.

locale::texts! {
    "desktop-":
    menu,
    notices,
    tray,
}
