//! Tests of the messages that Viewstamped Replication lets a host send before its disk has synced.

use switchyard_consensus::vr::{Message, Numbers, Vr};
use switchyard_consensus::{Entries, Index, Journal, Protocol as _};

#[test]
fn the_first_primary_sends_nothing_early_until_its_start_is_durable() {
    for (starts, is_released) in [(0, false), (1, true)] {
        let durable = (Numbers { starts, ..Numbers::default() }, Journal::default());
        let mut prepare = Message::Prepare {
            view: 0,
            first: Index(1),
            entries: Entries::empty(),
            commit: Index::ZERO,
        };
        assert_eq!(Vr::<u64, u64>::release_early(&mut prepare, &durable, Index::ZERO), is_released);
    }
}
