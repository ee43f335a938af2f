import type { Backend, ListOptions } from "@landform/backends";
import { Limiter } from "@landform/dag";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Project } from "@landform/project";
import {
  environmentsNamedBy,
  isAtOrBelow,
  matchesPatternTypedIn,
  pathOf,
  reachOfPattern,
  rootError,
  sampleSuffix,
  stagePrefixesOf,
} from "@landform/repository/roots";
import { loadRoot } from "../link/load-root.js";
import { openRoots } from "../open-roots.js";
import { defaultRootParallelism, type Root, type RootSet } from "../root.js";
import type { RootsOptions } from "../roots-options.js";
import { workspacesOfRoot } from "../select/root-workspaces.js";

interface ListedStage {
  /** Such as `app@pr-12`. */
  readonly name: string;
  readonly workspace: string;
}

type Listing = WithDiagnostics<readonly ListedStage[]>;

interface SampleListing extends Listing {
  /** Where the stages' workspaces were listed. Undefined after errors. */
  readonly source?: { readonly root: Root; readonly project: Project; readonly backend: Backend };
}

/** Like `openRoots`, but a pattern such as `@pr-*` in `options.named` also opens the stages that have a state. */
export async function openRootsWithStages(options: RootsOptions): Promise<WithDiagnostics<RootSet>> {
  const opened = await openRoots(options);
  const { named = [] } = options;
  const roots = [...opened.value.roots.values()];
  const patterns = named.filter((each) => !each.startsWith("!") && reachOfPattern(each, roots) === "stages");
  const { value: stages, diagnostics } = await listStages(opened.value, patterns, options);
  if (hasErrors(diagnostics)) return { ...opened, diagnostics };
  return stages.length === 0 ? opened : openRoots({ ...options, named: [...named, ...stages.map(({ name }) => name)] });
}

/** The stages that have a workspace and match `patterns`, such as `app@pr-1*`. This needs no `init`, and writes nothing. */
export async function listStages(set: RootSet, patterns: readonly string[], options: RootsOptions): Promise<Listing> {
  if (patterns.length === 0) return { value: [], diagnostics: [] };
  // A stage with a made-up name shows in which backend, and under which workspaces, the real ones are.
  const named = stagePrefixesOf([...set.roots.values()]).map((prefix) => `@${prefix}${sampleSuffix}`);
  const { value: sampled, diagnostics } = await openRoots({ ...options, named });
  if (hasErrors(diagnostics)) return { value: [], diagnostics };
  const samples = [...sampled.roots.values()].filter(
    (root) => root.settings.isStage && patterns.some((pattern) => touches(pattern, root, set)),
  );
  const limiter = new Limiter(defaultRootParallelism);
  const lists = await Promise.all(
    samples.map((sample) => limiter.run(() => stagesLike(sample, [...sampled.roots.values()]))),
  );
  const byName = new Map(lists.flatMap(({ value }) => value).map((stage) => [stage.name, stage]));
  const value = [...byName.values()].filter(({ name }) => patterns.some((pattern) => matches(pattern, name, set)));
  return { value, diagnostics: lists.flatMap((each) => each.diagnostics) };
}

function touches(pattern: string, sample: Root, set: RootSet): boolean {
  const [, place = "", start = ""] = /^(.*)@([^@*]*)/.exec(pattern) ?? [];
  const prefix = sample.settings.instance?.slice(0, -sampleSuffix.length) ?? "";
  const sharesStart = prefix.startsWith(start) || start.startsWith(prefix);
  return sharesStart && matches(`${place}@*`, sample.name, set);
}

function matches(pattern: string, name: string, { directory }: RootSet): boolean {
  const stage = { name, settings: { instance: name.slice(name.lastIndexOf("@") + 1) } };
  if (pattern.startsWith("=")) return matchesPatternTypedIn(directory, stage, pattern.slice(1));
  return matchesPatternTypedIn(directory, stage, pattern, isAtOrBelow);
}

/** The stages with a workspace that have the prefix of `sample`, whose name ends with `sampleSuffix`. */
export async function stagesLike(sample: Root, roots: readonly Root[], listing?: ListOptions): Promise<SampleListing> {
  const stem = sample.name.slice(0, -sampleSuffix.length);
  const failed = (reason: string, causes: readonly Diagnostic[] = []): Listing => ({
    value: [],
    diagnostics: [
      ...causes,
      rootError("Stages cannot be listed", `It is not known which of ${stem}* exist. ${reason}`),
    ],
  });
  const [before = "", after, ...more] = (sample.settings.workspace ?? "").split(sampleSuffix);
  if (after === undefined || more.length > 0 || backendKeyOf(sample).includes(sampleSuffix))
    return failed(
      "Stages (temporary environments) are found by listing the backend's workspaces. That works only if each.key is in their workspace, and not in their backend arguments. Name each one in full with -root.",
    );

  const declared = roots.filter((root) => !root.settings.isStage && pathOf(root) === pathOf(sample));
  // The `init` of that environment may have got further backend arguments.
  const lender = declared.find(
    (root) => root.settings.instance === sample.settings.borrowsFrom && backendKeyOf(root) === backendKeyOf(sample),
  );
  const { project, isLoaded, diagnostics: gaps } = await loadRoot(lender ?? sample, new Set(), "graph");
  const { value: workspaces, diagnostics } = isLoaded
    ? await workspacesOfRoot(project, listing)
    : { diagnostics: gaps };
  if (workspaces === undefined) return failed("Correct the problem above, or name each one in full.", diagnostics);

  const value = workspaces.names
    .filter((workspace) => workspace.startsWith(before) && workspace.endsWith(after))
    .map((workspace) => ({ name: stem + workspace.slice(before.length, workspace.length - after.length), workspace }))
    .filter(({ name }) => name !== stem && environmentsNamedBy([name]).length > 0)
    .filter(
      ({ name, workspace }) => !declared.some((root) => root.name === name || root.options.workspace === workspace),
    );
  return { value, diagnostics: [], source: { root: lender ?? sample, project, backend: workspaces.backend } };
}

function backendKeyOf({ settings }: Root): string {
  return JSON.stringify([settings.backendFiles, settings.backendArguments]);
}
