// The little of Node's own modules that `node.mjs` uses, so that the types can be checked without a package.

declare module "node:process" {
  export const stdin: unknown;
  export function exit(code: number): never;
}

declare module "node:readline" {
  export function createInterface(options: { input: unknown }): {
    on(event: "line" | "close", listener: (line: string) => void): void;
  };
}
