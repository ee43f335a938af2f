import { readdir } from "node:fs/promises";
import path from "node:path";
import type { CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";
import { type CommandEntry, type CommandTable, isFamily } from "../commands/index.js";
import { allRootsCommand, withSharedOptions } from "../shared-options.js";
import type { AddressKinds } from "./known-addresses.js";

export interface CompletionRequest {
  readonly commands: CommandTable;
  /** The finished words after the program's name, without global options. */
  readonly words: readonly string[];
  /** What has been typed of the word to complete. */
  readonly last: string;
  /** The directory in which `-root` is typed. */
  readonly start: string;
  /** The words follow `help`, which also takes `all`. */
  readonly asksHelp: boolean;
}

/** What the word at the cursor may become, in no order. An unknown command is answered with the known ones. */
export async function completeWords(request: CompletionRequest, context: CommandContext): Promise<readonly string[]> {
  const { commands, words, last } = request;
  const root = /^--?root$/.test(words.at(-1) ?? "") ? last : /^--?root=(.*)$/s.exec(last)?.[1];
  if (root !== undefined) {
    const names = (await import("../groups/all-roots.js")).environmentNames(request.start);
    return startingWith(root, [...new Set(names.map((name) => spelledLike(root, name)))]);
  }
  const [name = "", ...rest] = words;
  const found = own(commands, name);
  if (found === undefined) {
    const names = [...Object.keys(commands), ...(request.asksHelp && words.length === 0 ? ["all"] : [])];
    return startingWith(last, last.startsWith("-") ? globalFlags : names);
  }
  if (!isFamily(found)) return completeArgument(found, name, rest, last, context);
  const [member, ...memberRest] = rest;
  const entry = member === undefined ? undefined : own(found.members, member);
  if (entry === undefined && found.load && last.startsWith("-"))
    return completeArgument({ load: found.load }, name, rest, last, context);
  if (entry === undefined) return startingWith(last, Object.keys(found.members));
  return completeArgument(entry, `${name}_${member}`, memberRest, last, context);
}

/** `app@dev` can be typed as `@dev`, and `@dev` as `.@dev`. */
function spelledLike(typed: string, name: string): string {
  if (typed.startsWith("@")) return name.replace(/^.*@/s, "@");
  return typed.startsWith(".") ? name.replace(/^@/, ".@") : name;
}

const globalFlags = ["-chdir=", "-help", "-install-autocomplete", "-root=", "-uninstall-autocomplete", "-version"];

async function completeArgument(
  entry: Pick<CommandEntry, "load">,
  commandName: string,
  words: readonly string[],
  last: string,
  context: CommandContext,
): Promise<readonly string[]> {
  const command = await entry.load();
  const all = await allRootsCommand(commandName, words, command.run);
  const { usage } = all ?? withSharedOptions(command, commandName, context.dialect);
  const flags = usage.options.map(({ flag }) => flagOf(flag));
  if (!hasTrait(commandName, "noRoot")) flags.push({ name: "-root", value: "NAME" });
  const [beforeEquals, value] = splitAtEquals(last);
  if (value !== undefined && last.startsWith("-"))
    return valuesOf(
      flags.find(({ name }) => name === beforeEquals),
      value,
      context,
    );
  const previous = flags.find(({ name }) => name === words.at(-1)?.replace(/^--/, "-"));
  if (previous !== undefined && previous.value !== "") return valuesOf(previous, last, context);
  if (last.startsWith("-")) {
    const names = new Set(flags.map(({ name }) => name));
    return startingWith(last.replace(/^--/, "-"), [...names]);
  }
  const isValue = (at: number) => flags.some(({ name, value }) => name === words[at - 1] && value !== "");
  const position = words.filter((word, at) => !word.startsWith("-") && !isValue(at)).length;
  const kinds = own(addressArguments, commandName)?.(position);
  if (kinds !== undefined) return addressesStartingWith(last, kinds, context);
  return startingWith(last, (await command.complete?.(context)) ?? []);
}

const inState: AddressKinds = { from: "state", dataSources: true, modules: true };
const anywhere: AddressKinds = { ...inState, from: "both" };

const first = (kinds: AddressKinds) => (position: number) => (position === 0 ? kinds : undefined);

/** By command: the addresses that the argument at a position takes. */
const addressArguments: Readonly<Record<string, (position: number) => AddressKinds | undefined>> = {
  import: first({ from: "configuration" }),
  state_history: first({ from: "state", modules: true }),
  state_identities: () => inState,
  state_list: () => inState,
  state_mv: (position) => [inState, anywhere][position],
  state_rm: () => inState,
  state_show: first({ from: "state", dataSources: true }),
  taint: first({ from: "state" }),
  untaint: first({ from: "state" }),
  why: first({ from: "both", dataSources: true }),
};

const addressFlags: Readonly<Record<string, AddressKinds>> = {
  "-exclude": anywhere,
  "-replace": { from: "both" },
  "-target": anywhere,
};

async function addressesStartingWith(
  typed: string,
  kinds: AddressKinds,
  context: CommandContext,
): Promise<readonly string[]> {
  const { knownAddresses } = await import("../groups/inspect.js");
  return startingWith(typed, await knownAddresses(context, kinds));
}

interface FlagHelp {
  readonly name: string;
  /** As help has it: `PATH`, `false`. Empty for a switch. */
  readonly value: string;
}

function flagOf(help: string): FlagHelp {
  const [name, value = ""] = splitAtEquals(help);
  return { name: name.replace(/\s.*/s, ""), value };
}

async function valuesOf(
  flag: FlagHelp | undefined,
  typed: string,
  context: CommandContext,
): Promise<readonly string[]> {
  if (flag === undefined) return [];
  const kinds = own(addressFlags, flag.name);
  if (kinds !== undefined) return addressesStartingWith(typed, kinds, context);
  if (/^(?:true|false)$/.test(flag.value)) return startingWith(typed, ["false", "true"]);
  return /PATH|FILE|DIR|\.\.\./i.test(flag.value) ? filesStartingWith(typed) : [];
}

/** Directories end with a slash: there is more to come. */
async function filesStartingWith(typed: string): Promise<readonly string[]> {
  const directory = typed.slice(0, typed.lastIndexOf("/") + 1);
  const entries = await readdir(directory === "" ? "." : directory, { withFileTypes: true }).catch(() => []);
  const names = entries.map((entry) => `${directory}${entry.name}${entry.isDirectory() ? "/" : ""}`);
  const isHidden = (name: string): boolean => path.basename(name).startsWith(".");
  return startingWith(typed, names).filter((name) => !isHidden(name) || path.basename(typed).startsWith("."));
}

function startingWith(typed: string, candidates: readonly string[]): readonly string[] {
  return candidates.filter((candidate) => candidate.startsWith(typed));
}

function splitAtEquals(text: string): readonly [string, string | undefined] {
  const equals = text.indexOf("=");
  return equals < 0 ? [text, undefined] : [text.slice(0, equals), text.slice(equals + 1)];
}

function own<T>(table: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
