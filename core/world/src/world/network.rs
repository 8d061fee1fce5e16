//! The network: links with latency, loss and partitions, carrying reliable streams and datagrams.
//!
//! | module | holds |
//! | --- | --- |
//! | `link` | delays, cuts and impairments between sites |
//! | `ways` | the index of links |
//! | `slots` | the storage of messages in transit |
//! | `site` | names of sites and what lies between them |
//! | `message` | what clients, control nodes and workers tell each other |
//! | `stream` | reliable and in order, as TCP: all messages but those between control nodes |
//! | `datagram` | messages between control nodes: lost ones are not sent again |

pub(super) mod link;
mod link_table;
mod slots;
pub(super) mod site;
pub(super) mod message;
pub(super) mod stream;
pub(super) mod datagram;
