// The types that the modules of the harness share. The student's values are `any`.

type Line = number | undefined;
type CodeError = { kind: string; error: string; line: Line };
type Instance = { handlers: Record<string, any>; read(): any[]; has(values: any[]): boolean };
type Run = (instance: Instance) => string;
type OnEffect = (target: string, key: string) => void;

// What QuickJS has beyond TypeScript's library.
interface ErrorConstructor { stackTraceLimit?: number; prepareStackTrace?: unknown }
interface RegExpConstructor { escape(text: string): string }
