/* tslint:disable */
/* eslint-disable */



/**
 * A run of a scenario: it goes forward and back, takes input, and branches. The same scenario,
 * seed and inputs give the same events everywhere, to the last bit.
 *
 * Times are seconds since the start of the run. Events have numbers, counted from 0.
 */
export class Session {
    free(): void;
    /**
     * Applies an input, such as `"crash: w1"` or `{ crash: "leader" }`, at the next microsecond.
     * Acting in the past creates a new branch and switches to it.
     *
     * Returns the events that the input caused immediately.
     *
     * @throws {ScenarioError} The input is malformed.
     * @throws {RejectedError} The input cannot be applied now; nothing has changed.
     * @param what - what to do
     */
    act(what: string | Input | { flush: string } | { set_load: LoadChange }): TraceEvent[];
    /**
     * Returns all branches, oldest first. There are at most 16.
     */
    branches(): Branch[];
    /**
     * Creates a branch at the current time, switches to it, and returns its number.
     */
    fork(): number;
    /**
     * Returns how the kube-scheduler's rules reached the placement that `event` reports, or
     * `undefined` for other events.
     * @param event - the event's number
     */
    funnel(event: Seq): FunnelView | undefined;
    /**
     * Returns this branch's manual inputs, in order.
     */
    inputs(): Step[];
    /**
     * Returns a link to the current time with all branches, as the part after `#` in the
     * playground's URL.
     */
    link(): string;
    /**
     * Creates a session at the start of a scenario, or at the position recorded in a link.
     *
     * @throws {ScenarioError} The first problem in the scenario.
     * @throws {LinkError} The link cannot be opened.
     * @param scenario - a built-in scenario's name, YAML or JSON, an object, or a link
     * @param given - what of it is replaced
     */
    constructor(scenario: ScenarioSource, given?: Options);
    /**
     * Returns the metrics and expectations as of now.
     */
    report(): Outcome;
    /**
     * Goes to the end of the run. A run without an end stops at the limit.
     *
     * Returns the metrics, the workers, the scenario's expectations, and whether the run has
     * ended.
     * @param limits - how far to go at most
     */
    run(limits?: Limits): Outcome;
    /**
     * Returns the scenario with this branch's manual inputs added to its script, so that a new
     * session reproduces the run.
     */
    scenario(): Scenario;
    /**
     * Seeks forward or back to the time `to`. Afterwards every event due at or before that time
     * has happened.
     *
     * Returns true if the time was reached, and false if a limit was hit first.
     * @param to - the moment
     * @param limits - how far to go at most
     */
    seek(to: Time, limits?: Limits): boolean;
    /**
     * Returns the bars of this branch's Gantt chart, ordered by start time, including those
     * already simulated beyond `now`.
     */
    spans(): Span[];
    /**
     * Rewinds to just before the last event and any that happened in the same step.
     *
     * Returns the events that were undone, or an empty array at the start.
     */
    stepBack(): TraceEvent[];
    /**
     * Advances to the next event. Events that immediately cause one another happen in the same
     * step.
     *
     * Returns the events that happened, or an empty array if none are left.
     */
    step(): TraceEvent[];
    /**
     * Switches to `branch`, at the current time or, if earlier, at the end of its simulated part.
     * Returns false if there is no such branch.
     * @param branch - its number
     */
    switchTo(branch: number): boolean;
    /**
     * Returns the details of a task, or `undefined` if it does not exist or ended long ago.
     * @param id - which
     */
    task(id: TaskId): TaskDetail | undefined;
    /**
     * Returns this branch's events up to now, oldest first. Long runs retain the newest 200,000
     * events.
     * @param since - the number of the first event wanted
     */
    trace(since?: number): TraceEvent[];
    /**
     * Returns the current state: the leader, the running and waiting tasks, the messages in
     * flight, and the metrics.
     */
    view(): View;
    /**
     * Returns an event's chain of causes back to the workload, an input or the start, or
     * `undefined` if the event is unknown.
     * @param event - the event's number
     */
    why(event: Seq): Chain | undefined;
    /**
     * Returns the result of `scenario()` as human-readable YAML.
     */
    yaml(): string;
    /**
     * The number of the present branch.
     */
    readonly branch: number;
    /**
     * A message about where the run diverges, if it was opened from a link and differs in this
     * version.
     */
    readonly departure: string | undefined;
    /**
     * The number of events so far, which is also the sequence number of the next one.
     */
    readonly events: number;
    /**
     * The hash of all events so far: 16 hexadecimal digits, equal on every host for equal runs.
     */
    readonly fingerprint: string;
    /**
     * Whether the run has no further events.
     */
    readonly isOver: boolean;
    /**
     * The time up to which this branch has been simulated, which is never before `now`.
     */
    readonly knownUntil: number;
    /**
     * The current simulated time, in seconds.
     */
    readonly now: number;
    /**
     * The error of a script that has stopped the run, with its line.
     */
    readonly scriptError: string | undefined;
    /**
     * The time at which the run ends, or `Infinity` if the scenario sets no end.
     */
    readonly until: number;
}

/**
 * Triggers a panic, to test a page's error handling. Throws a `BrokenError`, as do later calls to
 * the simulation.
 */
export function breakOnPurpose(): void;

/**
 * Checks all completion codes in a text by replaying them.
 *
 * @throws {TypeError} The text holds no code or is too long, or an exercise cannot be read.
 * @param given - the text, and the teacher's own exercises
 */
export function gradeClass(given: ClassOptions): ClassReport;

/**
 * Generates a sheet and worked answers for each student, with different numbers of the same
 * difficulty.
 *
 * @throws {TypeError} The table or the options are invalid.
 * @param given - the table of jobs, the policies, the students
 */
export function homework(given: HomeworkOptions): HomeworkPages;

/**
 * Returns every policy with its parameters and its source in the literature.
 */
export function policies(): Families;

/**
 * Returns the file of a question bank that Moodle or Canvas marks by itself.
 *
 * @throws {TypeError} The options are invalid, or a question is too long for Canvas.
 * @param given - the options of the homework, and the format
 */
export function questionBank(given: BankOptions): Uint8Array;

/**
 * Replays a scenario to show how one request spent its time.
 *
 * Returns the request's spans and its critical path.
 *
 * @throws {ScenarioError} The first problem in the scenario.
 * @param scenario - a built-in scenario's name, YAML or JSON, an object, or a link
 * @param request - median, p99, slowest, failed, or a request's name such as R17
 * @param given - the values to replace, and the limit on events
 */
export function requestSpans(scenario: ScenarioSource, request: string, given?: Options & Limits): SpanTree;

/**
 * Runs a scenario to its end without keeping its history. This is several times as fast as a
 * session, and suits sweeps.
 *
 * Returns the metrics, the workers, the scenario's expectations, and whether the run has ended.
 *
 * @throws {ScenarioError} The first problem in the scenario.
 * @param scenario - a built-in scenario's name, YAML or JSON, an object, or a link
 * @param given - what of it is replaced, and how far to go at most
 */
export function run(scenario: ScenarioSource, given?: Options & Limits): Outcome;

/**
 * Parses and validates a scenario.
 *
 * Returns the scenario as an object, with all defaults filled in.
 *
 * @throws {ScenarioError} The first problem in the scenario.
 * @param source - a built-in scenario's name, YAML or JSON, an object, or a link
 * @param given - what of it is replaced
 */
export function scenario(source: ScenarioSource, given?: Options): Scenario;

/**
 * Returns the built-in scenarios, in the order in which the playground lists them.
 */
export function scenarios(): BuiltinScenario[];

/**
 * Solves textbook exercises, and returns one answer per case, in order. A case that cannot be
 * solved yields `{ error: { path, message } }` and does not affect the others.
 * @param exercise - its kind and its cases
 */
export function solve(exercise: Exercise): Answer[];

/**
 * Returns a seeded question on timestamps, and explains the first wrong entry of an attempt.
 *
 * @throws {TypeError} The options are invalid.
 * @param given - the seed, and the student's entries
 */
export function timestampPractice(given: TimestampAttempt): TimestampPractice;

/**
 * Gives typed events their Lamport and vector timestamps, draws them, and compares two of them.
 *
 * @throws {TypeError} The events or the options are invalid.
 * @param given - the events, and the two to compare
 */
export function timestamps(given: TimestampOptions): TimestampReport;

/**
 * Returns the simulator's version, such as `0.2.0`. Runs of one version are bit-identical on every
 * platform.
 */
export function version(): string;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;

/** Returns the address or the bytes of `switchyard_script.wasm`, when the first script needs it. It may be replaced. */
export const interpreter: { source: () => string | Uint8Array };
