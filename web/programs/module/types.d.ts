/** A time in seconds: a moment since the start of the run, or a length. `Infinity` stands for never. */
export type Seconds = number;

/** A moment, as it may be given: a number of seconds, or a text with a unit (us, ms, s, m, h, d) such as "12.5s". */
export type Time = number | string;

/** A length of time, as it may be given: a number of seconds, or a text with a unit such as "250ms". */
export type Duration = number | string;

/** What a run is made of: a built-in scenario's name, the text of one in YAML or JSON, an object, or a link from the playground. */
export type ScenarioSource = string | Scenario;

/** Kinds of exercises. */
export type ExerciseKind = "cpu_sched/cases" | "cpu_sched/parallel_makespan" | "cpu_sched/schedulability" | "balance/smooth_weighted_round_robin" | "balance/lvs_weighted_round_robin" | "balance/least_connections" | "placement/job_shop" | "placement/bin_packing_1d" | "placement/vector_bin_packing_2d" | "placement/heterogeneous_min_cost" | "placement/generalized_assignment" | "placement/knapsack" | "placement/linear_programs" | "placement/heft" | "placement/dependency_start_order" | "balance/ketama" | "balance/modulo_hash" | "balance/ring_hash" | "balance/maglev" | "balance/jump_hash" | "balance/rendezvous" | "balance/priority_failover" | "balance/locality_weighted" | "balance/geo" | "kube/noderesources" | "kube/node_affinity" | "kube/taints" | "kube/interpod_affinity" | "kube/topology_spread" | "kube/preemption" | "kube/hpa" | "queueing/points" | "fairness/drf" | "fairness/mesos" | "fairness/yarn" | "fairness/max_min" | "fairness/jain" | "prediction/exponential_average" | "prediction/rfc6298" | "prediction/linear_regression" | "prediction/ucb1" | "prediction/percentiles" | "fairness/stride" | "raft/vectors" | "raft/pairs" | "raft/logs" | "quorum/commit" | "quorum/vote" | "paxos/vectors" | "paxos/run" | "multi_paxos/vectors" | "zab/vectors" | "zab/election" | "vr/vectors" | "primary_backup/vectors" | "primary_backup/lease" | "consensus/scripts" | "retry/schedule" | "retry/budget" | "retry/hedge" | "retry/amplification" | "deadline/chain" | "breaker/script" | "outlier/script" | "outlier/success_rate" | "limit/token_bucket" | "limit/leaky_bucket" | "limit/gcra" | "limit/red" | "limit/codel" | "limit/concurrency" | "queueing/closed" | "detect/chen" | "detect/swim" | "detect/gossip" | "availability/repair" | "failure_detection/phi" | "failure_detection/scripts" | "failure_detection/swim" | "failure_detection/circuit_breaker" | "failure_detection/k_of_n" | "failure_detection/n_plus_m" | "scale/hpa_over_time" | "scale/vpa" | "scale/nodes_up" | "scale/nodes_down" | "data/moved" | "gang/admit" | "share/reclaim" | "speculate/late";

/** Textbook exercises of one kind, as `switchyard solve` takes them. */
export interface Exercise {
  kind: ExerciseKind;
  cases: object[];
}

/** An answer: what was asked for, or why the case cannot be solved. */
export interface Answer {
  error?: { path: string; message: string };
  [field: string]: unknown;
}

/** What is wrong with a scenario, an input or options, and where. */
export interface ScenarioError extends Error {
  name: "ScenarioError";
  /** What it is about, such as `policies.queue`; empty for the whole. */
  path: string;
  /** Counted from 1; 0 when it stands in no line, as in an object. */
  line: number;
  /** Counted from 1, in characters; 0 with line 0. */
  column: number;
  /** What is wrong and what was expected. `message` says the place, too. */
  reason: string;
}

/** Why a link cannot be followed. */
export interface LinkError extends Error {
  name: "LinkError";
}

/** Why something cannot be done now. */
export interface RejectedError extends Error {
  name: "RejectedError";
}

/** The simulation itself broke, which it should not. Nothing goes on afterwards: load the module anew. */
export interface BrokenError extends Error {
  name: "BrokenError";
  /** The seed of the scenario that was opened last. */
  seed?: number;
  /** What was called last. */
  calls?: string[];
}

/**
 * An event about the size of the cluster or the placement of its data. `pool` is an index into the
 * scenario's node pools.
 */
export type Adjustment =
  /**
   * A horizontal autoscaler changes the number of containers, or begins to hold a recommendation back.
   * `load` is the metric in percent of its target.
   */
  | {
    basis: ScaleBasis;
    event: "replicas_decided";
    from: number;
    limit: ScaleLimit | null;
    load: number;
    recommended: number;
    service: ServiceId;
    to: number;
  }
  /**
   * New nodes are requested for `pending` containers and tasks that fit nowhere or, if `pending` is 0,
   * to keep the pool's minimum size.
   */
  | { event: "nodes_ordered"; nodes: number; pending: number; pool: number }
  /** One cheaper node is requested to replace `replaces` others. */
  | { event: "replacement_ordered"; pool: number; replaces: number }
  /** A node of a pool is drained, and then removed. */
  | { event: "node_retiring"; node: NodeId; reason: Retirement }
  /** The node is kept because draining it took too long. */
  | { event: "node_kept"; node: NodeId }
  /** The set of nodes that should hold data changed, and `copies` shard copies must be made. */
  | { copies: number; event: "rebalance_planned"; nodes: number }
  /** A shard is being copied. */
  | { event: "shard_copying"; from: NodeId; shard: number; to: NodeId }
  /** The source or destination of a shard copy failed, so the copy starts again. */
  | { event: "shard_copy_aborted"; from: NodeId; shard: number; to: NodeId }
  /** The shard map now lists `to` as a holder of the shard, replacing `from` or a lost replica. */
  | { event: "shard_moved"; from: NodeId | null; shard: number; to: NodeId }
  /** The last replicas of `shards` shards were lost with a node. */
  | { event: "shards_lost"; node: NodeId; shards: number }
  /** A read came to a node that does not have its shard, and goes back to the dispatcher. */
  | { event: "read_misdirected"; shard: number; task: TaskId };

/** The order in which tasks enter memory. */
export type AdmissionOrder =
  /** First come, first served. */
  | "fcfs"
  /** Shortest job first. */
  | "sjf"
  /** Highest response ratio next. */
  | "hrrn"
  /** Highest priority first, with the parameters of `policies.queue` if that is `priority`. */
  | "priority";

/** One policy, a list of policies that apply together, or `none`. */
export type AdmitPolicies = AdmitPolicy | AdmitPolicy[] | "none";

/** Policy of the `admit` family: its key, or a map from its key to its parameters. */
export type AdmitPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "queue_length" | "token_bucket" | "leaky_bucket" | "gcra" | "red" | "codel" | "priority_shedding"
  /**
   * Rejects arrivals when the queue is full: admitted requests are answered soon, and bursts are cut
   * off.
   */
  | {
    queue_length: {
      /** Maximum queue length. */
      limit?: number;
    } | null;
  }
  /**
   * Admits a steady rate plus a burst, and rejects the rest: unused tokens accumulate up to the bucket
   * size.
   */
  | {
    token_bucket: {
      /** Tokens that the bucket holds. */
      burst?: number;
      /** Long-term rate, in attempts per second. */
      rate?: number;
    } | null;
  }
  /**
   * Holds attempts back and lets them through evenly: the workers see no burst, and the clients see a
   * delay.
   */
  | {
    leaky_bucket: {
      /** Maximum number of delayed attempts. */
      queue?: number;
      /** Long-term rate, in attempts per second. */
      rate?: number;
    } | null;
  }
  /**
   * Rejects attempts too far ahead of an even schedule: equivalent to a token bucket, but stores only
   * one timestamp.
   */
  | {
    gcra: {
      /** The gap between attempts in the long run. */
      interval?: Duration;
      /** How far ahead of the schedule an attempt may be. */
      tolerance?: Duration;
    } | null;
  }
  /**
   * Rejects a growing share of arrivals as the average queue grows: short bursts pass, lasting
   * overload does not.
   */
  | {
    red: {
      /** Average queue length from which all are rejected. */
      max?: number;
      /** Rejection probability just below `max`. */
      max_p?: number;
      /** Average queue length below which none are rejected. */
      min?: number;
      /** Weight of the current length in the average. */
      weight?: number;
    } | null;
  }
  /**
   * Drops from the head of the queue at a rising rate while the wait exceeds a target: removes
   * standing queues, tolerates bursts.
   */
  | {
    codel: {
      /** How long the wait may stay above the target. */
      interval?: Duration;
      /** Acceptable waiting time. */
      target?: Duration;
    } | null;
  }
  /** Rejects the least important work first as the queue grows, and keeps a small reserve for it. */
  | {
    priority_shedding: {
      /** Queue length at which priority 0 is rejected; each further level halves it. */
      limit?: number;
      /** The share of attempts that count as priority 0. */
      reserve?: number;
    } | null;
  };

/** Affinity rules: the nodes and neighbours that containers need, prefer or avoid. */
export interface Affinity {
  /** Pod anti-affinity: the containers to stay away from. Default: none. */
  anti?: PodAffinity;
  /** Node affinity: the nodes to run on, by their labels. Default: none. */
  node?: NodeAffinity;
  /** Pod affinity: the containers to run near. Default: none. */
  pod?: PodAffinity;
}

/** Metric of an alert rule. */
export type AlarmMetric =
  /** Number of waiting tasks. */
  | "waiting"
  /** Number of workers that the failure detector has declared dead. */
  | "workers_down"
  /** Goodput, in successful requests per second. */
  | "goodput"
  /** Share of requests that failed, from 0 to 1. */
  | "error_ratio"
  /** Retry amplification, in attempts per request. */
  | "amplification"
  /** Mean response time, in seconds. */
  | "latency"
  /**
   * Burn rate: the error ratio divided by the error budget, 1 - `objective`. It is the smaller of the
   * values over the window and over its last twelfth.
   */
  | "burn_rate";

/** Alert rule over a metric, as in Prometheus. It needs exactly one of `above` and `below`. */
export interface AlarmRule {
  /**
   * Upper threshold, in the metric's unit: the condition holds while the metric is above it. Default:
   * none.
   */
  above?: number | null;
  /**
   * Lower threshold, in the metric's unit: the condition holds while the metric is below it. Default:
   * none.
   */
  below?: number | null;
  /** Time for which the condition must hold before the alert fires. */
  for?: Duration;
  /** Metric to watch. */
  metric: AlarmMetric;
  /** Alert name, used in events and exported rules. */
  name: string;
  /**
   * Service level objective: the share of requests that should succeed, such as 0.999. Required for
   * `burn_rate`, and allowed for no other metric. Default: none.
   */
  objective?: number | null;
  /** Window of rates and ratios; the rule is evaluated 60 times per window. Default 1 minute. */
  over?: Duration;
  /**
   * Script steps to run each time the alert fires; their `at` counts from the firing. Default: none.
   */
  then?: Step[];
}

/** An alarm. */
export interface AlarmView {
  /** The number of times that the alarm has fired. */
  fired: number;
  /** Whether the condition has been true for long enough to fire the alarm. */
  firing: boolean;
  /** Whether the alarm's condition is true. */
  holds: boolean;
  /** The name of the alarm. */
  name: string;
  /** The value of the alarm's metric at the last evaluation; `null` for a ratio without samples. */
  value: number | null;
}

/** The keyword `all`, for steps that take no other argument. */
export type All =
  /** The only value. */
  | "all";

/**
 * Resource amounts per container. An omitted request equals the limit, or 0 without one; an omitted
 * limit means no limit.
 */
export interface Amounts {
  /** CPU, in cores. Default: not set. */
  cpu?: number | null;
  /** Disk space, in the unit of the nodes' `disk`. Default: not set. */
  disk?: number | null;
  /** Extended resources: the amount of each by name, such as `nvidia.com/gpu: 1`. Default: none. */
  extended?: Record<string, number>;
  /** Memory, in the unit of the nodes' `memory`. Default: not set. */
  memory?: number | null;
}

/** The reason why an append was rejected. */
export type AppendRule =
  /** The sender's term is over. */
  | "stale_term"
  /** The log ends before the entry that the append follows. */
  | "log_too_short"
  /** The entry that the append follows has a different term in the follower's log. */
  | "term_differs";

/** Arrival process of a task source. */
export type Arrivals =
  /** Poisson process: exponentially distributed interarrival times. */
  | {
    poisson: {
      /** Arrival rate, in tasks per second or with a unit, such as `200/h`. */
      rate: number | string;
    };
  }
  /** Constant interarrival time. */
  | {
    deterministic: {
      /** Interarrival time. */
      every: Duration;
    };
  }
  /** Uniformly distributed interarrival times. */
  | {
    uniform: {
      /** Maximum interarrival time. */
      high: Duration;
      /** Minimum interarrival time. */
      low: Duration;
    };
  }
  /**
   * On-off process: Poisson arrivals during bursts and none between them. The lengths of both phases
   * are exponentially distributed.
   */
  | {
    bursty: {
      /** Mean time between bursts. */
      off: Duration;
      /** Mean length of a burst. */
      on: Duration;
      /** Arrival rate during a burst, in tasks per second or with a unit, such as `200/h`. */
      rate: number | string;
    };
  }
  /** Poisson process with a sinusoidal rate: rate × (1 + swing × sin(2π t / period)). */
  | {
    diurnal: {
      /** Period of the cycle, such as a day. */
      period: Duration;
      /** Mean arrival rate, in tasks per second or with a unit, such as `200/h`. */
      rate: number | string;
      /** Amplitude, as a share of the mean rate from 0 to 1. */
      swing: number;
    };
  };

/** Autoscaling of services (replicas) and of the cluster (nodes). */
export interface Autoscale {
  /** Settings of the node autoscaler. */
  nodes?: NodeScaling;
  /**
   * Node pools from which the node autoscaler adds nodes. Nodes listed in the scenario's `nodes` are
   * never removed.
   */
  pools?: Pool[];
  /** Horizontal autoscalers, at most 1 per service. */
  services?: Horizontal[];
}

/** Policy of the `autoscaler` family: its key, or a map from its key to its parameters. */
export type AutoscalerPolicy =
  /** Recommends as many replicas as `replicas(metrics)` of a script returns. */
  | { script: Script };

/** One horizontal autoscaler. */
export interface AutoscalerView {
  /** The number of times that the autoscaler changed the desired number. */
  changes: number;
  /**
   * The recommended CPU request per container, based on usage so far, with its lower and upper bounds.
   */
  cpu: RequestAdvice | null;
  /** The name of the scaled service. */
  name: string;
  /** The highest desired number of containers so far. */
  peak: number;
  /** The desired number of containers. */
  replicas: number;
  /** The number of changes in the opposite direction to the previous change. */
  reversals: number;
}

/** The availability of a redundant service. */
export interface AvailabilityFigures {
  /** The measured availability as minutes of downtime per year. */
  downtime: number;
  /** The number of times that a spare took over. */
  failovers: number;
  /**
   * The availability predicted by the analytic formula, which includes failovers and common-cause
   * failures. The formula assumes that any unit can replace any other, so there is none if a class has
   * its own nodes or containers.
   */
  formula: number | null;
  /** The fraction of the run in which the service was up. */
  measured: number;
  /** The mean time to recover, which is the mean length of an outage. */
  mttr: number | null;
  /** The measured availability in nines; `null` if there was no outage. */
  nines: number | null;
  /** The formula's predictions for smaller and larger numbers of spares, if it applies. */
  options: SpareOption[];
  /** The number of outages that began. */
  outages: number;
  /** The price per hour, if every unit has one. */
  price: number | null;
  /** The longest span of writes that a spare lacked. */
  rpo: number;
  /** Whether enough units are serving for the service to be up. */
  up: boolean;
}

/** The backlog of a class: its attempts that are in a queue or on their way to one. */
export interface BacklogMetrics {
  /** The current age of the oldest attempt, or 0 if the backlog is empty. */
  age: number;
  /** The current number of attempts. */
  length: number;
  /** The mean length over time. */
  mean: number;
  /** The mean age at which attempts started or were dropped. */
  mean_age: number | null;
  /** The greatest length. */
  peak: number;
  /** The greatest age that an attempt has reached in the backlog. */
  peak_age: number;
}

/** Policy of the `balance` family: its key, or a map from its key to its parameters. */
export type BalancePolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "round_robin" | "random" | "weighted_random" | "smooth_weighted_round_robin" | "least_connections" | "greedy" | "geo" | "lvs_weighted_round_robin" | "power_of_d_choices" | "peak_ewma" | "weighted_least_request" | "modulo_hash" | "ketama" | "ring_hash" | "bounded_load" | "maglev" | "rendezvous" | "jump_hash" | "geoproximity" | "locality_weighted" | "priority_failover" | "bandit"
  /**
   * Gives each node a task in turn: needs no knowledge of the nodes, so it ignores how loaded or how
   * fast they are.
   */
  | { round_robin: Record<string, never> | null }
  /**
   * Sends each task to a uniformly random node: needs no state, but some nodes get long queues by bad
   * luck.
   */
  | { random: Record<string, never> | null }
  /**
   * Picks a node with probability proportional to its weight: stateless, even in the long run, uneven
   * in the short.
   */
  | { weighted_random: Record<string, never> | null }
  /**
   * Gives nodes turns in proportion to their weights, evenly interleaved: considers their size, not
   * their load.
   */
  | { smooth_weighted_round_robin: Record<string, never> | null }
  /**
   * Gives each task to the node with the fewest unfinished tasks per unit of weight: evens out tasks
   * of different lengths.
   */
  | { least_connections: Record<string, never> | null }
  /**
   * Gives each task to the node expected to finish it first, by its backlog and speed: needs to know
   * how much work tasks are.
   */
  | { greedy: Record<string, never> | null }
  /**
   * Gives each task to the nearest node by latency, among equals to the least loaded: answers fast,
   * but a busy region gets no help.
   */
  | { geo: Record<string, never> | null }
  /**
   * Gives nodes turns in proportion to their weights, the heavy ones several in a row: fair over a
   * cycle, in bursts within it.
   */
  | { lvs_weighted_round_robin: Record<string, never> | null }
  /**
   * Samples 2 random nodes and gives the task to the less loaded: nearly as good as comparing all of
   * them.
   */
  | {
    power_of_d_choices: {
      /** Number of nodes sampled: 1 is plain random, 2 is far better, more add little. */
      choices?: number;
      /**
       * Whether sampling is with replacement, as in the paper and in Envoy: with few nodes that wastes
       * a choice.
       */
      replacement?: boolean;
    } | null;
  }
  /**
   * Gives each task to the node with the lowest recent response time, weighted by its load: detects
   * slow nodes from responses alone.
   */
  | {
    peak_ewma: {
      /** Number of nodes sampled: more find the fastest more often, 0 compares all. */
      choices?: number;
      /** Decay time of the average: shorter forgets a slow response sooner. */
      decay?: Duration;
      /** Whether a slow response replaces the average at once instead of being averaged in. */
      peak?: boolean;
    } | null;
  }
  /**
   * Gives nodes turns in proportion to their weights, fewer to those with active requests: considers
   * both size and load.
   */
  | {
    weighted_least_request: {
      /**
       * Influence of active requests: 0 ignores them, 1 divides the weight by them, more avoids busy
       * nodes harder.
       */
      active_request_bias?: number;
    } | null;
  }
  /**
   * Takes the key's hash modulo the number of nodes: a key stays with its node until one joins or
   * leaves, then nearly all move.
   */
  | { modulo_hash: Record<string, never> | null }
  /**
   * Gives each node 160 points on a ring and each key to the next point: when a node leaves, only its
   * own keys move.
   */
  | { ketama: Record<string, never> | null }
  /**
   * Puts nodes and keys on a ring and gives each key to the next node: a key stays with its node while
   * others come and go.
   */
  | {
    ring_hash: {
      /** Hash function for nodes and keys: all balance equally well, but map keys differently. */
      hash?: "xxhash64" | "murmur2";
      /** Minimum number of points on the ring, over all nodes: more spread the keys more evenly. */
      minimum_ring_size?: number;
    } | null;
  }
  /** Hashes on a ring, but skips nodes above their load bound: a popular key spills to its neighbours. */
  | {
    bounded_load: {
      /** Hash function for nodes and keys: all balance equally well, but map keys differently. */
      hash?: "xxhash64" | "murmur2";
      /**
       * Maximum load as a multiple of the mean: near 1 is even and moves many keys, large is plain
       * ring hash.
       */
      load_factor?: number;
      /** Minimum number of points on the ring, over all nodes: more spread the keys more evenly. */
      minimum_ring_size?: number;
    } | null;
  }
  /**
   * Looks each key up in a table that the nodes fill in turns: the most even hashing balancer, but a
   * few more keys move.
   */
  | {
    maglev: {
      /**
       * Number of table slots, rounded up to a prime: keep it well above the node count; more move
       * fewer keys.
       */
      table_size?: number;
    } | null;
  }
  /**
   * Hashes each key with each node and takes the highest: when a node leaves, its keys spread over all
   * others, no others move.
   */
  | { rendezvous: Record<string, never> | null }
  /**
   * Computes a bucket for each key without a table: perfectly even and quick, but only the last node
   * can leave without moving other keys.
   */
  | { jump_hash: Record<string, never> | null }
  /**
   * Gives each task to the geographically nearest node, among equals to the least loaded: ignores
   * network latency.
   */
  | { geoproximity: Record<string, never> | null }
  /**
   * Gives each region a share by weight, reduced when many of its nodes are down: the excess goes to
   * other regions.
   */
  | {
    locality_weighted: {
      /** Panic threshold: below this percentage of healthy nodes, regions are ignored; 0 turns it off. */
      healthy_panic_threshold?: number;
      /**
       * Multiplier of a region's healthy share: at 1.4 it gets its full load until fewer than 5 in 7
       * nodes are up.
       */
      overprovisioning_factor?: number;
    } | null;
  }
  /**
   * Keeps tasks in the region nearest to their client while enough of its nodes are up, then spills
   * the rest to the next.
   */
  | {
    priority_failover: {
      /** Panic threshold: below this percentage of healthy nodes, regions are ignored; 0 turns it off. */
      healthy_panic_threshold?: number;
      /**
       * Multiplier of a region's healthy share: at 1.4 it gets its full load until fewer than 5 in 7
       * nodes are up.
       */
      overprovisioning_factor?: number;
    } | null;
  }
  /**
   * Tries several balancers during the run and favours those whose tasks finish fastest: finds the
   * best, at the cost of exploring the others.
   */
  | {
    bandit: {
      /** Selection rule: upper confidence bound, Thompson sampling or epsilon-greedy. */
      algorithm?: "ucb1" | "thompson" | "epsilon_greedy";
      /** Discount factor of old rewards: 1 forgets nothing, less follows changes. */
      discount?: number;
      /** Exploration probability of epsilon_greedy: more finds changes sooner and costs more. */
      epsilon?: number;
      /** A balancer to try. */
      first?: "none" | "round_robin" | "random" | "weighted_random" | "smooth_weighted_round_robin" | "least_connections" | "greedy" | "geo" | "lvs_weighted_round_robin" | "power_of_d_choices" | "peak_ewma" | "weighted_least_request";
      /** A balancer to try. */
      fourth?: "none" | "round_robin" | "random" | "weighted_random" | "smooth_weighted_round_robin" | "least_connections" | "greedy" | "geo" | "lvs_weighted_round_robin" | "power_of_d_choices" | "peak_ewma" | "weighted_least_request";
      /** A balancer to try. */
      second?: "none" | "round_robin" | "random" | "weighted_random" | "smooth_weighted_round_robin" | "least_connections" | "greedy" | "geo" | "lvs_weighted_round_robin" | "power_of_d_choices" | "peak_ewma" | "weighted_least_request";
      /** A balancer to try. */
      third?: "none" | "round_robin" | "random" | "weighted_random" | "smooth_weighted_round_robin" | "least_connections" | "greedy" | "geo" | "lvs_weighted_round_robin" | "power_of_d_choices" | "peak_ewma" | "weighted_least_request";
    } | null;
  }
  /** Gives each task to the node that `pick(task, nodes)` of a script returns. */
  | { script: Script };

/**
 * A Paxos ballot number: a round and a replica, compared in this order and written `2.3` for round 2
 * of replica n3. The default is below all ballots.
 */
export type Ballot = string;

/** The file format of a question bank. */
export type BankFormat =
  /** Moodle XML, with questions of the type "Embedded answers (Cloze)". */
  | "moodle"
  /** A zip of QTI 1.2 for Canvas, with questions of the type "Fill in multiple blanks". */
  | "canvas";

/** The order for a question bank. */
export interface BankOptions {
  /** The format of the file. */
  format?: BankFormat;
  /** The sheets, each of which becomes a question. A bank has as many as were found. */
  homework?: HomeworkOptions;
}

/** Batch jobs and their scheduler. Jobs use the capacity that the tasks of `workload` leave free. */
export interface Batch {
  /** Gang admission policy, which also decides whether jobs may overtake one that does not fit. */
  gangs?: GangAdmission;
  /** Batch jobs, at least 1. Within a queue they are served by priority, then by arrival. */
  jobs?: BatchJob[];
  /** Settings of LATE, the algorithm that picks tasks for speculative execution. */
  late?: Speculation;
  /** Delay scheduling: the time for which a job declines nodes that do not hold its input. */
  locality_wait?: Duration;
  /**
   * Hierarchical queues, each with a guaranteed share of the cluster. Default: 1 queue for all jobs.
   */
  queues?: BatchQueue[];
  /**
   * Reclaiming: whether a queue below its guaranteed share preempts tasks of queues above theirs.
   */
  reclaim?: boolean;
  /**
   * Speculative execution: whether a straggler gets a backup copy. The first copy to finish counts.
   */
  speculate?: boolean;
  /** Straggler injection: tasks that are slowed down at random. Default: no stragglers. */
  stragglers?: Stragglers | null;
}

/** Batch job: a sequence of stages. */
export interface BatchJob {
  /** Arrival time. Default 0 s. */
  arrival?: Time;
  /** Job name, unique among the jobs. */
  name: string;
  /** Priority within the queue: a smaller number runs first. */
  priority?: number;
  /** Name of the job's leaf queue; required if `batch.queues` is set. Default: the only queue. */
  queue?: string | null;
  /** Stages, in order. Each starts when all tasks of the previous one are done. */
  stages: BatchStage[];
}

/** One job. */
export interface BatchJobView {
  /** The number of gang members for which the job holds capacity that it does not use yet. */
  held: number;
  /** The name of the job. */
  name: string;
  /** The stages of the job. */
  stages: BatchStageView[];
  /** The status of the job. */
  status: BatchStatus;
  /** The seconds from the job's arrival to its end. */
  turnaround: number | null;
  /**
   * The seconds from the job's arrival to the start of its first task. If none has started, they count
   * until the job's end, or until now.
   */
  wait: number | null;
}

/**
 * Batch queue with a guaranteed share of the cluster. Its usage is measured by its dominant resource.
 */
export interface BatchQueue {
  /** Maximum usage including borrowed capacity, as a share of the cluster from 0 to 1. Default 1. */
  max?: number;
  /** Queue name, unique among the queues. */
  name: string;
  /** Name of the parent queue, which must be listed earlier. Default: a top-level queue. */
  parent?: string | null;
  /**
   * Weight: sibling queues divide their parent's guaranteed share, or all that other work leaves to
   * jobs, in proportion to it. A queue of weight 0 only borrows idle capacity. Default 1.
   */
  weight?: number;
}

/** One job queue. Its shares are fractions of the whole cluster. */
export interface BatchQueueView {
  /** The number of ancestors in the queue hierarchy. */
  depth: number;
  /** The share of the CPU that the queue is guaranteed. It shrinks while other work holds some. */
  guaranteed: number;
  /** The name of the queue. */
  name: string;
  /** The share that the queue's running tasks hold. */
  share: number;
  /**
   * The longest time for which the queue had waiting tasks that fit within its guarantee, in seconds.
   */
  starved: number;
}

/** Stage of a batch job: a set of similar tasks. */
export interface BatchStage {
  /** Checkpointing, which lets a preempted or lost task resume. Default: such a task starts over. */
  checkpoint?: Checkpoints | null;
  /** CPU cores that each task holds. Default 1. */
  cpu?: number;
  /**
   * Gang size: the minimum number of tasks that run together, counting finished ones. They start at
   * once, and stop when fewer are left.
   */
  gang?: number;
  /** Input block that each task reads. Default: no input. */
  input?: Blocks | null;
  /** Memory that each task holds, in the unit of the nodes' `memory`. Default 0. */
  memory?: number;
  /** Stage name, which is the class of its tasks. Default: the job's name. */
  name?: string | null;
  /**
   * Output size per task, in the data unit of `network.bandwidth`. The tasks of the next stage fetch
   * their parts of it before they start (the shuffle). Default 0.
   */
  output?: number;
  /** Service time distribution: the work of a task, as time on a worker of speed 1. */
  service: Distribution;
  /**
   * Data skew, as a Zipf exponent from 0 (even) to 10: the k-th task's share of data and work is
   * proportional to 1 / k^skew. Default 0.
   */
  skew?: number;
  /** Number of tasks. */
  tasks: number;
}

/** One stage of a job. */
export interface BatchStageView {
  /** The class of the stage's tasks. */
  class: ClassId;
  /** The number of speculative copies that are running in addition. */
  copies: number;
  /** The number of completed tasks. */
  done: number;
  /** The number of tasks that are fetching their input. */
  fetching: number;
  /** The number of tasks that are doing their work. */
  running: number;
  /** The total number of tasks in the stage. */
  tasks: number;
}

/** The status of a batch job. */
export type BatchStatus =
  /** The job has not arrived yet. */
  | "expected"
  /** None of the job's tasks is running. */
  | "waiting"
  /** At least one of the job's tasks is running. */
  | "running"
  /** All of the job's tasks are completed. */
  | "done"
  /** One of the job's tasks was rejected. */
  | "failed";

/** Jobs, queues, and what preemption and speculation have cost. */
export interface BatchView {
  /** Speculative copies that were launched. */
  copies: number;
  /** The number of speculative copies that finished before their original. */
  copies_won: number;
  /** The number of completed jobs. */
  done: number;
  /** The jobs, in scenario order. */
  jobs: BatchJobView[];
  /**
   * The fraction of task starts that were on a node holding the task's input, among tasks that have
   * input.
   */
  locality: number | null;
  /** The number of tasks that were preempted for another queue's guaranteed share. */
  preempted: number;
  /** The queues, in scenario order. */
  queues: BatchQueueView[];
  /**
   * The mean time from arrival to completion of the completed jobs, in seconds. An open job counts
   * with its time so far if that raises the mean.
   */
  turnaround: number | null;
  /** Processor seconds of work that was lost: since a checkpoint, or to a faster copy. */
  wasted: number;
}

/** The cost of the nodes: node hours multiplied by price. */
export interface Bill {
  /** One line for each pool that had a node, and one for each price among the other nodes. */
  lines: BillLine[];
  /** The hours of all nodes. */
  node_hours: number;
  /** The total cost of all lines, if every one has a price. */
  total: number | null;
}

/** A line of the bill, covering the nodes of one type. */
export interface BillLine {
  /** The total hours for which the nodes were in service. */
  hours: number;
  /** The name of the nodes' pool, or empty for nodes outside any pool. */
  pool: string;
  /** The price per node hour, if the scenario states one. */
  price: number | null;
}

/** Binding: the moment at which a task is assigned to a node. */
export type Binding =
  /**
   * Early binding: the balancer picks a node on arrival, and the task waits in that node's queue.
   */
  | "early"
  /**
   * Late binding: the task waits in one central queue, or in the shared queue of its tier, until a
   * node has capacity for it.
   */
  | "late";

/** A task that is blocked on I/O. */
export interface BlockedView {
  /** The blocked task. */
  task: TaskView;
  /** The time at which the I/O completes. */
  until: Seconds;
}

/** Input blocks, stored on random nodes. A task on a node without its block fetches it first. */
export interface Blocks {
  /** Replication factor: the number of nodes that hold each block. Default 3. */
  replicas?: number;
  /** Block size, in the data unit of `network.bandwidth`. */
  size: number;
}

/**
 * Inclusive bounds on a metric. A single number means exactly that value, and `5..9` a range; `true`
 * or `false` is the expected value of a condition.
 */
export type Bounds = {
  /**
   * Upper bound, inclusive, in the metric's unit or with one, such as `200ms`. Default: no upper
   * bound.
   */
  max?: number | string | null;
  /**
   * Lower bound, inclusive, in the metric's unit or with one, such as `99.9%`. Default: no lower
   * bound.
   */
  min?: number | string | null;
} | number | string | boolean;

/**
 * A branch of a session's timeline. Acting in the past creates a new branch and preserves the old one.
 */
export interface Branch {
  /** The time at which the branch left its parent. */
  from: Seconds | null;
  /** The branch's number. */
  id: number;
  /** The time up to which the branch has been simulated. */
  known_until: Seconds;
  /** The name that the user gave the branch. */
  name: string | null;
  /** The parent branch, or `null` for the first branch. */
  parent: number | null;
}

/**
 * Disruption budget, which limits evictions by drains. It needs either `min_available` or
 * `max_unavailable`; percentages are rounded up.
 */
export interface Budget {
  /**
   * Label selector for further services that share the budget: it counts and protects their containers
   * together with those of this service. Default: only this service.
   */
  labels?: Expression[] | null;
  /** Maximum number or percentage of replicas that are not ready. Default: none. */
  max_unavailable?: Portion | null;
  /** Minimum number or percentage of replicas that stay ready. Default: none. */
  min_available?: Portion | null;
}

/** A built-in scenario. */
export interface BuiltinScenario {
  /** The scenario's name, as accepted by `new Session`. */
  key: string;
  /** A description in one or two sentences. */
  summary: string;
  /** The scenario's title. */
  title: string;
}

/** The lookups in the caches of one class, after the warm-up. */
export interface CacheMetrics {
  /** The share of hits among the lookups. */
  hit_ratio: number | null;
  /** The number of lookups that found their key. */
  hits: number;
  /** The number of lookups that did not find their key. */
  misses: number;
}

/** Cache on each replica of a class, which evicts the least recently used key. */
export interface CacheSpec {
  /** Maximum number of keys on one replica. */
  capacity: number;
  /**
   * Whether concurrent misses of one key on one replica share one set of the class's `calls`. Default
   * false.
   */
  coalesce?: boolean;
  /** Time to live: an entry expires this long after it was stored. Default: entries never expire. */
  ttl?: Duration | null;
  /**
   * Whether each initial replica starts full of the most popular of the workload's `keys` that its
   * balancer sends to it. The initial replicas of a service are its first containers. Default false.
   */
  warm?: boolean;
}

/** Call to another class, which may be written as its name alone. */
export interface Call {
  /** Whether the caller goes on without waiting for the result. Default false. */
  async?: boolean;
  /** Class that is called. */
  class: string;
  /**
   * Size of each calling replica's connection pool for this call alone. Further calls wait in order of
   * arrival, and the wait counts towards their timeout. Default: the call shares the `pool` of the
   * called tier.
   */
  connections?: number | null;
  /**
   * Cache class that is called earlier in the list. This call is made only if that call missed or
   * failed, and its success stores the key in that cache. Default: none.
   */
  on_miss?: string | null;
  /**
   * Whether the caller goes on if the call fails; its answer then counts as degraded. Default false,
   * but the call to a cache that `on_miss` names is always optional.
   */
  optional?: boolean;
  /**
   * Whether the call starts together with the adjacent calls in the list that are also parallel.
   * Default false.
   */
  parallel?: boolean;
  /** Probability that a task makes the call, from 0 to 1. Default 1. */
  probability?: number | string;
}

/** The numbers of calls to one class. Every call that was sent is received, lost or in flight. */
export interface CallCounts {
  /** The number of calls that are on their way. */
  in_flight: number;
  /** The number of calls that will never reach their replica. */
  lost: number;
  /** The number of calls that reached their replica. */
  received: number;
  /** The number of calls that were sent to a replica. */
  sent: number;
}

/** The kind of campaign for which a candidate requests votes. */
export type Campaign =
  /**
   * A trial to learn whether the candidate could win. Replying changes no state (dissertation section
   * 9.6).
   */
  | "pre_vote"
  /** A normal election. */
  | "election"
  /**
   * An election that the leader asked for, so leader stickiness does not apply (dissertation section
   * 3.10).
   */
  | "transfer";

/** An option that a policy considered in a decision. */
export interface Candidate {
  /**
   * The value that candidates were compared by. The policy's `ScoreUnit` defines its meaning.
   */
  score: number;
  /** The outcome for this candidate. */
  verdict: Verdict;
  /** The task, node or container that was considered. */
  who: Who;
}

/**
 * The reason why tasks are unfinished or a change is stuck. If several apply, the first in declaration
 * order is reported.
 */
export type Cause = "no_commit" | "unnoticed" | "false_alarm" | "idle" | "no_quorum" | "log_lost" | "no_primary" | "disk_full" | "partition" | "unsafe" | "too_slow" | "undetected" | "no_worker" | "no_container" | "no_shard" | "no_room" | "held_workers" | "gang_deadlock" | "gang_too_large" | "restarted" | "congested" | "abandoned" | "overload" | "in_progress" | "deaf_leader" | "paused_replica" | "learner_behind" | "hung_container" | "shard_without_container";

/** The chain of causes that explains an event. */
export interface Chain {
  /**
   * The explained event, followed by its cause, that event's cause, and so on. Invariant: sequence
   * numbers descend.
   */
  links: ChainLink[];
  /** The origin of the last link. */
  origin: Origin;
}

/** One event of a chain. */
export interface ChainLink {
  /** A contributing cause, which the chain does not follow. */
  beside: [How, Seq] | null;
  /** The event's relation to the next link or, for the last link, to the chain's origin. */
  how: How;
  /** The sequence number of the event. */
  seq: Seq;
}

/** The step that a stuck change waits for. */
export type ChangeKind =
  /** A worker does not run a container that is placed on it. */
  | "run"
  /** A container that is no longer wanted on its worker has not been stopped. */
  | "stop"
  /** A container's state on its worker has not been recorded. */
  | "report"
  /** A container has not been taken away from a dead or removed worker. */
  | "evict"
  /**
   * The leader has not taken a step that the services need, such as placing a container that fits.
   */
  | "orchestrate"
  /** A request of an operator or an autoscaler has not been recorded. */
  | "request"
  /** A change of the control plane's members has not been committed. */
  | "membership";

/** Method of a membership change in the control plane. */
export type ChangeWay =
  /** Joint consensus: all members change at once. */
  | "joint"
  /** Single-server changes: one member at a time. */
  | "single";

/** Checkpointing: a task saves its state periodically. */
export interface Checkpoints {
  /** Checkpoint overhead: the work of writing one checkpoint. */
  cost?: Duration;
  /** Checkpoint interval, as work done between two checkpoints. */
  every: Duration;
}

/**
 * Checksum policy: a control node's reaction to a corrupted log entry. With any value but `none`, a
 * worker discards a corrupted result.
 */
export type Checksums =
  /** No checksums: the node uses the corrupted entry without noticing. */
  | "none"
  /** The node stays down. */
  | "crash"
  /** The node truncates its log before the entry, which may lose committed entries. */
  | "truncate"
  /** The node fetches the entry from a peer, and stays out of the protocol until then. */
  | "repair";

/** The state of a circuit breaker. */
export type Circuit =
  /** Calls pass. */
  | "closed"
  /** A few trial calls pass. */
  | "half_open"
  /** No call passes. */
  | "open";

/** An expectation together with the value that the run produced for it. */
export interface Claim {
  /** The bounds within which the value must lie. */
  bounds: ClaimBounds;
  /** The name of the metric, or the text of the condition. */
  name: string;
  /** The measured value, or `null` if the run has no value for this name. */
  value: number | null;
}

/** Inclusive bounds on a metric. */
export interface ClaimBounds {
  max?: number;
  min?: number;
}

/** One completion code of one student, or a student without a code. */
export interface ClassEntry {
  /** The completion code. */
  code: string;
  /** The name of the exercise in the code, or empty if there is no code. */
  exercise: string;
  /** The student id in the code; empty when it has none. */
  given_to: string;
  /** The student's id. It is empty if it is missing, rounded, or shared with a classmate. */
  id: string;
  /** The group number shared by all entries with this code, if several students submitted it. */
  identical: number | null;
  /** The entry's line number in the text, counted from 1. */
  line: number;
  /** The student's email address. It is empty if it is missing or shared with a classmate. */
  mail: string;
  /** The student's number in one Moodle assignment, or empty. It is not a user id. */
  moodle_participant: string;
  /** The student's name, or a label such as "line 7" if the text has none. */
  name: string;
  /** The student's number in the class, from 0: namesakes have different ones. */
  student: number;
  /** The exercise's title if it is a teacher's custom exercise, and otherwise empty. */
  title: string;
  /** The result of replaying the code. */
  verdict: CodeVerdict;
}

/** A class of tasks: one source of the workload, one colour on the page. */
export type ClassId = number;

/** The submissions of a class, and the options for checking them. */
export interface ClassOptions {
  /** The names of the exercises that count in the gradebooks. By default, they are inferred. */
  assigned?: string[] | null;
  /** The teacher's own exercises, each a link or the text of a file. */
  exercises?: string[];
  /** The language of tables and errors. */
  lang?: Lang;
  /** Names and codes: a list, rows of a spreadsheet, or mails. */
  text?: string;
}

/** The codes of a class, checked. */
export interface ClassReport {
  /** The names of the exercises that count. */
  assigned_exercises: string[];
  /** The gradebook in the layout that Canvas imports. */
  canvas: string;
  /** Notes on the students who are not in `canvas`, or whom Canvas may not find. */
  canvas_notes: string[];
  /** CSV with a row for each entry. */
  csv: string;
  /** The names of the exercises that may not have been assigned, and leave some totals empty. */
  doubtful_exercises: string[];
  /** The checked entries, in the order of the submitted text. */
  entries: ClassEntry[];
  /** The name and the heading of each exercise whose codes were checked, assigned or not. */
  found_exercises: [string, string][];
  /** CSV with a row for each student and a column for each exercise. */
  gradebook: string;
  /** The numbers of solved exercises, as the grading worksheet of a Moodle assignment. */
  moodle: string;
  /** Notes on the students who get no grade from `moodle`. */
  moodle_notes: string[];
  /** The guesses about sheets, rows and ids that the teacher should check. */
  notes: string[];
  /** The counts in one sentence. */
  summary: string;
  /** The notes and the entries as markup for a page. */
  table: Markup;
}

/** A class of tasks. */
export interface ClassView {
  /** The ID of the class. */
  id: ClassId;
  /** The metrics of the tasks in this class. */
  metrics: Summary;
  /** The name of the class. */
  name: string;
}

/** Client settings: timeouts, deadlines and cancellation. */
export interface Client {
  /**
   * Cancellation: whether the client sends a message to cancel each attempt that it stops waiting for.
   */
  cancel?: boolean;
  /** Deadline of a request across all its attempts. Default: no deadline. */
  deadline?: Duration | null;
  /**
   * Deadline propagation: whether each attempt carries its remaining time, so that every layer stops
   * or skips the work when it is over.
   */
  propagate?: boolean;
  /** Timeout of one attempt; an answer at exactly that moment still counts. Default: no timeout. */
  timeout?: Duration | null;
}

/**
 * Client metrics. Unless stated otherwise, they cover only the outermost clients, not calls between
 * tiers.
 */
export interface ClientFigures {
  /** The mean number of attempts per request. */
  amplification: number | null;
  /** The number of requests answered in time. */
  answered: number;
  /** The total number of attempts across all requests. */
  attempts: number;
  /**
   * The time since the last second of outage ended, or the length of the run if there was no outage.
   */
  calm: number;
  /** The first clients of each source. */
  each: ClientView[];
  /** The number of requests that the clients gave up on. */
  failed: number;
  /** The failed requests by their reason. */
  failures: FailureCount[];
  /** The number of requests answered in time per second, after the warm-up. */
  goodput: number;
  /** The time from the start of a request to its answer. */
  latency: Stat;
  /** The metrics of each workload source. */
  layers: LayerFigures[];
  /**
   * The total outage: the whole seconds in which more than 10 % of the requests failed or stalled, and
   * the seconds that follow until the next answer.
   */
  outage: number;
  /** The number of requests started. */
  requests: number;
  /**
   * The share of answered requests among those that began after the warm-up and have ended, are
   * stalled or are in a backlog.
   */
  success: number | null;
  /** Counts of requests, attempts, attempts served to their end, and answers in time. */
  trend: Trend;
  /** The share of the work of all layers that led to no answer in time. */
  wasted: number;
}

/** One client. */
export interface ClientView {
  /** The state of the client's circuit breaker or, if it has several, of the most open one. */
  circuit: Circuit | null;
  /** The task class of the client's source. */
  class: ClassId;
  /** Whether the client gave up on its most recently ended request. */
  gave_up: boolean;
  /** The client's concurrency limit: the maximum number of attempts in flight. */
  limit: number | null;
  /** The index of the client within its source, from 0. */
  number: number;
  /** The number of the client's open requests. */
  open: number;
  /** The number of open requests that have had a failure or a second attempt. */
  retrying: number;
}

/** The result of checking a completion code. */
export type CodeVerdict =
  /** The code's inputs solve the exercise. */
  | "solved"
  /** The code's inputs solve the exercise, and an earlier version of the program issued the code. */
  | "solved_earlier"
  /** The code's inputs do not solve the exercise, or break its rules. */
  | "unsolved"
  /** Characters were changed or are missing. */
  | "damaged"
  /** The code's exercise is neither built in nor among the teacher's exercises. */
  | "unknown_exercise"
  /** The student handed in nothing. */
  | "no_code"
  /** The code was issued to another student of the class. */
  | "other_student"
  /** No code could be read in what the student handed in, or the code's owner is unclear. */
  | "not_read"
  /** The exercise asks for the student's id, and the code has none. */
  | "missing_id";

/**
 * Comparison of consensus protocols under the same network conditions. Delays and losses depend only
 * on the link and the millisecond, and election timeouts only on how many expired before, however many
 * messages a protocol sends.
 */
export interface Compare {
  /**
   * Interval at which a probe client writes to the leader known to the gateway; 0 turns the probe off.
   * Default 10 ms.
   */
  probe?: Duration;
  /** Probe timeout: a write that takes longer starts an outage. Default 100 ms. */
  timeout?: Duration;
  /**
   * Protocols to run beside `control`, at most 5. They inherit its size, timers and disk settings
   * where they keep their own defaults. Default: none.
   */
  with?: ConsensusPolicy[];
}

/** Condition that a dependency must reach. */
export type Condition =
  /** All its containers have started. */
  | "started"
  /** All its containers pass their health check. */
  | "healthy"
  /** All its containers have completed; for jobs only. */
  | "completed";

/** Policy of the `consensus` family: its key, or a map from its key to its parameters. */
export type ConsensusPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "none" | "raft" | "paxos" | "multi_paxos" | "zab" | "vr" | "primary_backup"
  /** One control node that never fails; what it decides is recorded at once. */
  | { none: Record<string, never> | null }
  /** Replicas elect a leader for each term; it commits an entry once a majority has stored it. */
  | {
    raft: {
      /** The most entries in one message. */
      append_entries_max?: number;
      /** How many entries a learner may lack to become a voter. */
      catch_up_entries?: number;
      /** A leader that hears from no majority steps down. */
      check_quorum?: boolean;
      /** Tell followers of a commit at once: fresher followers, more messages. */
      eager_commit?: boolean;
      /** Maximum election timeout; a wide range makes split votes rare. */
      election_timeout_max?: Duration;
      /** Minimum election timeout; if it is too short, healthy leaders are replaced. */
      election_timeout_min?: Duration;
      /** A refused append reports where the logs may diverge, so whole terms are skipped. */
      fast_backtracking?: boolean;
      /** How often a leader sends heartbeats; well below the election timeout. */
      heartbeat?: Duration;
      /** The most entries on the way to one follower. */
      in_flight_entries_max?: number;
      /** Refuse to vote while the leader's heartbeats arrive; lease reads need this. */
      leader_stickiness?: boolean;
      /** How long a lease lasts; shorter than the shortest election timeout. */
      lease?: Duration;
      /** Injects a bug that breaks one rule of the protocol, to show why the rule is needed. */
      mistake?: "none" | "vote_forgotten" | "any_log" | "commit_old_term" | "vote_twice" | "one_majority" | "no_consistency_check" | "vote_counted_twice" | "learner_counted" | "early_read" | "stale_ignored" | "stale_append_cuts" | "commit_unmatched" | "ack_last_index" | "early_change";
      /** Number of control nodes; a majority of them must be up. */
      nodes?: number;
      /** Send entries without waiting for the answer to those before. */
      pipelining?: boolean;
      /**
       * Ask whether an election could be won before starting one, so a returning node deposes no
       * leader.
       */
      pre_vote?: boolean;
      /**
       * How reads are answered: by a majority, by a lease that trusts clocks, or at once and perhaps
       * stale.
       */
      reads?: "read_index" | "lease" | "local";
      /** How many client sessions stay open; one more closes the one idle longest. */
      sessions?: number;
      /** The most bytes of a snapshot in one message. */
      snapshot_chunk_bytes?: number;
      /** Number of log entries between snapshots; 0 turns them off. */
      snapshot_entries?: number;
      /** How long a disk takes to make a write durable; nothing is sent before. */
      sync?: Duration;
      /** Entries kept behind a snapshot, for followers a little behind. */
      trailing_entries?: number;
      /**
       * How long a leadership transfer may take before it is cancelled; 300 ms stands for one election
       * timeout.
       */
      transfer_timeout?: Duration;
    } | null;
  }
  /**
   * Each value is chosen in two phases: first the leader, which holds a lock, then each batch of its
   * commands.
   */
  | {
    paxos: {
      /** Maximum election timeout; a wide range makes split votes rare. */
      election_timeout_max?: Duration;
      /** Minimum election timeout; if it is too short, healthy leaders are replaced. */
      election_timeout_min?: Duration;
      /** How often a leader sends heartbeats; well below the election timeout. */
      heartbeat?: Duration;
      /** Injects a bug that breaks one rule of the protocol, to show why the rule is needed. */
      mistake?: "none" | "promise_forgotten" | "own_value" | "accept_without_promise" | "same_ballot" | "any_value";
      /** Number of control nodes; a majority of them must be up. */
      nodes?: number;
      /** How reads are answered: through the log, or at once and perhaps stale. */
      reads?: "log" | "local";
      /** How many client sessions stay open; one more closes the one idle longest. */
      sessions?: number;
      /** Number of log entries between snapshots; 0 turns them off. */
      snapshot_entries?: number;
      /** How long a disk takes to make a write durable; nothing is sent before. */
      sync?: Duration;
    } | null;
  }
  /** Any replica may lead once a majority has promised its ballot; each log entry is chosen separately. */
  | {
    multi_paxos: {
      /** Maximum election timeout; a wide range makes split votes rare. */
      election_timeout_max?: Duration;
      /** Minimum election timeout; if it is too short, healthy leaders are replaced. */
      election_timeout_min?: Duration;
      /** How often a leader sends heartbeats; well below the election timeout. */
      heartbeat?: Duration;
      /** Injects a bug that breaks one rule of the protocol, to show why the rule is needed. */
      mistake?: "none" | "no_adoption" | "commit_any_ballot" | "promise_per_instance" | "holes_ignored";
      /** Number of control nodes; a majority of them must be up. */
      nodes?: number;
      /** How reads are answered: through the log, or at once and perhaps stale. */
      reads?: "log" | "local";
      /** How many client sessions stay open; one more closes the one idle longest. */
      sessions?: number;
      /** Number of log entries between snapshots; 0 turns them off. */
      snapshot_entries?: number;
      /** How long a disk takes to make a write durable; nothing is sent before. */
      sync?: Duration;
      /**
       * Maximum instances sent to acceptors beyond the last one applied; later ones wait in the
       * leader's log.
       */
      window?: number;
    } | null;
  }
  /**
   * A new leader first copies the newest history to a majority, and then broadcasts its changes in
   * order.
   */
  | {
    zab: {
      /** Maximum election timeout; a wide range makes split votes rare. */
      election_timeout_max?: Duration;
      /** Minimum election timeout; if it is too short, healthy leaders are replaced. */
      election_timeout_min?: Duration;
      /** How often a leader sends heartbeats; well below the election timeout. */
      heartbeat?: Duration;
      /** Injects a bug that breaks one rule of the protocol, to show why the rule is needed. */
      mistake?: "none" | "epoch_forgotten" | "zxid_only" | "ack_before_disk" | "two_epochs" | "no_truncation" | "commit_acked";
      /** Number of control nodes; a majority of them must be up. */
      nodes?: number;
      /** How reads are answered: through the log, or at once and perhaps stale. */
      reads?: "log" | "local";
      /** How many client sessions stay open; one more closes the one idle longest. */
      sessions?: number;
      /** How long a node waits for a better candidate after a majority agrees. */
      settle?: Duration;
      /** Number of log entries between snapshots; 0 turns them off. */
      snapshot_entries?: number;
      /** How long a disk takes to make a write durable; nothing is sent before. */
      sync?: Duration;
    } | null;
  }
  /**
   * Replicas take turns as primary and keep the log in memory; one that restarts recovers it from a
   * majority.
   */
  | {
    vr: {
      /** Write the log to disk: slower, but it survives the crash of a majority. */
      disk?: boolean;
      /** Maximum election timeout; a wide range makes split votes rare. */
      election_timeout_max?: Duration;
      /** Minimum election timeout; if it is too short, healthy leaders are replaced. */
      election_timeout_min?: Duration;
      /** How often a leader sends heartbeats; well below the election timeout. */
      heartbeat?: Duration;
      /** Injects a bug that breaks one rule of the protocol, to show why the rule is needed. */
      mistake?: "none" | "longest_log" | "amnesia" | "diskless_view";
      /** Number of control nodes; a majority of them must be up. */
      nodes?: number;
      /** How reads are answered: through the log, or at once and perhaps stale. */
      reads?: "log" | "local";
      /** How many client sessions stay open; one more closes the one idle longest. */
      sessions?: number;
      /** Number of log entries between snapshots; 0 turns them off. */
      snapshot_entries?: number;
      /** How long a disk takes to make a write durable; nothing is sent before. */
      sync?: Duration;
    } | null;
  }
  /** A view service gives the primary a lease; a write is committed once every backup has stored it. */
  | {
    primary_backup: {
      /** How many backups a view should have; the other servers are spares. */
      backups?: number;
      /** How far a clock may drift, as a fraction; the primary ends its lease early by twice that. */
      drift?: number;
      /** How long the service waits for a silent primary; servers ping four times as often. */
      lease?: Duration;
      /** Injects a bug that breaks one rule of the protocol, to show why the rule is needed. */
      mistake?: "none" | "slow_clock" | "view_unacked" | "answer_first";
      /** Number of control nodes; the last of them is the view service. */
      nodes?: number;
      /** How many client sessions stay open; one more closes the one idle longest. */
      sessions?: number;
      /** Number of log entries between snapshots; 0 turns them off. */
      snapshot_entries?: number;
      /** How long a disk takes to make a write durable; nothing is sent before. */
      sync?: Duration;
    } | null;
  };

/** A decision with its reason. */
export type ConsensusWhy =
  /** The replica became a follower. */
  | { leader: ReplicaId | null; reason: FollowReason; term: Term; why: "became_follower" }
  /** The replica started a pre-vote for `term`. */
  | { term: Term; why: "became_pre_candidate" }
  /** The replica started an election. */
  | { campaign: Campaign; term: Term; why: "became_candidate" }
  /** The replica became the leader with the votes of `granted` out of `voters` replicas. */
  | { granted: number; term: Term; voters: number; why: "became_leader" }
  /** The replica's election timer expired, but the replica is not a voter. */
  | { term: Term; why: "cannot_campaign" }
  /** The replica answered a vote request. */
  | {
    campaign: Campaign;
    candidate: ReplicaId;
    candidate_last: LastEntry;
    granted: boolean;
    own_last: LastEntry;
    /** The voter's term before the request. */
    own_term: Term;
    rule: VoteRule;
    term: Term;
    voted_for: ReplicaId | null;
    why: "voted";
  }
  /** The replica received a reply to its vote request. */
  | {
    from: ReplicaId;
    granted: boolean;
    needed: number;
    pre_vote: boolean;
    votes: number;
    why: "vote_counted";
  }
  /**
   * The follower stored the leader's entries, first truncating its log after `cut_after` if that is
   * set.
   */
  | {
    cut_after: Index | null;
    leader: ReplicaId;
    match_index: Index;
    prev_log_index: Index;
    why: "append_accepted";
  }
  /** The follower rejected the leader's entries. */
  | {
    hint: [Index, Term] | null;
    leader: ReplicaId;
    /** The term of the follower's own entry at `prev_log_index`. */
    own_term: Term | null;
    prev_log_index: Index;
    prev_log_term: Term;
    rule: AppendRule;
    term: Term;
    why: "append_rejected";
  }
  /** The leader moved a follower's `next_index` back. */
  | { from: Index; peer: ReplicaId; to: Index; why: "stepped_back" }
  /** The leader advanced its commit index, because a quorum has all entries up to `to`. */
  | { from: Index; term: Term; to: Index; why: "commit_advanced" }
  /**
   * A quorum has everything up to `quorum_index`, but that entry is of an earlier term (section
   * 5.4.2).
   */
  | { entry_term: Term; quorum_index: Index; term: Term; why: "commit_held_back" }
  /** A follower learned how far the leader has committed. */
  | { from: Index; leader_commit: Index; to: Index; why: "commit_learned" }
  /** The replica discarded its log up to `base`, which its snapshot covers. */
  | { base: Index; last_included_index: Index; why: "log_compacted" }
  /** The leader sent a snapshot chunk, because a follower needs compacted entries. */
  | {
    last_included_index: Index;
    length: number;
    offset: number;
    peer: ReplicaId;
    why: "snapshot_sent";
  }
  /** A snapshot replaced the log up to `last_included_index`; `kept` later entries were retained. */
  | { kept: number; last_included_index: Index; last_included_term: Term; why: "snapshot_installed" }
  /** A snapshot was ignored, because the replica has already committed everything that it covers. */
  | { commit_index: Index; last_included_index: Index; why: "snapshot_ignored" }
  /** A read may be answered. */
  | { index: Index; round: number; rule: ReadRule; why: "read_confirmed" }
  /** A read waits until the leader has committed an entry of its own term. */
  | { commit_index: Index; term: Term; why: "read_waits" }
  /** A leadership transfer reached a new stage. */
  | { step: TransferStep; to: ReplicaId; why: "transfer" }
  /** The membership entry at `index` took effect, whether or not it is committed. */
  | { index: Index; membership: Membership; why: "membership_taken" }
  /** A membership entry was truncated from the log, so the previous membership applies again. */
  | { index: Index; membership: Membership; why: "membership_reverted" }
  /** A membership entry was committed. */
  | { index: Index; membership: Membership; why: "membership_committed" }
  /** A request was refused. */
  | { reason: Refusal; why: "request_refused" }
  /** The leader has heard from `heard` out of `voters` replicas since the last quorum check. */
  | { heard: number; holds: boolean; voters: number; why: "quorum_checked" }
  /** A lease ended before it was renewed. */
  | { round: number; why: "lease_ended" }
  /** A message or timer was ignored because it is outdated. */
  | { from: ReplicaId | null; term: Term; timer: Timer | null; why: "ignored" };

/** A container, numbered in the order in which they were recorded. */
export type ContainerId = number;

/** The status of a container in the ledger. */
export type ContainerStatus =
  /** The container waits for a node. */
  | "pending"
  /** A node has been chosen, but has not begun to start the container. */
  | "placed"
  /** The node is pulling the container's image. */
  | "pulling"
  /** The container runs, but a required check has not passed yet or no longer passes. */
  | "started"
  /** The container runs, and passes its health check if it has one. */
  | "ready"
  /**
   * The container fails its health check. It is either being stopped or keeps running with this
   * status.
   */
  | "unhealthy"
  /** The container failed, and its node is waiting before restarting it. */
  | "backing_off"
  /** The container has been ordered to stop. */
  | "stopping"
  /** The container has finished its work. */
  | "completed"
  /** The container failed and will not be restarted. */
  | "failed"
  /**
   * The container's node is down or was declared dead, and the container stays bound to it for now.
   */
  | "lost";

/** Container counts across all services. */
export interface ContainerTally {
  /** The number of containers that keep a node from being drained. */
  blocked: number;
  /** The number of completed containers. */
  completed: number;
  /** The desired number of containers. */
  desired: number;
  /** The number of times that a container was taken away from a lost node. */
  displaced: number;
  /** The number of times that a container was evicted from a draining node. */
  evicted: number;
  /** The number of containers that failed permanently. */
  failed: number;
  /** The number of containers that wait for a node. */
  pending: number;
  /** The number of existing containers. */
  present: number;
  /** The number of ready containers. */
  ready: number;
  /** The number of container restarts. */
  restarts: number;
}

/** A container. */
export interface ContainerView {
  /** The number of times that the container has been placed. */
  attempt: number;
  /** The resources that the container reserves on its node: processors, memory, disk. */
  demand: [number, number, number];
  /**
   * The time of the container's next transition on its node: the image is pulled, the restart backoff
   * ends, or the container exits.
   */
  due: Seconds | null;
  /** The number of consecutive failed checks. */
  failed_checks: number;
  /** The ID of the container. */
  id: ContainerId;
  /** The container's image. */
  image: string;
  /** The container's name, made of its service's name and its replica number. */
  name: string;
  /** The node on which the container was placed. */
  node: NodeId | null;
  /** The number of times that the container's node has restarted it. */
  restarts: number;
  /** The reasons why the container is pending, each with the number of nodes that it ruled out. */
  ruled_out: [Verdict, number][];
  /** The service to which the container belongs. */
  service: ServiceId;
  /** The time at which the container entered its current status. */
  since: Seconds;
  /** The container's status. */
  status: ContainerStatus;
  /** The reason for stopping the container, if a stop has been requested. */
  stop: StopReason | null;
  /** The version of the service that the container runs; 0 is the scenario's initial version. */
  version: number;
}

/** The counters of a replicated control plane; all 0 with the control plane `none`. */
export interface ControlTally {
  /** The number of safety violations. */
  broken: number;
  /** The index of the last log entry that any node has applied. */
  entries: number;
  /**
   * Microseconds in which no leader served, or only paused ones. A leader that is cut off counts until
   * it steps down.
   */
  leaderless_us: number;
  /** The number of leaders elected, counted each time that a leader begins to serve. */
  offices: number;
  /** Orders of deposed leaders that workers refused. */
  refused: number;
  /** The number of reads that returned stale data. */
  stale_reads: number;
  /** The latest term that a node that is up has seen. */
  term: number;
}

/** A node of a replicated control plane. */
export interface ControlView {
  /** The rate of the node's clock; 1 is accurate. */
  clock_rate: number;
  /** The processing time for each message and timer; 0 unless the node is slow. */
  delay: Seconds;
  /**
   * The replica's state in its protocol's own terminology, if that differs from the terminology of
   * `replica`.
   */
  details: Details | null;
  /** The indices of the corrupted entries on the node's disk, in ascending order. */
  disk_corrupted: Index[];
  /** The number of writes that were reported as durable and then lost in a crash. */
  disk_forgot: number;
  /** Whether the node's disk is full and accepts no writes. */
  disk_full: boolean;
  /**
   * The maximum number of writes that the disk may falsely report as durable; 0 for a correct disk.
   */
  disk_lies: number;
  /**
   * The number of corrupted entries that the node accepted because it read them without checksums.
   */
  disk_misread: number;
  /**
   * The number of writes that are currently falsely reported as durable. The next crash loses them.
   */
  disk_owes: number;
  /**
   * The number of entries, committed or not, that the node truncated from its log after a failed
   * checksum.
   */
  disk_truncated: number;
  /** The election timer, which makes the node campaign. */
  election: TimerView | null;
  /** The health of the node. */
  health: NodeHealth;
  /** The heartbeat timer of a leader. */
  heartbeat: TimerView | null;
  /** The ID of the node. */
  id: ReplicaId;
  /** The lease that the node holds or has granted. */
  lease: TimerView | null;
  /**
   * The last entries of the node's log, at most 64, ending at `replica.last_index`.
   */
  log: EntryView[];
  /** The name of the node. */
  name: string;
  /** The number of unfinished tasks in the node's copy of the ledger. */
  open: number;
  /** The region of the node. */
  region: RegionId;
  /** The region's name; empty when the scenario has none. */
  region_name: string;
  /** Whether the node is down and asking its peers for intact copies of corrupted entries. */
  repairing: boolean;
  /**
   * The state of the node's consensus replica. While the node is down, this is the state with which it
   * will restart.
   */
  replica: ReplicaView;
  /**
   * Whether the node's dispatcher is making decisions: the node is the leader, and its ledger is up to
   * date.
   */
  serving: boolean;
  /** The number of open client sessions in the node's copy of the ledger. */
  sessions: number;
  /** Whether the node believes that it is the leader although a later leader has been elected. */
  stale: boolean;
  /** The number of messages and timers that wait to be processed. */
  unread: number;
  /** The number of writes that the node's disk has not made durable yet. */
  unsynced: number;
}

/**
 * Sharded data on the nodes, in shards of equal size. A node that crashes or is removed loses its
 * shard replicas; a drained node hands them over.
 */
export interface Data {
  /** Partitioner: the algorithm that assigns shards to nodes. */
  partitioner?: Partitioner;
  /** Number of virtual nodes (ring points) per node, for the partitioner `ring`. Default 160. */
  points?: number;
  /**
   * Transfer rate of one shard replica, in data units per second. A node sends 1 and receives 1 at a
   * time, and each transfer takes the share `rate` / `network.bandwidth` of its speed.
   */
  rate: number;
  /**
   * Classes whose tasks read the shard of their key, and so run only on nodes that hold it; needs
   * early binding. Shards lie only on nodes where all of these classes can run.
   */
  read_by?: string[];
  /** Replication factor: the number of nodes that hold each shard. Default 1. */
  replicas?: number;
  /** Number of shards. */
  shards: number;
  /** Size of each shard, in the data unit of `network.bandwidth`. */
  size: number;
  /**
   * Node label, such as `zone`, across whose values the replicas of a shard are spread. Default: no
   * spreading.
   */
  spread_by?: string | null;
}

/** The metrics of the shards. */
export interface DataFigures {
  /** Copies that were started and then aborted. */
  aborted: number;
  /** Reads that ended without an answer, as when their shard was lost or they timed out. */
  failed_reads: number;
  /** The number of shard replicas on the fullest node divided by the mean per node. */
  imbalance: number;
  /** Shards whose last copy is gone. */
  lost: number;
  /** Reads that came to a node without their shard, and were routed again. */
  misdirected: number;
  /** The amount of data in completed shard copies. */
  moved: number;
  /** The ratio of `moved` to all data, including replicas. */
  moved_share: number;
  /** Copies that are still to be made. */
  pending: number;
  /** Shards with fewer replicas than desired. */
  under_replicated: number;
}

/** The value of a named field of a replica or a reason. */
export type Datum =
  /** Text that needs no translation. */
  | string
  /** Replicas, to be shown by their names. */
  | ReplicaSet;

/** A dependency of one service on another. */
export interface DependencyView {
  /** The condition that `service` must meet. */
  condition: Condition;
  /** Whether the condition is met. */
  met: boolean;
  /** The service that is depended on. */
  service: ServiceId;
}

/** A replica's state in the terminology of its own protocol. */
export interface Details {
  /** Entries that are decided and wait for an earlier one. */
  chosen: Index[];
  /** The fields that survive a crash. */
  durable: [string, Datum][];
  /** The name of the replica's role or phase. */
  part: string;
  /** The fields that are lost in a crash. */
  volatile: [string, Datum][];
}

/** Heartbeat failure detector: a worker that is silent for `timeout` is declared dead. */
export interface Detect {
  /** Interval between a worker's heartbeats. */
  heartbeat: Duration;
  /** Time without a heartbeat after which a worker is declared dead; longer than `heartbeat`. */
  timeout: Duration;
}

/** Policy of the `detect` family: its key, or a map from its key to its parameters. */
export type DetectPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "fixed_timeout" | "phi_accrual" | "chen" | "swim" | "gossip"
  /**
   * Declares a worker dead after a fixed silence: a short one mistakes delays for crashes, a long one
   * detects crashes late.
   */
  | {
    fixed_timeout: {
      /** Interval between heartbeats. */
      heartbeat?: Duration;
      /** Silence after which a worker is declared dead. */
      timeout?: Duration;
    } | null;
  }
  /**
   * Learns the distribution of heartbeat intervals and declares a worker dead when its silence is too
   * unlikely: adapts to network jitter.
   */
  | {
    phi_accrual: {
      /** Formula used for φ. */
      formula?: "akka" | "exact_normal" | "cassandra";
      /** Interval between heartbeats. */
      heartbeat?: Duration;
      /** Minimum standard deviation of the intervals. */
      min_deviation?: Duration;
      /** Acceptable pause beyond the usual interval; not used by Cassandra's formula. */
      pause?: Duration;
      /** The φ at which a worker is declared dead: each step of 1 cuts false positives to a tenth. */
      threshold?: number;
      /** How many heartbeats are remembered. */
      window?: number;
    } | null;
  }
  /**
   * Expects each heartbeat by the sender's schedule and the mean delay, plus a fixed margin: detection
   * time is bounded.
   */
  | {
    chen: {
      /** Interval between heartbeats. */
      heartbeat?: Duration;
      /** How late a heartbeat may be. */
      margin?: Duration;
      /** How many heartbeats are remembered. */
      window?: number;
    } | null;
  }
  /**
   * Workers ping each other, directly and then indirectly, before suspecting: the load per node is
   * constant, and one bad link causes no false positive.
   */
  | {
    swim: {
      /** How many others are asked to ping a silent member. */
      indirect?: number;
      /** How often each member contacts another. */
      period?: Duration;
      /** Periods that a suspect has to refute, times log₁₀ of the member count. */
      suspicion?: number;
    } | null;
  }
  /**
   * Spreads heartbeat counters from worker to worker: 1 message per period and no critical link, but
   * each message holds the whole table.
   */
  | {
    gossip: {
      /** How long a counter may stay unchanged: updates take about log n periods to spread. */
      fail?: Duration;
      /** How often each member contacts another. */
      period?: Duration;
    } | null;
  };

/** Failure detector: a heartbeat interval with a timeout, or a detector policy. */
export type DetectSpec = Detect | DetectPolicy;

/** The quality of a failure detector. */
export interface DetectorFigures {
  /** Crashed or paused workers that were declared dead. */
  detected: number;
  /** Healthy workers that were declared dead. */
  false_alarms: number;
  /** Messages per second for each node that takes part. */
  messages: number;
  /** The mean time from a failure until its worker was declared dead. */
  time_to_detect: number | null;
  /** The mean time from a failure until any member suspected the worker. */
  time_to_suspect: number | null;
  /**
   * The peak suspicion level over time for each of the first workers. A worker is declared dead at
   * level 1.
   */
  trend: Trend;
}

/**
 * An event about corrupted data. `index` is a log index on the control node where the event occurs.
 */
export type DiskEvent =
  /** The disk silently corrupted a log entry. */
  | { event: "entry_corrupted"; index: number }
  /** A node without checksums read a corrupted entry and treats it as valid. */
  | { event: "entry_misread"; index: number }
  /** A starting node detected corruption. `index` is the first corrupted entry. */
  | { event: "checksum_failed"; index: number; reaction: Checksums }
  /** The node removed `entries` entries from its log, starting at `index`. */
  | { entries: number; event: "log_truncated"; index: number }
  /** A peer's copy replaced the corrupted entry. */
  | { event: "entry_repaired"; from: ReplicaId; index: number }
  /** A peer's snapshot replaced the log up to `index`. */
  | { event: "snapshot_fetched"; from: ReplicaId; index: number }
  /** The leader does not have the corrupted entry, so it was never committed. */
  | { event: "entry_uncommitted"; index: number; leader: ReplicaId }
  /** A worker's disk silently corrupted `results` task results. */
  | { event: "results_corrupted"; node: NodeId; results: number }
  /** A starting worker detected a corrupted result, and does not report it. */
  | { event: "result_discarded"; node: NodeId; task: TaskId }
  /** The control plane recorded the task as completed with a corrupted result. */
  | { event: "wrong_result_accepted"; node: NodeId; task: TaskId };

/** Counts of disk corruptions and their consequences. */
export interface DiskFigures {
  /** The number of safety violations. */
  broken: number;
  /** Entries and results that were corrupted. */
  corrupted: number;
  /** Corrupted results that workers discarded. */
  discarded_results: number;
  /** Control nodes that found a corrupted entry and have not started since. */
  down: number;
  /** Corrupted entries that a peer's copy or snapshot replaced. */
  repaired: number;
  /** Entries that were truncated from logs, starting at a corrupted entry. */
  truncated: number;
  /** Tasks that were recorded as done with a corrupted result. */
  wrong_results: number;
}

/** Disk settings of control nodes and workers, for a replicated control plane. */
export interface Disks {
  /** Checksum policy: a node's reaction to corrupted data, which it reads when it restarts. */
  checksums?: Checksums;
  /**
   * Durable results: whether a worker keeps a task's result on disk until it is acknowledged, and
   * reports it again after a crash.
   */
  results?: boolean;
}

/** The reason why a container was unassigned from its node. */
export type Displaced =
  /** The node is believed to be down. */
  | "node_lost"
  /** The node was taken out of service. */
  | "node_removed"
  /** The node restarted and lost its containers. */
  | "node_restarted";

/**
 * Probability distribution of a duration. A plain duration, such as `20s`, is short for `{fixed:
 * 20s}`.
 */
export type Distribution =
  /** Constant duration. */
  | { fixed: Duration }
  /** Exponential distribution, which is memoryless. */
  | {
    exponential: {
      /** Mean duration. */
      mean: Duration;
    };
  }
  /** Uniform distribution between 2 bounds. */
  | {
    uniform: {
      /** Maximum duration. */
      high: Duration;
      /** Minimum duration. */
      low: Duration;
    };
  }
  /** Log-normal distribution, exp(μ + σ N), given by its mean and σ. */
  | {
    lognormal: {
      /** Mean of the duration itself, not of its logarithm. */
      mean: Duration;
      /** Standard deviation σ of the duration's logarithm, without a unit. */
      sigma: number;
    };
  }
  /** Pareto distribution, with a heavy tail: P(X > x) = (scale / x)^shape. */
  | {
    pareto: {
      /** Scale: the minimum duration. */
      scale: Duration;
      /** Shape (tail index), without a unit; the mean is finite only above 1. */
      shape: number;
    };
  }
  /**
   * Hyperexponential distribution: exponential with mean `mean1` with probability `p`, otherwise with
   * mean `mean2`.
   */
  | {
    hyperexponential: {
      /** Mean duration of the first branch. */
      mean1: Duration;
      /** Mean duration of the second branch. */
      mean2: Duration;
      /** Probability of the first branch, from 0 to 1. */
      p: number;
    };
  }
  | Duration;

/** The reason why a message was dropped. */
export type DropReason =
  /** The network lost the message. */
  | "lost"
  /** The receiver is down. */
  | "receiver_down"
  /** The link is cut. */
  | "cut"
  /** An input removed the message. */
  | "taken"
  /** The link or the receiver's inbox is full. */
  | "full"
  /** The message had already arrived, and the connection discarded the duplicate. */
  | "duplicate";

/** The effect of a taint on pods that do not tolerate it. */
export type Effect =
  /** Containers that do not tolerate the taint are not placed on the node. */
  | "NoSchedule"
  /**
   * Containers that do not tolerate the taint are placed on the node only when no other is better.
   */
  | "PreferNoSchedule"
  /**
   * Containers that do not tolerate the taint are not placed on the node, and those on it are evicted
   * when the taint is added.
   */
  | "NoExecute";

/** The scaling, cost and sharded data of a cluster. A part that the run does not use is absent. */
export interface ElasticView {
  /** The horizontal autoscalers, in the order of the scenario. */
  autoscalers: AutoscalerView[];
  /** The cost of the nodes. */
  bill: Bill;
  /** The metrics of the sharded data. */
  data: DataFigures | null;
  /** The metrics of the node autoscaler. */
  pools: PoolFigures | null;
  /**
   * Time series sampled at the start of each bucket: desired containers, ready containers, nodes in
   * service, the bill, data moved, and pending shard copies. The series of the bill is empty unless
   * the bill has a total.
   */
  trend: Trend;
}

/** The kind of a log entry. */
export type EntryKind = "noop" | "membership" | "submit" | "reject" | "assign" | "finish" | "return" | "requeue" | "join" | "node_down" | "node_up" | "remove_node" | "register" | "set_policy" | "create_container" | "place_container" | "report_container" | "displace_container" | "stop_container" | "scale_service" | "update_service" | "settle_service" | "drain_node" | "uncordon_node" | "node_drained" | "services_down" | "services_up" | "fail_job" | "write" | "move_shard";

/** An entry of a log. */
export interface EntryView {
  /** The container that the entry is about. */
  container: ContainerId | null;
  /** The index of the entry in the log. */
  index: Index;
  /** The one-character name of a scripted write. */
  letter: string | null;
  /** The worker that the entry is about. */
  node: NodeId | null;
  /** The service that the entry is about. */
  service: ServiceId | null;
  /** The task that the entry is about. */
  task: TaskId | null;
  /** The term of the entry. */
  term: Term;
  /** The kind of entry. */
  what: EntryKind;
}

/** Error injection: the attempts that workers answer with an error. */
export interface Errors {
  /** Fail fast: whether an attempt fails before doing its work instead of after it. */
  fast?: boolean;
  /**
   * Error rates from 0 to 1 by worker, group, label or region. They apply to the workers that exist
   * when they are set. A rate under the name of a worker comes first, and otherwise the highest
   * applies. Default: `rate` on every worker.
   */
  nodes?: Record<string, number>;
  /**
   * Overload threshold: an attempt fails if at least this many tasks are waiting behind it when it
   * starts. Default: no threshold.
   */
  overload?: number | null;
  /**
   * Error rate: the share of attempts that fail, from 0 to 1. In a call chain it applies to the last
   * layer.
   */
  rate?: number;
}

/**
 * The type and details of an event. The fields `task`, `node` and `attempt` identify its subject, and
 * `why` holds the reason for a decision.
 */
export type EventKind =
  /** A client has a new task and sends it to the gateway. */
  | { class: ClassId; event: "task_arrived"; priority: number; task: TaskId; work: Seconds }
  /** The ledger recorded the task: from here on it cannot be lost. */
  | { event: "task_submitted"; task: TaskId }
  /**
   * The dispatcher assigned the task to a node, and the ledger recorded it. `attempt` is the fencing
   * token.
   */
  | { attempt: number; event: "task_assigned"; node: NodeId; task: TaskId; why: Why }
  /** The task is recorded, and waits for its `unfinished` dependencies. */
  | { event: "task_held_back"; task: TaskId; unfinished: number }
  /** The task's last dependency is completed, so it may run. */
  | { event: "task_released"; task: TaskId }
  /** The task entered a queue: the central one at the control plane, or a worker's own. */
  | { event: "task_queued"; length: number; task: TaskId }
  /** A worker began or resumed the task. */
  | { attempt: number; event: "task_started"; node: NodeId; remaining: Seconds; task: TaskId; why: Why }
  /**
   * A worker stopped the task before its end, for example because its time slice expired, the task
   * `by` displaced it, or the control plane recalled it.
   */
  | {
    attempt: number;
    by: TaskId | null;
    event: "task_preempted";
    node: NodeId;
    remaining: Seconds;
    task: TaskId;
    why: Why;
  }
  /** A worker finished the task's work. */
  | { attempt: number; event: "task_finished"; node: NodeId; task: TaskId }
  /** The ledger recorded the task as completed, which is final. */
  | {
    attempt: number;
    event: "task_completed";
    late: boolean;
    node: NodeId;
    task: TaskId;
    turnaround: Seconds;
  }
  /** The task went back to the dispatcher with a new attempt number. */
  | { attempt: number; event: "task_requeued"; reason: RequeueReason; task: TaskId }
  /** The task was rejected: a queue was full, it can never run, or it was dropped. */
  | { event: "task_rejected"; reason: RejectReason; task: TaskId }
  /** The ledger or a worker refused a message with an outdated attempt number. */
  | { attempt: number; current: number; event: "fenced"; node: NodeId; task: TaskId; what: MessageKind }
  /**
   * A message was sent to `to`, and is due to arrive at `due`. Messages without latency are not
   * traced.
   */
  | { due: Seconds; event: "message_sent"; task: TaskId | null; to: Site; what: MessageKind }
  /** The message sent as event `message` arrived. */
  | { event: "message_delivered"; message: Seq; what: MessageKind }
  /** The message sent as event `message` was lost. */
  | { event: "message_dropped"; message: Seq; reason: DropReason; what: MessageKind }
  /** A worker crashed and lost its work in progress. */
  | { event: "node_crashed"; lost: number; node: NodeId }
  /** A worker restarted without its previous work. */
  | { event: "node_restarted"; node: NodeId }
  /** A worker was paused, and keeps its state. */
  | { event: "node_paused"; node: NodeId }
  /** A paused worker resumed. */
  | { event: "node_resumed"; node: NodeId }
  /** A worker's speed changed to `speed`, in thousandths. */
  | { event: "node_slowed"; node: NodeId; speed: number }
  /** A worker joined. */
  | { event: "node_added"; node: NodeId }
  /** A worker was taken out of service. */
  | { event: "node_removed"; node: NodeId }
  /**
   * The failure detector declared the node down, after hearing nothing from it for `silence`. The
   * limit is `timeout`.
   */
  | { event: "node_down"; node: NodeId; silence: Seconds; timeout: Seconds }
  /** The failure detector heard from the node again. */
  | { event: "node_up"; node: NodeId }
  /**
   * A policy was changed during the run. `index` is the new policy's index in its family's table.
   */
  | { event: "policy_changed"; family: PolicyFamily; index: number }
  /**
   * Raft made a decision, and `note` holds its reason. Programs match on these reasons, so other
   * protocols have a separate variant, `Protocol`.
   */
  | { event: "consensus"; note: ConsensusWhy }
  /**
   * A new leader has applied everything that earlier leaders may have recorded, and starts scheduling.
   * `open` is the number of unfinished tasks.
   */
  | { event: "took_office"; open: number; term: number }
  /** A control node stopped acting as the leader. */
  | { event: "left_office"; term: number }
  /**
   * A worker refused a command from the deposed leader of `term`, because it has heard from the leader
   * of term `current`.
   */
  | {
    attempt: number;
    current: number;
    event: "order_refused";
    node: NodeId;
    task: TaskId;
    term: number;
    what: MessageKind;
  }
  /** A control node crashed. `lost` is the number of writes that were not yet durable. */
  | { event: "replica_crashed"; lost: number }
  /** A control node restarted from its durable state. */
  | { event: "replica_restarted" }
  /** A control node was paused. */
  | { event: "replica_paused" }
  /** A paused control node resumed. */
  | { event: "replica_resumed" }
  /** A control node's clock rate changed to `rate`, in thousandths. */
  | { event: "clock_changed"; rate: number }
  /** A control node's disk became full, or has free space again. */
  | { event: "disk_changed"; full: boolean }
  /** A control node's disk now takes `sync` to make a write durable. */
  | { event: "disk_slowed"; sync: Seconds }
  /** A control node was created. It is not yet a member of the cluster. */
  | { event: "replica_added" }
  /** The link from the event's site to `to` now loses, duplicates or delays messages. */
  | { event: "link_impaired"; to: Site }
  /**
   * A control node answered a read from its state as of log entry `index`. Entries up to `recorded`
   * had been recorded when the read was requested, so a smaller `index` means a stale read.
   */
  | { event: "read_answered"; index: number; recorded: number }
  /** A control node refused a read, because it is not the leader or cannot confirm that it is. */
  | { event: "read_refused"; leader: ReplicaId | null }
  /** The network was cut. `ways` is the number of directed links that were newly cut. */
  | { event: "network_cut"; ways: number }
  /** The network was healed. */
  | { event: "network_healed" }
  /** The ledger has a new container, which waits for a node. */
  | {
    container: ContainerId;
    event: "container_created";
    replica: number;
    service: ServiceId;
    version: number;
  }
  /**
   * A node was chosen for the container, and the ledger recorded it. `attempt` is the fencing token.
   */
  | { attempt: number; container: ContainerId; event: "container_placed"; node: NodeId; why: Why }
  /** No node is feasible for the container. The event's candidates give the reasons. */
  | { container: ContainerId; event: "container_unplaced"; why: Why }
  /** A node began to fetch the container's image, or waits for it, until `due`. */
  | { container: ContainerId; due: Seconds; event: "container_pulling"; node: NodeId }
  /** A node started the container. `restarts` is the number of earlier starts. */
  | { container: ContainerId; event: "container_started"; node: NodeId; restarts: number }
  /**
   * The container is healthy: a health check passed or, if it has none, its start-up time has elapsed.
   */
  | { container: ContainerId; event: "container_healthy"; node: NodeId }
  /**
   * A health check failed. `failures` is the number of consecutive failures, or 0 while failures do
   * not count yet.
   */
  | {
    container: ContainerId;
    event: "health_check_failed";
    failures: number;
    node: NodeId;
    retries: number;
  }
  /** Too many checks failed in a row: the node stops the container. */
  | { container: ContainerId; event: "container_unhealthy"; node: NodeId }
  /** The container ended. */
  | { container: ContainerId; event: "container_exited"; exit: Exit; node: NodeId }
  /**
   * The container has failed `failures` times in a row, and its node waits for `delay` before
   * restarting it.
   */
  | {
    container: ContainerId;
    delay: Seconds;
    event: "container_backed_off";
    failures: number;
    node: NodeId;
  }
  /** The container failed after `restarts` restarts, and will not be restarted again. */
  | { container: ContainerId; event: "container_given_up"; node: NodeId; restarts: number }
  /** The ledger recorded that the container must stop. */
  | { container: ContainerId; event: "container_stopping"; reason: StopReason }
  /** The container was removed from the ledger. */
  | { container: ContainerId; event: "container_removed" }
  /** The container was unassigned from its node. */
  | {
    attempt: number;
    container: ContainerId;
    event: "container_displaced";
    node: NodeId;
    reason: Displaced;
  }
  /**
   * A worker refused a container command from the deposed leader of `term`, because it has heard from
   * the leader of term `current`.
   */
  | {
    attempt: number;
    container: ContainerId;
    current: number;
    event: "container_order_refused";
    node: NodeId;
    term: number;
  }
  /** A service's desired number of containers changed to `replicas`. */
  | { event: "service_scaled"; replicas: number; service: ServiceId }
  /** A service's desired version changed to `version`. */
  | { event: "service_updated"; service: ServiceId; version: number }
  /** All containers of a service are at `version` and ready or, for a job, completed. */
  | { event: "service_settled"; service: ServiceId; version: number }
  /** A node started draining: its containers will be evicted, and it receives no new work. */
  | { event: "node_draining"; node: NodeId }
  /**
   * A container cannot be evicted from a draining node: its service has `ready` ready containers, and
   * `must_stay` of them must remain.
   */
  | { container: ContainerId; event: "drain_blocked"; must_stay: number; node: NodeId; ready: number }
  /** A draining node has no containers left. */
  | { event: "node_drained"; node: NodeId }
  /** A drained node accepts work again. */
  | { event: "node_uncordoned"; node: NodeId }
  /**
   * All services are started again if `up` is true. Otherwise all containers are stopped, with
   * dependencies last.
   */
  | { event: "services_switched"; up: boolean }
  /** An invariant was violated. */
  | { event: "broken"; violation: Violation }
  /** The task left its processor for an I/O that is done at `until`. */
  | {
    attempt: number;
    event: "task_blocked";
    node: NodeId;
    remaining: Seconds;
    task: TaskId;
    until: Seconds;
  }
  /** The task's I/O is done: it waits for a processor again. */
  | { event: "task_unblocked"; task: TaskId }
  /** The queue's policy moved every task to its highest priority level. */
  | { event: "queue_boosted" }
  /**
   * A control node's disk now reports up to `writes` writes as durable although they are not. 0 ends
   * the fault.
   */
  | { event: "disk_lies"; writes: number }
  /** A crash lost `writes` writes that the disk had reported as durable. */
  | { event: "disk_forgot"; writes: number }
  /**
   * A control node now takes `delay` to process each message and timer. 0 restores its normal speed.
   */
  | { delay: Seconds; event: "replica_slowed" }
  /** The ledger opened a session for a client. */
  | { event: "session_opened"; session: number }
  /**
   * A client repeated a submission that the ledger recorded as entry `index`, and gets the original
   * response.
   */
  | { event: "submit_repeated"; index: number; serial: number; session: number; task: TaskId }
  /** The container fails its checks and is marked as not ready, but keeps running. */
  | { container: ContainerId; event: "container_unready"; node: NodeId }
  /** A job failed after `failures` container failures, and its remaining containers are stopped. */
  | { event: "service_failed"; failures: number; service: ServiceId }
  /** A consensus protocol other than Raft made a decision, and `note` holds its reason. */
  | { event: "consensus"; note: ProtocolWhy }
  /** An event about resilience. It is serialised under the inner event's name. */
  | Incident
  /** An event about corrupted data. It is serialised under the inner event's name. */
  | DiskEvent;

/** Eviction delay: a duration, or `never`. */
export type EvictionDelay = Duration | "never";

/** The reason why a container exited. */
export type Exit =
  /** The container finished its work. */
  | "completed"
  /** The container failed. */
  | "error"
  /** The container failed its health check and was stopped by its node. */
  | "unhealthy"
  /** The container was ordered to stop. */
  | "told";

/** Expander: the rule that picks a node pool for a scale-up. */
export type Expander =
  /** The pool whose new nodes leave the smallest shares of CPU and memory unused. */
  | "least_waste"
  /** The pool that schedules the most pending pods. */
  | "most_pods"
  /** The pool that needs the fewest new nodes. */
  | "least_nodes"
  /** The pool with the highest `priority`. */
  | "priority"
  /** The pool with the lowest price per scheduled pod. */
  | "price"
  /** A random pool among those that can schedule a pod. */
  | "random";

/** Label selector requirement: a condition on one label. All requirements in a list must hold. */
export interface Expression {
  /** Label key. */
  key: string;
  /** Operator that compares the label with `values`. Default `in`. */
  operator?: Operator;
  /**
   * Values to compare with: at least 1 for `in` and `not_in`, and exactly 1 quoted integer for `gt`
   * and `lt`. Default: none.
   */
  values?: string[];
}

/** The timeline from a fault of the leader to the next answered write. */
export interface Failover {
  /** The time of the first answer to a write that was sent after the fault. */
  answered: Seconds | null;
  /** The time at which the leader crashed, froze or was cut off. */
  fault: Seconds;
  /** The times at which another node first became a pre-candidate, a candidate, and the leader. */
  phases: [Seconds | null, Seconds | null, Seconds | null];
}

/** Failure injection for containers. */
export interface Fails {
  /** Distribution of the time from each start of a container to its failure. */
  after: Distribution;
  /** Failure mode. Default `exit`. */
  how?: Failure;
  /** Maximum number of failures per container. Default: no limit. */
  times?: number | null;
}

/** Failure mode of a container. */
export type Failure =
  /** The container exits with an error. */
  | "exit"
  /** The container keeps running but stops serving, which only a health check detects. */
  | "hang";

/** The requests that failed for one reason. */
export interface FailureCount {
  /** The event that reported the most recent of these failures. */
  last: Seq | null;
  /** The reason. */
  reason: RequestFailure;
  /** The number of requests that failed for this reason. */
  requests: number;
}

/** All policies, by their families. */
export interface Families {
  /** Admission rules. */
  admit: PolicyEntry[];
  /** Balancers. */
  balance: PolicyEntry[];
  /** Control planes. */
  control: PolicyEntry[];
  /** Failure detectors. */
  detect: PolicyEntry[];
  /** Client-side guards: retry budgets, circuit breakers and limits. */
  guard: PolicyEntry[];
  /** Healing rules. */
  heal: PolicyEntry[];
  /** Placement rules. */
  place: PolicyEntry[];
  /** Predictors of a task's length. */
  predict: PolicyEntry[];
  /** Queue disciplines. */
  queue: PolicyEntry[];
  /** Retry policies. */
  retry: PolicyEntry[];
  /** Kinds of spares. */
  standby: PolicyEntry[];
}

/** Fault rates by kind, each from 0 to 100 faults per second. */
export interface FaultRates {
  /**
   * Disk corruptions per second (Raft only): 1 of the last 16 log entries of a control node is
   * corrupted, which shows at its next restart. Default 0.
   */
  corrupt_disk?: number;
  /** Crashes of a control node per second, each followed by a restart. Default 0. */
  crash?: number;
  /** One-way link cuts between 2 control nodes, per second. Default 0. */
  cut?: number;
  /**
   * Clock drifts per second: a control node's clock runs at 0.8 to 1.25 times its rate. Default 0.
   */
  drift?: number;
  /** Full disks per second: a control node's disk temporarily accepts no writes. Default 0. */
  fill_disk?: number;
  /**
   * Link impairments per second: a one-way link between 2 control nodes loses, duplicates and delays
   * messages. Default 0.
   */
  impair?: number;
  /** Isolations per second: a control node or worker is cut off from all its peers. Default 0. */
  isolate?: number;
  /**
   * Lying disks per second: a control node's next crash loses up to 16 writes that were reported as
   * durable, which may violate safety. Default 0.
   */
  lying_disk?: number;
  /** Membership changes per second: the set of voters changes, and is later restored. Default 0. */
  membership?: number;
  /** Network partitions per second, each splitting the control nodes into 2 groups. Default 0. */
  partition?: number;
  /** Pauses of a control node per second, each followed by a resume. Default 0. */
  pause?: number;
  /** Slow control nodes per second: a node takes up to 50 ms per message and timer. Default 0. */
  slow?: number;
  /** Slow disks per second: a control node's disk takes up to 100 ms per write. Default 0. */
  slow_disk?: number;
  /**
   * Forced snapshots per second: a control node takes a snapshot and compacts its log. Default 0.
   */
  snapshot?: number;
  /** Forced election timeouts per second: a control node starts an election. Default 0. */
  timeout?: number;
  /** Leadership transfers to a random control node, per second. Default 0. */
  transfer?: number;
  /** Crashes of a worker per second, each followed by a restart. Default 0. */
  worker_crash?: number;
}

/** Random fault injection. */
export interface Faults {
  /** Mean duration of a fault. Default 1 s. */
  length?: Duration;
  /** Fault rates by kind, in faults per second. */
  random: FaultRates;
  /** End time of fault injection, at which all remaining faults are repaired. */
  until: Time;
}

/** A filter plugin, which can reject a node for a pod. The variants are in evaluation order. */
export type Filter =
  /** The node takes no new pods. */
  | "NodeUnschedulable"
  /** The pod names another node. */
  | "NodeName"
  /** A taint is not tolerated. */
  | "TaintToleration"
  /** The node's labels do not match the pod's node selector or required node affinity. */
  | "NodeAffinity"
  /** The node has too few free resources. */
  | "NodeResourcesFit"
  /** Pods would be spread too unevenly. */
  | "PodTopologySpread"
  /** A required inter-pod affinity or anti-affinity would be violated. */
  | "InterPodAffinity";

/** The mode of log replication to a peer. */
export type Flow =
  /** One message at a time, until the leader has found where the logs diverge. */
  | "probe"
  /** Entries follow one another without waiting for answers. */
  | "replicate"
  /** The peer is being sent the snapshot, because it needs compacted entries. */
  | {
    snapshot: {
      /** The snapshot's total size in bytes. */
      bytes: number;
      /** Bytes that arrived. */
      received: number;
    };
  };

/** The reason why a replica became a follower. */
export type FollowReason =
  /** The replica has just started. */
  | "started"
  /** Another replica is in a later term. */
  | "higher_term"
  /** Another replica was elected in this term. */
  | "leader_found"
  /** The replica lost a pre-vote. */
  | "pre_vote_lost"
  /** The replica was the leader and heard from no quorum. */
  | "quorum_silent"
  /** The replica was the leader, and is no voter in the newly committed configuration. */
  | "removed";

/** The outcome of a placement decision for one node. */
export interface FunnelNode {
  /** The ID of the node. */
  node: NodeId;
  /** Every reason why the node was ruled out, or its score from each plugin. */
  outcome: FunnelOutcome;
}

/** The outcome of a scheduling decision for one node. */
export type FunnelOutcome =
  /**
   * The node was rejected for these reasons, in filter order. The first filter determines the status.
   */
  | { Rejected: Rejection[] }
  /** The node passed the filters and was scored. */
  | {
    Scored: {
      /** The score from each plugin that was not skipped. */
      plugins: PluginScore[];
      /** The sum of the weighted scores. */
      total: number;
    };
  }
  /** The node was not examined, because enough feasible nodes had already been found. */
  | "NotLookedAt";

/** The result of one filter. */
export interface FunnelStage {
  /** The filter that ran. */
  filter: Filter;
  /** The number of nodes that remained after this filter. */
  left: number;
  /** The number of nodes that this filter was the first to rule out. */
  out: number;
}

/** The explanation of why a container or a task was placed on its node, or could not be placed. */
export interface FunnelView {
  /** The node that was chosen. */
  chosen: NodeId | null;
  /** The number of nodes considered. */
  looked_at: number;
  /** The outcome for each node. Amounts are in thousandths of the scenario's units. */
  nodes: FunnelNode[];
  /**
   * A one-line reason for staying pending, in the kube-scheduler's wording; `null` if the placement
   * succeeded.
   */
  pending: string | null;
  /** The plugins that scored the remaining nodes, with their weights. */
  plugins: [Plugin, number][];
  /** The total score of the chosen node. */
  score: number;
  /** The event that reported the decision. */
  seq: Seq;
  /** The result of each filter, in the order in which the filters run. */
  stages: FunnelStage[];
  /** The rule that broke the tie among the best nodes. */
  tie: Tie;
  /** The number of nodes with the winning score. */
  ties: number;
}

/**
 * Gang admission policy: how gangs get capacity, and whether jobs may overtake one that does not fit.
 */
export type GangAdmission =
  /**
   * All or nothing, with backfilling: later jobs overtake the first blocked job only if they do not
   * delay it.
   */
  | "backfill"
  /** All or nothing, in strict order: no job overtakes a blocked one, so capacity may stay idle. */
  | "strict"
  /** All or nothing, skipping blocked jobs: any job that fits starts, so a large gang may starve. */
  | "skip"
  /**
   * Incremental allocation: gangs take turns to reserve capacity for one task each, so two gangs can
   * deadlock.
   */
  | "one_by_one";

/** One policy, a list of policies that apply together, or `none`. */
export type GuardPolicies = GuardPolicy | GuardPolicy[] | "none";

/** Policy of the `guard` family: its key, or a map from its key to its parameters. */
export type GuardPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "finagle_budget" | "grpc_budget" | "envoy_budget" | "circuit_breaker" | "consecutive_breaker" | "bulkhead" | "aimd" | "gradient" | "backpressure"
  /**
   * Allows retries for a share of the recent requests: a few failures are all retried, and an outage
   * adds only that share to the load.
   */
  | {
    finagle_budget: {
      /** Retries per second that are always allowed. */
      reserve?: number;
      /** Retries allowed per request. */
      share?: number;
      /** How long requests and retries count. */
      ttl?: Duration;
    } | null;
  }
  /**
   * Stops retrying after a few failures, until many successes have made up for them: an outage adds
   * almost no load.
   */
  | {
    grpc_budget: {
      /** Tokens that a success adds. */
      ratio?: number;
      /** The size of the bucket: retries stop at half of it. */
      tokens?: number;
    } | null;
  }
  /**
   * Lets retries be a share of the calls in flight: needs no history, and holds slow failures back
   * better than fast ones.
   */
  | {
    envoy_budget: {
      /** Retries in flight that are always allowed. */
      minimum?: number;
      /** Maximum retries, in percent of the calls in flight. */
      percent?: number;
    } | null;
  }
  /**
   * Stops calling for a while when too many recent calls failed or were slow: the server gets a rest,
   * and every request in that time fails.
   */
  | {
    circuit_breaker: {
      /** Percentage of failures that opens the breaker. */
      failure_percent?: number;
      /** Minimum calls in the window before it can open. */
      minimum?: number;
      /** Window size, in calls or seconds. */
      size?: number;
      /** A call that takes longer is slow. */
      slow?: Duration;
      /** Percentage of slow calls that opens the breaker. */
      slow_percent?: number;
      /** Calls that pass while it is half open. */
      trials?: number;
      /** How long the breaker stays open. */
      wait?: Duration;
      /** Whether the window holds calls or seconds. */
      window?: "count" | "time";
    } | null;
  }
  /**
   * Stops calling after several failures in a row: quick when a service is gone, blind when it fails
   * every other call.
   */
  | {
    consecutive_breaker: {
      /** The breaker opens after more failures in a row than this. */
      failures?: number;
      /** How often the counts are cleared while it is closed; 0 for never. */
      interval?: Duration;
      /** Above 0, this share of failures opens it instead, once it has seen more calls than `failures`. */
      ratio?: number;
      /** Calls that pass while it is half open. */
      trials?: number;
      /** How long the breaker stays open. */
      wait?: Duration;
    } | null;
  }
  /**
   * Gives each client a fixed number of calls in flight: one greedy client cannot fill the queue that
   * all of them share.
   */
  | {
    bulkhead: {
      /** Maximum attempts in flight. */
      calls?: number;
      /** Maximum wait for a free slot: a long wait makes it a queue. */
      wait?: Duration;
    } | null;
  }
  /**
   * Raises the concurrency limit by 1 on success and cuts it on a failed or slow call: finds the
   * capacity by overshooting it.
   */
  | {
    aimd: {
      /** Factor on the limit after a bad call. */
      backoff?: number;
      /** Initial limit. */
      initial?: number;
      /** Maximum limit. */
      max?: number;
      /** Minimum limit. */
      min?: number;
      /** A call that takes longer is slow. */
      slow?: Duration;
    } | null;
  }
  /**
   * Lowers the concurrency limit as responses get slower than those of an idle server: acts before
   * anything fails.
   */
  | {
    gradient: {
      /** Percent by which responses may slow before the limit falls. */
      buffer_percent?: number;
      /** Initial limit. */
      initial?: number;
      /** Maximum limit. */
      max?: number;
      /** Minimum limit. */
      min?: number;
      /** The response time of an idle server. */
      min_rtt?: Duration;
      /** How often the limit is set. */
      window?: Duration;
    } | null;
  }
  /**
   * Sends only as fast as answers come back: a slow layer slows all before it, and requests wait where
   * no work was spent on them yet.
   */
  | {
    backpressure: {
      /** Maximum requests waiting for a credit. */
      buffer?: number;
      /** Maximum number of unanswered attempts. */
      credits?: number;
    } | null;
  };

/** One policy, a list of policies that apply together, or `none`. */
export type HealPolicies = HealPolicy | HealPolicy[] | "none";

/** Policy of the `heal` family: its key, or a map from its key to its parameters. */
export type HealPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "restart" | "replace" | "migrate" | "consecutive_errors" | "quarantine" | "success_rate" | "drain" | "canary"
  /**
   * Restarts a worker that was declared dead, doubling the wait each time: fixes transient faults and
   * slows crash loops.
   */
  | {
    restart: {
      /** The wait before a worker's first restart. */
      base?: Duration;
      /** Maximum wait. */
      cap?: Duration;
      /** Maximum restarts of all workers within the window. */
      restarts?: number;
      /** How long a restart is remembered. */
      window?: Duration;
    } | null;
  }
  /**
   * Swaps a worker that stays down for a new one: slower than a restart, and works when the machine
   * itself is at fault.
   */
  | {
    replace: {
      /** Downtime before the replacement joins. */
      after?: Duration;
      /** Maximum replacements per run. */
      machines?: number;
    } | null;
  }
  /**
   * Moves a few tasks at a time off the worker with the longest queue: corrects imbalance caused by a
   * slow worker.
   */
  | {
    migrate: {
      /** Difference in task counts that triggers migration. */
      gap?: number;
      /** How often the workers are compared. */
      interval?: Duration;
      /** Maximum tasks moved at once. */
      tasks?: number;
    } | null;
  }
  /**
   * Ejects a worker after several consecutive errors or slow responses: finds workers that are
   * unhealthy but not dead.
   */
  | {
    consecutive_errors: {
      /** Length of the first ejection; each further one adds as much. */
      base?: Duration;
      /** Maximum ejection time. */
      cap?: Duration;
      /** Errors in a row that eject a worker. */
      errors?: number;
      /** Interval between checks of the workers. */
      interval?: Duration;
      /** Maximum percentage of workers ejected at once. */
      max_percent?: number;
      /** An answer that takes longer counts as an error. */
      slow?: Duration;
    } | null;
  }
  /**
   * Stops requeueing a task that keeps crashing workers: one request fails instead of the whole
   * cluster.
   */
  | {
    quarantine: {
      /** Workers lost before a task is quarantined. */
      strikes?: number;
    } | null;
  }
  /**
   * Ejects a worker that fails far more often than its peers: finds scattered errors, but needs many
   * responses.
   */
  | {
    success_rate: {
      /** Length of the first ejection; each further one adds as much. */
      base?: Duration;
      /** Maximum ejection time. */
      cap?: Duration;
      /** Standard deviations allowed below the mean. */
      deviations?: number;
      /** Minimum workers with enough responses. */
      hosts?: number;
      /** Interval between checks of the workers. */
      interval?: Duration;
      /** Maximum percentage of workers ejected at once. */
      max_percent?: number;
      /** An answer that takes longer counts as an error. */
      slow?: Duration;
      /** Minimum responses per interval to judge a worker. */
      volume?: number;
    } | null;
  }
  /** Empties a worker when its failure is predicted: the crash then takes no work with it. */
  | {
    drain: {
      /** Maximum workers drained at once. */
      nodes?: number;
    } | null;
  }
  /**
   * Tries a new balancer on a share of the tasks and rolls back if they do worse: a bad change harms
   * few tasks, briefly.
   */
  | {
    canary: {
      /** How long the trial lasts. */
      length?: Duration;
      /** Percentage of tasks that the new balancer places. */
      percent?: number;
      /** Factor by which the canary may do worse. */
      tolerance?: number;
    } | null;
  };

/** The number of times that each self-healing remedy was applied. */
export interface HealingFigures {
  drains: number;
  ejections: number;
  /** Tasks that were recalled in order to move them. */
  migrations: number;
  promotions: number;
  quarantines: number;
  replacements: number;
  restarts: number;
  rollbacks: number;
  /** Remedies that a budget held back. */
  withheld: number;
}

/** Health check (probe), which a node runs periodically on a container. */
export interface Health {
  /**
   * Initial delay: the time from the start, or from passing `startup`, to the first check. Default:
   * one check interval.
   */
  delay?: Duration | null;
  /** Interval from the answer or timeout of one check to the next check. Default 30 s. */
  interval?: Duration;
  /**
   * Failure threshold: the number of consecutive failed checks that make the container unhealthy.
   * Default 3.
   */
  retries?: number;
  /** Interval between checks during `start_period`, until one has passed. Default: `interval`. */
  start_interval?: Duration | null;
  /**
   * Grace period after the start, in which failed checks do not count until one has passed. Default 0
   * s.
   */
  start_period?: Duration;
  /** Success threshold: the number of consecutive checks that must pass. Default 1. */
  successes?: number;
  /** Timeout of one check. Default 30 s. */
  timeout?: Duration;
  /**
   * Action on an unhealthy container; `startup` and `liveness` allow only `restart`. Default
   * `restart`.
   */
  unhealthy?: Unhealthy;
}

/**
 * The teacher's options for generating homework sheets. A policy or a rule that is left out comes from
 * the sentences in `table`, or else has its default.
 */
export interface HomeworkOptions {
  /** The order in which jobs enter memory under that limit. */
  admission?: AdmissionOrder | null;
  /** Whether the sheets are the variants of a question bank, which has as many as are found. */
  bank?: boolean;
  /** The time that a context switch takes, in the unit of the table. Default: 0. */
  contextSwitch?: number | null;
  /** The number of CPUs, which share one ready queue. */
  cpus?: number | null;
  /** The quantum that takes the place of 2 if neither `quantum` nor the question gives one. */
  defaultQuantum?: number | null;
  /** Whether jobs of equal priority take turns of one quantum, under preemptive priority. */
  equalsTakeTurns?: boolean;
  /** Accepted without effect, because the times of a table always keep their unit. */
  keepUnit?: boolean;
  /** The language of pages and errors. */
  lang?: Lang;
  /** Whether a larger priority number means a higher priority. */
  largerFirst?: boolean | null;
  /** The levels of mlfq and mlq, the highest first: each a quantum, fcfs or sjf. Default: `1 2 4`. */
  levels?: string | null;
  /** The maximum number of jobs in memory. Default: no limit. */
  memoryLimit?: number | null;
  /** Whether SJF and SRTF compare the next CPU burst instead of the whole job. */
  nextBurst?: boolean;
  /**
   * The policies to ask about, chosen from fcfs, sjf, srtf, hrrn, rr, priority, priority-preemptive,
   * edf, mlfq, mlq and lrtf. Under mlq, a job's priority is its level. The default is fcfs, sjf and
   * rr. Periodic tasks take rm, dm, edf, llf, llf-zero and fp, and by default rm and edf.
   */
  policies?: string[];
  /** Whether, in round robin and mlq, a preempted job queues before one that arrives just then. */
  preemptedFirst?: boolean | null;
  /**
   * Whether a preempted job goes to the back of its queue, under preemptive priority, mlfq and mlq.
   */
  preemptedToBack?: boolean;
  /** The quantum of round robin, in the unit of the table. Default: 2. */
  quantum?: number | null;
  /** Whether the response ratio of HRRN leaves time in I/O out of the wait. */
  ratioWithoutIo?: boolean;
  /** The random seed. A different seed gives different sheets. */
  seed?: number;
  /** The number of sheets when there are no names. */
  sheets?: number;
  /** The students' names, one in each line, or a table that has them; each gets a sheet. */
  students?: string;
  /** The subject of the sheets, and so of `table`. It must be `jobs` if `timestamps` is set. */
  subject?: HomeworkSubject;
  /**
   * The jobs, one in each line: name, arrival, burst, and optionally priority and deadline. A burst
   * such as `3 (2) 2` has I/O. The text may be a whole printed question.
   */
  table?: string;
  /**
   * Whether the sheets ask for Lamport and vector timestamps. `table` then has events such as `P1: a b
   * c` and messages such as `a -> d`, and the policies and their rules are not read.
   */
  timestamps?: boolean;
  /** The heading of each page. */
  title?: string;
}

/** The pages of homework. */
export interface HomeworkPages {
  /** The worked answers, in the same order as `sheets`. */
  answers: Markup[];
  /** Notes on what was guessed or omitted while parsing the job table. */
  notes: string[];
  /** One problem sheet per student. */
  sheets: Markup[];
}

/** The subject of homework sheets. */
export type HomeworkSubject =
  /** The schedules of jobs that run once. */
  | "jobs"
  /** The schedules and the analysis of periodic tasks. */
  | "periodic"
  /** The logs of Raft nodes, one in each line, as the terms of their entries. */
  | "logs"
  /** A run of Paxos, with a message in each line. */
  | "paxos";

/**
 * Horizontal autoscaler: scales a service whose containers serve the tasks of one class. A ready
 * container serves as many tasks at once as fit in its CPU limit (or else its CPU request), and at
 * least 1.
 */
export interface Horizontal {
  /** Class of the tasks that the service serves. */
  class: string;
  /**
   * Scale-down behaviour. Default: a stabilisation window of 5 minutes, then any number of replicas.
   */
  down?: Pace;
  /** Interval between scaling decisions. Default 15 s. */
  every?: Duration;
  /**
   * CPU initialisation period: for this long after a container becomes ready, the autoscaler ignores
   * its CPU usage.
   */
  initialization?: Duration;
  /** Maximum number of replicas. */
  max: number;
  /** Metric to scale on, averaged over the last interval. */
  metric?: ScaleMetric;
  /** Minimum number of replicas; 0 needs a shared queue (`binding: late`). Default 1. */
  min?: number;
  /** Predictive scaling: also scales up for a forecast of the load. Default: no forecast. */
  predict?: Predictive | null;
  /** Scheduled scaling: periods with a minimum number of replicas, whatever the metric. */
  schedule?: Scheduled[];
  /** Name of the service to scale. */
  service: string;
  /**
   * Target value of the metric: a percentage of the CPU request for `cpu`, otherwise a number of
   * tasks.
   */
  target: number;
  /**
   * Tolerance: the relative deviation from the target, from 0 to 1, that causes no scaling. Default
   * 0.1.
   */
  tolerance?: number;
  /**
   * Scale-up behaviour, as in a Kubernetes autoscaler with `behavior` set. Default: no stabilisation
   * window, and at most 4 replicas or 100% per 15 s, whichever is more.
   */
  up?: Pace;
  /** Warm-up time: for this long after it becomes ready, a container reports full CPU usage. */
  warm_up?: Duration;
}

/** The relation between an event and the earlier event that is next in its causal chain. */
export type How =
  /** The earlier event is the direct cause. */
  | "cause"
  /** The earlier event is the previous event of the same task or container. */
  | "before"
  /** The earlier event freed the processor. */
  | "room"
  /** The event has recurred periodically since the earlier event. */
  | "since"
  /** The event is a retry. */
  | "again"
  /** A timer that was set at the earlier event expired. */
  | "timer"
  /** A timer expired because messages stopped arriving. */
  | "silence"
  /** The earlier event is the last message received from a node that went silent. */
  | "last_heard"
  /** An election timer expired because no candidate had won. */
  | "undecided"
  /** The earlier event prevented the delivery of a message. */
  | "obstacle";

/** Container image: a name, or a map with `name` and `size`. */
export type Image = string | {
  /** Image name with its tag, such as `web:2`. */
  name: string;
  /** Download size for a node that lacks the image, in the data unit of `network.bandwidth`. Default 0. */
  size?: number;
};

/** Impairment of a one-way network link: message loss, duplication and delay. */
export interface Impair {
  /**
   * Maximum extra delay: each message gets a random delay up to this, so messages may be reordered.
   * Default 0 s.
   */
  delay?: Duration;
  /**
   * Probability that a message is duplicated, from 0 to 1; a connection drops the duplicate. Default
   * 0.
   */
  duplicate?: number;
  /** Name of the sender, or `all` for every peer of `to`. */
  from: string;
  /** Probability that a message is lost, from 0 to 1. Default 0. */
  loss?: number;
  /** Name of the receiver, or `all` for every peer of `from`. */
  to: string;
}

/**
 * An event about resilience. `guard`, `admit` and `heal` are indices into the tables of client-side
 * guard, admission and self-healing policies.
 */
export type Incident =
  /** A client has a new request. Each attempt at it is a task. */
  | { client: number; event: "request_started"; request: RequestId }
  /** A guard policy holds the request back at its client. */
  | { event: "request_held"; guard: number; request: RequestId }
  /** The client tries again, or sends a hedged copy. */
  | { attempt: number; event: "request_retried"; hedged: boolean; request: RequestId }
  /** An attempt failed. It has no task if it never left the client. */
  | { event: "attempt_failed"; reason: RequestFailure; request: RequestId; task: TaskId | null }
  /** The client received the response. */
  | { attempts: number; event: "request_answered"; latency: Seconds; request: RequestId; task: TaskId }
  /** The client gives up after `attempts` attempts. */
  | {
    attempts: number;
    event: "request_failed";
    guard: number | null;
    reason: RequestFailure;
    request: RequestId;
  }
  /** The amount `work` was spent on a response that no client was waiting for, or on an error. */
  | { event: "work_wasted"; task: TaskId; work: Seconds }
  /**
   * The server drops the task before starting or finishing it. `queue` is the number of waiting tasks.
   */
  | { admit: number | null; event: "task_dropped"; queue: number; reason: RequestFailure; task: TaskId }
  /** A client's circuit breaker changes its state. */
  | { client: number; event: "circuit_changed"; state: Circuit }
  /** A worker did not answer the probes of a peer in the membership protocol. */
  | { event: "node_suspected"; node: NodeId }
  /** A node refutes the suspicion that it is down. */
  | { event: "suspicion_refuted"; incarnation: number }
  /** A worker is predicted to crash. */
  | { after: Seconds; event: "failure_predicted"; node: NodeId }
  /** A self-healing policy applies `remedy`. */
  | { event: "healed"; heal: number; remedy: Remedy }
  /** The scenario's alarm with index `alarm` fires. `value` is its metric in thousandths. */
  | { alarm: number; event: "alarm_fired"; value: number }
  /** The alarm's condition no longer holds. */
  | { alarm: number; event: "alarm_resolved" }
  /** A common cause takes down `units` redundant units. */
  | { event: "common_failure"; units: number }
  /** A spare takes over. `lost` is the period whose writes it lacks. */
  | { event: "took_over"; lost: Seconds; node: NodeId }
  /** Fewer redundant units are serving than are needed. */
  | { event: "outage_began"; needed: number; serving: number }
  /** Enough redundant units are serving again. */
  | { event: "outage_ended"; length: Seconds }
  /** An input changed `part` of the scenario. */
  | { event: "reconfigured"; part: ReconfiguredPart }
  /** An event about autoscalers or data. It is serialised under the inner event's name. */
  | Adjustment
  /** An event about a batch job. It is serialised under the inner event's name. */
  | JobEvent;

/** A log index, counted from 1; 0 is before the first entry. */
export type Index = number;

/**
 * Input to a run, from a script or a user, and the only way to change a run. Nodes and tasks are given
 * by name.
 * Where a worker's name is expected, a label such as `zone=a` means every worker in service that has
 * it: in `crash`, `restart`, `pause`, `resume`, `slow`, `stall`, `warn`, `remove_node`, `drain`,
 * `uncordon`, `isolate`, `corrupt_results`, the groups of `partition`, and one end of `cut` and
 * `impair`. `zone` and `region` also mean the labels of Kubernetes. The name of a group of nodes means
 * its workers, and the name of a region its workers and, for crashes, pauses and faults of the
 * network, its control nodes.
 */
export type Input =
  /**
   * Crashes the named worker or control node, which loses everything but its disk. Here and in other
   * steps, a label such as `zone=a` selects every worker that has it, a group's or a region's name all
   * of its nodes, and `leader` or `follower` selects a control node by its role.
   */
  | { crash: string }
  /** Restarts the named node after a crash: a worker without tasks, a control node from its disk. */
  | { restart: string }
  /** Pauses the named node, which keeps its state until `resume`. */
  | { pause: string }
  /** Resumes the named node after a pause. */
  | { resume: string }
  /** Changes the speed of a worker, or the processing delay of a control node. */
  | { slow: Slow }
  /** Adds worker nodes. */
  | { add_node: NodeSpec }
  /** Removes the named worker; its tasks are rescheduled. */
  | { remove_node: string }
  /** Submits tasks. */
  | { submit: Submit }
  /** Changes the queue discipline, `policies.queue`. */
  | { set_queue: QueuePolicy }
  /** Changes the load balancer, `policies.balance`. */
  | { set_balance: BalancePolicy }
  /** Changes the placement policy, `policies.place`. */
  | { set_place: PlacePolicy }
  /** Changes the predictor, `policies.predict`, for tasks that arrive from now on. */
  | { set_predict: PredictPolicy }
  /**
   * Partitions the network into 2 or more groups of names, until `heal`; nodes in no group still reach
   * all groups. `others` stands for the control nodes that are not named.
   */
  | { partition: string[][] }
  /** Cuts a link in one direction, until `heal`. */
  | { cut: Way }
  /** Heals all partitions, cuts, isolations and impaired links; written `heal: all`. */
  | { heal: All }
  /** Forces an election timeout on the named control node, which starts an election. */
  | { timeout: string }
  /** Transfers leadership to the named control node. */
  | { transfer: string }
  /** Isolates the named node from all its peers, until `heal`. */
  | { isolate: string }
  /** Impairs a link in one direction, until `heal`: it loses, duplicates or delays messages. */
  | { impair: Impair }
  /** Sets the clock drift of a control node. */
  | {
    drift: {
      /** Name of the control node. */
      node: string;
      /** Clock rate, as a factor from 0.1 to 10: 1.1 is 10% fast. */
      rate: number;
    };
  }
  /** Fills the disk of the named control node, which accepts no writes until `free_disk`. */
  | { fill_disk: string }
  /** Frees the disk of the named control node, which accepts writes again. */
  | { free_disk: string }
  /** Sets the disk latency of a control node. A crash loses the writes that are not yet durable. */
  | {
    slow_disk: {
      /** Name of the control node. */
      node: string;
      /** Time to make a write durable (fsync). */
      sync: Duration;
    };
  }
  /**
   * Makes a control node's disk lie: a crash loses the latest writes although they were reported as
   * durable. Protocols rely on their disks, so this may violate safety.
   */
  | {
    lying_disk: {
      /** Name of the control node. */
      node: string;
      /** Maximum number of writes that a crash loses; 0 makes the disk reliable again. */
      writes: number;
    };
  }
  /** Makes the named control node take a snapshot and compact its log. */
  | { snapshot: string }
  /**
   * Changes the membership of the control plane to a new set of voters, creating the nodes that do not
   * exist yet.
   */
  | {
    set_replicas: {
      /** Names of the voters after the change, such as `[n1, n2, n4]`. */
      voters: string[];
      /** Method of the membership change. */
      way?: ChangeWay;
    };
  }
  /**
   * Asks the leader to add the named control node as a learner, which gets the log but has no vote.
   * The node is created if it does not exist.
   */
  | { add_learner: string }
  /** Asks the leader to promote the named control node to a voter, as a single-server change. */
  | { promote: string }
  /** Asks the leader to remove the named control node, as a single-server change. */
  | { remove_member: string }
  /** Expires all election timers now, to provoke a split vote; written `split_vote: all`. */
  | { split_vote: All }
  /**
   * Sets all election timers to expire together with the latest one; written `align_timers: all`.
   */
  | { align_timers: All }
  /** Staggers the election timers so that they expire far apart; written `spread_timers: all`. */
  | { spread_timers: All }
  /** Sends a client's read to the named control node. */
  | { read: string }
  /** Starts a rolling update of a service to a new image. */
  | { update: Rollout }
  /** Scales a service to a number of replicas. */
  | {
    scale: {
      /** New number of replicas. */
      replicas: number;
      /** Name of the service. */
      service: string;
    };
  }
  /**
   * Drains the named worker: its containers are evicted as far as disruption budgets allow, and it
   * gets no new containers or tasks.
   */
  | { drain: string }
  /** Uncordons the named worker after a drain, so that it gets work again. */
  | { uncordon: string }
  /** Stops all services in reverse dependency order; written `down: all`. */
  | { down: All }
  /** Starts all services again after `down`, in dependency order; written `up: all`. */
  | { up: All }
  /** Sends a client's read with a given read mode, instead of the control plane's own. */
  | {
    read_as: {
      /** Name of the control node. */
      node: string;
      /** Read mode; `lease` needs a control plane with `reads: lease`. */
      way: ReadWay;
    };
  }
  /**
   * Drops a message in flight, given by the number of the event that sent it. On a connection it is
   * retransmitted later.
   */
  | { drop: number }
  /** Holds a message in flight, given by the number of the event that sent it. */
  | { hold: number }
  /** Delivers a message in flight now, given by the number of the event that sent it. */
  | { deliver: number }
  /**
   * Sends a client's write of 1 character to the leader, to be appended to the log. It is not retried.
   */
  | { write: string }
  /** Changes the client settings, `policies.client`. */
  | { set_client: Client }
  /** Changes the retry policy, `policies.retry`. */
  | { set_retry: RetryPolicy }
  /** Replaces the guards of every client, `policies.guard`, and resets their state. */
  | { set_guard: GuardPolicies }
  /** Changes the admission control, `policies.admit`. */
  | { set_admit: AdmitPolicies }
  /** Changes the error injection, `errors`. */
  | { set_errors: Errors }
  /** Changes the failure detector, `policies.detect`. */
  | { set_detect: DetectPolicy }
  /** Changes the self-healing rules, `policies.heal`. */
  | { set_heal: HealPolicies }
  /** Changes the standby mode of spares, `policies.standby`. */
  | { set_standby: StandbyPolicy }
  /**
   * Pauses a worker for a given time, then resumes it. With `node: message/12`, delays the message
   * that event 12 sent by that time.
   */
  | { stall: Spell }
  /** Makes a worker show signs of failure for a given time, then crash. */
  | { warn: Spell }
  /**
   * Cancels all open requests of the named class. `cut/n1<->n2` instead mends that link in both
   * directions, and `script/faults` cancels the pending faults and repairs that are random or listed
   * above this step.
   */
  | { cancel: string }
  /**
   * Corrupts a log entry on a control node's disk (Raft only). The node reads it when it restarts.
   */
  | {
    corrupt_disk: {
      /**
       * Position of the entry, counted back from the last one, which is 0. In a shorter log the first
       * entry is corrupted.
       */
      back?: number;
      /** Name of the control node. */
      node: string;
    };
  }
  /**
   * Corrupts the results on the named worker's disk; needs `disks.results`. The worker reads them when
   * it restarts.
   */
  | { corrupt_results: string }
  /**
   * Empties the caches of a class, or else those on a worker, a group, a region or the workers with a
   * label.
   */
  | { flush: string }
  /**
   * Scales the arrival rate of sources, and leaves the sizes of their tasks alone. Cycles and the rows
   * of a table keep their times, and bursts their mean lengths.
   */
  | { set_load: LoadChange };

/** A safety property. */
export type Invariant =
  /** At most one leader is elected in a term (Raft, figure 3). */
  | "election_safety"
  /** A leader never overwrites or truncates its own log (Raft, figure 3). */
  | "leader_append_only"
  /**
   * Two logs with an entry of the same index and term are identical up to that entry (Raft, figure 3).
   */
  | "log_matching"
  /**
   * An entry committed in a term is in the logs of the leaders of all later terms (Raft, figure 3).
   */
  | "leader_completeness"
  /** No two replicas apply different entries at the same index (Raft, figure 3). */
  | "state_machine_safety"
  /** A task is recorded as done once. */
  | "exactly_once"
  /** Only the latest attempt of a task is recorded as done. */
  | "fencing"
  /** A replica holds no data from a ballot, epoch or view above the one that it has promised. */
  | "period_order"
  /** At most one replica serves under a lease at any moment. */
  | "one_lease";

/**
 * I/O pattern: after each CPU burst of `every`, the task releases its CPU for `length`. No I/O follows
 * the last burst.
 */
export interface Io {
  /** CPU burst: the work between two I/O operations. */
  every: Duration;
  /** Duration of one I/O operation. */
  length: Duration;
}

/** One I/O burst, during which a task releases its CPU. */
export interface IoBurst {
  /**
   * Work that the task has done in all when the burst begins. With 0 or all of its work, the task
   * begins or ends with I/O, which needs early binding.
   */
  after: Duration;
  /**
   * Name of a device that serves one burst at a time, first come, first served. Default: none, and
   * bursts overlap.
   */
  device?: string;
  /** Duration of the burst. */
  length: Duration;
}

/**
 * An event about a batch job. `job` is an index into the scenario's jobs, and `stage` an index into
 * that job's stages.
 */
export type JobEvent =
  /** A stage submits its `tasks` tasks, because the job arrived or the previous stage finished. */
  | { event: "stage_began"; job: number; stage: number; tasks: number }
  /** A gang's `members` tasks are assigned to nodes at the same time. */
  | { event: "gang_admitted"; job: number; members: number }
  /** A gang reserves capacity for one more member, and waits for the rest. */
  | { event: "gang_holding"; held: number; job: number; needed: number }
  /** A gang has fallen below its minimum size, so its remaining members are preempted. */
  | { event: "gang_stopped"; job: number; members: number }
  /** The scheduler preempts `tasks` tasks of other queues to free capacity for the job. */
  | { event: "share_reclaimed"; job: number; tasks: number }
  /**
   * A task was stopped. It loses the work since its last checkpoint (`lost`) and keeps the earlier
   * work (`kept`).
   */
  | { event: "work_lost"; kept: Seconds; lost: Seconds; task: TaskId }
  /** A task first fetches its block, or its part of the shuffle, from other nodes. */
  | { event: "input_fetching"; shuffle: boolean; task: TaskId; time: Seconds }
  /**
   * A speculative copy of a slow task is launched. `progress` is the original's progress in percent.
   */
  | { event: "copy_launched"; progress: number; task: TaskId }
  /**
   * A task is cancelled, because its speculative counterpart `winner` finished first or its job
   * failed.
   */
  | { event: "task_cancelled"; task: TaskId; winner: TaskId | null }
  /** The job ended, because its last task was completed or one of its tasks was rejected. */
  | { event: "job_ended"; failed: boolean; job: number; turnaround: Seconds };

/**
 * Key distribution over `key-0`, `key-1` and so on. Sources with the same `count` share their keys.
 */
export interface Keys {
  /** Number of distinct keys. */
  count: number;
  /**
   * Zipf exponent, from 0 (uniform) to 10: the popularity of the k-th key is proportional to 1 /
   * k^skew. Default 0.
   */
  skew?: number;
}

/** The language of a document. */
export type Lang =
  /** English. */
  | "en"
  /** Chinese. */
  | "zh";

/**
 * The position of a log's last entry, ordered as elections compare logs: the later term wins, then the
 * longer log.
 */
export interface LastEntry {
  /** The entry's index. */
  index: Index;
  /** The entry's term. */
  term: Term;
}

/**
 * Turnaround times of completed tasks, in seconds: percentiles over time, in at most 32 buckets of
 * equal width, and the distribution over the whole run. Percentiles use the nearest rank and are too
 * high by at most 1/16.
 */
export interface Latency {
  /**
   * The histogram of the whole run, as ascending pairs of inclusive upper bound and task count. Empty
   * bars are omitted. There are two bars per power of two.
   */
  bars: [number, number][];
  /** The median turnaround of the tasks completed in each bucket, or 0 for an empty bucket. */
  p50: number[];
  /** The 95th percentile of the turnaround in each bucket. */
  p95: number[];
  /** The 99th percentile of the turnaround in each bucket. */
  p99: number[];
  /** The width of a bucket. */
  width: Seconds;
}

/** The metrics of the clients of one workload source. */
export interface LayerFigures {
  /** The mean number of attempts per request. */
  amplification: number;
  /** Requests answered in time. */
  answered: number;
  /** The total number of attempts across all requests. */
  attempts: number;
  /** The source's class. */
  class: ClassId;
  /** The number of requests that the clients gave up on. */
  failed: number;
  /** The number of requests started. */
  requests: number;
  /** Open requests that have had a failure or a second attempt. */
  retrying: number;
}

/**
 * The metrics of one class of requests, which expectations name `layers.CLASS.*`. Counts of requests
 * and calls cover the whole run. Rates, shares, means and peaks leave out the warm-up. Open work
 * counts with its time so far wherever that raises a statistic.
 */
export interface LayerView {
  /** The mean number of attempts per request. */
  amplification: number | null;
  /** The number of requests answered in time. */
  answered: number;
  /** The total number of attempts across all requests. */
  attempts: number;
  /** The attempts that no replica has started yet. */
  backlog: BacklogMetrics;
  /** The lookups of keys, if the class is a cache. */
  cache: CacheMetrics | null;
  /** The calls to the class. */
  calls: CallCounts;
  /** The class. */
  class: ClassId;
  /** The time until a call got its connection, which is 0 if one was free. */
  connection_wait: Stat | null;
  /** The connections in all pools through which the class is called, if there are any. */
  connections: ResourceUsage | null;
  /** The cores of the tier, if it has had a replica. A thread that waits for a call uses none. */
  cpu: ResourceUsage | null;
  /** The number of answers that lack the result of an optional call. */
  degraded: number;
  /** The share of the answers that are degraded. */
  degraded_share: number | null;
  /** The share of failures among the requests that have ended. */
  error_rate: number | null;
  /** The number of requests that their callers gave up on. */
  failed: number;
  /** The failed requests by their reason. */
  failures: FailureCount[];
  /** The number of requests answered in time per second. */
  goodput: number;
  /**
   * The time from the start of a request until its caller has the answer, which includes its calls and
   * retries.
   */
  latency: Stat | null;
  /** The name of the class. */
  name: string;
  /** The number of requests started. */
  requests: number;
  /** The threads of the tier, if its requests hold threads or workers. */
  threads: ResourceUsage | null;
}

/** Limits on how much one call may simulate. */
export interface Limits {
  /**
   * The limit on events, 10 million by default. A run stops shortly after it reaches this number, or
   * after eight times as many steps, since some steps emit no event.
   */
  maxEvents?: number | null;
}

/** Change of the arrival rate. */
export interface LoadChange {
  /** Class whose sources change. Default: every source that has `arrivals`. */
  class?: string | null;
  /** New arrival rate, in percent of the rate that the source gives, from 1 to 10,000. */
  percent: number;
}

/** A text node, or an HTML element with its content. */
export type Markup =
  /** Plain text. */
  | string
  /** An HTML element. */
  | {
    /** The element's child nodes. */
    children: Markup[];
    /** The element's CSS classes, which may be empty. */
    class: string;
    /** The element's tag name. */
    tag: string;
  }
  /** An SVG element of a diagram. */
  | {
    /** The name and value of each attribute. */
    attributes: [string, string][];
    /** The element's child nodes. */
    children: Markup[];
    /** An empty text, so that every element has this field. */
    class: string;
    /** The element's tag name. */
    tag: string;
  };

/**
 * The members of a cluster. While `outgoing` is not empty, the cluster is in joint consensus between
 * two sets of voters, and decisions need both a majority of `voters` and a majority of `outgoing`.
 */
export interface Membership {
  /** The members that receive the log but do not vote. */
  learners: ReplicaSet;
  /** The voters of the old configuration during joint consensus. */
  outgoing: ReplicaSet;
  /** The voting members; during joint consensus, those of the new configuration. */
  voters: ReplicaSet;
}

/** The type of a message. */
export type MessageKind =
  /** A task submission, from a client to the gateway. */
  | "submit"
  /** A notice that a task is done, from the gateway to a client. */
  | "reply"
  /** A command to run a task, from the control plane to a worker. */
  | "order"
  /** A command to stop a task and return it, from the control plane to a worker. */
  | "recall"
  /** A report that a task is done, from a worker to the control plane. */
  | "report"
  /**
   * A report that a task was stopped, with its remaining work, from a worker to the control plane.
   */
  | "returned"
  /** A heartbeat from a worker to the control plane. */
  | "heartbeat"
  /**
   * An acknowledgement that a message was recorded, from the control plane to a worker or the gateway.
   */
  | "ack"
  /** A redirection from a control node that is not the leader, to a worker or the gateway. */
  | "redirect"
  /** An announcement of leadership, from a control node to a worker or the gateway. */
  | "announce"
  /** An operator's change request, from the gateway to the control plane. */
  | "operate"
  /** Raft's pre-vote request, which checks whether the sender could win an election. */
  | "pre_vote"
  /** Raft's request for a vote. */
  | "request_vote"
  /** Raft's reply that grants or refuses a vote. */
  | "vote"
  /** Raft's request to append log entries. */
  | "append"
  /** Raft's reply on whether the entries were stored. */
  | "append_reply"
  /** A Raft leader's heartbeat, without new entries. */
  | "leader_beat"
  /** A chunk of a Raft snapshot. */
  | "snapshot"
  /** Raft's reply on how much of a snapshot is stored. */
  | "snapshot_reply"
  /** Raft's request to start an election immediately. */
  | "timeout_now"
  /** Raft's request for the log index that a read must reflect. */
  | "read_index"
  /** Raft's reply with the log index that a read must reflect. */
  | "read_index_reply"
  /** A notice that a session has expired, from the control plane to the gateway. */
  | "expired"
  /** A message of a consensus protocol other than Raft, under that protocol's name for it. */
  | MessageName
  /** A message of a client or of a membership protocol. */
  | ResilienceMessage
  /** A message between control nodes about a corrupted log entry. */
  | RepairMessage;

/** A message between control nodes, as the literature of their protocol calls it. */
export type MessageName = "Accept" | "Accepted" | "Ack" | "AckEpoch" | "AckNewLeader" | "Alive" | "Chosen" | "Commit" | "CommitLeader" | "DoViewChange" | "FollowerInfo" | "GetState" | "Leading" | "Learn" | "Nack" | "NewEpoch" | "NewLeader" | "NewState" | "Nominate" | "Ping" | "Pong" | "Prepare" | "PrepareOk" | "Promise" | "Propose" | "Recovery" | "RecoveryResponse" | "Replicate" | "Replicated" | "Stale" | "StartView" | "StartViewChange" | "Sync" | "Synced" | "Values" | "View" | "Vote" | "append" | "append_reply" | "leader_beat" | "pre_vote" | "read_index" | "read_index_reply" | "request_vote" | "snapshot" | "snapshot_reply" | "timeout_now" | "vote";

/** A message in flight. It has covered the fraction (now − sent) / (due − sent) of its path. */
export interface MessageView {
  /** The time at which the message arrives. */
  due: Seconds;
  /** The sender. */
  from: Site;
  /** Whether the message grants or refuses a request; `null` if it is not such a reply. */
  granted: boolean | null;
  /** The event that sent the message. */
  id: Seq;
  /** Whether the network will drop the message. */
  lost: boolean;
  /** The time at which the message was sent. */
  sent: Seconds;
  /** The task that the message is about, with its class. */
  task: [TaskId, ClassId] | null;
  /** The recipient. */
  to: Site;
  /** The kind of message. */
  what: MessageKind;
}

/**
 * The metrics of a run so far. Once the run is over, its times also cover the open work: a task or a
 * request counts with its time so far wherever that raises a statistic.
 */
export interface Metrics {
  /** The statistics of all tasks that arrived after the warm-up. */
  all: Summary;
  /**
   * Jain's fairness index of the nodes' utilisation: 1 when all are equally busy, 1/n when one does it
   * all.
   */
  balance: number;
  /** Batch jobs and their queues, where the run has jobs. */
  batch?: BatchView | null;
  /**
   * The total cost of the nodes: each node's price multiplied by its time in service. It is `null`
   * unless every node has a price.
   */
  cost: number | null;
  /** The part of `cost` that went into busy processors. */
  cost_used: number | null;
  /** Corrupted data, in a scenario with `disks`. */
  disks?: DiskFigures | null;
  /**
   * Autoscalers, the bill and data, where the run has autoscalers, sharded data, or containers that
   * serve a task class.
   */
  elastic?: ElasticView | null;
  /**
   * Jain's fairness index of the tenants' mean slowdowns: 1 when all tenants were slowed down alike.
   * Tenants that complete nothing count too. With fewer than two tenants, it is the index of the
   * tasks' slowdowns.
   */
  fairness: number | null;
  /**
   * The time from the first arrival to the last completion, in seconds. If the run ends with open
   * tasks, it lasts until that end.
   */
  makespan: number | null;
  /**
   * Mean number of tasks in the system (waiting, running or blocked on I/O) since the end of the
   * warm-up.
   */
  mean_in_system: number;
  /** Mean number of tasks that neither run nor do I/O, since the end of the warm-up. */
  mean_waiting: number;
  /**
   * The number of tasks that missed their deadline: completed late, rejected, or overdue and
   * unfinished.
   */
  missed: number;
  /**
   * The mean absolute difference between the predicted and the actual work of completed tasks, in
   * seconds.
   */
  prediction_error: number | null;
  /** The measurements of the probe client, in a scenario with `compare`. */
  probe?: ProbeFigures | null;
  /** Clients, detection, healing, alarms and availability, where the run has any of them. */
  resilience?: ResilienceView | null;
  /** The time series of the run. */
  series: Series;
  /** The number of tasks completed per second since the end of the warm-up. */
  throughput: number;
  /**
   * Busy processor time divided by the processor time of all nodes while they were up, since the end
   * of the warm-up.
   */
  utilisation: number;
}

/** The reason for a decision. */
export type MultiPaxosWhy =
  /** {node} starts as an acceptor; its disk has the promise of ballot {ballot} */
  | { ballot: Ballot; why: "started" }
  /** {node} asks for promises in ballot {ballot}, for every instance from {first} on */
  | { ballot: Ballot; first: Index; why: "prepared" }
  /** {node} promises ballot {ballot} to {proposer}: it has promised no higher ballot */
  | { ballot: Ballot; proposer: ReplicaId; why: "promised" }
  /** {node} refuses ballot {ballot}: it has promised {promised} */
  | { ballot: Ballot; promised: Ballot; why: "refused" }
  /** {node} gives up ballot {ballot}: an acceptor has promised {by} */
  | { ballot: Ballot; by: Ballot; why: "outbid" }
  /** {node} leads in ballot {ballot}, with the promises of {promises} */
  | { ballot: Ballot; promises: ReplicaSet; why: "leads" }
  /** {node} proposes again what may have been chosen before; open instances: {values} */
  | { values: number; why: "adopted" }
  /** {node} proposes no-ops where no promise reported a value; holes: {holes} */
  | { holes: number; why: "filled_holes" }
  /** {node} applies up to instance {instance}: a majority has accepted each */
  | { instance: Index; why: "chosen" }
  /** {node} cannot apply instance {instance} although it is chosen: {open} is still open */
  | { instance: Index; open: Index; why: "chosen_ahead" }
  /** {node} learns the chosen values up to instance {instance} from {from} */
  | { from: ReplicaId; instance: Index; why: "learned" }
  /** {node} installs a snapshot up to instance {instance} */
  | { instance: Index; why: "restored" }
  /** {node} replaces the instances up to {instance} by a snapshot */
  | { instance: Index; why: "compacted" };

/**
 * A limit on the tasks that are in memory at once, as in a batch system. A task stays in memory until
 * it ends, also during I/O. The time before its admission counts as waiting.
 */
export interface Multiprogramming {
  /** Order in which waiting tasks enter memory. */
  admission?: AdmissionOrder;
  /** Maximum number of tasks in memory, on all nodes together: 1 to 1000. */
  limit: number;
}

/** Network model: latency, bandwidth, message loss and regions. */
export interface Network {
  /**
   * Bandwidth between two nodes, in data units per second; sizes of outputs, blocks, images and shards
   * use the same unit, such as MB. Default: no limit.
   */
  bandwidth?: number | null;
  /**
   * Regions of the control nodes `n1`, `n2` and so on, in that order. Default: `network.region` for
   * each node not listed.
   */
  control?: string[];
  /**
   * One-way latency of a message within a region. Default: 0 s, or 1 ms with a replicated control
   * plane.
   */
  latency?: Distribution | null;
  /**
   * Probability that a message is lost, from 0 to 0.9. A sender that needs an answer retransmits.
   */
  loss?: number;
  /** Coordinates of regions by name, for the balancer `geoproximity`. Default: none. */
  places?: Record<string, Place>;
  /** Region of the control plane and its gateway. Default: the unnamed region. */
  region?: string | null;
  /**
   * Extra one-way latency between regions, the same in both directions, such as `{eu: {us: 40ms}}`.
   * Default: none.
   */
  regions?: Record<string, Record<string, Duration>>;
}

/** Node affinity: required and preferred node labels. */
export interface NodeAffinity {
  /** Preferred terms: nodes that match them score higher. Default: none. */
  preferred?: NodePreference[];
  /**
   * Required terms: the node must match at least 1 term, and each term is a list of requirements that
   * must all hold. Default: any node.
   */
  required?: Expression[][];
}

/** Node affinity policy of a spread constraint. */
export type NodeAffinityPolicy =
  /** Only nodes that match the container's node selector and affinity count. */
  | "honor"
  /** Nodes count regardless of the container's node selector and affinity. */
  | "ignore";

/** The health of a node. */
export type NodeHealth =
  /** The node works normally. */
  | "up"
  /** The node works, but below its nominal speed. */
  | "slow"
  /** The node is frozen. */
  | "paused"
  /** The node is down. */
  | "crashed"
  /** The node has been taken out of service. */
  | "removed";

/** A worker node, numbered in the order in which nodes joined. */
export type NodeId = number;

/** Preferred term of a node affinity. */
export interface NodePreference {
  /** Label selector for nodes: requirements that must all hold. */
  labels: Expression[];
  /** Weight of the term in a node's score, from 1 to 100. */
  weight: number;
}

/** Settings of the node autoscaler (cluster autoscaler). */
export interface NodeScaling {
  /**
   * Maximum share of the pools' nodes that is drained at once, from 0 to 1; the number is rounded up.
   * Default 0.1.
   */
  at_once?: number;
  /**
   * Consolidation: whether nodes that run only containers are also removed above the threshold, or
   * replaced by a cheaper node.
   */
  consolidate?: boolean;
  /** Time after a scale-up during which no node is drained. Default 10 minutes. */
  delay_after_add?: Duration;
  /** Interval between scaling decisions. Default 10 s. */
  every?: Duration;
  /** Expander: the rule that picks a pool for containers and tasks that fit on no node. */
  expander?: Expander;
  /**
   * Scale-down threshold, from 0 to 1: a node is unneeded while less than this share of it is
   * requested and its containers and tasks fit elsewhere. On a node with GPUs, only they count. With
   * 0, only nodes that run nothing but daemons are unneeded. Default 0.5.
   */
  threshold?: number;
  /** Time for which a node must be unneeded before it is drained. Default 10 minutes. */
  unneeded?: Duration;
}

/** Worker node, or `count` identical ones. */
export interface NodeSpec {
  /** Maximum number of containers on the node. Default: no limit. */
  containers?: number | null;
  /** Number of identical nodes. Default 1. */
  count?: number;
  /** CPU capacity, in cores. */
  cpu?: number;
  /** Disk capacity, in any unit that tasks and services also use. Default 0. */
  disk?: number;
  /**
   * Extended resources: the capacity of each by name, such as `nvidia.com/gpu: 4`. Default: none.
   */
  extended?: Record<string, number>;
  /** Names of the container images that the node already has at the start. Default: none. */
  images?: string[];
  /**
   * Node labels, for selectors, affinities and script steps; `kubernetes.io/hostname` and, in a named
   * region, `topology.kubernetes.io/region` are added. Default: none.
   */
  labels?: Record<string, string>;
  /** Memory capacity, in any unit that tasks and services also use. Default 0. */
  memory?: number;
  /**
   * Node name; with a `count` above 1, a number is appended, and the name itself means the whole
   * group. Default: `w1`, `w2` and so on.
   */
  name?: string | null;
  /**
   * Price per hour, in any currency. A run has a cost only if every node has a price. Policies that
   * compare prices assume 1 per CPU core for a node without one.
   */
  price?: number | null;
  /** Region of the node. Default: the unnamed region. */
  region?: string | null;
  /** Speed, in seconds of work per second. Default 1. */
  speed?: number;
  /** Taints, which repel containers that do not tolerate them. Default: none. */
  taints?: Taint[];
  /**
   * Load-balancing weight: the node's relative share of tasks under weighted balancers. Default 1.
   */
  weight?: number;
}

/** Node taints policy of a spread constraint. */
export type NodeTaintsPolicy =
  /** Nodes with taints that the container does not tolerate are left out. */
  | "honor"
  /** Nodes count regardless of their taints. */
  | "ignore";

/** Note about a part of the input that does not affect the run. */
export interface Note {
  /** Path of the setting, such as `policies.place`; empty for the input as a whole. */
  path: string;
  /** Explanation of what is ignored, and why. */
  reason: string;
}

/** The encoding of a protocol's terms, ballots, epochs or views as a `Term`. */
export type Numbering =
  /** The protocol's number equals the term. */
  | "from_one"
  /** The protocol counts from 0, so view 0 is term 1. */
  | "from_zero"
  /** The term is 16 times the ballot's round, plus the replica ID. */
  | "ballots";

/** Outcome of a request whose replica crashes. */
export type OnCrash =
  /** The request runs again, as any lost task does. */
  | "rerun"
  /** The request fails with an error, as it does when a connection is reset. */
  | "fail";

/** Operator of a label selector requirement. */
export type Operator =
  /** The label has one of the values. */
  | "in"
  /** The label has none of the values, or is absent. */
  | "not_in"
  /** The label is present. */
  | "exists"
  /** The label is absent. */
  | "does_not_exist"
  /** The label is an integer greater than the value; for node labels only. */
  | "gt"
  /** The label is an integer less than the value; for node labels only. */
  | "lt";

/** Overrides that are applied to a scenario before it runs. */
export interface Options {
  /** The random seed. */
  seed?: number | null;
  /** Values by their paths: `{ "policies.queue": "sjf", "nodes.0.count": 4 }`. */
  set?: Record<string, unknown>;
  /** The time at which the run ends. */
  until?: Time | null;
}

/** The root cause at which a causal chain ends. */
export type Origin =
  /** Work submitted by a client. */
  | "workload"
  /** An input from the user. */
  | "hand"
  /** A step of the scenario's script. */
  | "script"
  /** One of the scenario's random faults. */
  | "fault"
  /** The initial state of the run. */
  | "start"
  /** An unknown origin, because the earlier events are no longer retained. */
  | "forgotten";

/** The result of a run. */
export interface Outcome {
  /** The first safety violation. */
  broken?: Violation | null;
  /** The scenario's expectations and their results. */
  claims: Claim[];
  /** The metrics of each task class. */
  classes: ClassView[];
  /** The containers of the services. */
  containers?: ContainerView[];
  /** The number of events. */
  events: number;
  /** The hash of all events, which is the same on every host. */
  fingerprint: string;
  /** The metrics of each class of requests. Empty in a run without clients. */
  layers: LayerView[];
  /** Whether the run has ended and meets every expectation of the scenario. */
  met: boolean;
  /** The metrics of the whole run. */
  metrics: Metrics;
  /** The consensus protocol's rule that the scenario deliberately breaks, if any. */
  mistake?: string | null;
  /** The settings that have no effect and the steps that were skipped, each with the reason. */
  notes: Note[];
  /** The time at which the run ended or the report was taken. */
  now: Seconds;
  /** Whether the run has ended. False if a limit was reached first. */
  over: boolean;
  /** The work that is left undone, with the reasons. */
  progress: Progress;
  /** The scenario's seed. */
  seed: number;
  /** The services. */
  services?: ServiceView[];
  /** The number of tasks in each state. */
  tally: Tally;
  /** The scenario's title. */
  title: string;
  /** The workers. */
  workers: WorkerView[];
}

/** Scaling behaviour in one direction, up or down. */
export interface Pace {
  /**
   * Scaling policies, each a limit on the rate of change. An empty list means 4 replicas and 100% per
   * 15 s up, and 100% per 15 s down.
   */
  policies?: PacePolicy[];
  /** Rule that selects among the scaling policies. */
  select?: PaceSelect;
  /**
   * Stabilisation window: the autoscaler scales only as far as every recommendation within it agrees.
   * Default: 0 s up, 5 minutes down.
   */
  window?: Duration | null;
}

/** Scaling policy: the maximum change within a period. */
export interface PacePolicy {
  /**
   * Maximum change: a number of replicas, or a percentage of the replicas at the start of the period
   * (at most 1000000% up and 100% down).
   */
  by: Portion | string;
  /** Length of the period. */
  per: Duration;
}

/** Rule that selects among the scaling policies of one direction. */
export type PaceSelect =
  /** The policy that allows the largest change. */
  | "max"
  /** The policy that allows the smallest change. */
  | "min"
  /** No scaling in this direction. */
  | "disabled";

/** A parameter of a policy. */
export interface ParamEntry {
  /** Default value; for a choice, the index of the option. */
  default: PolicyValue;
  /** A description of the parameter's effect. */
  help: string;
  /** The parameter's name in scenario files. */
  key: string;
  /** A description of the accepted values. */
  takes: string;
}

/** Partitioner: the algorithm that assigns shards to nodes. */
export type Partitioner =
  /** Consistent hashing on a ring, with `points` virtual nodes per node. */
  | "ring"
  /** Rendezvous hashing (highest random weight). */
  | "rendezvous"
  /** Jump consistent hashing. */
  | "jump"
  /** The shard's hash modulo the number of nodes. */
  | "modulo"
  /**
   * Range partitioning: each node holds consecutive shards, and a new node takes half of the largest
   * range.
   */
  | "ranges";

/** The part of a span that lies on the critical path. */
export interface PathSegment {
  /** The end time. */
  end: Seconds;
  /** The index of the span. */
  span: number;
  /** The start time. */
  start: Seconds;
}

/** The reason for a decision. */
export type PaxosWhy =
  /** {node} starts as an acceptor; its disk says that the last leader held lock {lock} */
  | { lock: Ballot; why: "started" }
  /** {node} proposes itself as leader (lock holder) in instance {decree} */
  | { decree: Index; lock: Ballot; why: "wants_lock" }
  /** {node} asks for promises in ballot {ballot} */
  | { ballot: Ballot; why: "prepared" }
  /** {node} promises ballot {ballot}: it has promised no higher ballot in this instance */
  | { ballot: Ballot; why: "promised" }
  /** {node} refuses ballot {ballot}: it has promised {promised} */
  | { ballot: Ballot; promised: Ballot; why: "refused" }
  /** {node} proposes the value of ballot {ballot}: it may have been chosen already */
  | { ballot: Ballot; why: "adopted" }
  /** {node} knows that the value of ballot {ballot} is chosen: {acceptors} accepted it */
  | { acceptors: ReplicaSet; ballot: Ballot; why: "chosen" }
  /** {node} becomes leader with lock {lock}: a majority chose it */
  | { lock: Ballot; why: "holds_lock" }
  /** {node} learns that {holder} is the leader, with lock {lock} */
  | { holder: ReplicaId; lock: Ballot; why: "follows" }
  /** {node} learns the chosen values up to index {index} from {from} */
  | { from: ReplicaId; index: Index; why: "learned" }
  /** {node} replaces the values up to index {index} by a snapshot */
  | { index: Index; why: "compacted" };

/** A peer as its leader sees it. */
export interface PeerView {
  /** Whether the peer has answered since the last quorum check. */
  active: boolean;
  /** The mode of replication to the peer. */
  flow: Flow;
  /** The peer's ID. */
  id: ReplicaId;
  /** The highest index known to be replicated on the peer. */
  match_index: Index;
  /** The next entry to send. */
  next_index: Index;
}

/** Geographic coordinates. */
export interface Place {
  /** Latitude, in degrees north from -90 to 90. */
  latitude: number;
  /** Longitude, in degrees east from -180 to 180. */
  longitude: number;
}

/** Policy of the `place` family: its key, or a map from its key to its parameters. */
export type PlacePolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "balancer" | "first_fit" | "next_fit" | "best_fit" | "worst_fit" | "kube" | "min_min" | "max_min" | "sufferage" | "heft" | "cpop" | "assignment" | "knapsack" | "vector_packing" | "generalized_assignment" | "linear_relaxation" | "min_cost"
  /** Leaves placement to the load balancer, which considers one task at a time. */
  | { balancer: Record<string, never> | null }
  /** The first node that has room: fills nodes one after the other and keeps the last ones free. */
  | {
    first_fit: {
      /**
       * Takes the largest waiting task that fits somewhere instead of the head of the queue: packs
       * tighter, and small tasks wait longer.
       */
      decreasing?: boolean;
      /**
       * With decreasing, how many waiting tasks it looks at: more pack tighter and take longer to
       * decide.
       */
      window?: number;
    } | null;
  }
  /**
   * Stays with a node until something does not fit, then goes on to the next: fast, but leaves gaps
   * unused.
   */
  | {
    next_fit: {
      /**
       * Takes the largest waiting task that fits somewhere instead of the head of the queue: packs
       * tighter, and small tasks wait longer.
       */
      decreasing?: boolean;
      /**
       * With decreasing, how many waiting tasks it looks at: more pack tighter and take longer to
       * decide.
       */
      window?: number;
    } | null;
  }
  /** The node with the least capacity left afterwards: keeps large gaps for large tasks. */
  | {
    best_fit: {
      /**
       * Takes the largest waiting task that fits somewhere instead of the head of the queue: packs
       * tighter, and small tasks wait longer.
       */
      decreasing?: boolean;
      /**
       * With decreasing, how many waiting tasks it looks at: more pack tighter and take longer to
       * decide.
       */
      window?: number;
    } | null;
  }
  /** The node with the most capacity left afterwards: spreads tasks, and leaves no gap for a large one. */
  | {
    worst_fit: {
      /**
       * Takes the largest waiting task that fits somewhere instead of the head of the queue: packs
       * tighter, and small tasks wait longer.
       */
      decreasing?: boolean;
      /**
       * With decreasing, how many waiting tasks it looks at: more pack tighter and take longer to
       * decide.
       */
      window?: number;
    } | null;
  }
  /**
   * Filters the nodes with room, scores how full and how even each would be, and takes the largest
   * weighted sum.
   */
  | {
    kube: {
      /** Weight of the score for balanced CPU and memory use. */
      balanced?: number;
      /** Weight of the score for how full the node would be. */
      fit?: number;
      /** Whether the emptiest node scores most, which spreads, or the fullest, which packs. */
      strategy?: "least" | "most";
    } | null;
  }
  /**
   * Repeatedly assigns the task with the earliest completion time to its best node: short tasks go
   * first, the longest last.
   */
  | {
    min_min: {
      /** How many waiting tasks it maps together: a larger number gives better plans, but takes longer. */
      window?: number;
    } | null;
  }
  /**
   * Repeatedly assigns the task whose earliest completion time is latest to its best node: long tasks
   * overlap with short ones.
   */
  | {
    max_min: {
      /** How many waiting tasks it maps together: a larger number gives better plans, but takes longer. */
      window?: number;
    } | null;
  }
  /** Gives a node to the task that would lose most on its second-best node. */
  | {
    sufferage: {
      /** How many waiting tasks it maps together: a larger number gives better plans, but takes longer. */
      window?: number;
    } | null;
  }
  /**
   * Plans the whole graph: tasks by decreasing upward rank, each on the node that finishes it first,
   * filling gaps.
   */
  | { heft: Record<string, never> | null }
  /** Plans the whole graph and keeps its critical path on the one node that runs that fastest. */
  | { cpop: Record<string, never> | null }
  /**
   * Assigns one task to each free slot of a node, minimising total running time: exact, by the
   * Hungarian method.
   */
  | {
    assignment: {
      /** How many waiting tasks it matches with nodes: more find better pairs and take longer. */
      window?: number;
    } | null;
  }
  /**
   * Fills each node with the waiting tasks of maximum total weight: exact for CPU, by dynamic
   * programming.
   */
  | {
    knapsack: {
      /**
       * Number of waiting tasks considered: more give a higher total weight, but the first may wait
       * longer.
       */
      window?: number;
    } | null;
  }
  /** Packs all waiting tasks onto the fewest idle nodes: exact in every resource, by branch and bound. */
  | {
    vector_packing: {
      /** How many waiting tasks it packs together: more pack tighter and take longer to decide. */
      window?: number;
    } | null;
  }
  /**
   * Assigns several tasks per node within its CPU capacity, minimising total running time: exact, by
   * branch and bound.
   */
  | {
    generalized_assignment: {
      /**
       * How many waiting tasks it decides on together: a larger number gives better plans, but takes
       * longer.
       */
      window?: number;
    } | null;
  }
  /**
   * Minimises total running time by a linear program with divisible tasks, then rounds: fast, and
   * gives a bound.
   */
  | {
    linear_relaxation: {
      /**
       * How many waiting tasks it decides on together: a larger number gives better plans, but takes
       * longer.
       */
      window?: number;
    } | null;
  }
  /**
   * Packs all waiting tasks onto the idle nodes of minimum total price: exact in every resource, by
   * branch and bound.
   */
  | {
    min_cost: {
      /** How many waiting tasks it packs together: more pack tighter and take longer to decide. */
      window?: number;
    } | null;
  }
  /** Places each task on the node with the highest `score(task, node)` of a script. */
  | { script: Script };

/** A score plugin, which ranks the feasible nodes. */
export type Plugin =
  /** A preference for nodes with fewer untolerated `PreferNoSchedule` taints. */
  | "TaintToleration"
  /** A preference for nodes that match more of the pod's preferred node affinity. */
  | "NodeAffinity"
  /** A preference for topology domains with fewer matching pods. */
  | "PodTopologySpread"
  /** A preference for nodes that satisfy preferred inter-pod affinity and anti-affinity. */
  | "InterPodAffinity"
  /** A preference for emptier or fuller nodes, depending on the scoring strategy. */
  | "NodeResourcesFit"
  /** A preference for nodes whose resources would be evenly utilised. */
  | "NodeResourcesBalancedAllocation"
  /** A preference for nodes that already have the pod's images. */
  | "ImageLocality";

/** The score that one plugin gave a node. */
export interface PluginScore {
  /** The normalised score, from 0 to 100. */
  normalized: number;
  /** The plugin. */
  plugin: Plugin;
  /** The score before normalisation across nodes. */
  raw: number;
  /** The plugin's weight. */
  weight: number;
  /** The product of `normalized` and `weight`, which is added to the node's total. */
  weighted: number;
}

/** Pod affinity or anti-affinity: required and preferred terms about other containers. */
export interface PodAffinity {
  /** Preferred terms: nodes on which they hold score higher. Default: none. */
  preferred?: PodPreference[];
  /** Required terms, which must all hold. Default: none. */
  required?: PodTerm[];
}

/** Preferred term of a pod affinity or anti-affinity. */
export interface PodPreference {
  /** Label selector for the other containers: requirements that must all hold. */
  labels: Expression[];
  /**
   * Label keys whose values must equal those of the container being placed; keys that it lacks are
   * ignored. Default: none.
   */
  match_label_keys?: string[];
  /** Label keys whose values must differ from those of the container being placed. Default: none. */
  mismatch_label_keys?: string[];
  /**
   * Topology key: nodes with the same value of this label form one domain. Default
   * `kubernetes.io/hostname`.
   */
  topology?: string;
  /** Weight of the term in a node's score, from 1 to 100. */
  weight: number;
}

/**
 * Required term of a pod affinity or anti-affinity: the containers with certain labels in the same
 * topology domain.
 */
export interface PodTerm {
  /** Label selector for the other containers: requirements that must all hold. */
  labels: Expression[];
  /**
   * Label keys whose values must equal those of the container being placed; keys that it lacks are
   * ignored. Default: none.
   */
  match_label_keys?: string[];
  /** Label keys whose values must differ from those of the container being placed. Default: none. */
  mismatch_label_keys?: string[];
  /**
   * Topology key: nodes with the same value of this label form one domain. Default
   * `kubernetes.io/hostname`.
   */
  topology?: string;
}

/** Scheduling and resilience policies. */
export interface Policies {
  /** Server-side admission control: rate limits and load shedding. Default: none. */
  admit?: AdmitPolicies;
  /**
   * Script that recommends the replicas of each service in `autoscale.services`. Default: the rule of
   * its metric.
   */
  autoscaler?: AutoscalerPolicy | null;
  /** Load balancer, which picks the node for a task. */
  balance?: BalancePolicy;
  /**
   * Binding: whether a task is assigned to a node on arrival (`early`) or when a node has capacity
   * (`late`).
   */
  binding?: Binding;
  /** Client timeouts, deadlines and cancellation. Default: clients wait without limit. */
  client?: Client | null;
  /**
   * Failure detector: `heartbeat` and `timeout`, or a detector policy. Default: failures are not
   * detected.
   */
  detect?: DetectSpec | null;
  /** Client-side guards: retry budgets, circuit breakers and concurrency limits. Default: none. */
  guard?: GuardPolicies;
  /** Self-healing rules, such as restarts and outlier ejection. Default: none. */
  heal?: HealPolicies;
  /**
   * Placement policy, which matches waiting tasks to nodes with free capacity; all but `balancer` need
   * late binding. Default `balancer`.
   */
  place?: PlacePolicy;
  /** Predictor of a task's work, for the policies that depend on it. Default `exact`. */
  predict?: PredictPolicy;
  /** Queue discipline: the order in which waiting tasks run. */
  queue?: QueuePolicy;
  /**
   * Maximum number of waiting tasks per queue; further tasks are rejected. With 0, a task runs at once
   * or is rejected. Default: no limit.
   */
  queue_limit?: number | null;
  /** Retry policy of clients. Default: no retries. */
  retry?: RetryPolicy | null;
  /** Standby mode of the spares in `redundancy`. Default: hot spares that take over at once. */
  standby?: StandbyPolicy | null;
}

/** A policy. */
export interface PolicyEntry {
  /** The policy's name in scenario files. */
  key: string;
  /** The policy's standard name in the literature. */
  name: string;
  /** The policy's parameters. */
  params: ParamEntry[];
  /** The paper or book that the policy comes from. */
  source: string;
  /** A one-sentence description. */
  summary: string;
}

/** The kind of a policy, which determines the table that lists it. */
export type PolicyFamily = "queue" | "balance" | "place" | "predict";

/** Value of a policy parameter; for a choice, the index of the option. */
export type PolicyValue =
  | Seconds
  | number | boolean
  | Seconds[]
  | number[];

/** An active policy. */
export interface PolicyView {
  /** The name of the policy in scenario files. */
  key: string;
  /** The policy's parameters as pairs of key and value, as written in scenario files. */
  params: [string, PolicyValue][];
}

/**
 * Node pool: identical nodes that the autoscaler can add. Each is billed from when it joins until it
 * is removed.
 */
export interface Pool {
  /** Maximum number of nodes. */
  max: number;
  /** Minimum number of nodes, which are requested at the start. */
  min?: number;
  /** Pool name. The nodes of a pool `small` are named `small-1`, `small-2` and so on. */
  name: string;
  /** Node template: the resources, labels and price of each node, without `name` and `count`. */
  node: NodeSpec;
  /** Pool priority, for the expander `priority`: a larger number is preferred. */
  priority?: number;
  /**
   * Spot instances: the provider reclaims the pool's nodes at random. Default: nodes are never
   * reclaimed.
   */
  spot?: Spot | null;
  /** Provisioning time: from the request for a node until it joins. */
  startup?: Duration;
}

/** Counts of the nodes of all pools. */
export interface PoolFigures {
  /** The number of nodes that have joined. */
  added: number;
  /** The number of nodes in service. */
  nodes: number;
  /** The highest number of nodes in service at once. */
  peak: number;
  /** The number of spot nodes that their provider reclaimed. */
  reclaimed: number;
  /** The number of nodes that were removed as unneeded. */
  removed: number;
  /** The number of nodes that were replaced by a cheaper one. */
  replaced: number;
}

/** Number of containers, or a percentage of the replicas such as `25%`. */
export type Portion = number | string;

/** Policy of the `predict` family: its key, or a map from its key to its parameters. */
export type PredictPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "exact" | "estimate" | "exponential_average" | "percentile" | "least_squares"
  /** Knows how much work each task is, as textbooks assume: the best that any prediction can do. */
  | { exact: Record<string, never> | null }
  /** Predicts the owner's estimate, which is often too long and so leaves gaps in the schedule. */
  | {
    estimate: {
      /** Multiplier of the owner's estimate: above 1 leaves more room for backfilling. */
      factor?: number;
    } | null;
  }
  /**
   * Predicts an average of recent tasks of the class, the newest weighted most: follows slow changes,
   * but ignores the task itself.
   */
  | {
    exponential_average: {
      /** Weight of the newest task: more follows changes sooner, less is steadier. */
      alpha?: number;
      /** Prediction for the first task. */
      initial?: Duration;
      /** Scope of the history: per class, per tenant, or all tasks. */
      per?: "class" | "tenant" | "all";
    } | null;
  }
  /**
   * Predicts the 90th percentile of recent tasks of the class: rarely too short, and too long for
   * most.
   */
  | {
    percentile: {
      /** Prediction for the first task. */
      initial?: Duration;
      /** Scope of the history: per class, per tenant, or all tasks. */
      per?: "class" | "tenant" | "all";
      /** Percentile to predict: 50 is the median, higher is rarely exceeded. */
      percent?: number;
      /** How many of the last tasks count: fewer follow changes sooner. */
      window?: number;
    } | null;
  }
  /**
   * Fits the work of tasks to their resource needs and estimates: corrects owners who always
   * overestimate.
   */
  | {
    least_squares: {
      /** Forgetting factor per task: 1 forgets nothing, less follows changes sooner. */
      forgetting?: number;
      /** Prediction for the first task. */
      initial?: Duration;
      /** Scope of the history: per class, per tenant, or all tasks. */
      per?: "class" | "tenant" | "all";
    } | null;
  };

/** Predictive scaling, from a forecast of the load. */
export interface Predictive {
  /** Forecast horizon; set it to about the start-up time of a container. */
  lead: Duration;
  /**
   * Period after which the load repeats; until one period has passed, the trend of the last 8 samples
   * is extrapolated. Default: the trend only.
   */
  season?: Duration | null;
}

/** The reason for a decision. */
export type PrimaryBackupWhy =
  /** {node} starts with view {view} from its disk */
  | { view: Term; why: "started" }
  /** {node} makes {primary} the primary of view {view}: no other lease is running */
  | { primary: ReplicaId; view: Term; why: "named_primary" }
  /** {node} begins view {view} with the same primary; backups: {backups} */
  | { backups: ReplicaSet; view: Term; why: "named_backups" }
  /** {node} keeps view {view} although the lease is over: its backups may not have the state */
  | { view: Term; why: "unacknowledged" }
  /** {node} is the primary of view {view}, and serves once every backup has its state */
  | { view: Term; why: "syncs" }
  /** {node} serves in view {view}: it holds the lease, and every backup has its state */
  | { view: Term; why: "serves" }
  /** {node} stops serving: its lease is over */
  | { view: Term; why: "lease_over" }
  /** {node} learns of view {view}, whose primary is {primary} */
  | { primary: ReplicaId; view: Term; why: "follows" }
  /** {node} takes the primary's log, up to index {index}, in place of its own */
  | { index: Index; why: "took_state" }
  /** {node} refuses {primary}, the primary of view {view}: view {current} has begun */
  | { current: Term; primary: ReplicaId; view: Term; why: "refused" }
  /** {node} commits up to index {index} */
  | { index: Index; why: "replicated" }
  /** {node} replaces its log up to index {index} by a snapshot */
  | { index: Index; why: "compacted" };

/** Availability and cost since the probe's first answer. Times in seconds. */
export interface ProbeFigures {
  /** Writes that were answered. */
  answered: number;
  /** Whether safety has been violated. */
  broken: boolean;
  /** Disk writes of all control nodes for each committed command. */
  disk_writes: number | null;
  /** The timeline of the most recent leader fault. */
  failover: Failover | null;
  /** The duration of the latest outage, which may be ongoing. */
  last_outage: number;
  /**
   * The longest outage: from the sending of a write that got no answer in time to the next answer.
   */
  longest_outage: number;
  /** Answered writes that a later leader does not have. */
  lost: number;
  /**
   * Messages between control nodes for each committed command, heartbeats and elections included.
   */
  messages: number | null;
  /**
   * The mean latency of writes that were answered in time (or of the late ones, if there are no
   * others), excluding the client's own network delay, in units of the mean round trip between control
   * nodes.
   */
  round_trips: number | null;
  /** The total duration of all outages. */
  total_outage: number;
  /** Whether an outage is ongoing. */
  unavailable: boolean;
}

/** Liveness and availability metrics of a run that a `View` does not contain. */
export interface Progress {
  /**
   * The number of tasks counted as rejected that were in fact cancelled: redundant copies that lost,
   * and abandoned attempts.
   */
  cancelled: number;
  /** The number of answers to the outermost clients that lack the result of an optional call. */
  degraded: number;
  /**
   * The seconds from a leader's failure until its successor serves. An unfinished failover counts with
   * its time so far.
   */
  failover: Stat | null;
  /**
   * The number of times that a successor took over from a failed leader. The first election is not one
   * of them.
   */
  failovers: number;
  /** The time at which the last leader failed, while it has no successor. */
  leader_failed_at: Seconds | null;
  /**
   * The number of reads that were requested from control nodes, including those that got no answer.
   */
  reads: number;
  /**
   * The number of times that a primary resumed serving in the same view, after its lease had lapsed or
   * it had restarted.
   */
  renewals: number;
  /**
   * The time at which all shards had their replicas again. It is absent if none ever lacked a replica,
   * if one still does, or if one is lost.
   */
  shards_replicated_at?: Seconds | null;
  /** The overdue changes: at most one each for containers, requests and the membership. */
  stuck_changes?: StuckChange[];
  /**
   * Microseconds in which nothing could be committed: there was no leader, or it could not reach a
   * quorum that writes.
   */
  unavailable_us: number;
  /** The unfinished work, or `null` if every task that arrived has ended. */
  unfinished: Unfinished | null;
  /** The seconds from sending a write to its acknowledgement, in a scenario with `compare`. */
  write_latency: Stat | null;
}

/** A container that keeps a node from being drained. */
export interface ProtectedView {
  /** The ID of the container. */
  container: ContainerId;
  /** The number of the service's containers that must stay ready. */
  must_stay: number;
  /** The node on which the container runs. */
  node: NodeId;
  /** The number of ready containers in the same service. */
  ready: number;
}

/** The protocol of a replicated control plane. */
export interface ProtocolView {
  /** The name of the protocol in scenario files. */
  key: string;
  /** The protocol rule that is deliberately broken, if any. */
  mistake: string | null;
  /** The mapping from the protocol's leadership periods to the term numbers in this view. */
  numbering: Numbering;
}

/** The reason for a decision of any protocol. */
export type ProtocolWhy =
  | ConsensusWhy
  | PaxosWhy
  | MultiPaxosWhy
  | ZabWhy
  | VrWhy
  | PrimaryBackupWhy;

/** Policy of the `queue` family: its key, or a map from its key to its parameters. */
export type QueuePolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "fcfs" | "sjf" | "srtf" | "priority" | "round_robin" | "edf" | "rate_monotonic" | "least_laxity" | "wspt" | "lpt" | "easy" | "conservative" | "max_min" | "drf" | "hrrn" | "mlfq" | "feedback" | "lottery" | "stride" | "cfs" | "processor_sharing" | "lifo"
  /**
   * Runs tasks in the order of arrival, each to its end: simple and fair in order, but a long task
   * holds up all behind it.
   */
  | { fcfs: Record<string, never> | null }
  /**
   * Runs the task with the least work, to its end: the smallest mean wait without preemption when all
   * tasks arrive together, but long tasks may starve.
   */
  | {
    sjf: {
      /**
       * Whether a task's length is that of its next CPU burst, up to its next I/O, instead of its
       * whole work.
       */
      next_burst?: boolean;
    } | null;
  }
  /**
   * Runs the task with the least work left, preempting for a shorter arrival: the smallest possible
   * mean turnaround time, but long tasks may starve.
   */
  | {
    srtf: {
      /**
       * Whether a task's length is that of its next CPU burst, up to its next I/O, instead of its
       * whole work.
       */
      next_burst?: boolean;
    } | null;
  }
  /**
   * Runs the task with the smallest priority number: urgent work goes first, and the rest may starve
   * unless waiting tasks age.
   */
  | {
    priority: {
      /** Waiting time per aging step: shorter ages faster, 0 turns aging off. */
      aging_interval?: Duration;
      /** Decrease of a waiting task's priority number per interval: larger ages faster. */
      aging_step?: number;
      /** Whether a larger number is more urgent. */
      larger_first?: boolean;
      /** Whether a task that was preempted or did I/O goes behind the waiting tasks of its priority. */
      preempted_to_back?: boolean;
      /** Whether a task with a smaller number preempts a running task. */
      preemptive?: boolean;
      /** Quantum among tasks of equal priority; 0 runs each to completion. */
      quantum?: Duration;
    } | null;
  }
  /**
   * Runs every task for one quantum in turn: short tasks never wait long, but context switches cost
   * time.
   */
  | {
    round_robin: {
      /**
       * Whether a task that arrives just as a quantum ends is queued before the task whose quantum
       * ended.
       */
      arrival_first?: boolean;
      /** Time lost on each context switch. */
      context_switch?: Duration;
      /** Time a task runs per turn: shorter responds sooner and switches more often. */
      quantum?: Duration;
    } | null;
  }
  /**
   * Runs the task whose deadline comes first: meets every deadline that any order can meet, but under
   * overload one late task makes all behind it late.
   */
  | {
    edf: {
      /** Whether a task with an earlier deadline preempts a running task. */
      preemptive?: boolean;
    } | null;
  }
  /**
   * Runs the task with the shortest period first: fixed priorities that are simple to check, but
   * deadlines may be missed that earliest deadline first would meet.
   */
  | {
    rate_monotonic: {
      /** What is compared: the period, or the time from arrival to deadline (deadline monotonic). */
      by?: "period" | "deadline";
    } | null;
  }
  /**
   * Runs the task with the least time to spare before its deadline: sees trouble before earliest
   * deadline first does, and switches often when laxities are close.
   */
  | {
    least_laxity: {
      /** Laxity advantage that a waiting task needs to preempt: more switches less often. */
      hysteresis?: Duration;
      /** When a waiting task takes over: as soon as its laxity is the least, or only when it is zero. */
      preempt?: "when_least" | "at_zero";
      /** Interval between comparisons of laxities: shorter is more exact and switches more often. */
      tick?: Duration;
    } | null;
  }
  /**
   * Runs the task with the least work per unit of weight: the smallest weighted mean completion time
   * when all tasks arrive together.
   */
  | {
    wspt: {
      /** Whether a task with less remaining work per weight preempts a running task. */
      preemptive?: boolean;
    } | null;
  }
  /**
   * Runs the task with the most work first, so that short ones even out the end: a near-optimal
   * makespan, but short tasks wait.
   */
  | {
    lpt: {
      /** Interval after which the task with the most work left is chosen anew (LRTF); 0 never. */
      preempt_every?: Duration;
    } | null;
  }
  /**
   * First come, first served for parallel tasks, but a later task may fill a gap if it does not delay
   * the first task's reservation.
   */
  | { easy: Record<string, never> | null }
  /**
   * Reserves a start time for every task on arrival; later tasks fill gaps only if they delay no
   * reservation.
   */
  | {
    conservative: {
      /** Number of waiting tasks with a reservation: 1 is EASY backfilling, more fill fewer gaps. */
      reservations?: number;
    } | null;
  }
  /**
   * Gives the next processors to the tenant that holds the fewest for its weight: small demands are
   * met in full, and large ones share the rest.
   */
  | {
    max_min: {
      /** Whether a tenant below its share preempts tasks of tenants above theirs. */
      reclaim?: boolean;
      /** Whether a tenant of twice the weight gets twice as much; otherwise all count alike. */
      weighted?: boolean;
    } | null;
  }
  /**
   * Gives the next resources to the tenant whose largest share of any resource is the smallest: fair
   * when some need processors and others memory.
   */
  | {
    drf: {
      /** Whether a tenant below its share preempts tasks of tenants above theirs. */
      reclaim?: boolean;
      /** Whether a tenant of twice the weight gets twice the share; otherwise all count alike. */
      weighted?: boolean;
    } | null;
  }
  /**
   * Runs the task with the highest (wait + work) / work: short tasks go first, and long ones rise as
   * they wait.
   */
  | {
    hrrn: {
      /** Whether the wait is the time since arrival minus the work done, which includes I/O. */
      io_counts_as_waiting?: boolean;
    } | null;
  }
  /**
   * Demotes tasks that use up their quanta: short and interactive tasks stay on top without known
   * lengths, and a periodic boost prevents starvation.
   */
  | {
    mlfq: {
      /** Quanta that a task gets on each level before demotion, highest level first. */
      allotment?: number | number[];
      /**
       * Whether a task that arrives just as a quantum ends is queued before the task whose quantum
       * ended.
       */
      arrivals_ahead?: boolean;
      /** Interval at which all tasks return to the top level; 0 never. */
      boost?: Duration;
      /** Levels, counted from 1, that run their tasks first come, first served, without a quantum. */
      fcfs_levels?: number | number[];
      /**
       * Whether a task stays on the level of its priority number, counted from 1: a multilevel queue
       * without feedback.
       */
      fixed_levels?: boolean;
      /** Whether a task whose I/O is done returns to the head of its level instead of the end. */
      iobump?: boolean;
      /** How many levels there are. */
      num_queues?: number;
      /**
       * Whether a preempted task goes to the end of its level and gets a fresh quantum, as in the
       * Chinese 408 exam.
       */
      preempted_to_back?: boolean;
      /** Quantum of each level, highest level first. */
      quantum?: Duration | Duration[];
      /** Levels, counted from 1, that run the shortest task first, without a quantum. */
      sjf_levels?: number | number[];
      /** Whether I/O resets quantum and allotment, so that a task with frequent I/O is never demoted. */
      stay?: boolean;
    } | null;
  }
  /**
   * Demotes a task one level for every quantum that it uses up: tasks that have run least go first,
   * and long tasks wait.
   */
  | {
    feedback: {
      /**
       * Factor by which the quantum grows per level: 1 keeps it equal, 2 lets demoted tasks run
       * longer.
       */
      growth?: number;
      /** How many levels there are; on the lowest, tasks take turns. */
      num_queues?: number;
      /** Quantum of the highest level. */
      quantum?: Duration;
    } | null;
  }
  /**
   * Draws a ticket for every quantum, with tickets by weight: shares are right on average, without any
   * accounting.
   */
  | {
    lottery: {
      /** Recorded draws, used before random ones. */
      draws?: number | number[];
      /** How long the holder of a ticket runs: shorter comes closer to the shares sooner. */
      quantum?: Duration;
    } | null;
  }
  /**
   * Runs the task with the lowest pass, which grows by its stride each quantum: deterministic
   * proportional shares.
   */
  | {
    stride: {
      /** Constant divided by a task's weight to give its stride: larger rounds less. */
      big?: number;
      /** How long a task runs before the next is chosen: shorter keeps shares closer. */
      quantum?: Duration;
    } | null;
  }
  /**
   * Runs the task with the least virtual runtime for its weighted share of the target latency: slices
   * shrink as tasks arrive.
   */
  | {
    cfs: {
      /** Minimum time slice, however many tasks wait. */
      min_granularity?: Duration;
      /**
       * Target latency, in which every task runs once: shorter responds sooner and switches more
       * often.
       */
      sched_latency?: Duration;
    } | null;
  }
  /**
   * Runs all tasks at once, each at an equal share of the speed: no task waits, and all have the same
   * expected slowdown.
   */
  | { processor_sharing: Record<string, never> | null }
  /**
   * Runs the newest task first: under overload most are answered in time, and the oldest wait until it
   * ends.
   */
  | {
    lifo: {
      /** Queue length up to which the oldest task runs first. */
      above?: number;
    } | null;
  }
  /** Runs the task with the smallest `key(task, now)` of a script. */
  | { script: Script };

/**
 * Tasks that wait, in the order in which they would run if nothing changed, at most 64 of them.
 */
export interface QueueView {
  /**
   * The tasks that are blocked on I/O and will return to this queue, soonest first, at most 64 of
   * them. They do not count as waiting in the queue.
   */
  blocked: BlockedView[];
  /** The total number of waiting tasks. */
  length: number;
  /** The capacity of the queue, if it is bounded. */
  limit: number | null;
  /** The tasks at the front of the queue. */
  tasks: TaskView[];
}

/** Arrival rate at one time of the run. */
export interface RateRow {
  /** Time of the run at which the rate is reached. */
  at: Time;
  /**
   * Whether the rate changes linearly from the previous row, instead of in one step. Default false.
   */
  ramp?: boolean;
  /** Arrival rate, in tasks per second or with a unit, such as `200/h`. */
  rate: number | string;
}

/** Poisson process whose rate changes over time. */
export interface RateTable {
  /**
   * Arrival rates in order of time. Nothing arrives before the first row, and the last rate holds
   * until the source ends.
   */
  table: RateRow[];
}

/** The method by which a read was confirmed. */
export type ReadRule =
  /** A quorum answered a round of heartbeats sent after the read arrived. */
  | "quorum_answered"
  /** The leader holds a lease. */
  | "lease"
  /** No other replica was asked, so the result may be stale. */
  | "local";

/** Read mode of the control plane. */
export type ReadWay =
  /** Stale read: answered at once from the node's local state. */
  | "stale"
  /** Read index: answered after a majority has confirmed the leader. */
  | "read_index"
  /** Lease read: answered at once while the leader holds a lease. */
  | "lease";

/** The reason why a node was rejected, with the values that were compared. */
export type Reason =
  /** The node takes no new pods, and the pod does not tolerate that. */
  | "Unschedulable"
  /** The pod names another node. */
  | {
    OtherNode: {
      /** The node name that the pod requires. */
      wanted: string;
    };
  }
  /** The pod does not tolerate a taint. */
  | {
    Untolerated: {
      /** The taint's effect. */
      effect: Effect;
      /** The taint's key. */
      key: string;
      /** The taint's value. */
      value: string;
    };
  }
  /** A node label does not match the pod's node selector. */
  | {
    OtherLabel: {
      /** The value that the node has. */
      found: string | null;
      /** The label's key. */
      key: string;
      /** The value that the pod wants. */
      wanted: string;
    };
  }
  /** No required term of node affinity is met. */
  | "NoTermMet"
  /** The node has reached its pod limit. */
  | {
    TooManyPods: {
      /** The node's pod limit. */
      max: number;
      /** Number of pods on the node. */
      pods: number;
    };
  }
  /** The node has less of a resource free than the pod requests. */
  | {
    Insufficient: {
      /** The node's total allocatable amount. */
      allocatable: number;
      /** The amount that the pod requests. */
      asked: number;
      /** The amount that is free on the node. */
      free: number;
      /** The resource's name. */
      resource: string;
    };
  }
  /** The node is in no domain of a topology that the pod needs. */
  | {
    NoTopology: {
      /** The topology label that the node lacks. */
      key: string;
    };
  }
  /** The node's topology domain would exceed the emptiest domain by more than `max_skew` pods. */
  | {
    Skew: {
      /** Number of matching pods in the node's domain. */
      count: number;
      /** The node's domain. */
      domain: string;
      /** The topology key. */
      key: string;
      /**
       * Number of matching pods in the emptiest domain, or 0 if there are fewer than `min_domains`
       * domains.
       */
      least: number;
      /** The largest allowed difference from the emptiest domain. */
      max_skew: number;
      /** The incoming pod's contribution: 1 if it matches the selector itself, otherwise 0. */
      own: number;
    };
  }
  /** The node's domain has no pod that satisfies the incoming pod's required affinity. */
  | {
    NotMet: {
      /** The node's domain. */
      domain: string;
      /** The topology key. */
      key: string;
    };
  }
  /** The node's domain has a pod that the incoming pod's anti-affinity excludes. */
  | {
    Refused: {
      /** The node's domain. */
      domain: string;
      /** The topology key. */
      key: string;
    };
  }
  /** The node's domain has a pod whose anti-affinity excludes the incoming pod. */
  | {
    RefusedByOthers: {
      /** The node's domain. */
      domain: string;
      /** The topology key. */
      key: string;
    };
  };

/** The part of a scenario that an `Reconfigured` event changed. */
export type ReconfiguredPart = "client" | "retry" | "guard" | "admit" | "errors" | "detect" | "heal" | "standby";

/**
 * Redundancy model: the workers are units of one service, with exponentially distributed times to
 * failure and repair. Units beyond `needed` are spares.
 */
export interface Redundancy {
  /**
   * Share of a unit's failures that have a common cause, from 0 to 1: they take down all units until
   * one repair is done. Default 0.
   */
  common_cause?: number;
  /** Number of repair crews, each of which repairs 1 unit at a time. Default 1. */
  crews?: number;
  /** Whether units keep failing while the service is down. Default true. */
  fails_while_down?: boolean;
  /** Mean time to failure (MTTF) of a working unit. */
  mttf: Duration;
  /** Number of units that must be serving for the service to be up. */
  needed: number;
  /** Mean time to failure of each region; one repair restores it. Default: regions never fail. */
  region_mttf?: Duration | null;
  /** Mean time to repair (MTTR). */
  repair: Duration;
  /**
   * Mean time to failure of each zone, the workers with the same label `zone`; one repair restores it.
   * Default: zones never fail.
   */
  zone_mttf?: Duration | null;
}

/** The reason why a leader refuses a request. */
export type Refusal =
  /** The leader is transferring leadership to another replica. */
  | "transferring"
  /** Another change of membership is not committed yet. */
  | "change_in_progress"
  /** The leader has not committed an entry in its own term yet. */
  | "nothing_committed_in_term"
  /** The change would leave no voter. */
  | "no_voters"
  /** The request would have no effect. */
  | "no_change"
  /** The learner is too far behind to vote. */
  | "not_caught_up"
  /** There is no such voter. */
  | "not_a_voter"
  /** Too many requests are waiting. */
  | "busy"
  /** The replica lost its leadership before it could answer. */
  | "leadership_lost"
  /** The protocol does not support this kind of request. */
  | "unsupported";

/** A region of the network. */
export type RegionId = number;

/** The reason why a task was rejected. */
export type RejectReason =
  /** The queue is full. */
  | "queue_full"
  /** No node is large enough. */
  | "no_node_fits"
  /** A task that this one depends on was rejected. */
  | "dependency_rejected"
  /** The task was dropped. The causing event holds the reason. */
  | "dropped";

/** One reason why a node was ruled out. */
export interface Rejection {
  /** The filter that rejected the node. */
  filter: Filter;
  /** The reason, with the values that were compared. */
  reason: Reason;
  /** Whether preempting other pods might help. */
  status: Status;
}

/** An action of a healing rule, with the measurements that it was based on. */
export type Remedy =
  /** Restarts a worker. `after` is the time since it was declared down. */
  | { restart: { after: Seconds; node: NodeId } }
  /** Takes a worker out of service and adds one like it. */
  | { replace: { node: NodeId } }
  /** Moves `tasks` tasks off a worker, preserving their progress. */
  | { migrate: { node: NodeId; tasks: number } }
  /** Stops assigning tasks to a worker for at least `length`. */
  | { eject: { length: Seconds; node: NodeId } }
  /** Ends an ejection. */
  | { return: { node: NodeId } }
  /** Stops dispatching a task. */
  | { quarantine: { task: TaskId; times: number } }
  /** Moves everything off a worker. */
  | { drain: { node: NodeId } }
  /** Ends a drain. */
  | { uncordon: { node: NodeId } }
  /** Lets a new balancer place this share of the tasks. */
  | { trial: { percent: number } }
  /**
   * Adopts the balancer on trial. The fields are the mean response times of the new and the old
   * balancer.
   */
  | { promote: { baseline: Seconds; canary: Seconds } }
  /** Ends the trial and keeps the old balancer. */
  | { roll_back: { baseline: Seconds; canary: Seconds } }
  /** Does nothing about a worker, because the budget is spent. */
  | { withheld: { node: NodeId } };

/** A message between control nodes about a corrupted entry. */
export type RepairMessage =
  /** A request for an intact copy of an entry. */
  | "repair_request"
  /**
   * A reply with the entry, a snapshot that contains it, or a notice that it was never committed.
   */
  | "repair_reply";

/** A replica of the control plane; below `consensus::REPLICAS_MAX`. */
export type ReplicaId = number;

/** A set of replicas, in ascending order. */
export type ReplicaSet = ReplicaId[];

/** A replica's state at one point in time. */
export interface ReplicaView {
  /** Volatile: the last entry known to be committed. */
  commit_index: Index;
  /** Persistent: the latest term that the replica has seen. */
  current_term: Term;
  /** Persistent: the index of the first log entry. `log_terms` may begin later. */
  first_index: Index;
  /** The replica's ID. */
  id: ReplicaId;
  /** Volatile: the last entry applied. */
  last_applied: Index;
  /** Persistent: the last entry in the log. */
  last_index: Index;
  /** The current leader, if known. */
  leader: ReplicaId | null;
  /** Leaders only: whether the replica holds a lease under which it may answer reads. */
  lease: boolean;
  /**
   * Persistent: the terms of the last entries, 64 at most; the last is that of `last_index`. A hole
   * has term 0.
   */
  log_terms: Term[];
  /** The latest membership in the log. */
  membership: Membership;
  /** The log index of `membership`; 0 for the initial membership. */
  membership_index: Index;
  /** Volatile, leaders only: the replication state of each peer. */
  peers: PeerView[];
  /** The number of reads that wait to be confirmed. */
  reads_pending: number;
  /** The replica's role. */
  role: Role;
  /** Persistent: the last entry in the snapshot and its term. */
  snapshot: [Index, Term] | null;
  /** The number of bytes received of an incoming snapshot. */
  snapshot_received: number | null;
  /** Leaders only: the target of a leadership transfer in progress. */
  transfer: ReplicaId | null;
  /** Persistent: the candidate voted for in `current_term`. */
  voted_for: ReplicaId | null;
  /** The tally of the replica's campaign; empty unless it is campaigning. */
  votes: Votes;
}

/** A vertical autoscaling recommendation for a CPU request, in processors. */
export interface RequestAdvice {
  /** A request below this is too small. */
  lower: number;
  /** The recommended request. */
  target: number;
  /** A request above this is too large. */
  upper: number;
}

/** The reason of a failure. */
export type RequestFailure =
  /** The client's own circuit breaker is open: nothing was sent. */
  | "breaker_open"
  /** The client's retry budget is spent: nothing was sent. */
  | "budget_spent"
  /** The client has reached its limit of calls in flight: nothing was sent. */
  | "concurrency_limit"
  /** The network path to the gateway is cut, or every worker is down. */
  | "unreachable"
  /** Workers are up, but each of them is ejected or a spare. */
  | "ejected"
  /** No answer came in time. The work may have been done. */
  | "timeout"
  /** The server rejected the attempt to keep its queue short. */
  | "shed"
  /** The server rejected the attempt because of a rate limit. */
  | "rate_limited"
  /** The deadline of the whole request has passed. */
  | "deadline"
  /** The service answered with an error. The work may have been done. */
  | "error"
  /** The call to the next tier failed. */
  | "downstream"
  /** Too many workers were lost while running the request. */
  | "quarantined"
  /** The client cancelled the request. */
  | "cancelled";

/** A request of a client, numbered in the order in which they began. */
export type RequestId = number;

/**
 * An interval in the life of a request. A span outlasts its parent if nobody waits for it, as with an
 * asynchronous call or with work that continues after a timeout.
 */
export interface RequestSpan {
  /** The name of that request's class. */
  class: string;
  /** The number of enclosing spans. */
  depth: number;
  /** The end time. An attempt ends when its client stops waiting for it. */
  end: Seconds;
  /** The reason why a request or an attempt failed. */
  failure: RequestFailure | null;
  /** Whether the span is a call for which the caller does not wait. */
  is_async: boolean;
  /** Whether the span is a call whose failure the caller tolerates. */
  is_optional: boolean;
  /** Whether the span had not ended when the run did. */
  is_unfinished: boolean;
  /** The meaning of the span. */
  kind: SpanKind;
  /** The name of the worker to which an attempt was last assigned. */
  node: string | null;
  /** The index of the enclosing span. */
  parent: number | null;
  /** The request or call to which the span belongs. */
  request: RequestId;
  /** The start time. */
  start: Seconds;
  /** The task of the attempt to which the span belongs. */
  task: TaskId | null;
}

/** The reason why a task went back to the dispatcher. */
export type RequeueReason =
  /** The task's node is believed to be down. */
  | "node_lost"
  /** The task's node was taken out of service. */
  | "node_removed"
  /** The node refused the task or had lost it. */
  | "node_restarted"
  /** The central queue preempted the task in favour of another. */
  | "preempted"
  /** The task's time slice expired. */
  | "slice_over"
  /** The task is doing I/O, and will be dispatched again afterwards. */
  | "blocked"
  /** The worker dropped the task, which is rejected next. */
  | "dropped";

/** A message of a client or of a membership protocol. */
export type ResilienceMessage =
  /** The cancellation of an attempt, from a client to the gateway. */
  | "cancel"
  /** A liveness probe from one member to another. */
  | "probe"
  /** A request that a member probe a third member. */
  | "probe_request"
  /** The response to a probe. */
  | "probe_ack"
  /** Heartbeat counters, gossiped between members. */
  | "gossip";

/** The resilience of a run. A part that the run does not use is absent. */
export interface ResilienceView {
  /** The alarms, in the order of the scenario. */
  alarms: AlarmView[];
  /** The availability of the redundant service. */
  availability: AvailabilityFigures | null;
  /** The metrics observed by the clients. */
  clients: ClientFigures | null;
  /** The metrics of the failure detector. */
  detector: DetectorFigures | null;
  /** The workers that are ejected. */
  ejected: NodeId[];
  /** The counts of self-healing actions. */
  healing: HealingFigures | null;
  /** The workers that wait as spares. */
  spares: NodeId[];
}

/** The use of cores, threads or connections, summed over the replicas. */
export interface ResourceUsage {
  /** The number in use now. */
  busy: number;
  /** The number that the replicas which are up have now. */
  capacity: number;
  /** The mean number in use over time. */
  mean_busy: number;
  /**
   * The mean number in use divided by the mean capacity. It exceeds 1 if containers borrow idle cores.
   */
  utilisation: number | null;
}

/**
 * Restart policy and backoff for a container that exits or fails its checks. The delay doubles with
 * each consecutive failure.
 */
export interface Restart {
  /** Initial backoff: the delay before the first restart. Default 10 s. */
  backoff?: Duration;
  /**
   * Delay before the first restart; if it is set, `backoff` is the delay before the second. Default:
   * `backoff`.
   */
  first?: Duration | null;
  /** Maximum backoff. Default 300 s. */
  max?: Duration;
  /** Restart policy. Default: `always`, or `on_failure` for a job. */
  policy?: RestartPolicy | null;
  /** Running time after which the backoff is reset. Default 600 s. */
  reset?: Duration;
  /** Maximum number of restarts of a container. Default: no limit. */
  retries?: number | null;
}

/** Restart policy of a container. */
export type RestartPolicy =
  /** Restarts the container however it ended. */
  | "always"
  /** Restarts the container after an error exit or failed checks. */
  | "on_failure"
  /** Never restarts the container. */
  | "never";

/** The reason why a node is removed from its pool. */
export type Retirement =
  /** The node's workload fits on other nodes. */
  | "unneeded"
  /** A cheaper node has joined. */
  | "replaced"
  /** The provider is reclaiming the spot node. */
  | "spot_notice";

/** Policy of the `retry` family: its key, or a map from its key to its parameters. */
export type RetryPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "none" | "fixed" | "exponential" | "full_jitter" | "equal_jitter" | "decorrelated_jitter" | "hedge"
  /** Makes one attempt: every failure reaches the caller, and none adds load. */
  | { none: Record<string, never> | null }
  /**
   * Retries after the same delay each time: hides a transient failure, and multiplies the load during
   * a lasting one.
   */
  | {
    fixed: {
      /** Maximum attempts per request, including the first. */
      attempts?: number;
      /** Base delay of the first retry. */
      base?: Duration;
    } | null;
  }
  /**
   * Waits longer before each retry: few attempts outlast a long outage, but clients that failed
   * together return together.
   */
  | {
    exponential: {
      /** Maximum attempts per request, including the first. */
      attempts?: number;
      /** Base delay of the first retry. */
      base?: Duration;
      /** Maximum delay. */
      cap?: Duration;
      /** Factor on the delay per retry. */
      factor?: number;
    } | null;
  }
  /** Waits a random time up to the exponential delay: breaks up a thundering herd, but removes no load. */
  | {
    full_jitter: {
      /** Maximum attempts per request, including the first. */
      attempts?: number;
      /** Base delay of the first retry. */
      base?: Duration;
      /** Maximum delay. */
      cap?: Duration;
      /** Factor on the delay per retry. */
      factor?: number;
    } | null;
  }
  /**
   * Waits half of the exponential delay plus a random part: never retries at once, but spreads less
   * than full jitter.
   */
  | {
    equal_jitter: {
      /** Maximum attempts per request, including the first. */
      attempts?: number;
      /** Base delay of the first retry. */
      base?: Duration;
      /** Maximum delay. */
      cap?: Duration;
      /** Factor on the delay per retry. */
      factor?: number;
    } | null;
  }
  /**
   * Draws each delay at random, up to 3 times the previous one: clients drift further apart with every
   * retry.
   */
  | {
    decorrelated_jitter: {
      /** Maximum attempts per request, including the first. */
      attempts?: number;
      /** Base delay of the first retry. */
      base?: Duration;
      /** Maximum delay. */
      cap?: Duration;
    } | null;
  }
  /**
   * Sends a copy to another worker when the answer is late: a few more attempts cut the tail, unless
   * all workers are slow.
   */
  | {
    hedge: {
      /** Maximum attempts per request, including the first. */
      attempts?: number;
      /** Delay before each further copy is sent. */
      delay?: Duration;
    } | null;
  }
  /** Waits for as long as `delay(attempt)` of a script says, or gives up. */
  | { script: Script };

/** A replica's role in its cluster. */
export type Role =
  /** A replica that answers requests and waits for its leader to fall silent. */
  | "follower"
  /** A replica that asks whether it could win an election. */
  | "pre_candidate"
  /** A replica that requests votes. */
  | "candidate"
  /** A replica that decides the contents of the log. */
  | "leader";

/** Rolling update of a service. */
export interface Rollout {
  /** Failure injection for the new containers. Default: they never fail. */
  fails?: Fails | null;
  /** New container image. */
  image: Image;
  /** Name of the service. */
  service: string;
}

/** The rule that made a scheduling decision. */
export type Rule =
  /** The queue discipline with this index in its policy table. */
  | { queue: number }
  /** The load balancer with this index in its policy table. */
  | { balance: number }
  /** The placement policy with this index in its policy table. */
  | { place: number }
  /** The time slice expired. */
  | "slice"
  /**
   * No queue policy of the worker decided: it followed a command of the control plane, or stopped a
   * task that was dropped.
   */
  | "order"
  /** An earlier leader made the decision, and its reason is no longer available. */
  | "inherited"
  /**
   * The kube-scheduler chose the node with the largest weighted sum of scores among those that pass
   * all filters.
   */
  | "kube"
  /**
   * The batch scheduler chose a node that holds the task's input, or else the one with the most free
   * processors.
   */
  | "batch";

/** The source of an autoscaler's recommendation. */
export type ScaleBasis = "metric" | "forecast" | "schedule";

/** A limit that keeps an autoscaler from following a recommendation. */
export type ScaleLimit =
  /** An earlier recommendation within the stabilisation window. */
  | "window"
  /** The scaling policy's maximum change per period. */
  | "policy"
  /** The autoscaler's `min` or `max` number of replicas. */
  | "bounds";

/** Metric of a horizontal autoscaler. */
export type ScaleMetric =
  /** CPU utilisation, in whole percent of the CPU request. */
  | "cpu"
  /** Tasks being served, per container. */
  | "concurrency"
  /** Tasks waiting or being served, per container. */
  | "backlog"
  /** Tasks waiting or being served, in total. */
  | "total_backlog";

/**
 * Scenario: the nodes, workload, policies and faults of one simulation. The same scenario and seed
 * always give the same run.
 */
export interface Scenario {
  /** Alert rules over metrics. Default: none. */
  alarms?: AlarmRule[];
  /** Autoscaling of services and nodes. Default: no autoscaling. */
  autoscale?: Autoscale | null;
  /** Batch jobs with stages, gangs and queues; needs `policies.binding: late`. Default: none. */
  batch?: Batch | null;
  /** Comparison with other consensus protocols under the same faults. Default: no comparison. */
  compare?: Compare | null;
  /**
   * Time lost on each context switch, under a queue discipline that does not set its own. Default 0.
   */
  context_switch?: Duration;
  /**
   * Consensus protocol of the control plane, with its parameters. Default: 1 control node that never
   * fails.
   */
  control?: ConsensusPolicy | null;
  /** Sharded data, which is rebalanced when nodes join or leave. Default: no data. */
  data?: Data | null;
  /**
   * Disk settings: checksums, and results stored by workers; needs a replicated control plane.
   * Default: no checksums and no stored results.
   */
  disks?: Disks | null;
  /** Error injection: the attempts that workers answer with an error. Default: no errors. */
  errors?: Errors | null;
  /**
   * Expectations, checked when the run ends: a map from a metric name, or a condition such as `two
   * leaders`, to its bounds. Default: none.
   */
  expect?: Record<string, Bounds>;
  /** Random fault injection. Default: no random faults. */
  faults?: Faults | null;
  /**
   * Lanes of the scenario's race, at most 6, each written as for `switchyard race --lane`: `as-is`,
   * `queue=lifo`. Default: none.
   */
  lanes?: string[];
  /**
   * Initial logs of control nodes: for each node name, the terms of its no-op entries in order. Every
   * node starts in the highest of these terms. Default: empty logs.
   */
  logs?: Record<string, number[]>;
  /**
   * Limit on the tasks in memory, for a run without `control`, `batch`, shared queues or clients that
   * wait for answers. Default: none.
   */
  multiprogramming?: Multiprogramming | null;
  /**
   * Network model: latency, bandwidth, message loss and regions. Default: no loss, and no latency
   * except 1 ms with a replicated control plane.
   */
  network?: Network;
  /**
   * Worker nodes. The list may be empty only with a node pool, or with a replicated control plane and
   * no workload.
   */
  nodes: NodeSpec[];
  /**
   * Free-form notes, such as the header of an imported file; they do not affect the run. Default:
   * none.
   */
  notes?: string[];
  /** Scheduling and resilience policies. */
  policies?: Policies;
  /**
   * Redundancy model: the workers as units of one service, with random failures, spares and repair
   * crews. Default: none.
   */
  redundancy?: Redundancy | null;
  /**
   * Whether a stopping container counts against the `surge` of a rolling update until it has ended, as
   * under Docker's `stop-first`. Default false, as in Kubernetes.
   */
  replace_after_stop?: boolean;
  /** Script: faults and other inputs, each at a given time. Default: none. */
  script?: Step[];
  /** Random seed, from which all randomness of the run is derived. */
  seed?: number;
  /** Services: groups of identical containers to keep running on the nodes. Default: none. */
  services?: ServiceSpec[];
  /** Description of the scenario in one or two sentences. Default: none. */
  summary?: string;
  /** Title, shown in lists of scenarios and in reports. */
  title?: string;
  /**
   * End time of the run; required with control nodes, services, autoscalers and anything else that
   * never stops. Default: the run ends when no event is left.
   */
  until?: Time | null;
  /** Format version, always 1. */
  version: number;
  /**
   * Warm-up time: rates, ratios, means, percentiles and outages cover only the time after it. Counts,
   * the makespan and costs cover the whole run. Default 0.
   */
  warm_up?: Duration;
  /** Workload: the sources of tasks. */
  workload?: Source[];
}

/** Scheduled scaling: a period with a minimum number of replicas. */
export interface Scheduled {
  /** Start time of the period. */
  at: Time;
  /** Interval at which the period repeats, from start to start. Default: no repetition. */
  every?: Duration | null;
  /** Length of the period. */
  for: Duration;
  /** Minimum number of replicas during the period. */
  min: number;
}

/** Policy written as a script in Rhai. */
export interface Script {
  /**
   * Values of the parameters that the script declares with `param`. Default: the declared defaults.
   */
  params?: Record<string, number>;
  /** Source text, which defines the function of the policy's family. */
  source: string;
}

/**
 * The number of an event in its trace, counted from 0. The same run gives the same numbers on every
 * host.
 */
export type Seq = number;

/**
 * Time series in buckets of equal width. The width doubles whenever there would be more than 512
 * buckets.
 */
export interface Series {
  /** The share of all processors in service that was in use in each bucket. */
  busy: number[];
  /** Tasks completed in each bucket. */
  completed: number[];
  /** The turnaround times of completed tasks. */
  latency: Latency;
  /** Mean number of running tasks in each bucket. */
  running: number[];
  /** Mean number of waiting tasks in each bucket. */
  waiting: number[];
  /** The width of a bucket. */
  width: Seconds;
}

/** A service: a set of identical containers. */
export type ServiceId = number;

/** Kind of workload. */
export type ServiceKind =
  /** Long-running service, like a Deployment. */
  | "service"
  /** Job: each container does its `work` and completes. */
  | "job"
  /**
   * Daemon, like a DaemonSet: 1 long-running container on each eligible node, including nodes that
   * join later.
   */
  | "daemon";

/** Service: a set of identical containers, with the rules that place them and keep them running. */
export interface ServiceSpec {
  /** Node affinity, pod affinity and pod anti-affinity. Default: none. */
  affinity?: Affinity;
  /**
   * Total number of container failures at which a job fails and its running containers are stopped; 0
   * acts as 1. A container that moves to another node counts from zero again. Default: no limit.
   */
  backoff_limit?: number | null;
  /** Disruption budget: the containers that a drain must leave ready. Default: no budget. */
  budget?: Budget | null;
  /**
   * Dependencies: a map from service names to the condition that each must reach before this service's
   * first container is created. Default: none.
   */
  depends_on?: Record<string, Condition>;
  /**
   * Eviction delay: the time for which containers stay bound to a node that was declared dead before
   * they are replaced, or `never`. Default 0 s.
   */
  eviction_delay?: EvictionDelay;
  /** Failure injection for the containers. Default: they never fail. */
  fails?: Fails | null;
  /**
   * Health check, both for readiness and liveness: a container that fails it is not ready and is
   * restarted. Default: none, so a started container is ready once it passes `startup` and
   * `readiness`, if set.
   */
  health?: Health | null;
  /** Container image: a name, or a name and a size. Default: an unnamed image of size 0. */
  image?: Image;
  /** Kind of workload: a long-running service, a job or a daemon. Default `service`. */
  kind?: ServiceKind;
  /**
   * Container labels, for affinities and spread constraints. The label `service` with the service's
   * name is added unless it is set here. Default: none.
   */
  labels?: Record<string, string>;
  /**
   * Resource limits: they bound the requests, the tasks that a container serves at once, and its CPU
   * use. Default: no limits.
   */
  limits?: Amounts;
  /**
   * Liveness probe: a container that fails it is restarted. It does not affect readiness. Default:
   * none.
   */
  liveness?: Health | null;
  /** Service name. The containers of a service `web` are named `web-1`, `web-2` and so on. */
  name: string;
  /** Node selector: the labels that a node must have. Default: any node. */
  node_selector?: Record<string, string>;
  /**
   * Ordered start, as in a StatefulSet: each container is created when the previous one is ready, and
   * updates go from the last to the first. Default false.
   */
  ordered?: boolean;
  /** Maximum number of a job's containers that run at once. Default: all of them. */
  parallelism?: number | null;
  /**
   * Initial placement: the names of the nodes on which containers 1, 2 and so on are already running
   * and ready; an empty name leaves that container pending. Taints are not checked. Default: all start
   * pending, unless they read shards.
   */
  placed_on?: string[];
  /**
   * Preemption: whether the containers evict those of lower priority instead of waiting for capacity.
   * Default true.
   */
  preempts?: boolean;
  /**
   * Priority: a larger number is scheduled first and may preempt smaller ones (the opposite of task
   * priorities). Default 0.
   */
  priority?: number;
  /**
   * Readiness probe, which decides whether a container is ready and never restarts it. Default: none.
   */
  readiness?: Health | null;
  /**
   * Number of replicas; for a job, the number of completions. A daemon does not take it. Default 1.
   */
  replicas?: number;
  /**
   * Resource requests: the amounts that each container reserves on its node. Default: for each
   * resource its limit, or else 0.
   */
  requests?: Amounts;
  /**
   * Restart policy and backoff for containers that exit or fail their checks. Default: always restart
   * (a job: on failure), with a backoff from 10 s to 300 s.
   */
  restart?: Restart;
  /**
   * Topology spread constraints, which spread the containers evenly over nodes, zones or regions.
   * Default: none.
   */
  spread?: Spread[];
  /**
   * Start-up time: from the start of a container until it serves. It is not ready before that. Default
   * 0 s.
   */
  start?: Duration;
  /**
   * Startup probe, which must pass before the other checks begin; a container that fails it is
   * restarted. Default: none.
   */
  startup?: Health | null;
  /**
   * Shutdown time: from the stop signal until a container has ended, together with the requests that
   * it still has. Default 0 s, which means that the container ends as soon as it has no request, and
   * after 30 s at the latest.
   */
  stop?: Duration;
  /** Tolerations, which allow the containers on nodes with matching taints. Default: none. */
  tolerations?: Toleration[];
  /** Rolling update strategy. Default: 25% surge and 25% unavailable. */
  update?: UpdateStrategy;
  /**
   * Work of each container of a job, as time on a node of speed 1. Required for a job, and allowed for
   * no other kind. Default: none.
   */
  work?: Duration | null;
}

/** Further distributions of a source's service time. */
export type ServiceTime =
  /** Normal distribution; a draw below 0 is repeated. */
  | {
    normal: {
      /** Standard deviation. */
      deviation: Duration;
      /** Mean duration, before draws are repeated. */
      mean: Duration;
    };
  }
  /** Measured times, of which each task draws one. */
  | { samples: Duration[] }
  /**
   * Measured percentiles, at least 2, such as `{p50: 20ms, p99.9: 1s}`. The distribution is log-normal
   * between them and beyond them; `min` and `max` cut it off.
   */
  | { percentiles: Record<string, Duration> };

/** A service. */
export interface ServiceView {
  /** The number of completed containers. */
  completed: number;
  /** The number of existing containers, including those that are being stopped. */
  containers: number;
  /** The dependencies of the service. */
  depends_on: DependencyView[];
  /** The desired number of containers or, for a job, the required number of completions. */
  desired: number;
  /** The number of containers that failed permanently. */
  failed: number;
  /** Whether the service is a job that failed because too many of its containers did. */
  gave_up: boolean;
  /** The ID of the service. */
  id: ServiceId;
  /** The desired container image. */
  image: string;
  /** The kind of service, which determines whether its containers run indefinitely. */
  kind: ServiceKind;
  /** The name of the service. */
  name: string;
  /** Whether the service's dependencies have been met, so that it could start. */
  opened: boolean;
  /** The number of ready containers. */
  ready: number;
  /** The number of container restarts. */
  restarts: number;
  /** The number of containers that have started. */
  started: number;
  /**
   * The seconds from the start of the run until all of the service's containers were first ready or,
   * for a job, completed.
   */
  time_to_ready: number | null;
  /** The number of containers that have the desired version. */
  updated: number;
  /** The desired version; 0 is the scenario's initial version. */
  version: number;
  /** The startup wave in dependency order; 0 for a service without dependencies. */
  wave: number;
}

/** A participant in the simulated system, at which events occur. */
export type Site =
  /** The client that sends the tasks of one class. */
  | { client: ClassId }
  /** The gateway through which tasks enter the system. */
  | "gateway"
  /** A node of the control plane: its copy of the ledger, and its dispatcher while it leads. */
  | { control: ReplicaId }
  /** A worker node. */
  | { worker: NodeId };

/** Change of a node's speed: `factor` for a worker, `delay` for a control node. */
export interface Slow {
  /**
   * Processing time of a control node per message and timer, initially 0; required for a control node.
   * Default: none.
   */
  delay?: Duration | null;
  /**
   * New speed of a worker, as a factor of its original speed from 0.001 to 100; required for a worker.
   * Default: none.
   */
  factor?: number | null;
  /** Name of the worker or control node. */
  node: string;
}

/** Task source: a list of `tasks`, or tasks generated from `arrivals` (or `think`) and `service`. */
export interface Source {
  /**
   * Admission control for the requests of this class; `[]` means none. Default: `policies.admit`.
   */
  admit?: AdmitPolicies | null;
  /** Arrival process of generated tasks; needs `service`. Default: none. */
  arrivals?: Arrivals | RateTable | null;
  /**
   * Whether a retry of a request of this class avoids the replica that just failed. Default false.
   */
  avoid_failed?: boolean;
  /** Load balancer that picks a replica of this tier. Default: `policies.balance`. */
  balance?: BalancePolicy | null;
  /**
   * Binding of this tier: `late` gives it one shared queue, from which a replica takes a request when
   * it has a free thread or core. Default: `policies.binding`.
   */
  binding?: Binding | null;
  /**
   * Cache on each replica: a hit is answered at once, and a miss makes the class's `calls`. Default:
   * no cache.
   */
  cache?: CacheSpec | null;
  /**
   * Downstream class that each task calls when its own work is done, or a list of calls that it makes
   * in turn. A class that is only called needs no `arrivals`, and without a `priority` its calls have
   * that of their caller. Default: none.
   */
  calls?: string | (string | Call)[] | null;
  /**
   * Class name of the source's tasks, by which metrics and colours are grouped. A further source of a
   * class takes the keys of the tier from the first, unless it sets its own. Outside the default
   * class, it also takes `nodes`, `calls`, `key` or `keys`, `timeout` and `retry`.
   */
  class?: string;
  /** Number of clients that share the source's requests, each with its own guards. Default 1. */
  clients?: number | null;
  /**
   * CPU cores that a task holds while it runs. Default: 1.
   */
  cpu?: number | null;
  /**
   * Relative deadline: the time from a task's arrival by which it should be done. Default: no
   * deadline.
   */
  deadline?: Duration | null;
  /**
   * Disk space that a task holds while it runs, in the unit of the nodes' `disk`. Default: 0.
   */
  disk?: number | null;
  /** Time at which the source stops generating tasks. Default: the end of the run. */
  end?: Time | null;
  /**
   * The user's estimate of a task's work, read by the predictors `estimate` and `least_squares`.
   * Default: no estimate.
   */
  estimate?: Duration | null;
  /**
   * Guards of each client and each calling replica of this class; `[]` means none. Default:
   * `policies.guard`.
   */
  guard?: GuardPolicies | null;
  /**
   * Whether a task keeps its CPU on the worker until its calls are answered, as a thread of a pool
   * does. Default false.
   */
  holds_worker?: boolean;
  /**
   * I/O bursts, during which a task releases its CPU. Default: no I/O.
   */
  io?: Io | null;
  /**
   * Routing key, such as a session or user ID: hashing balancers send equal keys to the same node.
   * Default: a unique key per task.
   */
  key?: string | null;
  /**
   * Key distribution from which generated tasks draw their routing keys, instead of one `key`.
   * Default: a unique key per task.
   */
  keys?: Keys | null;
  /** Maximum number of generated tasks. Default: no limit. */
  limit?: number | null;
  /**
   * Memory that a task holds while it runs, in the unit of the nodes' `memory`. Default: 0.
   */
  memory?: number | null;
  /**
   * Workers that may run the source's tasks, each by its name, its group, its node pool, its region or
   * a label. Default: all workers.
   */
  nodes?: string[];
  /**
   * Outcome of a client's request, or of an asynchronous call from a shared queue, whose replica
   * crashes. Other calls always fail. Default `rerun`.
   */
  on_crash?: OnCrash | null;
  /**
   * Patience: the time after which a client withdraws an attempt that has not started, which counts as
   * a timeout. Default: no limit.
   */
  patience?: Distribution | null;
  /**
   * Period of a task, by which rate-monotonic scheduling ranks it; it does not make the task repeat.
   * Default: the interval of `deterministic` arrivals, or no period.
   */
  period?: Duration | null;
  /** Share of poison requests, from 0 to 1: each crashes every worker that runs it. Default 0. */
  poison?: number;
  /**
   * Size of the connection pool that each calling replica has for this tier. All its calls to the tier
   * share the pool, except those that set `connections`. Default: no limit.
   */
  pool?: number | null;
  /**
   * Priority of a task: a smaller number runs first. Default: 0.
   */
  priority?: number | null;
  /** Queue discipline of this tier. Default: `policies.queue`. */
  queue?: QueuePolicy | null;
  /** Maximum number of waiting requests per queue of this tier. Default: `policies.queue_limit`. */
  queue_limit?: number | null;
  /**
   * Region of the client that sends a task. Default: the unnamed region.
   */
  region?: string | null;
  /** Retry policy for this source. Default: `policies.retry`, or none for a message. */
  retry?: RetryPolicy | null;
  /**
   * Name of the service whose containers run the tasks of the class. Default: the service that
   * `autoscale` names for the class, or none.
   */
  served_by?: string | null;
  /**
   * Service time distribution: the work of a generated task, as time on a worker of speed 1. Required
   * unless the source lists its `tasks`. Default: none.
   */
  service?: Distribution | ServiceTime | null;
  /** Time at which the source starts generating tasks. Default 0 s. */
  start?: Time;
  /** Explicit list of tasks, instead of `arrivals`. Default: none. */
  tasks?: TaskSpec[];
  /**
   * Tenant that owns a task, for the fair-share policies. Only tenants that `workload` names exist.
   * Default: one unnamed tenant.
   */
  tenant?: string | null;
  /**
   * Think time of a closed loop, instead of `arrivals`: each client waits this long, sends a request
   * and waits for its outcome. Default: an open loop.
   */
  think?: Distribution | null;
  /**
   * Maximum number of requests in progress on each replica. A request holds its thread until it is
   * answered, and the working threads share the replica's cores. Default: a request takes whole cores
   * while it works.
   */
  threads?: number | null;
  /**
   * Class whose tier also serves this class, with the same replicas, threads and queues. Default: the
   * class has its own tier.
   */
  tier?: string | null;
  /**
   * Timeout of one attempt, for this source. For a message, it starts when a consumer takes the
   * message. Default: `policies.client.timeout`, or none for a message.
   */
  timeout?: Duration | null;
  /**
   * Weight of a task under proportional-share and weighted policies, such as its number of lottery
   * tickets. Default: 1.
   */
  weight?: number | null;
}

/** An interval in which a task ran or did I/O on a node: one bar of the Gantt chart. */
export interface Span {
  /** The attempt number. */
  attempt: number;
  /** The class of the task. */
  class: ClassId;
  /** The end time, or `null` while the task runs. The end of an I/O is known from its start. */
  end: Seconds | null;
  /**
   * The lane on the node, counted from 0: a node that runs several tasks at once has several. I/O has
   * lanes of its own.
   */
  lane: number;
  /** The node that the task was on. */
  node: NodeId;
  /** The reason why the span ended. */
  outcome: SpanOutcome;
  /** The start time. */
  start: Seconds;
  /** The event that began the span. */
  started: Seq;
  /** Whether the task ran or did I/O. */
  stretch: Stretch;
  /** The ID of the task. */
  task: TaskId;
}

/** The meaning of a span. */
export type SpanKind =
  /** A request or a call, with all its attempts. */
  | "request"
  /** One attempt at a request. */
  | "attempt"
  /** A wait in a queue for a replica, a thread or a core. */
  | "queue"
  /** Work, including the time by which sharing cores slows it down. */
  | "work"
  /** The task's own I/O. */
  | "io"
  /** A wait for a connection from the caller's pool. */
  | "connection"
  /** The journey of a message, including its retransmissions. */
  | "network"
  /** The delay between a failed attempt and the next. */
  | "backoff"
  /** A wait at a client's guard, such as a bulkhead. */
  | "guard"
  /** A delay by an admission rule, such as a leaky bucket. */
  | "admission"
  /** A wait for a replicated control plane to record, assign or complete the task. */
  | "control_plane"
  /** A wait for the calls of another request that missed the same cache key. */
  | "coalesced_miss"
  /** A wait on a replica that has crashed, is paused or hangs. */
  | "replica_down";

/** The reason why a task's span ended. */
export type SpanOutcome =
  /** The span has not ended yet. */
  | "running"
  /** The task was done. */
  | "finished"
  /** The task was preempted by another, or its time slice ended. */
  | "preempted"
  /** The task blocked on I/O. */
  | "blocked"
  /** The node was lost or taken out of service. */
  | "lost";

/** The spans of one request. */
export interface SpanTree {
  /** The consecutive intervals that make up the latency. */
  critical_path: PathSegment[];
  /**
   * Whether later spans were left out because there were too many. Their time on the critical path
   * belongs to the enclosing attempt or request.
   */
  is_truncated: boolean;
  /** The time until the request was answered or failed, or else until the run ended. */
  latency: Seconds;
  /** The spans in depth-first order, beginning with the request. Siblings are in order of start. */
  spans: RequestSpan[];
}

/** The predicted availability and price for one number of spares. */
export interface SpareOption {
  /** The minutes of downtime per year. */
  downtime: number;
  /** The availability in nines. */
  nines: number;
  /** The price per hour, if every unit has one. */
  price: number | null;
  /** The number of spares. */
  spares: number;
}

/** Settings of LATE (longest approximate time to end), which picks tasks for speculative execution. */
export interface Speculation {
  /**
   * Maximum number of backup copies at a time, as a share of the cluster's CPU cores from 0 to 1; 1
   * copy is always allowed. Default 0.1.
   */
  copies?: number;
  /** Interval between checks for stragglers. Default 3 s. */
  every?: Duration;
  /** Minimum running time before a task can count as slow. Default 60 s. */
  min_age?: Duration;
  /**
   * Slowness threshold, as a quantile of progress from 0 to 1: tasks of a stage, and nodes, below it
   * count as slow. Default 0.25.
   */
  slow?: number;
}

/** Temporary condition of a worker, for the steps `stall` and `warn`. */
export interface Spell {
  /** Duration of the condition. */
  for: Duration;
  /** Name of the worker, or a label such as `zone=a`. */
  node: string;
}

/** Interruptions of spot nodes. */
export interface Spot {
  /** Mean time until a node gets its interruption notice; exponentially distributed. */
  lifetime: Duration;
  /**
   * Notice period: the node is drained for this long, then removed with whatever still runs on it.
   */
  notice: Duration;
}

/** Topology spread constraint: spreads containers evenly over domains such as nodes or zones. */
export interface Spread {
  /** Label selector for the containers that are counted. Default: those of the same service. */
  labels?: Expression[] | null;
  /**
   * Label keys whose values must equal those of the container being placed; keys that it lacks are
   * ignored. Default: none.
   */
  match_label_keys?: string[];
  /**
   * Maximum skew: the number of containers by which a domain may exceed the emptiest one. Default 1.
   */
  max_skew?: number;
  /**
   * Minimum number of domains; with fewer, the emptiest domain counts as having 0 containers. Default
   * 1.
   */
  min_domains?: number | null;
  /**
   * Node affinity policy: whether nodes that fail the container's node selector or affinity count for
   * the skew. Default `honor`.
   */
  node_affinity_policy?: NodeAffinityPolicy;
  /**
   * Node taints policy: whether nodes with taints that the container does not tolerate count for the
   * skew. Default `ignore`.
   */
  node_taints_policy?: NodeTaintsPolicy;
  /**
   * Whether nodes without the topology label are scored by the other constraints instead of ranking
   * last; for `schedule_anyway` only. Default false.
   */
  optional?: boolean;
  /**
   * Topology key: nodes with the same value of this label form one domain. Default
   * `kubernetes.io/hostname`.
   */
  topology?: string;
  /** Action when the constraint cannot be satisfied. Default `do_not_schedule`. */
  unsatisfied?: Unsatisfied;
}

/** Policy of the `standby` family: its key, or a map from its key to its parameters. */
export type StandbyPolicy =
  /** Policy key alone: all parameters have their defaults. */
  | "cold" | "warm" | "hot" | "active_active"
  /**
   * Keeps spares switched off: cheap and free of wear, but failover is slow and loses the writes since
   * the last backup.
   */
  | {
    cold: {
      /** The time between two backups. */
      backup?: Duration;
      /** Cost of an idle spare, as a share of its price. */
      cost?: number;
      /** Failover time, including detection. */
      takeover?: Duration;
    } | null;
  }
  /** Keeps spares running a little behind: they take over soon, and lack the last few writes. */
  | {
    warm: {
      /** Cost of an idle spare, as a share of its price. */
      cost?: number;
      /** Replication lag of a spare. */
      lag?: Duration;
      /** Failover time, including detection. */
      takeover?: Duration;
      /** Failure rate of an idle spare, relative to a working unit. */
      wear?: number;
    } | null;
  }
  /**
   * Keeps spares in step with the primary: they take over once the failure is noticed and lose
   * nothing, at the full price.
   */
  | {
    hot: {
      /** Failover time, including detection. */
      takeover?: Duration;
    } | null;
  }
  /** Lets every unit serve: needs no failover, and the spare capacity shortens the queues. */
  | { active_active: Record<string, never> | null };

/**
 * The mean, percentiles and maximum of one measurement over many tasks. Without samples, they are 0
 * here and `null` in JSON.
 */
export interface Stat {
  max: number | null;
  mean: number | null;
  p50: number | null;
  p90: number | null;
  p95: number | null;
  p99: number | null;
}

/** The result of filtering a node for a pod. */
export type Status =
  /** The node accepts the pod. */
  | "Fits"
  /** The node rejects the pod, but might accept it after other pods are preempted. */
  | "Unschedulable"
  /** The node rejects the pod, whichever pods are evicted. */
  | "UnschedulableAndUnresolvable";

/** Script step: a time `at` and exactly one action, such as `{at: 12s, crash: w3}`. */
export type Step =
  /**
   * Crashes the named worker or control node, which loses everything but its disk. Here and in other
   * steps, a label such as `zone=a` selects every worker that has it, a group's or a region's name all
   * of its nodes, and `leader` or `follower` selects a control node by its role.
   */
  | {
    /** Time of the step. */
    at: Time;
    crash: string;
  }
  /** Restarts the named node after a crash: a worker without tasks, a control node from its disk. */
  | {
    /** Time of the step. */
    at: Time;
    restart: string;
  }
  /** Pauses the named node, which keeps its state until `resume`. */
  | {
    /** Time of the step. */
    at: Time;
    pause: string;
  }
  /** Resumes the named node after a pause. */
  | {
    /** Time of the step. */
    at: Time;
    resume: string;
  }
  /** Changes the speed of a worker, or the processing delay of a control node. */
  | {
    /** Time of the step. */
    at: Time;
    slow: Slow;
  }
  /** Adds worker nodes. */
  | {
    add_node: NodeSpec;
    /** Time of the step. */
    at: Time;
  }
  /** Removes the named worker; its tasks are rescheduled. */
  | {
    /** Time of the step. */
    at: Time;
    remove_node: string;
  }
  /** Submits tasks. */
  | {
    /** Time of the step. */
    at: Time;
    submit: Submit;
  }
  /** Changes the queue discipline, `policies.queue`. */
  | {
    /** Time of the step. */
    at: Time;
    set_queue: QueuePolicy;
  }
  /** Changes the load balancer, `policies.balance`. */
  | {
    /** Time of the step. */
    at: Time;
    set_balance: BalancePolicy;
  }
  /** Changes the placement policy, `policies.place`. */
  | {
    /** Time of the step. */
    at: Time;
    set_place: PlacePolicy;
  }
  /** Changes the predictor, `policies.predict`, for tasks that arrive from now on. */
  | {
    /** Time of the step. */
    at: Time;
    set_predict: PredictPolicy;
  }
  /**
   * Partitions the network into 2 or more groups of names, until `heal`; nodes in no group still reach
   * all groups. `others` stands for the control nodes that are not named.
   */
  | {
    /** Time of the step. */
    at: Time;
    partition: string[][];
  }
  /** Cuts a link in one direction, until `heal`. */
  | {
    /** Time of the step. */
    at: Time;
    cut: Way;
  }
  /** Heals all partitions, cuts, isolations and impaired links; written `heal: all`. */
  | {
    /** Time of the step. */
    at: Time;
    heal: All;
  }
  /** Forces an election timeout on the named control node, which starts an election. */
  | {
    /** Time of the step. */
    at: Time;
    timeout: string;
  }
  /** Transfers leadership to the named control node. */
  | {
    /** Time of the step. */
    at: Time;
    transfer: string;
  }
  /** Isolates the named node from all its peers, until `heal`. */
  | {
    /** Time of the step. */
    at: Time;
    isolate: string;
  }
  /** Impairs a link in one direction, until `heal`: it loses, duplicates or delays messages. */
  | {
    /** Time of the step. */
    at: Time;
    impair: Impair;
  }
  /** Sets the clock drift of a control node. */
  | {
    /** Time of the step. */
    at: Time;
    drift: {
      /** Name of the control node. */
      node: string;
      /** Clock rate, as a factor from 0.1 to 10: 1.1 is 10% fast. */
      rate: number;
    };
  }
  /** Fills the disk of the named control node, which accepts no writes until `free_disk`. */
  | {
    /** Time of the step. */
    at: Time;
    fill_disk: string;
  }
  /** Frees the disk of the named control node, which accepts writes again. */
  | {
    /** Time of the step. */
    at: Time;
    free_disk: string;
  }
  /** Sets the disk latency of a control node. A crash loses the writes that are not yet durable. */
  | {
    /** Time of the step. */
    at: Time;
    slow_disk: {
      /** Name of the control node. */
      node: string;
      /** Time to make a write durable (fsync). */
      sync: Duration;
    };
  }
  /**
   * Makes a control node's disk lie: a crash loses the latest writes although they were reported as
   * durable. Protocols rely on their disks, so this may violate safety.
   */
  | {
    /** Time of the step. */
    at: Time;
    lying_disk: {
      /** Name of the control node. */
      node: string;
      /** Maximum number of writes that a crash loses; 0 makes the disk reliable again. */
      writes: number;
    };
  }
  /** Makes the named control node take a snapshot and compact its log. */
  | {
    /** Time of the step. */
    at: Time;
    snapshot: string;
  }
  /**
   * Changes the membership of the control plane to a new set of voters, creating the nodes that do not
   * exist yet.
   */
  | {
    /** Time of the step. */
    at: Time;
    set_replicas: {
      /** Names of the voters after the change, such as `[n1, n2, n4]`. */
      voters: string[];
      /** Method of the membership change. */
      way?: ChangeWay;
    };
  }
  /**
   * Asks the leader to add the named control node as a learner, which gets the log but has no vote.
   * The node is created if it does not exist.
   */
  | {
    add_learner: string;
    /** Time of the step. */
    at: Time;
  }
  /** Asks the leader to promote the named control node to a voter, as a single-server change. */
  | {
    /** Time of the step. */
    at: Time;
    promote: string;
  }
  /** Asks the leader to remove the named control node, as a single-server change. */
  | {
    /** Time of the step. */
    at: Time;
    remove_member: string;
  }
  /** Expires all election timers now, to provoke a split vote; written `split_vote: all`. */
  | {
    /** Time of the step. */
    at: Time;
    split_vote: All;
  }
  /**
   * Sets all election timers to expire together with the latest one; written `align_timers: all`.
   */
  | {
    align_timers: All;
    /** Time of the step. */
    at: Time;
  }
  /** Staggers the election timers so that they expire far apart; written `spread_timers: all`. */
  | {
    /** Time of the step. */
    at: Time;
    spread_timers: All;
  }
  /** Sends a client's read to the named control node. */
  | {
    /** Time of the step. */
    at: Time;
    read: string;
  }
  /** Starts a rolling update of a service to a new image. */
  | {
    /** Time of the step. */
    at: Time;
    update: Rollout;
  }
  /** Scales a service to a number of replicas. */
  | {
    /** Time of the step. */
    at: Time;
    scale: {
      /** New number of replicas. */
      replicas: number;
      /** Name of the service. */
      service: string;
    };
  }
  /**
   * Drains the named worker: its containers are evicted as far as disruption budgets allow, and it
   * gets no new containers or tasks.
   */
  | {
    /** Time of the step. */
    at: Time;
    drain: string;
  }
  /** Uncordons the named worker after a drain, so that it gets work again. */
  | {
    /** Time of the step. */
    at: Time;
    uncordon: string;
  }
  /** Stops all services in reverse dependency order; written `down: all`. */
  | {
    /** Time of the step. */
    at: Time;
    down: All;
  }
  /** Starts all services again after `down`, in dependency order; written `up: all`. */
  | {
    /** Time of the step. */
    at: Time;
    up: All;
  }
  /** Sends a client's read with a given read mode, instead of the control plane's own. */
  | {
    /** Time of the step. */
    at: Time;
    read_as: {
      /** Name of the control node. */
      node: string;
      /** Read mode; `lease` needs a control plane with `reads: lease`. */
      way: ReadWay;
    };
  }
  /**
   * Drops a message in flight, given by the number of the event that sent it. On a connection it is
   * retransmitted later.
   */
  | {
    /** Time of the step. */
    at: Time;
    drop: number;
  }
  /** Holds a message in flight, given by the number of the event that sent it. */
  | {
    /** Time of the step. */
    at: Time;
    hold: number;
  }
  /** Delivers a message in flight now, given by the number of the event that sent it. */
  | {
    /** Time of the step. */
    at: Time;
    deliver: number;
  }
  /**
   * Sends a client's write of 1 character to the leader, to be appended to the log. It is not retried.
   */
  | {
    /** Time of the step. */
    at: Time;
    write: string;
  }
  /** Changes the client settings, `policies.client`. */
  | {
    /** Time of the step. */
    at: Time;
    set_client: Client;
  }
  /** Changes the retry policy, `policies.retry`. */
  | {
    /** Time of the step. */
    at: Time;
    set_retry: RetryPolicy;
  }
  /** Replaces the guards of every client, `policies.guard`, and resets their state. */
  | {
    /** Time of the step. */
    at: Time;
    set_guard: GuardPolicies;
  }
  /** Changes the admission control, `policies.admit`. */
  | {
    /** Time of the step. */
    at: Time;
    set_admit: AdmitPolicies;
  }
  /** Changes the error injection, `errors`. */
  | {
    /** Time of the step. */
    at: Time;
    set_errors: Errors;
  }
  /** Changes the failure detector, `policies.detect`. */
  | {
    /** Time of the step. */
    at: Time;
    set_detect: DetectPolicy;
  }
  /** Changes the self-healing rules, `policies.heal`. */
  | {
    /** Time of the step. */
    at: Time;
    set_heal: HealPolicies;
  }
  /** Changes the standby mode of spares, `policies.standby`. */
  | {
    /** Time of the step. */
    at: Time;
    set_standby: StandbyPolicy;
  }
  /**
   * Pauses a worker for a given time, then resumes it. With `node: message/12`, delays the message
   * that event 12 sent by that time.
   */
  | {
    /** Time of the step. */
    at: Time;
    stall: Spell;
  }
  /** Makes a worker show signs of failure for a given time, then crash. */
  | {
    /** Time of the step. */
    at: Time;
    warn: Spell;
  }
  /**
   * Cancels all open requests of the named class. `cut/n1<->n2` instead mends that link in both
   * directions, and `script/faults` cancels the pending faults and repairs that are random or listed
   * above this step.
   */
  | {
    /** Time of the step. */
    at: Time;
    cancel: string;
  }
  /**
   * Corrupts a log entry on a control node's disk (Raft only). The node reads it when it restarts.
   */
  | {
    /** Time of the step. */
    at: Time;
    corrupt_disk: {
      /**
       * Position of the entry, counted back from the last one, which is 0. In a shorter log the first
       * entry is corrupted.
       */
      back?: number;
      /** Name of the control node. */
      node: string;
    };
  }
  /**
   * Corrupts the results on the named worker's disk; needs `disks.results`. The worker reads them when
   * it restarts.
   */
  | {
    /** Time of the step. */
    at: Time;
    corrupt_results: string;
  }
  /**
   * Empties the caches of a class, or else those on a worker, a group, a region or the workers with a
   * label.
   */
  | {
    /** Time of the step. */
    at: Time;
    flush: string;
  }
  /**
   * Scales the arrival rate of sources, and leaves the sizes of their tasks alone. Cycles and the rows
   * of a table keep their times, and bursts their mean lengths.
   */
  | {
    /** Time of the step. */
    at: Time;
    set_load: LoadChange;
  };

/** The reason why a container is ordered to stop. */
export type StopReason =
  /** The service has more containers than desired. */
  | "scaled"
  /** A container of another version replaces this one. */
  | "updated"
  /** All services are being stopped. */
  | "down"
  /** The container's node is being drained. The container will be rescheduled. */
  | "evicted"
  /** A container with a higher priority preempts this one, which will be rescheduled. */
  | "preempted"
  /** The container's job has failed. */
  | "job_failed";

/** Straggler injection: each task and each backup copy is slowed down at random. */
export interface Stragglers {
  /** Probability that a task is a straggler, from 0 to 1. */
  share: number;
  /** Factor by which a straggler takes longer, from 1 to 1000. */
  slowdown: number;
}

/** The activity of a task during a span. */
export type Stretch =
  /** The task runs. */
  | "run"
  /** The task does I/O. */
  | "io";

/** A change that is overdue, with the reason and the liveness verdict. */
export interface StuckChange {
  /** The longest wait that the scenario's timeouts and delays alone can explain. */
  bound: Seconds;
  /** Whether liveness is violated, because no fault explains the wait. */
  broken: boolean;
  /** The lasting fault that explains the wait, if there is one. */
  cause: Cause | null;
  /** The name of the container concerned, or empty. */
  container: string;
  /** The step that is overdue. */
  kind: ChangeKind;
  /**
   * The name of that container's worker or of the control node that the cause is about, or empty.
   */
  node: string;
  /** An English sentence that summarises the other fields. */
  sentence: string;
  /** The time since which the step has been due. */
  since: Seconds;
}

/** Tasks that a script step submits. */
export interface Submit {
  /** Class of the tasks, which the scenario must already have. */
  class: string;
  /** Number of tasks. */
  count?: number;
  /**
   * CPU cores that a task holds while it runs. Default: that of the class's source, or else 1.
   */
  cpu?: number | null;
  /**
   * Relative deadline: the time from a task's arrival by which it should be done. Default: that of the
   * class's source, or else no deadline.
   */
  deadline?: Duration | null;
  /**
   * Disk space that a task holds while it runs, in the unit of the nodes' `disk`. Default: that of the
   * class's source, or else 0.
   */
  disk?: number | null;
  /**
   * The user's estimate of a task's work, read by the predictors `estimate` and `least_squares`.
   * Default: that of the class's source, or else no estimate.
   */
  estimate?: Duration | null;
  /**
   * I/O bursts, during which a task releases its CPU. Default: that of the class's source, or else no
   * I/O.
   */
  io?: Io | null;
  /**
   * Routing key, such as a session or user ID: hashing balancers send equal keys to the same node.
   * Default: that of the class's source, or else a unique key per task.
   */
  key?: string | null;
  /**
   * Memory that a task holds while it runs, in the unit of the nodes' `memory`. Default: that of the
   * class's source, or else 0.
   */
  memory?: number | null;
  /**
   * Period of a task, by which rate-monotonic scheduling ranks it; it does not make the task repeat.
   * Default: that of the class's source, or else the interval of `deterministic` arrivals, or no
   * period.
   */
  period?: Duration | null;
  /**
   * Priority of a task: a smaller number runs first. Default: that of the class's source, or else 0.
   */
  priority?: number | null;
  /**
   * Region of the client that sends a task. Default: that of the class's source, or else the unnamed
   * region.
   */
  region?: string | null;
  /**
   * Tenant that owns a task, for the fair-share policies. Only tenants that `workload` names exist.
   * Default: that of the class's source, or else one unnamed tenant.
   */
  tenant?: string | null;
  /**
   * Weight of a task under proportional-share and weighted policies, such as its number of lottery
   * tickets. Default: that of the class's source, or else 1.
   */
  weight?: number | null;
  /** Service time of each task on a worker of speed 1. */
  work: Duration;
}

/**
 * Statistics of tasks, with times in seconds. Percentiles use the nearest rank: the smallest observed
 * value such that at least p percent are no larger. Beyond the first 1,024 tasks they come from a
 * histogram with a relative bucket width of 1/64, so they are at most 1.6 % too high.
 */
export interface Summary {
  /** The number of tasks with a deadline that were completed, or are unfinished and past it. */
  due: number;
  /** Jain's fairness index of the slowdowns: 1 when all tasks were slowed down alike. */
  fairness: number | null;
  /** The number of tasks that were completed after their deadline, or are unfinished and past it. */
  late: number;
  /**
   * The maximum lateness (completion time minus deadline) in seconds, which is negative if all tasks
   * were on time. In this field and in `mean_tardiness`, an unfinished task past its deadline counts
   * as if it ended now.
   */
  max_lateness: number | null;
  /**
   * The mean tardiness of tasks with a deadline, in seconds: the time from deadline to completion, or
   * 0 for a task that was on time.
   */
  mean_tardiness: number | null;
  /** The time from a task's arrival until it first runs. */
  response: Stat;
  /** The turnaround time divided by a task's work; 1 is best. */
  slowdown: Stat;
  /** The number of completed tasks. */
  tasks: number;
  /** The time from a task's arrival until the ledger records it as completed. */
  turnaround: Stat;
  /** The turnaround time minus the time that a task ran or did I/O. */
  wait: Stat;
  /** Mean turnaround in which each task counts by its weight, seconds. */
  weighted_turnaround: number | null;
}

/** Taint: a mark on a node that repels containers without a matching toleration. */
export interface Taint {
  /** Effect on containers that do not tolerate the taint. Default `no_schedule`. */
  effect?: TaintEffect;
  /** Taint key. */
  key: string;
  /** Taint value. Default: empty. */
  value?: string;
}

/** Effect of a taint on containers that do not tolerate it. */
export type TaintEffect =
  /** Containers without a toleration are not scheduled on the node. */
  | "no_schedule"
  /** Containers without a toleration prefer other nodes. */
  | "prefer_no_schedule"
  /**
   * Containers without a toleration are not scheduled on the node. Taints do not change during a run,
   * so no container is evicted by one.
   */
  | "no_execute";

/**
 * Task counts. `arrived` is the sum of `submitting`, `waiting`, `running`, `completed` and `rejected`.
 */
export interface Tally {
  /** The number of tasks that clients have sent. */
  arrived: number;
  /** The number of tasks recorded as completed. */
  completed: number;
  /** Orders and reports refused because their attempt number was not the current one. */
  fenced: number;
  /**
   * The number of times that a task was assigned to a different node than the previous task with the
   * same key.
   */
  moved: number;
  /**
   * The number of times that a running task was preempted or recalled. The end of a time slice does
   * not count.
   */
  preempted: number;
  /** The number of rejected tasks. */
  rejected: number;
  /**
   * The number of times that a task was taken away from its node and requeued, for example because the
   * node was lost.
   */
  requeued: number;
  /** The number of running tasks. */
  running: number;
  /** The number of tasks that are sent but not yet recorded in the ledger. */
  submitting: number;
  /**
   * The number of tasks that are in the central queue or a worker's queue, in transit to a worker, or
   * blocked on I/O.
   */
  waiting: number;
}

/** The full details of one task, as shown in the web page's inspector. */
export interface TaskDetail {
  /** The time at which the current I/O completes, if the task is blocked. */
  blocked: Seconds | null;
  /** The time at which the ledger recorded the task as completed. */
  completed: Seconds | null;
  /** The time at which the task first started to run. */
  first_run: Seconds | null;
  /** The task's routing key, if it has one. */
  key: string | null;
  /** The node to which the task was last assigned. */
  node: NodeId | null;
  /** The status of the task in the ledger. */
  status: TaskStatus;
  /** The basic attributes of the task. */
  task: TaskView;
}

/** A task, numbered in the order of arrival. */
export type TaskId = number;

/** Task that is listed explicitly. */
export interface TaskSpec {
  /** Dependencies: the names of the tasks that must finish before this one starts. Default: none. */
  after?: string[];
  /** Arrival time. */
  arrival?: Time;
  /**
   * Class name; tasks of one source that arrive together keep their order across classes. Default:
   * that of its source.
   */
  class?: string | null;
  /**
   * CPU cores that a task holds while it runs. Default: that of its source, or else 1.
   */
  cpu?: number | null;
  /**
   * Relative deadline: the time from a task's arrival by which it should be done. Default: that of its
   * source, or else no deadline.
   */
  deadline?: Duration | null;
  /**
   * Disk space that a task holds while it runs, in the unit of the nodes' `disk`. Default: that of its
   * source, or else 0.
   */
  disk?: number | null;
  /**
   * The user's estimate of a task's work, read by the predictors `estimate` and `least_squares`.
   * Default: that of its source, or else no estimate.
   */
  estimate?: Duration | null;
  /**
   * Amount that the task fetches from each named task of `after`, instead of that task's whole
   * `output`. Default: none.
   */
  inputs?: Record<string, number>;
  /**
   * I/O bursts, during which a task releases its CPU. Default: that of its source, or else no I/O.
   */
  io?: Io | null;
  /**
   * I/O bursts at given points of the task's work, in order. They replace the `io` of its source.
   * Default: none.
   */
  io_bursts?: IoBurst[];
  /**
   * Routing key, such as a session or user ID: hashing balancers send equal keys to the same node.
   * Default: that of its source, or else a unique key per task.
   */
  key?: string | null;
  /**
   * Memory that a task holds while it runs, in the unit of the nodes' `memory`. Default: that of its
   * source, or else 0.
   */
  memory?: number | null;
  /** Task name. Default: `T1`, `T2` and so on, in order of arrival. */
  name?: string | null;
  /**
   * Output size, in the data unit of `network.bandwidth`: a dependent task on another node fetches it
   * before it starts. Default 0.
   */
  output?: number;
  /**
   * Period of a task, by which rate-monotonic scheduling ranks it; it does not make the task repeat.
   * Default: that of its source, or else the interval of `deterministic` arrivals, or no period.
   */
  period?: Duration | null;
  /**
   * Priority of a task: a smaller number runs first. Default: that of its source, or else 0.
   */
  priority?: number | null;
  /**
   * Region of the client that sends a task. Default: that of its source, or else the unnamed region.
   */
  region?: string | null;
  /**
   * Tenant that owns a task, for the fair-share policies. Only tenants that `workload` names exist.
   * Default: that of its source, or else one unnamed tenant.
   */
  tenant?: string | null;
  /**
   * Weight of a task under proportional-share and weighted policies, such as its number of lottery
   * tickets. Default: that of its source, or else 1.
   */
  weight?: number | null;
  /** Service time (burst time) on a worker of speed 1. */
  work: Duration;
}

/** The status of a task in the ledger. */
export type TaskStatus =
  /** The task is recorded and waits for a node. */
  | "waiting"
  /** The task is assigned to a node, where it is queued or running. */
  | "assigned"
  /** The task is completed. */
  | "completed"
  /** The task was rejected. */
  | "rejected";

/** A task. */
export interface TaskView {
  /** The arrival time. */
  arrival: Seconds;
  /** The number of times that the task has been assigned to a node. */
  attempt: number;
  /** The class of the task. */
  class: ClassId;
  /** The deadline, or `Infinity` (null in JSON) if the task has none. */
  deadline: Seconds | null;
  /** The resources that the task needs while it runs: processors, memory, disk. */
  demand: [number, number, number];
  /** The ID of the task. */
  id: TaskId;
  /** The name of the task. */
  name: string;
  /** The predicted total work, which the policies use for their decisions. */
  predicted: Seconds;
  /** The priority of the task. A smaller number goes first. */
  priority: number;
  /** The work that remains to be done. */
  remaining: Seconds;
  /** The time at which the task entered this queue or, if it is running, last started to run. */
  since: Seconds;
  /** The tenant that owns the task. */
  tenant: TenantId;
  /** The total work of the task. */
  work: Seconds;
}

/** A tenant, who owns tasks. */
export type TenantId = number;

/**
 * A term (or ballot, epoch, view): it has at most one leader. It is counted from 1; 0 is before the
 * first election.
 */
export type Term = number;

/** The rule for breaking a tie between nodes with the highest score. */
export type Tie =
  /** The first of the tied nodes. */
  | "First"
  /**
   * A uniformly random node, chosen with one draw from a seeded stream. Kubernetes gets the same
   * distribution by reservoir sampling.
   */
  | {
    Random: {
      /** The seed of the random stream. */
      seed: number;
    };
  };

/** The timers of a replica. */
export type Timer =
  /** The election timeout, after which a replica that has heard no leader campaigns. */
  | "election"
  /** The interval at which a leader sends heartbeats. */
  | "heartbeat"
  /** The interval at which a leader checks that it has heard from a quorum. */
  | "check_quorum"
  /**
   * The minimum election timeout since the leader was last heard, after which votes may be granted
   * again.
   */
  | "stickiness"
  /** The expiry of the lease from the heartbeat round with this number. */
  | { lease: number }
  /** The timeout of a leadership transfer. */
  | "transfer";

/** A running timer. Its progress is (now − set) / (due − set). */
export interface TimerView {
  /** The time at which the timer fires. */
  due: Seconds;
  /** The time at which the timer was set. */
  set: Seconds;
}

/** The choice of a practice question on timestamps, and a student's entries. */
export interface TimestampAttempt {
  /**
   * The Lamport timestamp and the vector of each event in turn, then `before`, `after` or `concurrent`
   * for each pair. Empty entries are not judged.
   */
  entries?: string[];
  /** The language of the feedback. */
  lang?: Lang;
  /** The number of the question. */
  seed?: number;
  /** The width that is available for the diagram, in pixels. */
  width?: number;
}

/** Typed events, and the options for showing them. */
export interface TimestampOptions {
  /** The names of two events to compare. The first and the last event replace unknown ones. */
  compare?: string[];
  /** A line such as `P1: a b c` for each process, and messages such as `a -> d`. */
  events?: string;
  /** The language of the results and errors. */
  lang?: Lang;
  /** The width that is available for the diagram, in pixels. */
  width?: number;
}

/** A practice question on timestamps, with the feedback on an attempt. */
export interface TimestampPractice {
  /** The space-time diagram, without timestamps. */
  diagram: Markup;
  /** The question as typed events. */
  events: string;
  /** The explanation of the mistake, or the number of right entries. */
  feedback: string;
  /** The index of the first wrong entry. */
  mistake: number | null;
  /** The names of the events, causes before their effects. */
  names: string[];
  /** The pairs of events to compare. */
  pairs: string[][];
}

/** The timestamps of typed events. */
export interface TimestampReport {
  /** The names of the two compared events. */
  compared: string[];
  /** The space-time diagram. */
  diagram: Markup;
  /** The names of all events. */
  names: string[];
  /** Notes on events that may have been misunderstood. */
  notes: string[];
  /** The relation of the compared events, with its reason. */
  relation: string;
  /** A table with each event's timestamps and the events that are concurrent with it. */
  table: Markup;
}

/** Toleration: allows containers on nodes with a matching taint. */
export interface Toleration {
  /** Taint effect to match. Default: every effect. */
  effect?: TaintEffect | null;
  /**
   * Taint key to match; an empty key with the operator `exists` matches every taint. Default: empty.
   */
  key?: string;
  /** Operator that compares the taint's value. Default `equal`. */
  operator?: TolerationOperator;
  /** Taint value to match, for the operator `equal`. Default: empty. */
  value?: string;
}

/** Operator of a toleration. */
export type TolerationOperator =
  /** Matches a taint with the same value. */
  | "equal"
  /** Matches a taint with any value. */
  | "exists";

/** An event, with the candidates that were compared for its decision. */
export interface TraceEvent {
  /** The simulated time of the event. */
  at: Seconds;
  /**
   * The compared candidates, the chosen one first; at most 8 of them.
   */
  candidates?: Candidate[];
  /** The event that caused this one, or `null` if it comes from outside the system. */
  cause: Seq | null;
  /** The event's type and details. */
  kind: EventKind;
  /** The event's sequence number in the trace. */
  seq: Seq;
  /** The site at which the event occurred. */
  site: Site;
}

/** A stage of a leadership transfer. */
export type TransferStep =
  /** The target is being sent the rest of the log. New proposals are refused meanwhile. */
  | "catching_up"
  /** The target has the whole log and was asked to campaign. */
  | "timeout_now_sent"
  /** The target campaigns. */
  | "timeout_now_taken"
  /** The transfer took too long, so the leader resumes normal operation. */
  | "timed_out"
  /** The target cannot lead. */
  | "refused";

/** Time series over the whole run, in buckets of equal width. */
export interface Trend {
  /** The values, indexed by series and then by bucket. */
  lines: number[][];
  /** The width of a bucket. */
  width: Seconds;
}

/** The tasks that have arrived and not ended, with the reason and the liveness verdict. */
export interface Unfinished {
  /** The longest wait that the scenario's timeouts and delays alone can explain. */
  bound: Seconds;
  /** Whether liveness is violated. */
  broken: boolean;
  /** The main reason why the tasks are unfinished. */
  cause: Cause;
  /** An English sentence that summarises the other fields. */
  sentence: string;
  /**
   * The time at which the first task became stuck or, if none is stuck, the arrival time of the oldest
   * task.
   */
  since: Seconds;
  /** The number of stuck tasks, or 0 if all tasks are running or waiting their turn. */
  stuck: number;
  /** The name of the worker or the service that the cause is about, or empty. */
  subject: string;
  /**
   * The number of unfinished tasks. It excludes periodic jobs that are released as the run ends, so it
   * may be 0.
   */
  tasks: number;
}

/** Action on an unhealthy container. */
export type Unhealthy =
  /** Stops the container; the service's `restart` policy then applies. */
  | "restart"
  /** Marks the container as not ready until a check passes, and leaves it running. */
  | "mark";

/** Action when a spread constraint cannot be satisfied. */
export type Unsatisfied =
  /** The container stays pending. */
  | "do_not_schedule"
  /** The container is scheduled, preferring the nodes that minimise the skew. */
  | "schedule_anyway";

/**
 * Rolling update strategy. To recreate all containers at once, set `surge: 0` and `unavailable: 100%`.
 */
export interface UpdateStrategy {
  /**
   * Maximum surge: the containers allowed above `replicas` during an update; a percentage is rounded
   * up. Default 25%.
   */
  surge?: Portion;
  /**
   * Maximum number of `replicas` that may be unavailable during an update; a percentage is rounded
   * down. Default 25%.
   */
  unavailable?: Portion;
}

/** The outcome of a decision for one candidate. */
export type Verdict =
  /** The candidate was chosen. */
  | "chosen"
  /** The candidate was eligible, but another was chosen. */
  | "passed"
  /** Ruled out: the node is believed to be down or was removed. */
  | "down"
  /** Ruled out: the task needs more resources than are free on the node. */
  | "no_room"
  /** Ruled out: the task needs more than the node's total capacity. */
  | "too_small"
  /** Ruled out: the node is being drained. */
  | "cordoned"
  /** Ruled out: the node has a taint that the container does not tolerate. */
  | "tainted"
  /** Ruled out: the node's labels do not match the container's requirements. */
  | "unmatched"
  /** Ruled out by affinity: no container that this one must be near is present. */
  | "apart"
  /** Ruled out by anti-affinity: a container that this one must not be near is present. */
  | "too_close"
  /** Ruled out by topology spread: one domain would hold too many matching containers. */
  | "skewed"
  /** The search reached its bound, so no plan is better. */
  | "proved"
  /**
   * The search gave up before it reached its bound or ruled the bound out, so a better plan may exist.
   */
  | "unproved"
  /**
   * Ruled out: the node is ejected, is a spare, belongs to another tier, or has a copy of the task.
   */
  | "excluded";

/** A snapshot of a run at one point in time. */
export interface View {
  /** The active load balancing policy. */
  balance_policy: PolicyView;
  /** The point at which a task is bound to a node: early or late. */
  binding: Binding;
  /** The first safety violation, if there was one. */
  broken: Violation | null;
  /** The event that reported the first safety violation. */
  broken_at: Seq | null;
  /** The tasks that wait for a node: the central queue, followed by the shared queues of tiers. */
  central: QueueView;
  /** The task classes, indexed by ID. */
  classes: ClassView[];
  /** The container counts across all services. */
  container_tally: ContainerTally;
  /** The containers, oldest first. */
  containers: ContainerView[];
  /** The nodes of a replicated control plane, indexed by ID. Empty with the control plane `none`. */
  control: ControlView[];
  /** The counters of the replicated control plane. */
  control_tally: ControlTally;
  /** The directed network links that are cut, as pairs of source and destination. */
  cuts: [Site, Site][];
  /**
   * The control node that the gateway believes to be the leader; `null` with the control plane `none`.
   */
  gateway_leader: ReplicaId | null;
  /** The messages in flight, oldest first, at most four times 64 of them. */
  messages: MessageView[];
  /** The metrics of the run so far. */
  metrics: Metrics;
  /** The sequence number of the next event, which is the number of events so far. */
  next: Seq;
  /** The simulated time of the snapshot. */
  now: Seconds;
  /** Whether the run is over, with nothing left to happen. */
  over: boolean;
  /** The active placement policy. */
  place_policy: PolicyView;
  /** The active predictor of task durations. */
  predict_policy: PolicyView;
  /** Containers that keep nodes from being drained. */
  protected: ProtectedView[];
  /** The protocol of the control plane; `null` with the control plane `none`. */
  protocol: ProtocolView | null;
  /** The active queue discipline. */
  queue_policy: PolicyView;
  /** The services, indexed by ID. */
  services: ServiceView[];
  /** The task counts by state. */
  tally: Tally;
  /** The end time of the run, or `Infinity` if the scenario sets none. */
  until: Seconds;
  /** The workers, indexed by ID, including removed ones. */
  workers: WorkerView[];
}

/** A safety violation, and where it was detected. */
export interface Violation {
  /** The index of the affected log entry; 0 if no entry is involved. */
  index: Index;
  /** The violated invariant. */
  invariant: Invariant;
  /** The replica whose step violated the invariant. */
  replica: ReplicaId;
  /** The replica's term at the time of the violation. */
  term: Term;
}

/** The rule by which a vote was granted or refused. */
export type VoteRule =
  /**
   * Granted: no other candidate has the vote, and the candidate's log is at least as up to date as the
   * voter's.
   */
  | "first_come"
  /** Granted: this candidate has the vote already. */
  | "same_candidate"
  /** Granted: the candidate of a pre-vote could win the election. */
  | "could_win"
  /** Refused: the candidate's term is over. */
  | "stale_term"
  /** Refused: another candidate has the vote. */
  | "already_voted"
  /** Refused: the candidate's log is less up to date. */
  | "log_behind"
  /** Refused: a leader was heard within the shortest election timeout. */
  | "leader_alive";

/** The votes of a campaign. */
export interface Votes {
  /** The voters that granted their vote, including the candidate. */
  granted: ReplicaSet;
  /** Voters that have not answered. */
  pending: ReplicaSet;
  /** The voters that refused. */
  refused: ReplicaSet;
}

/** The reason for a decision. */
export type VrWhy =
  /** {node} is the primary of view {view}, with the newest log among {quorum} */
  | { quorum: ReplicaSet; view: number; why: "leads" }
  /** {node} is a backup of {primary} in view {view} */
  | { primary: ReplicaId; view: number; why: "follows" }
  /** {node} moves to view {view}, whose primary will be {primary} */
  | { primary: ReplicaId; view: number; why: "changes_view" }
  /** {node} moves to view {view}, in which it will be the primary */
  | { view: number; why: "takes_turn" }
  /** {node} sends {primary} its log up to operation {op}: a majority wants the new view */
  | { op: Index; primary: ReplicaId; why: "sent_log" }
  /** {node} commits up to operation {op}: a majority has prepared it */
  | { op: Index; why: "executed" }
  /** {node} asks for the operations after {op}: it has missed some */
  | { op: Index; why: "missed_operations" }
  /** {node} has missed the start of view {view} and asks for everything after operation {op} */
  | { op: Index; view: number; why: "missed_view" }
  /** {node} has lost its log and must recover it before it takes part again */
  | { view: number; why: "recovers" }
  /** {node} has recovered: {quorum} answered, the latest primary among them */
  | { quorum: ReplicaSet; why: "recovered" }
  /** {node} replaces its log up to operation {op} by a checkpoint */
  | { op: Index; why: "compacted" };

/** One-way network link. Each end is a node name, `gateway`, or `client/` followed by a class. */
export interface Way {
  /** Name of the sender. */
  from: string;
  /** Name of the receiver. */
  to: string;
}

/** The identity of a candidate. */
export type Who =
  | { task: TaskId }
  | { node: NodeId }
  | { container: ContainerId }
  /**
   * A pseudo-candidate for the bound of a search, which no plan can beat. The chosen candidate's score
   * is then the score of the plan that contains it, and the difference is the optimality gap.
   */
  | "bound";

/** The reason for a scheduling decision. */
export interface Why {
  /** The total number of candidates. The trace keeps at most 8 of them. */
  among: number;
  /** The rule that decided. */
  rule: Rule;
}

/** A worker node. */
export interface WorkerView {
  /** The worker's total resources: processors, memory, disk. */
  capacity: [number, number, number];
  /** Whether the worker is being drained or has been, and so gets no new work. */
  cordoned: boolean;
  /** The number of tasks that the worker has finished. */
  finished: number;
  /** The actual health of the worker. */
  health: NodeHealth;
  /** The ID of the worker. */
  id: NodeId;
  /**
   * The control node that the worker believes to be the leader; `null` with the control plane `none`.
   */
  leader: ReplicaId | null;
  /** The name of the worker. */
  name: string;
  /** The speed with which the worker was created. */
  nominal_speed: number;
  /**
   * The fraction of `speed` at which each task runs. It is below 1 when the worker shares its
   * processors among more tasks than it has processors.
   */
  part: number;
  /** The price of the worker per hour, if the scenario states one. */
  price: number | null;
  /** The worker's local queue. */
  queue: QueueView;
  /** The region of the worker. */
  region: RegionId;
  /** The region's name; empty when the scenario has none. */
  region_name: string;
  /** The number of task results on the worker's disk, in a scenario with `disks.results`. */
  results: number;
  /** The number of results on the worker's disk that are corrupted. */
  results_corrupted: number;
  /** The running tasks, including those that wait for their calls. */
  running: TaskView[];
  /** The current speed. At speed 1, the worker does one second of work per second. */
  speed: number;
  /** Whether the failure detector believes, rightly or wrongly, that the worker is down. */
  suspected: boolean;
  /** The taints that keep containers off the worker, each as `key=value`. */
  taints: string[];
  /** The highest term that the worker has seen. It refuses orders from earlier terms. */
  term: number;
  /** The number of the worker's reports that no leader has acknowledged yet. */
  unacknowledged: number;
  /** The part of `capacity` that running tasks hold. */
  used: [number, number, number];
  /** The mean fraction of the worker's processors that were in use while it was up. */
  utilisation: number;
  /** The relative share of the tasks that the worker should get. */
  weight: number;
}

/** The reason for a decision. */
export type ZabWhy =
  /** {node} looks for a leader and votes for itself, with zxid {zxid} */
  | { epoch: Term; why: "looks"; zxid: Zxid }
  /** {node} votes for {candidate}, with zxid {zxid}: that node has a higher epoch, zxid or id */
  | { candidate: ReplicaId; why: "changed_vote"; zxid: Zxid }
  /** {node} is the prospective leader and waits for a majority to join */
  | { epoch: Term; why: "discovers" }
  /** {node} joins {leader}; the last epoch that it promised is {epoch} */
  | { epoch: Term; leader: ReplicaId; why: "joins" }
  /** {node} proposes epoch {epoch}, higher than any that its followers have promised */
  | { epoch: Term; why: "proposed_epoch" }
  /** {node} promises epoch {epoch} to {leader} and sends its history */
  | { epoch: Term; leader: ReplicaId; why: "promised_epoch" }
  /** {node} gives up epoch {epoch}: epoch {promised} has been promised */
  | { epoch: Term; promised: Term; why: "epoch_over" }
  /** {node} takes the history of {owner}, up to zxid {zxid}: it is the newest in the quorum */
  | { owner: ReplicaId; why: "chose_history"; zxid: Zxid }
  /** {node} takes the history of epoch {epoch}, up to zxid {zxid}, in place of its own */
  | { epoch: Term; why: "took_history"; zxid: Zxid }
  /** {node} leads epoch {epoch}: {quorum} have stored its history */
  | { epoch: Term; quorum: ReplicaSet; why: "leads" }
  /** {node} commits up to zxid {zxid}: a majority has acknowledged it */
  | { why: "delivered"; zxid: Zxid }
  /** {node} has missed a proposal after zxid {zxid}: its connection broke */
  | { why: "missed_proposal"; zxid: Zxid }
  /** {node} stops leading: it hears only from {heard}, which is not a majority */
  | { heard: ReplicaSet; why: "lost_quorum" }
  /** {node} replaces its history up to entry {index} by a snapshot */
  | { index: Index; why: "compacted" };

/** A ZooKeeper transaction ID. */
export interface Zxid {
  /** The transaction's number within its epoch, counted from 1. */
  counter: number;
  /** The epoch in which the transaction was proposed. */
  epoch: Term;
}
