use serde::Serialize;
use serde::de::DeserializeOwned;

// every feature module, for the rows of the table
use crate::*;

/// What a command does to what others see.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Access {
    /// Reads; its answer is out of date once one of these tags changes.
    Reads(&'static [Tag]),
    /// Changes something; these tags change.
    Writes(&'static [Tag]),
}

/// One command: the request type is the command, the reply follows from it.
pub trait Command: Serialize + DeserializeOwned + Send + 'static {
    type Reply: Serialize + DeserializeOwned + Send + 'static;
    /// The name on the wire, in snake case, unique.
    const NAME: &'static str;
    const ACCESS: Access;
}

/// One row of the table, for listings and grants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Row {
    pub name: &'static str,
    pub access: Access,
}

macro_rules! tags {
    (Everything) => { &Tag::ALL };
    ($($tag:ident),*) => { &[$(Tag::$tag),*] };
}

macro_rules! expand {
    ($($command:ty => $reply:ty, $name:literal, $access:ident [$($tag:ident),*];)+) => {
        $(impl Command for $command {
            type Reply = $reply;
            const NAME: &'static str = $name;
            const ACCESS: Access = Access::$access(tags!($($tag),*));
        })+

        /// Every command by its wire name, in the order of the table.
        pub const TABLE: &[Row] = &[$(Row { name: $name, access: <$command as Command>::ACCESS }),+];
    };
}

crate::commands!(expand);
