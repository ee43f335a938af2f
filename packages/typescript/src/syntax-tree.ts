import { createHash } from "node:crypto";
import path from "node:path";
import type * as t from "@babel/types";
import { type Babel, type BabelFile, instrumentationVersion } from "./instrument/babel.js";

/** Babel's tree of a TypeScript or JavaScript text, without positions and type assertions. `undefined` if it is invalid. */
export async function syntaxTree(source: string, cacheDirectory: string | undefined): Promise<t.Program | undefined> {
  const { createJiti } = await import("jiti");
  // jiti keeps one entry for each name, so few names bound the size of the cache.
  const filename = path.resolve("/", `${createHash("sha256").update(source).digest("hex").slice(0, 2)}.ts`);
  const fsCache = cacheDirectory !== undefined && path.join(cacheDirectory, instrumentationVersion, "trees");
  const code = createJiti(filename, { fsCache, moduleCache: false, sourceMaps: false }).transform({
    source,
    filename,
    ts: true,
    async: true,
    babel: { plugins: [replaceWithTree] },
  });
  const encoded = /"tree:([\w-]+)"/.exec(code)?.[1];
  return encoded === undefined ? undefined : JSON.parse(Buffer.from(encoded, "base64url").toString());
}

/** jiti caches only code, so the tree becomes a string in that. A later run then needs no compiler. */
function replaceWithTree({ types }: Babel): object {
  return {
    pre({ ast }: BabelFile): void {
      const encoded = Buffer.from(JSON.stringify(ast.program, essentials)).toString("base64url");
      ast.program.body = [types.expressionStatement(types.stringLiteral(`tree:${encoded}`))];
    },
  };
}

function essentials(key: string, value: unknown): unknown {
  if (/^(?:start|end|loc|extra|\w+Comments|typeAnnotation|returnType)$/.test(key)) return undefined;
  const { type, expression } = Object(value);
  return /^TS(?:As|NonNull|Satisfies|TypeAssertion)/.test(type) ? essentials(key, expression) : value;
}
