// The types that the modules of the harness share. The student's values are `any`.

type Line = number | undefined;
type CodeError = { kind: string; error: string; line: Line; callers: number[] };
type Instance = { handlers: Record<string, any>; read(): any[]; has(values: any[]): boolean };
type Run = (instance: Instance) => string;
type OnEffect = (target: string, key: string) => void;
type OnRead = (object: any, path: string[]) => void;
type Observer = { arguments: any[]; onEffect: OnEffect };
/** A piece of the file's code, with its offset and its first line. */
type Place = { text: string; start: number; line: number };
type Read = { path: string[]; line: number; statement: number; value?: string; fields?: string[] };
type WriteNode = (node: any, bytesMax: number) => string;
/** A node with its JSON, and for each field the key, the value and the part of the JSON. */
type KeptNode = { node: any; text: string; keys: string[]; values: any[]; pieces: string[]; isIntact: boolean };

// What QuickJS has beyond TypeScript's library.
interface ErrorConstructor { stackTraceLimit?: number; prepareStackTrace?: unknown }
interface RegExpConstructor { escape(text: string): string }
