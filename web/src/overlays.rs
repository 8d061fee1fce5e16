//! Views that belong to the run, and cover the stage (the animated drawing of the system) or appear
//! next to it. Unlike modes, they combine.

// One workload under several sets of policies.
pub mod race;
pub mod compare;
pub mod protocols;
pub mod exercise;
pub mod game_frame;
// Presentation mode.
pub mod present;
pub mod recorder;
