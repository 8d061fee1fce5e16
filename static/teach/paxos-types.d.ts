// The calls about runs of Paxos, as `core/course/questions/src/paxos` defines them.

/** The result of the call `paxos`, whose options are `run` and `lang`. A run that cannot be read throws a message with its line. */
export interface PaxosReport {
  headline: string;
  acceptors: string[];
  /** The steps. The first has the number 0 if the run has starting states. */
  steps: PaxosStep[];
  impossible: { step: number; line: number | null; reason: string } | null;
  /** The chosen values. Only an impossible run, or one with lost state, can have several. */
  chosen: { value: string; ballot: string; step: number }[];
  /** What can still be chosen. It is null if the run is impossible or loses state. */
  outlook: { values: string[]; any: boolean; text: string } | null;
  notes: string[];
}

export interface PaxosStep {
  number: number;
  title: string;
  acceptors: PaxosAcceptor[];
  /** The value of an accept message. */
  value: string | null;
  /** The values that the promises allow, where null is any value. */
  allowed: (string | null)[];
  /** The reason that the step is impossible. */
  objection: string | null;
  text: string;
}

/** An acceptor after a step. */
export interface PaxosAcceptor {
  promised: string | null;
  accepted: { ballot: string; value: string } | null;
  reply: "promise" | "accepted" | "refused" | null;
  /** Whether the reply is lost or ignored. */
  lost: boolean;
  down: boolean;
}

/** The result of the call `paxosPractice`, whose options are `seed`, `entries` and `lang`. */
export interface PaxosPractice {
  /** The question in the notation, which `setup` and `steps` have as lines. */
  run: string;
  setup: string[];
  steps: string[];
  blanks: { about: "value" | "promised" | "accepted" | "chosen"; label: string }[];
  /** The position of the first wrong entry. */
  mistake: number | null;
  solved: boolean;
  feedback: string;
}
