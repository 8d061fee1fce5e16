// The types of the table of periodic tasks that exist only in JavaScript.
import type { PastedTasks, Plan, Policy, RowLinks } from "./answer-types.js";

/** The cells of a task: name, period, execution time, deadline, offset, blocking time and priority. */
export type Row = string[];

/** A table as it was typed. Drafts store it as JSON, so `parseTable` must go on reading each released form of it. */
export interface Table {
  rows: Row[];
  policy: Policy;
  /** The time at which the chart ends, or nothing for the default. */
  until: string;
  /** Whether the policy is that of a pasted question. */
  isPolicyAsked?: boolean;
  /** Whether the rows are the example, as yet unchanged. */
  isExample?: boolean;
  /** Whether the rows come from a question for practice. */
  isSolution?: boolean;
  /** The last pasted text and its links to the rows, until the user accepts how it was read. */
  pasted?: { text: string; tasks: PastedTasks; links: RowLinks };
}

/** The index of a column with its meaning, or that of a row with whether it is skipped. */
export type Correction = { column: [number, string] } | { row: [number, boolean] };

/** A view's access to the playground. Once another view has replaced it, `isShown` is false and its requests do nothing. */
export interface Page {
  host: Element;
  lang: "en" | "zh";
  isShown(): boolean;
  /** Sends a request to web/src/modes/jobs/view/periodic.rs. */
  request(name: "address" | "share" | "copy" | "watch" | "jobs", text?: string): void;
  /** Makes the plan the playground's run, and returns its bars. */
  run(plan: Plan): unknown[];
  /** Makes a call of the small program for exam questions, in the page's language. */
  ask(call: string, options: object): Promise<any>;
  showTable(table: Table): Promise<void>;
  /** Shows the last table that was no solution, or else the draft. */
  resumeTable(): Promise<void>;
  showPractice(policy: Policy, seed: number): Promise<void>;
}
