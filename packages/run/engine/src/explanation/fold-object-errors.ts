// A dead cluster or database fails the read of each of its objects. That is one problem, with one cure.
import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsProviderConfig,
  formatAbsResourceInstance,
  formatConfigResource,
  parseAbsResourceInstance,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { commandFor, commandOf, type Dialect } from "@landform/dialect";
import type { ResourceState, State } from "@landform/state";
import { addressWords, objectsIn, someAddresses } from "../address-words.js";
import { modulesIn } from "../config-tree.js";
import { findProvider } from "../providers/provider-for.js";
import { type Moves, moveObjects } from "../refactoring/move-objects.js";

interface Input {
  readonly config: ModuleNode;
  /** As it is stored, before any moves. */
  readonly state: State;
  readonly dialect: Dialect;
}

/** How Go and Node say that nothing answers. The rest of such a message often has the URL of one object. */
const connectionFailure =
  /\bdial (?:tcp|unix)\b|connection refused|no such host|cluster unreachable|\bE(?:CONNREFUSED|NOTFOUND|HOSTUNREACH)\b/i;

/**
 * Replace the errors that several objects of one provider configuration share by the first of them, which then names the
 * others and says how to go on without them.
 */
export function foldObjectErrors(diagnostics: readonly Diagnostic[], input: Input): readonly Diagnostic[] {
  if (!hasErrors(diagnostics)) return diagnostics;
  const groups = Map.groupBy(diagnostics, (diagnostic) => causeOf(diagnostic) ?? {});
  return [...groups.values()].flatMap((alike) => {
    const [first, ...others] = alike.toSorted((a, b) => objectOf(a).localeCompare(objectOf(b), "en"));
    return first === undefined ? [] : folded(first, others, input);
  });
}

/** Equal for errors that have one cause. */
function causeOf(diagnostic: Diagnostic): string | undefined {
  const { summary, detail, extra } = diagnostic;
  if (extra?.kind === "missingProviderInstance") return JSON.stringify([extra.kind, extra.provider]);
  if (extra?.kind !== "failedRead") return undefined;
  if (isUnreachable(diagnostic)) return JSON.stringify([extra.kind, extra.provider]);
  // The error of a data source is usually about its own arguments.
  return addressOf(diagnostic)[0]?.resource.mode === "managed"
    ? JSON.stringify([extra.kind, extra.provider, summary, detail])
    : undefined;
}

function folded(first: Diagnostic, others: readonly Diagnostic[], input: Input): Diagnostic {
  const { extra, ...plain } = first;
  if (extra?.kind !== "failedRead" && extra?.kind !== "missingProviderInstance") return withConfigureCure(first, input);
  const further = others.filter((other) => objectOf(other) !== extra.object).flatMap(addressOf);
  const same = further.length === 0 ? "" : `The same problem affects ${someAddresses(further)}.`;
  const error = { ...plain, detail: paragraphs(plain.detail, same) };
  if (extra.kind !== "failedRead" || (further.length === 0 && !isUnreachable(first))) return error;
  const moves = moveObjects(input.config, input.state, input.dialect);
  const failed = withUnread([...addressOf(first), ...further], resourcesOf(extra.provider, moves.state));
  return { ...error, note: paragraphs(error.note, cure(failed, moves, input)) };
}

/** Some providers connect as soon as they are configured, and so fail before any read. */
function withConfigureCure(diagnostic: Diagnostic, input: Input): Diagnostic {
  if (diagnostic.severity !== "error" || diagnostic.address === undefined || !isUnreachable(diagnostic))
    return diagnostic;
  const moves = moveObjects(input.config, input.state, input.dialect);
  const objects = objectsIn(resourcesOf(diagnostic.address, moves.state));
  if (objects.length === 0) return diagnostic;
  const users = [...objects, ...blocksUsing(diagnostic.address, input)];
  return { ...diagnostic, note: paragraphs(diagnostic.note, cure(users, moves, input)) };
}

/** Any of these makes a plan configure `provider`, even a data source or a resource that has no objects yet. */
function blocksUsing(provider: string, input: Input): readonly AbsResourceInstance[] {
  return [...modulesIn(input.config)].flatMap((node) => {
    const module = node.path.map((name) => ({ name, key: undefined }));
    return [...node.module.managedResources.values(), ...node.module.dataResources.values()]
      .filter((block) => {
        const found = findProvider(input, node, block.providerLocal, block.provider);
        return found !== undefined && formatAbsProviderConfig(found) === provider;
      })
      .map((resource) => ({ module, resource, key: undefined }));
  });
}

/**
 * What depends on a failed object is not read, and would fail next. It is included only if that leaves the provider no
 * other object, because one service of a cloud can be down while the others work.
 */
function withUnread(
  failed: readonly AbsResourceInstance[],
  resources: readonly ResourceState[],
): readonly AbsResourceInstance[] {
  const names = new Set(failed.map(formatAbsResourceInstance));
  const blocks = new Set(failed.map((address) => formatConfigResource(configResourceOf(address))));
  const isAllLost = resources.every(({ module, resource, instances }) =>
    [...instances].every(
      ([key, { current }]) =>
        names.has(formatAbsResourceInstance({ module, resource, key })) ||
        current?.dependencies.some((each) => blocks.has(each)),
    ),
  );
  return isAllLost ? [...failed, ...objectsIn(resources)] : failed;
}

function cure(failed: readonly AbsResourceInstance[], moves: Moves, { state, dialect }: Input): string {
  const before = failed.map(moves.previousAddress);
  const everywhere = [...state.resources.values(), ...moves.state.resources.values()];
  const excludes = addressWords([...failed, ...before], everywhere, "-exclude=");
  const stored = new Set(objectsIn(state.resources.values()).map(formatAbsResourceInstance));
  const objects = before.filter((address) => stored.has(formatAbsResourceInstance(address)));
  return paragraphs(
    `Check the provider's settings, and that its server is up. To plan everything else meanwhile, run:\n  ${commandFor(dialect.target)} plan ${excludes}`,
    objects.length === 0
      ? ""
      : `Only if these objects are gone for good, forget them. Then remove their blocks, or the next plan creates them again:\n  ${commandOf(dialect)} state rm ${addressWords(objects, state.resources.values())}`,
  );
}

function resourcesOf(provider: string, state: State): readonly ResourceState[] {
  return [...state.resources.values()].filter(
    (each) => each.resource.mode === "managed" && formatAbsProviderConfig(each.provider) === provider,
  );
}

function isUnreachable({ summary, detail }: Diagnostic): boolean {
  return connectionFailure.test(`${summary} ${detail}`);
}

function objectOf({ extra }: Diagnostic): string {
  return extra?.kind === "failedRead" || extra?.kind === "missingProviderInstance" ? extra.object : "";
}

function addressOf(diagnostic: Diagnostic): readonly AbsResourceInstance[] {
  const address = parseAbsResourceInstance(objectOf(diagnostic));
  return address === undefined ? [] : [address];
}

function paragraphs(...texts: readonly (string | undefined)[]): string {
  return texts.filter(Boolean).join("\n\n");
}
