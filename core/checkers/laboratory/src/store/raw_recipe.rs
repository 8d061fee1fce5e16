//! Serialises a recipe's `mistake` key, which injects a bug.
//!
//! [`Recipe`] is public API and cannot gain fields. Only a lock has a `mistake`, and a lock ignores
//! `permits`, so the bug is encoded as an otherwise invalid value of `permits`. In files it is a
//! separate key.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::settings::{equals_millis, equals_number};
use super::{DataModel, Recipe, RecipeKind};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::Duration;
use switchyard_scenario::is_default;

/// The value of `permits` that encodes `mistake: release_any`.
const RELEASE_ANY: u32 = u32::MAX;

impl Recipe {
    /// Returns whether `mistake: release_any` is set: a client releases the lock without checking
    /// that it is still the holder.
    pub fn releases_without_owner_check(&self) -> bool {
        self.permits == RELEASE_ANY
    }
}

/// The serialised form of a [`Recipe`], which documents the fields that they share.
#[derive(Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename = "Recipe")]
pub(super) struct RawRecipe {
    kind: RecipeKind,
    #[serde(skip_serializing_if = "is_default")]
    style: DataModel,
    #[serde(skip_serializing_if = "equals_number::<1>")]
    rounds: u32,
    #[serde(skip_serializing_if = "equals_millis::<600>")]
    ttl: Duration,
    /// The time for which a client holds the lock, the leadership or the permit.
    #[serde(skip_serializing_if = "equals_millis::<100>")]
    hold: Duration,
    #[serde(skip_serializing_if = "equals_number::<2>")]
    permits: u32,
    /// Whether the protected resource refuses stale fencing tokens.
    #[serde(skip_serializing_if = "is_true")]
    fencing: bool,
    /// Whether a leader or permit holder stops once its lease may have expired.
    #[serde(skip_serializing_if = "is_true")]
    step_down: bool,
    #[serde(skip_serializing_if = "is_default")]
    mistake: Mistake,
}

#[derive(Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Mistake {
    #[default]
    None,
    /// A client releases the lock without checking that it is still the holder.
    ReleaseAny,
}

impl Default for RawRecipe {
    fn default() -> Self {
        Recipe::default().into()
    }
}

impl From<Recipe> for RawRecipe {
    fn from(recipe: Recipe) -> Self {
        let (mistake, permits) = if recipe.releases_without_owner_check() {
            (Mistake::ReleaseAny, Recipe::default().permits)
        } else {
            (Mistake::None, recipe.permits)
        };
        let Recipe { kind, style, rounds, ttl, hold, fencing, step_down, .. } = recipe;
        Self { kind, style, rounds, ttl, hold, permits, fencing, step_down, mistake }
    }
}

impl From<RawRecipe> for Recipe {
    fn from(raw: RawRecipe) -> Self {
        let RawRecipe { kind, style, rounds, ttl, hold, permits, fencing, step_down, mistake } =
            raw;
        let permits =
            if mistake == Mistake::ReleaseAny { RELEASE_ANY } else { permits.min(RELEASE_ANY - 1) };
        Self { kind, style, rounds, ttl, hold, permits, fencing, step_down }
    }
}

fn is_true(flag: &bool) -> bool {
    *flag
}
