import { existsSync } from "node:fs";
import path from "node:path";
import { splitRootAddress } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, escapeLine, quoted } from "@landform/diagnostics";
import { environmentsIn } from "@landform/repository";
import { takeFlags } from "@landform/system";
import { isOptionValue } from "@landform/terragrunt";
import type { GlobalOptions } from "../arguments/global-options.js";
import { hasTrait } from "../command-traits.js";

/** How many of a command's operands are addresses. Files, versions and providers can have colons of their own. */
const addressCounts: ReadonlyMap<string, number> = new Map([
  ["state_history", 1],
  ["state_identities", Number.POSITIVE_INFINITY],
  ["state_list", Number.POSITIVE_INFINITY],
  ["state_mv", 2],
  ["state_recover", Number.POSITIVE_INFINITY],
  ["state_rm", Number.POSITIVE_INFINITY],
  ["state_show", 1],
  ["why", 1],
]);

const tofuAliases: ReadonlyMap<string, string> = new Map([
  ["state_ls", "state_list"],
  ["state_move", "state_mv"],
  ["state_remove", "state_rm"],
]);

/** Turn `ROOT:ADDRESS`, and `ROOT:` alone as the first operand, into `-root=ROOT`. `directory` is the working directory. */
export function takeRootOfOperands(options: GlobalOptions, directory: string): GlobalOptions | Diagnostic {
  const { rest } = options;
  const { name, length } = commandOf(rest);
  const operands = [...rest.entries()]
    .filter(([at, word]) => at >= length && !word.startsWith("-") && !isOptionValue(rest, at))
    .map(([at, word]) => ({ at, ...splitRootAddress(word) }));
  const alone = operands.slice(0, 1).find(({ root, address }) => root !== undefined && address === "");
  const addresses = operands.filter((each) => each !== alone).slice(0, addressCounts.get(name) ?? 0);
  const prefixes = [alone, ...addresses].flatMap((each) => each?.root ?? []);
  if (prefixes.length === 0) return options;
  const [root = "", other] = new Set([options.root ?? [], prefixes].flat());
  if (other !== undefined) return severalRoots(name, root, other);
  if (hasTrait(name, "writes")) {
    if (root.includes("*")) return patternOfRoots(root);
    const plain = (options.root ?? alone) ? undefined : addresses.find((each) => each.root === undefined);
    if (plain !== undefined && isRoot(directory)) return addressWithoutRoot(plain.address, root);
  }
  const plainWords = new Map(addresses.map(({ at, address }) => [at, address]));
  return { ...options, root, rest: rest.flatMap((word, at) => (at === alone?.at ? [] : (plainWords.get(at) ?? word))) };
}

/**
 * After `ROOT:`, paths start in the root's directory. A command that writes must not use the root's file if the user may
 * mean one of that name in `directory`, the working directory. `rest` is the command without its `ROOT:`.
 */
export function ambiguousStateFile(
  rest: readonly string[],
  directory: string,
  rootDirectory: string,
): Diagnostic | undefined {
  const { name, length } = commandOf(rest);
  if (!hasTrait(name, "writes")) return undefined;
  const pushed = name === "state_push" ? rest.slice(length).slice(-1) : [];
  const { taken } = takeFlags(rest, ["restore", "state", "state-out", "backup", "backup-out"]);
  for (const file of [...pushed, ...taken.map(({ value }) => value)]) {
    const [here, inRoot] = [path.resolve(directory, file), path.resolve(rootDirectory, file)];
    if (file === "" || here === inRoot || !existsSync(here)) continue;
    const detail = `${quoted(file)} is a file in the current directory, but this command looks for files in the directory of the root that you named. Nothing was changed. Write the full path of the one that you mean:\n\n  ${escapeLine(here)}\n  ${escapeLine(inRoot)}`;
    return { severity: "error", summary: "Ambiguous file", detail };
  }
  return undefined;
}

function commandOf(rest: readonly string[]): { readonly name: string; readonly length: number } {
  const words = rest.slice(0, rest[0] === "state" ? 2 : 1);
  return { name: tofuAliases.get(words.join("_")) ?? words.join("_"), length: words.length };
}

function isRoot(directory: string): boolean {
  return environmentsIn(directory, new DiagnosticList()).environments.length > 0;
}

const betweenRoots =
  'To move an object to another root, first move its code there. Then, in a directory above both roots, run "landform moves -all -write" to write a moved block in landform.roots.hcl, and "landform apply -all" to move the object between the states.';

function severalRoots(name: string, root: string, other: string): Diagnostic {
  const advice = name === "state_list" ? "Add -all to read several." : "Name only one.";
  const detail = `This command works in one root, but both ${quoted(root)} and ${quoted(other)} were named. ${name === "state_mv" ? betweenRoots : advice}`;
  return { severity: "error", summary: "Several roots", detail };
}

function patternOfRoots(root: string): Diagnostic {
  const detail = `${quoted(root)} is a pattern, and this command can change a state. Write the name of one root before the colon, as "state list -all" prints it.`;
  return { severity: "error", summary: "Ambiguous root", detail };
}

/** In a root, `state mv a ../other:b` reads as a move between two roots. */
function addressWithoutRoot(address: string, root: string): Diagnostic {
  const detail = `${quoted(address)} could be in the current directory or in ${quoted(root)}, and this command works in one root. If you mean the second, write ${quoted(`${root}:`)} before each address. ${betweenRoots}`;
  return { severity: "error", summary: "Several roots", detail };
}
