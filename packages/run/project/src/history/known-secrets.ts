import { isDeepStrictEqual } from "node:util";
import { configResourceOf, formatConfigResource, type Provider } from "@landform/addrs";
import { type IsNewlyMarked, markedByCode } from "@landform/analysis";
import { valueToJson } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import {
  aliasesIn,
  type Difference,
  type KnownSecrets,
  placesMatching,
  type StateContents,
  type StateObject,
  StateViewer,
} from "@landform/plan/state-view";
import { type BlockSchema, sensitiveNames } from "@landform/schema";
import type { State } from "@landform/state";
import { parseExactly } from "@landform/state/exact-numbers";
import { marksOf } from "../other-states.js";
import type { Project } from "../project.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import type { VersionReader } from "./version-reader.js";

interface ViewerOptions {
  /** Values need the schemas of today's providers. Addresses do not. */
  readonly showsValues: boolean;
}

/** A viewer that also hides what today's code, providers and remote states mark. */
export async function viewerFor(
  reader: VersionReader,
  differences: readonly Difference[],
  { showsValues }: ViewerOptions,
): Promise<StateViewer> {
  const versions = differences.flatMap(({ from, to }) => [from, to]);
  const providers = differences.flatMap(({ entry, from, previousAddress = entry.address }) =>
    [entry, from.entries.get(previousAddress)].flatMap((each) => (each?.kind === "managed" ? each.provider : [])),
  );
  const known = await knownSecrets(reader, showsValues ? providers : []);
  return new StateViewer(versions, reader.current.contents, { ...known, aliases: aliasesIn(differences) });
}

/** What today's code and remote states mark, and the schemas of `providers`. */
export async function knownSecrets(reader: VersionReader, providers: readonly Provider[]): Promise<KnownSecrets> {
  const { project, current, history, session, uninitialized } = reader;
  await reader.findSecrets();
  const schemas = await SchemaCatalog.load(project, providers);
  const { root, stateReads } = project;
  const marked = markedToday(project, schemas, session.latestState);
  // What `init` would install could mark any value, also one that a record of its time leaves unmarked.
  const isUnchecked = uninitialized !== undefined && (uninitialized.lacksModules || schemas.problems.length > 0);
  return {
    hasUnmarkedSecrets: history.hasUnmarkedSecrets === true,
    showsAll: project.showSensitive === true,
    values: remoteSecrets(project),
    pathsOf(entry, value, version) {
      if (!isUnchecked || entry.kind === "data") return marked(entry, value, version);
      if (project.showSensitive !== true) uninitialized.onHidden();
      return placesMatching(value, entry.kind === "output" ? [] : ["*"]);
    },
    isInSchema({ provider, instance }, name) {
      const block = schemas.blockOf(provider, instance.resource);
      return block !== undefined && (block.attributes.has(name) || block.blockTypes.has(name));
    },
    isKey: (key, block) => (marksOf(project)?.shownKey(key, block, root) ?? key) !== key,
    isPlainRead(source, names) {
      const [today, outputs] = [current.contents.entries.get(source.address), stateReads.get(source.address)];
      if (today?.kind !== "data" || outputs === undefined) return false;
      const hasSecret = [...outputs.values()].some(({ sensitive }) => sensitive);
      return (
        !hasSecret && names.every((name) => outputs.has(name)) && isDeepStrictEqual(sourceOf(today), sourceOf(source))
      );
    },
  };
}

function remoteSecrets({ stateReads }: Project): readonly unknown[] {
  return [...stateReads.values()]
    .flatMap((outputs) => [...outputs.values()])
    .flatMap(({ sensitive, value }) => (sensitive ? valueToJson(value, value.type) : []))
    .flatMap((json) => (typeof json === "string" ? [parseExactly(json)] : []));
}

/** The state that a `terraform_remote_state` has read. */
function sourceOf({ json }: StateObject): unknown {
  const { backend, config, workspace } = JSON.parse(json) ?? {};
  return [backend, config, workspace ?? "default"];
}

/**
 * In a version with a record, the code counts only where it has been marked since. Data sources are left out: OpenTofu stores
 * none of their schemas' marks, although it passes them on.
 */
function markedToday(project: Project, schemas: SchemaCatalog, state: State): NonNullable<KnownSecrets["pathsOf"]> {
  const { root, otherStates } = project;
  const code = markedByCode(root, otherStates?.secrets(), (each) =>
    sensitiveNames(schemas.blockOf(each.provider, each)),
  );
  const newlyMarkedIn = memoize(
    ({ marks }: StateContents): IsNewlyMarked =>
      (marks.isComplete ? marksOf(project)?.newlyMarked(root, state, marks.code) : undefined) ?? (() => true),
  );
  return (entry, value, version) => {
    if (entry.kind === "data") return [];
    const isNew = newlyMarkedIn(version);
    const matching = (names: readonly string[]) => placesMatching(value, names);
    if (entry.kind === "output") return isNew(entry.address) ? code.inOutput(entry.name).flatMap(matching) : [];
    const block = formatConfigResource(configResourceOf(entry.instance));
    return [
      ...code.inResource(entry.instance).filter(([argument]) => isNew(block, argument)),
      ...sensitivePlaces(schemas.blockOf(entry.provider, entry.instance.resource)),
    ].flatMap(matching);
  };
}

type Attributes = Pick<BlockSchema, "attributes"> & Partial<Pick<BlockSchema, "blockTypes">>;

/** By names, because an old object may not fit today's schema. */
function sensitivePlaces(schema: Attributes | undefined): readonly (readonly string[])[] {
  const inside = (name: string, nesting: string, inner: Attributes): readonly (readonly string[])[] =>
    sensitivePlaces(inner).map((rest) => (nesting === "map" ? [name, "*", ...rest] : [name, ...rest]));
  return [
    ...[...(schema?.attributes ?? [])].flatMap(([name, { sensitive, nestedType }]) =>
      sensitive === true ? [[name]] : nestedType === undefined ? [] : inside(name, nestedType.nesting, nestedType),
    ),
    ...[...(schema?.blockTypes ?? [])].flatMap(([name, { nesting, block }]) => inside(name, nesting, block)),
  ];
}
