import { SourceMap } from "node:module";
import type * as t from "@babel/types";
import { childrenOf, parseSource } from "@landform/typescript";
import type { BuildOptions, build } from "esbuild-wasm";

export interface Source {
  /** As the bundler names its inputs. */
  readonly file: string;
  readonly line: number;
  /** Of an identifier that the bundler has renamed. */
  readonly name: string | undefined;
}

/** The bundler's output as a tree. No inner variable in it has the name of an outer one. */
export interface MappedCode {
  readonly text: string;
  readonly statements: readonly t.Statement[];
  sourceOf(node: t.Node): Source | undefined;
}

export async function buildMapped(bundle: typeof build, options: BuildOptions): Promise<MappedCode> {
  const mapping = { sourcemap: "external", sourcesContent: false, outfile: "__bundle.js", write: false } as const;
  const { outputFiles } = await bundle({ ...options, ...mapping });
  const textOf = (ending: string): string => outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? "";
  const [text, map] = [textOf(".js"), new SourceMap(JSON.parse(textOf(".js.map")))];
  const program = await parseSource("bundle.js", text, options.format === "cjs" ? "script" : "module");
  return {
    text,
    statements: program?.body ?? [],
    sourceOf({ loc }): Source | undefined {
      const entry = map.findEntry((loc?.start.line ?? 1) - 1, loc?.start.column ?? 0);
      if (!("originalSource" in entry)) return undefined;
      const name = "name" in entry && typeof entry.name === "string" ? entry.name : undefined;
      return { file: decodeURIComponent(entry.originalSource), line: entry.originalLine + 1, name };
    },
  };
}

/** The nodes directly inside of `node`, without the names of members. */
export function operandsOf(node: t.Node): readonly t.Node[] {
  const name = "key" in node ? node.key : "property" in node ? node.property : undefined;
  const isComputed = "computed" in node && node.computed === true;
  return childrenOf(node).filter((child) => isComputed || child !== name);
}
