//! A design brief in the terms of the builder: its goals with their results, the controls of the
//! changes that it allows, and their table.

mod allowed;
mod goals;
mod picture;
mod table;

pub use allowed::{allowed_setting, entered_number, offered_change, range_ends};
pub use goals::{
    diagnosed_goal, format_result, goal_label, goal_limit, offered_goals, set_goal_limit,
};
pub use picture::is_about_tiers;
pub use table::{Cell, ChangeRow, ChangeTable};
