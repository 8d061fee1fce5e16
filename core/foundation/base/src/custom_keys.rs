//! The keys under which custom policies are serialized.
//!
//! Text cannot hold Rust code, so a custom policy is written as `custom/KEY`, which no reader
//! accepts. Overrides of scenario fields are the exception: they write a scenario, edit the text
//! and read it back at once. During such a [`RoundTrip`], the writer uses the plain key and sets
//! the policy's entry (its description and constructor) aside for the reader. The entries are kept
//! in a thread-local, because serde passes no context.

use crate::hint::truncate_for_message;
use std::any::Any;
use std::cell::RefCell;
use switchyard_text::{Message, message};

const PREFIX: &str = "custom/";

thread_local! {
    /// The entries written in the current round trip, or `None` outside of one.
    static WRITTEN: RefCell<Option<Vec<CustomEntry>>> = const { RefCell::new(None) };
}

/// A scope in which this thread can deserialize the custom policies that it has serialized.
pub struct RoundTrip {
    /// The entries of the enclosing round trip.
    outer: Option<Vec<CustomEntry>>,
}

impl RoundTrip {
    /// Begins a round trip, which lasts until the result is dropped.
    #[must_use]
    pub fn begin() -> Self {
        Self { outer: WRITTEN.replace(Some(Vec::new())) }
    }
}

impl Drop for RoundTrip {
    fn drop(&mut self) {
        WRITTEN.set(self.outer.take());
    }
}

/// Returns whether the serialized `key` stands for a custom policy of `family`, a kind of policy
/// such as queue disciplines.
pub fn is_custom(family: &str, key: &str) -> bool {
    !matches!(resolve_key(family, key), Ok(None))
}

/// The entry of a custom policy of any family.
pub(crate) struct CustomEntry {
    pub family: &'static str,
    pub key: &'static str,
    pub entry: &'static dyn Any,
}

/// Returns the key to serialize for `custom`.
pub(crate) fn write(custom: CustomEntry) -> String {
    let key = custom.key;
    WRITTEN.with_borrow_mut(|written| match written {
        Some(written) => {
            written.push(custom);
            key.to_owned()
        }
        None => format!("{PREFIX}{key}"),
    })
}

/// Returns the entry that was serialized as `key`, or `None` if `key` names no custom policy.
pub(crate) fn resolve_key(family: &str, key: &str) -> Result<Option<&'static dyn Any>, Message> {
    if let Some(key) = key.strip_prefix(PREFIX) {
        let key = truncate_for_message(key);
        return Err(message!(
            "the {family} policy {key:?} is custom Rust code, which a file or a link cannot hold",
            "{family} 策略“{key}”是自定义的 Rust 代码，无法保存在文件或链接中"
        ));
    }
    WRITTEN.with_borrow(|written| {
        let is_match = |custom: &&CustomEntry| custom.family == family && custom.key == key;
        let mut matches = written.iter().flatten().filter(is_match);
        let Some(first) = matches.next() else { return Ok(None) };
        if matches.any(|other| !std::ptr::addr_eq(other.entry, first.entry)) {
            return Err(message!(
                "two custom {family} policies have the key {key:?}: rename one",
                "有两个自定义 {family} 策略的键都是“{key}”：请给其中一个改名"
            ));
        }
        Ok(Some(first.entry))
    })
}
