// What web/programs/questions-wasm exports.
export default function init(): Promise<unknown>;
/** Answers the call `name`. Both `options` and the result are JSON. Throws a message in the options' language. */
export function answer(name: string, options: string): string;
