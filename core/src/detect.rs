//! Failure detectors: how the control plane comes to believe that a worker is down.
//!
//! The description continues in [`mod@switchyard_api::detect`].

pub use switchyard_api::detect::{
    Context, DetectPolicy, Detection, DetectionMethod, Detector, Membership, Message, Monitor,
    OBSERVER, PEERS_MAX, PeerMessageKind,
};
