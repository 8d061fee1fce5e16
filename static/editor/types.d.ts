// The JSON that the editor gets from the Rust code.

/** The attribute `settings`, from web/src/widgets/code/settings.rs. */
export interface Settings {
  syntax: "javascript" | "rhai" | "yaml";
  label: string;
  isReadOnly: boolean;
  phrases: Record<string, string>;
  words: Word[];
  /** The address of a scenario's `Types`. */
  fieldsUrl?: string;
}

/** A name to complete, from web/src/widgets/code/vocabulary.rs. */
export interface Word {
  owner: string;
  name: string;
  parameters: string;
  help: string;
}

/** The attribute `mark`, from `LineMark` in web/src/widgets/code.rs. */
export interface Mark {
  line: number;
  note: string;
  callers: number[];
  culprit: { start: number; end: number } | null;
}

/** The fields of each type in a scenario, from web/site/src/manual/completions.rs. */
export type Types = Record<string, Record<string, Field> | undefined>;

export interface Field {
  help?: string;
  /** The keys of the types that the field's value can have. */
  types?: string[];
  values?: string[];
}
