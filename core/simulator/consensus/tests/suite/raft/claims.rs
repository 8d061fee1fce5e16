//! One test per claim of the Raft paper (extended version, 2014), in modules named after its
//! sections. Ongaro's dissertation is cited for topics that the paper does not cover.

mod section_5_1_terms;
mod section_5_2_elections;
mod section_5_3_replication;
mod section_5_4_safety;
mod section_5_5_crashes;
mod section_6_membership;
mod section_7_snapshots;
mod section_8_clients;
mod dissertation;
