pub mod chains;
pub mod invitation;
pub mod invitations;
pub mod invite;
pub mod members;
pub mod sign_in;
pub mod texts;
