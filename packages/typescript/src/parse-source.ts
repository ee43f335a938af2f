import path from "node:path";
import type * as t from "@babel/types";
import type { BabelFile } from "./instrument/babel.js";

/** Babel's tree of a file, with positions. `undefined` if it is invalid. It loads the compiler, and is not cached. */
export async function parseSource(
  name: string,
  source: string,
  sourceType: "module" | "script",
): Promise<t.Program | undefined> {
  const { createJiti } = await import("jiti");
  let program: t.Program | undefined;
  const takeTree = (): object => ({
    manipulateOptions(_: unknown, parserOptions: object): void {
      Object.assign(parserOptions, { sourceType, allowReturnOutsideFunction: true });
    },
    // The other plugins get an empty program, so they change no node.
    pre({ ast }: BabelFile): void {
      program = { ...ast.program };
      ast.program.body = [];
    },
  });
  const filename = path.resolve(name);
  const syntax = { ts: /\.[cm]?tsx?$/.test(name), jsx: name.endsWith("x") };
  const jiti = createJiti(filename, { fsCache: false, moduleCache: false, sourceMaps: false });
  jiti.transform({ source, filename, ...syntax, async: true, babel: { plugins: [takeTree] } });
  return program;
}

/** The nodes directly inside of `node`. */
export function childrenOf(node: t.Node): readonly t.Node[] {
  return Object.values(node).flat().filter(isNode);
}

function isNode(value: unknown): value is t.Node {
  return typeof value === "object" && value !== null && "type" in value;
}
