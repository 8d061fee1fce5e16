//! The network: links with latency, loss and partitions, carrying reliable streams and datagrams.
//!
//! | module | holds |
//! | --- | --- |
//! | `link` | delays, cuts and impairments between sites |
//! | `cut_log` | the links that each event has cut |
//! | `link_table` | the lookup of a link by its sender and receiver |
//! | `slots` | the storage of messages in transit |
//! | `site` | the lookup of sites (network endpoints) by name, and their peers |
//! | `site_faults` | isolations and impairments of all links of a site, including later ones |
//! | `regions` | the latency between regions |
//! | `message` | the messages between clients, control nodes and workers |
//! | `transport` | the parts that sending a message needs |
//! | `stream` | reliable, ordered delivery like TCP, for all messages except those between control nodes |
//! | `reassembly` | the order of a stream after a cut |
//! | `direct` | calls between workers, each on a connection of its own |
//! | `datagram` | messages between control nodes: lost ones are not sent again |

pub(super) mod link;
pub(super) mod cut_log;
mod link_table;
mod slots;
pub(super) mod site;
pub(super) mod site_faults;
pub(super) mod message;
pub(super) mod transport;
pub(super) mod stream;
mod reassembly;
mod regions;
mod direct;
pub(super) mod datagram;
