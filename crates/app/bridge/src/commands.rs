//! The commands that are the shell's own, beside the contract's table. The window's build script uses this file too.

/// What a window may ask of the shell itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ShellCommand {
    /// What happened after an event: `{ body: { after }, caller }`, without a number right after the page was loaded.
    NextEvents,
    /// Why the profile did not open, or null.
    StartError,
    /// Tries to open the profile again: `{ body: { how }, caller }`.
    RepairProfile,
    /// Ends the program: closing the window only hides it, and not every desktop has a place for the icon with the menu.
    Quit,
    /// Something that was typed is not stored: the program, asked from its tray to end, goes on and shows the window.
    Stay,
    /// `contract::updates::GetUpdate`.
    GetUpdate,
    /// `contract::updates::AdvanceUpdate`.
    AdvanceUpdate,
}

impl ShellCommand {
    pub const ALL: [Self; 7] = [
        Self::NextEvents,
        Self::StartError,
        Self::RepairProfile,
        Self::Quit,
        Self::Stay,
        Self::GetUpdate,
        Self::AdvanceUpdate,
    ];

    pub const fn name(self) -> &'static str {
        match self {
            Self::NextEvents => "next_events",
            Self::StartError => "start_error",
            Self::RepairProfile => "repair_profile",
            Self::Quit => "quit",
            Self::Stay => "stay",
            Self::GetUpdate => "get_update",
            Self::AdvanceUpdate => "advance_update",
        }
    }
}
