//! Reading and writing a step of a scenario's script: a map with the time `at` and exactly one
//! input, which is a fault or an operator's action.

use super::{
    All, Client, ControlReadMode, DirectedLink, Errors, Impair, Input, LoadChange,
    MembershipMethod, NodeSpec, Rollout, Slow, Step, Submit, TimedCondition,
};
use serde::de::{self, Deserialize, Deserializer};
use serde::ser::{Serialize, SerializeMap, Serializer};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::Stack;
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::detect::DetectPolicy;
use switchyard_policies::guard::Guard;
use switchyard_policies::heal::Heal;
use switchyard_policies::place::PlacePolicy;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::queue::QueuePolicy;
use switchyard_policies::retry::RetryPolicy;
use switchyard_policies::standby::StandbyPolicy;
use switchyard_text::phrase;

/// Generates the reader and the writer of steps from a table of keys and variants of [`Input`].
macro_rules! inputs {
    ($($key:ident: $Variant:ident $payload:tt $(unless $small:ident)?,)+) => {
        $(payload!(declare $Variant $payload);)+

        /// The deserialised form of a step, with one field for each variant of [`Input`], so that
        /// each error has its exact position.
        #[derive(serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Fields {
            at: Time,
            $($(#[cfg_attr($small, serde(skip))])? $key: Option<payload!(type $Variant $payload)>,)+
        }

        impl Fields {
            fn into_inputs(self) -> impl Iterator<Item = Input> {
                [$(self.$key.map(payload!(read $Variant $payload)),)+].into_iter().flatten()
            }
        }

        fn write_input<M: SerializeMap>(input: &Input, map: &mut M) -> Result<(), M::Error> {
            match input {
                $(payload!(pattern value $Variant $payload) => {
                    $(if cfg!($small) { unreachable!("the small program has no such input") })?
                    map.serialize_entry(stringify!($key), payload!(write value $Variant $payload))
                })+
                Input::DelayMessage { .. } | Input::MendLink(..) | Input::CancelFaults => {
                    write_input(&input.to_written(), map)
                }
            }
        }
    };
}

/// Expands to the code in which the two shapes of a variant differ. A variant with named fields is
/// read and written through a struct of the same name.
macro_rules! payload {
    (declare $Variant:ident ($Type:ty)) => {};
    (declare $Variant:ident $fields:tt) => {
        #[derive(serde::Deserialize, serde::Serialize)]
        #[serde(deny_unknown_fields)]
        struct $Variant $fields
    };
    (type $Variant:ident ($Type:ty)) => { $Type };
    (type $Variant:ident $fields:tt) => { $Variant };
    (read $Variant:ident ($Type:ty)) => { Input::$Variant };
    (read $Variant:ident { $($(#[$meta:meta])* $field:ident: $Type:ty),+ }) => {
        |value| Input::$Variant { $($field: value.$field),+ }
    };
    (pattern $value:ident $Variant:ident ($Type:ty)) => { Input::$Variant($value) };
    (pattern $value:ident $Variant:ident { $($(#[$meta:meta])* $field:ident: $Type:ty),+ }) => {
        Input::$Variant { $($field),+ }
    };
    (write $value:ident $Variant:ident ($Type:ty)) => { $value };
    (write $value:ident $Variant:ident { $($(#[$meta:meta])* $field:ident: $Type:ty),+ }) => {
        &$Variant { $($field: Clone::clone($field)),+ }
    };
}

// Each row is `YAML key: variant of Input and its payload`. `All` is the keyword `all`, for steps
// without another argument. The error for an unknown key lists the keys in this order.
// The small program hands the marked inputs over to the playground, and neither reads nor writes them.
inputs! {
    crash: Crash(String),
    restart: Restart(String),
    pause: Pause(String),
    resume: Resume(String),
    slow: Slow(Slow),
    add_node: AddNode(NodeSpec),
    remove_node: RemoveNode(String),
    submit: Submit(Submit),
    set_queue: SetQueue(QueuePolicy) unless small_program,
    set_balance: SetBalance(BalancePolicy) unless small_program,
    set_place: SetPlace(PlacePolicy) unless small_program,
    set_predict: SetPredict(PredictPolicy) unless small_program,
    partition: Partition(Vec<Vec<String>>),
    cut: Cut(DirectedLink),
    heal: Heal(All),
    timeout: Timeout(String),
    transfer: Transfer(String),
    isolate: Isolate(String),
    impair: Impair(Impair),
    drift: Drift { node: String, rate: f64 },
    fill_disk: FillDisk(String),
    free_disk: FreeDisk(String),
    slow_disk: SlowDisk { node: String, sync: Duration },
    lying_disk: LyingDisk { node: String, writes: u32 },
    snapshot: Snapshot(String),
    set_replicas: SetReplicas { voters: Vec<String>, #[serde(default, rename = "way")] mode: MembershipMethod },
    split_vote: SplitVote(All),
    align_timers: AlignTimers(All),
    spread_timers: SpreadTimers(All),
    add_learner: AddLearner(String),
    promote: Promote(String),
    remove_member: RemoveMember(String),
    read: Read(String),
    update: Update(Rollout) unless small_program,
    scale: Scale { service: String, replicas: u16 },
    drain: Drain(String),
    uncordon: Uncordon(String),
    // These two stop and start all services.
    down: Down(All),
    up: Up(All),
    read_as: ReadAs { node: String, #[serde(rename = "way")] mode: ControlReadMode },
    // These three act on a message in flight, given by the number of the event that sent it.
    drop: Drop(u64),
    hold: Hold(u64),
    deliver: Deliver(u64),
    write: Write(char),
    set_client: SetClient(Client) unless small_program,
    set_retry: SetRetry(RetryPolicy) unless small_program,
    // Client-side overload guards, such as circuit breakers.
    set_guard: SetGuard(Stack<Guard>) unless small_program,
    set_admit: SetAdmit(Stack<Admit>) unless small_program,
    // The attempts that workers answer with an injected error.
    set_errors: SetErrors(Errors) unless small_program,
    set_detect: SetDetect(DetectPolicy) unless small_program,
    set_heal: SetHeal(Stack<Heal>) unless small_program,
    set_standby: SetStandby(StandbyPolicy) unless small_program,
    // For a given time, a worker pauses (`stall`) or shows signs of its coming crash (`warn`).
    stall: Stall(TimedCondition),
    warn: Warn(TimedCondition),
    cancel: Cancel(String),
    // `back` counts log entries back from the last one.
    corrupt_disk: CorruptDisk { node: String, #[serde(default)] back: u32 },
    corrupt_results: CorruptResults(String),
    flush: Flush(String),
    set_load: SetLoad(LoadChange),
}

impl<'de> Deserialize<'de> for Step {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let fields = Fields::deserialize(deserializer)?;
        let at = fields.at;
        let mut inputs = fields.into_inputs();
        match (inputs.next(), inputs.next()) {
            (Some(input), None) => Ok(Self { at, input: Input::from_written(input) }),
            (None, _) => Err(de::Error::custom(phrase!(
                "a step needs something to do beside `at`, such as crash: w1",
                "除了 `at`，还要写明做什么，如 crash: w1"
            ))),
            (Some(_), Some(_)) => Err(de::Error::custom(phrase!(
                "a step does one thing: write two steps with the same `at`",
                "每一步只做一件事：请用相同的 `at` 写成两步"
            ))),
        }
    }
}

impl Serialize for Step {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(2))?;
        map.serialize_entry("at", &self.at)?;
        write_input(&self.input, &mut map)?;
        map.end()
    }
}
