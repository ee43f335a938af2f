import path from "node:path";
import { stringValue } from "@landform/cty";
import { formatValue } from "@landform/hcl";
import { ancestorsOf } from "@landform/system";
import { rootsFileName } from "../find/roots-file.js";
import { findRootsFile, repositoryTop } from "../find/working-directory.js";
import { nameIn } from "./layout.js";

/** A `root` block that would settle a doubt, for a message. */
export interface RootBlock {
  /** The absolute path of the roots file that the block belongs in. It need not exist. */
  readonly file: string;
  readonly text: string;
}

/** The arguments of a block. An undefined one is left out. */
export type RootArguments = Readonly<
  Record<string, string | readonly string[] | ReadonlyMap<string, string> | undefined>
>;

/** Format the block for the root in the absolute path `directory`, or for one of its environments. */
export function formatRootBlock(directory: string, given: RootArguments, environment?: string): RootBlock {
  const outer = findRootsFile(directory) ?? repositoryTop(directory);
  // A roots file does not reach into hidden directories.
  const base = ancestorsOf(directory).find((each) => each === outer || path.basename(each).startsWith(".")) ?? outer;
  const label = nameIn(base, directory) + (environment === undefined ? "" : `@${environment}`);
  const entries = Object.entries(given).flatMap(([name, value]) => (value === undefined ? [] : { name, value }));
  const width = Math.max(...entries.map(({ name }) => name.length));
  const lines = entries.map(({ name, value }) => `  ${name.padEnd(width)} = ${formatArgument(value)}\n`);
  const body = lines.length === 0 ? "{}" : `{\n${lines.join("")}}`;
  return { file: path.join(base, rootsFileName), text: `root ${quoted(label)} ${body}` };
}

function formatArgument(value: NonNullable<RootArguments[string]>): string {
  if (typeof value === "string") return quoted(value);
  if ("length" in value) return `[${value.map(quoted).join(", ")}]`;
  return `{ ${[...value].map(([name, text]) => `${name} = ${quoted(text)}`).join(", ")} }`;
}

function quoted(text: string): string {
  return formatValue(stringValue(text));
}
