// The repairs for sources whose new release lacks the directory after `//`.

import { readdirSync } from "node:fs";
import path from "node:path";
import { formatModule } from "@landform/addrs";
import { isConfigurationFile } from "@landform/analysis";
import { quoted } from "@landform/diagnostics";
import { decodeText, withSlashes } from "@landform/system";
import { readIfPresent } from "../../files/draft.js";
import type { MissingDirectory } from "../scratch/install-modules.js";
import type { MissingSource } from "../scratch/upgrade-root.js";
import type { FileLine, Repair } from "../upgrade.js";
import { guessNewName } from "./likely-name.js";

/** The repair for a module call whose new release lacks the directory that its source names. */
export function missingDirectoryRepair({ path: callPath, call, directory }: MissingDirectory): Repair {
  const { sourceAddress: source, sourceRange } = call;
  const place = { file: sourceRange.filename, line: sourceRange.start.line };
  const owner = formatModule(callPath);
  const name = path.basename(directory);
  const siblings = entriesOf(path.dirname(directory)).filter((entry) => entry.isDirectory());
  const sibling = guessNewName({ name }, siblings);
  const subdirectory = source?.kind === "registry" || source?.kind === "remote" ? source.subdirectory : "";
  if (sibling !== undefined || subdirectory === "") return directoryRepair(place, owner, name, sibling);
  const top = path.resolve(directory, ...subdirectory.split("/").map(() => ".."));
  return directoryRepair(place, owner, subdirectory, likelyNewPath(subdirectory, top));
}

/**
 * The repair for a unit whose new release lacks the directory that its source names. Its file is relative to
 * `directory`.
 */
export function missingSourceRepair(missing: MissingSource, directory: string): Repair {
  const { subdirectory } = missing.unit.source;
  const { file, line } = lineOfDirectory(missing);
  const place = { file: withSlashes(path.relative(directory, file)), line };
  return directoryRepair(place, "source", subdirectory, likelyNewPath(subdirectory, missing.packageDirectory));
}

function directoryRepair(place: FileLine, owner: string, name: string, likely: string | undefined): Repair {
  const hint = likely === undefined ? "" : ` It is likely ${quoted(likely)} now.`;
  const text = `${owner} has no directory ${quoted(name)}.${hint}`;
  return { kind: "directory", name, text, ...(likely && { likelyName: likely }), ...place };
}

/**
 * Find the line that names the source's subdirectory, which is often in an included file rather than the unit's own.
 */
function lineOfDirectory({ unit: { source, file: own, filesRead } }: MissingSource): FileLine {
  const fallback = { file: source.range?.filename ?? own, line: source.range?.start.line ?? 1 };
  const mention = new RegExp(String.raw`^\s*[^\s#/].*//${RegExp.escape(source.subdirectory)}/?["?]`);
  for (const file of [fallback.file, ...filesRead.filter((each) => each.endsWith(".hcl"))]) {
    const lines = decodeText(readIfPresent(file) ?? new Uint8Array()).split("\n");
    const index = lines.findIndex((line) => mention.test(line));
    if (index >= 0) return { file, line: index + 1 };
  }
  return fallback;
}

/** Guess where the directory `gone` has moved: the only module below `top` with the same or a similar name. */
function likelyNewPath(gone: string, top: string): string | undefined {
  const modules = modulesBelow(top, "");
  const name = path.posix.basename(gone);
  const names = new Set(modules.map((each) => path.posix.basename(each)));
  const candidates = Array.from(names, (each) => ({ name: each }));
  const likely = names.has(name) ? name : guessNewName({ name }, candidates);
  const [found, other] = modules.filter((each) => path.posix.basename(each) === likely);
  return other === undefined ? found : undefined;
}

/**
 * The directories to skip when guessing, because examples and tests are often named after the modules that they call.
 */
const notForCalling = /^(?:\..*|examples?|tests?|wrappers)$/;

function modulesBelow(top: string, name: string): readonly string[] {
  const entries = entriesOf(path.join(top, name));
  const below = entries
    .filter((entry) => entry.isDirectory() && !notForCalling.test(entry.name))
    .flatMap((entry) => modulesBelow(top, path.posix.join(name, entry.name)));
  return name !== "" && entries.some((entry) => isConfigurationFile(entry.name)) ? [name, ...below] : below;
}

function entriesOf(directory: string) {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}
