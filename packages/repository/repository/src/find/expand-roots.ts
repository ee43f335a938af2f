import path from "node:path";
import { asString, containsMark, objectValue, stringValue, type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import { type Attribute, formatValue, isValidIdentifier, type Scope } from "@landform/hcl";
import { isWorkspaceName } from "@landform/project";
import { type RootSettings, rootError, type WiredInput } from "../root.js";
import {
  decodeBackendType,
  reportBackendOfPlainRoot,
  reportRepeatedStack,
  settingsOfDeployment,
} from "./deployments/deployment-roots.js";
import type { StackDeployments } from "./deployments/read-deployments.js";
import { isMapOrObject, isTrue, markedMembers, markedValue, membersOf, textOf, textsOf } from "./literal-values.js";
import { isAtOrBelow, matchesPattern, matchesRoot } from "./path-patterns.js";
import { createScopeFactory, type RootBlock, type RootsFile, rootName, rootsFileName } from "./roots-file.js";
import { baseOfStage } from "./stage-base.js";
import { decodeStagePatterns, hasSameStateSettings, type StagePattern, sampleSuffix, valueOfStage } from "./stages.js";

export interface DeclaredRoot {
  /** The root's path from the base directory, with forward slashes, followed by `@NAME` for an environment. */
  readonly name: string;
  readonly settings: RootSettings;
}

export const noSettings: RootSettings = { variableFiles: [], dependsOn: [], inputs: [] };

/**
 * The roots in these directories: one for each environment, and for each of `stages` that `on_demand` allows. Their settings
 * still name other roots by paths and patterns. `stackAt` gives the deployments of a directory that is a Terraform Stack.
 */
export function expandRoots(
  base: string,
  paths: readonly string[],
  file: RootsFile,
  diags: DiagnosticSink,
  stages: readonly string[] = [],
  stackAt: Expansion["stackAt"] = () => undefined,
): readonly DeclaredRoot[] {
  const directories = new Set(paths);
  const blocksOf = indexBlocks(file.blocks, directories);
  const expansion = { base, file, stages, stackAt };
  const all = paths.flatMap((directory) => rootsIn(directory, blocksOf(directory), expansion, diags));
  const roots = all.filter((root) => !file.exclude.some((pattern) => matchesRoot(root, pattern, isAtOrBelow)));
  for (const pattern of file.exclude.filter((each) => each.includes("@"))) checkLetterCase(pattern, all, diags);
  for (const { name, settings } of roots.filter((root) => root.settings.instance && directories.has(root.name)))
    diags.add(
      rootError("Invalid environment name", `${name} is also the path of a root. Rename one of them.`, settings.range),
    );
  return roots;
}

/** Report an exclusion that matches an environment only if letter case is ignored. */
function checkLetterCase(pattern: string, roots: readonly DeclaredRoot[], diags: DiagnosticSink): void {
  if (roots.some((root) => matchesRoot(root, pattern, isAtOrBelow))) return;
  const meant = roots.find(({ name, settings: { instance: environment } }) => {
    if (environment === undefined) return false;
    const lowered = { name: name.toLowerCase(), settings: { instance: environment.toLowerCase() } };
    return matchesRoot(lowered, pattern.toLowerCase(), isAtOrBelow);
  });
  if (meant !== undefined) diags.add(letterCaseError(pattern, meant.name));
}

export function letterCaseError(pattern: string, meant: string): Diagnostic {
  const detail = `"${pattern}" in ${rootsFileName} does not exclude ${meant}, because the letter case differs. Correct or remove it.`;
  return rootError("Root not found", detail);
}

interface PlacedBlock extends RootBlock {
  /** The part of the block's label after `@`. Undefined if the block applies to all environments. */
  readonly environment: string | undefined;
}

/** Split a block's label into its path and environment, unless the `@` is part of a directory's name. */
export function splitLabel(
  label: string,
  directories: ReadonlySet<string>,
): readonly [path: string, environment?: string] {
  const at = label.lastIndexOf("@");
  if (at < 0 || directories.has(label) || label.includes("/", at)) return [label];
  return [label.slice(0, at) || "**", label.slice(at + 1)];
}

/** A function that lists the blocks for a directory, in the order of the file. */
function indexBlocks(blocks: readonly RootBlock[], directories: ReadonlySet<string>) {
  const byPath = new Map<string, PlacedBlock[]>();
  for (const block of blocks) {
    const [pattern, environment] = splitLabel(block.label, directories);
    const matching = pattern.includes("*")
      ? [...directories].filter((each) => matchesPattern(each, pattern))
      : [pattern];
    for (const each of matching) byPath.set(each, [...(byPath.get(each) ?? []), { ...block, environment }]);
  }
  return (directory: string): readonly PlacedBlock[] => byPath.get(directory) ?? [];
}

interface Expansion {
  readonly base: string;
  readonly file: RootsFile;
  readonly stages: readonly string[];
  readonly stackAt: (directory: string) => StackDeployments | undefined;
}

function rootsIn(
  directory: string,
  blocks: readonly PlacedBlock[],
  { base, file, stages, stackAt }: Expansion,
  diags: DiagnosticSink,
): readonly DeclaredRoot[] {
  if (blocks.length === 0) return [{ name: directory, settings: noSettings }];
  const own = path.resolve(base, directory);
  const variables = {
    local: objectValue(file.locals),
    root: objectValueOf({ path: stringValue(directory), name: stringValue(path.basename(own)) }),
  };
  const stack = stackAt(directory);
  const common = new Set([...file.filesRead, ...(stack?.filesRead ?? [])]);
  const scope = createScopeFactory(own, common)(variables);
  const settingsFor = (
    environment: string | undefined,
    value: Value | undefined,
    sink: DiagnosticSink,
  ): RootSettings => {
    const more = environment !== undefined &&
      value && { each: objectValueOf({ key: stringValue(environment), value }) };
    const matching = blocksFor(environment, blocks);
    const read = new Set(common);
    const settings = decodeSettings(matching, createScopeFactory(own, read)({ ...variables, ...more }), sink);
    const filesRead = [...read, ...(settings.backendFiles ?? []).map((each) => path.resolve(own, each))];
    return { ...settings, filesRead, ...(environment !== undefined && { instance: environment }) };
  };
  if (stack !== undefined) return rootsOfStack(directory, stack, { blocks, scope, settingsFor }, diags);
  const backend = lastArgument("backend", blocks);
  if (backend !== undefined) reportBackendOfPlainRoot(directory, backend, diags);
  const environments = environmentsOf(directory, blocks, scope, diags);
  if (environments === undefined) return [{ name: directory, settings: settingsFor(undefined, undefined, diags) }];
  return settingsOfEnvironments(directory, environments, stages, settingsFor, diags).map((settings) => ({
    name: `${directory}@${settings.instance}`,
    settings,
  }));
}

function blocksFor(environment: string | undefined, blocks: readonly PlacedBlock[]): readonly PlacedBlock[] {
  return blocks.filter(
    (block) =>
      block.environment === undefined || (environment !== undefined && matchesPattern(environment, block.environment)),
  );
}

function lastArgument(name: string, blocks: readonly RootBlock[]): Attribute | undefined {
  return blocks.findLast(({ attributes }) => attributes.has(name))?.attributes.get(name);
}

type SettingsFor = (name: string, value: Value | undefined, sink: DiagnosticSink) => RootSettings;

/** The deployments that have a backend. Unlike elsewhere, a label adds no environment: it may have outlived its deployment. */
function rootsOfStack(
  directory: string,
  { deployments }: StackDeployments,
  { blocks, scope, settingsFor }: { blocks: readonly PlacedBlock[]; scope: Scope; settingsFor: SettingsFor },
  diags: DiagnosticSink,
): readonly DeclaredRoot[] {
  const own = blocks.filter(({ label }) => !label.includes("*"));
  for (const argument of ["for_each", "on_demand"].flatMap((name) => lastArgument(name, own) ?? []))
    reportRepeatedStack(directory, argument, diags);
  return deployments.flatMap((deployment) => {
    const { name, range } = deployment;
    const backend = decodeBackendType(lastArgument("backend", blocksFor(name, blocks)), scope, diags);
    if (backend === undefined || !isEnvironmentName(name, range, diags)) return [];
    const settings = settingsOfDeployment(settingsFor(name, stringValue(name), diags), backend, deployment);
    return { name: `${directory}@${name}`, settings };
  });
}

interface Environments {
  /** `each.value` by the environment's name. */
  readonly declared: ReadonlyMap<string, Value>;
  readonly patterns: readonly StagePattern[];
}

/** The settings of the declared environments, and of those `requested` stages that a pattern allows. */
function settingsOfEnvironments(
  directory: string,
  { declared, patterns }: Environments,
  requested: readonly string[],
  settingsFor: SettingsFor,
  diags: DiagnosticSink,
): readonly RootSettings[] {
  const all = [...declared].map(([name, value]) => settingsFor(name, value, diags));
  if (patterns.length === 0) return all;
  // A mistake that concerns only stages must not stop the declared environments.
  const sample = (name: string) => settingsFor(name, valueOfStage(name, patterns), new DiagnosticList());
  for (const name of new Set(requested)) {
    const marked = valueOfStage(name, patterns);
    if (marked === undefined || declared.has(name)) continue;
    const settings = settingsFor(name, marked, diags);
    const { value } = withoutMarksDeep(marked);
    if ([...all, sample(name + sampleSuffix)].some((other) => hasSameStateSettings(settings, other))) {
      const label = `${directory}@${patterns.find(({ prefix }) => name.startsWith(prefix))?.prefix}*`;
      const detail = `The stage ${name} would share its state with an environment or another stage. Use all of each.key in workspace or backend_config. Do so in a block root "${label}" at the end of the file, so that the environments keep their states.`;
      diags.add(rootError("Stage has no state of its own", detail, patterns[0]?.range));
    }
    for (const unknown of settings.comparedWith?.filter((each) => !declared.has(each)) ?? []) {
      const detail = `${directory} has no environment "${unknown}". Name only these: ${[...declared.keys()].join(", ")}.`;
      diags.add(rootError("Invalid compare_stages_with argument", detail, settings.range));
    }
    const base = baseOfStage(value, settings, unmarked(declared), all);
    const isName = value.kind === "known" && value.type.kind === "string";
    all.push({ ...settings, isStage: true, base, ...(isName && { borrowsFrom: asString(value) }) });
  }
  const stages = patterns.map(({ prefix }) => {
    const { workspace, variableFiles, filesRead = [] } = sample(prefix + sampleSuffix);
    const asPattern = (text: string): string => text.replaceAll(sampleSuffix, "*");
    return {
      prefix,
      workspace: workspace && asPattern(workspace),
      files: [...variableFiles, ...filesRead].map(asPattern),
    };
  });
  return all.map((settings) => ({ ...settings, stages }));
}

function unmarked(values: ReadonlyMap<string, Value>): ReadonlyMap<string, Value> {
  return new Map(Array.from(values, ([name, value]) => [name, withoutMarksDeep(value).value]));
}

function objectValueOf(members: Readonly<Record<string, Value>>): Value {
  return objectValue(new Map(Object.entries(members)));
}

/**
 * The environments of a directory with their `each.value`: those of the last `for_each`, and those that a label names.
 * Undefined if it has no environments.
 */
function environmentsOf(
  directory: string,
  blocks: readonly PlacedBlock[],
  scope: Scope,
  diags: DiagnosticSink,
): Environments | undefined {
  const forEach = lastArgument("for_each", blocks);
  const onDemand = lastArgument("on_demand", blocks);
  const repeated = forEach && elementsOf(forEach, scope, diags);
  const environments = new Map(repeated);
  const patterns = onDemand ? decodeStagePatterns(onDemand, [...environments.keys()], scope, diags) : [];
  for (const { label, environment, attributes, range } of blocks) {
    if (environment === undefined) continue;
    for (const name of ["for_each", "on_demand"].filter((each) => attributes.has(each))) {
      const detail = `This block is for one environment. Move ${name} to a block whose label has no @.`;
      diags.add(rootError(`Invalid ${name} argument`, detail, range));
    }
    const isExact = label === `${directory}@${environment}` && !environment.includes("*");
    if (isExact && !environments.has(environment) && isEnvironmentName(environment, range, diags))
      environments.set(environment, valueOfStage(environment, patterns) ?? stringValue(environment));
  }
  if (patterns.length > 0 && forEach === undefined && environments.size === 0) {
    const detail = `${directory} has no environment for a stage to copy. Declare one, as in for_each = ["dev"].`;
    diags.add(rootError("Invalid on_demand argument", detail, onDemand?.range));
  }
  if (forEach !== undefined && repeated !== undefined && environments.size === 0 && patterns.length === 0) {
    const detail = `for_each is empty for ${directory}, so no command runs there. If that is intended, exclude it in ${rootsFileName}.`;
    diags.add({ severity: "warning", summary: "Root has no environments", detail, subject: forEach.range });
  }
  return repeated === undefined && environments.size === 0 ? undefined : { declared: environments, patterns };
}

/** Evaluate a `for_each` argument. Undefined for null, which makes the directory a single root, and after an error. */
function elementsOf(attribute: Attribute, scope: Scope, diags: DiagnosticSink): ReadonlyMap<string, Value> | undefined {
  const value = markedValue(attribute, scope, diags);
  if (value === undefined || value.kind === "null") return undefined;
  const elements = isMapOrObject(value)
    ? [...markedMembers(value)]
    : textsOf(attribute, scope, diags)?.map((key) => [key, stringValue(key)] as const);
  return elements && new Map(elements.filter(([key]) => isEnvironmentName(key, attribute.expression.range, diags)));
}

/** Check an environment's name, which is also used as the name of a directory. */
function isEnvironmentName(name: string, range: SourceRange, diags: DiagnosticSink): boolean {
  if (/^\w[\w.-]*$/.test(name)) return true;
  const detail = `${JSON.stringify(name)} cannot name an environment. Use letters, digits, dots, hyphens and underscores.`;
  diags.add(rootError("Invalid environment name", detail, range));
  return false;
}

/**
 * Merge the `root` blocks for one root. Later arguments replace earlier ones, but objects are merged and dependencies
 * add up.
 */
function decodeSettings(blocks: readonly RootBlock[], scope: Scope, diags: DiagnosticSink): RootSettings {
  const all = (name: string): readonly Attribute[] => blocks.flatMap(({ attributes }) => attributes.get(name) ?? []);
  const last = (name: string): readonly string[] => textsOf(all(name).at(-1), scope, diags) ?? [];
  const names = (name: string): readonly string[] =>
    all(name)
      .flatMap((each) => textsOf(each, scope, diags) ?? [])
      .map(rootName);
  const members = (name: string) => new Map(all(name).flatMap((each) => namedMembers(each, scope, diags)));
  const named = all("workspace").at(-1);
  const workspace = textOf(named, scope, diags);
  if (workspace !== undefined && !isWorkspaceName(workspace))
    diags.add(
      rootError(
        "Invalid workspace name",
        `${JSON.stringify(workspace)} cannot name a workspace. Use letters, digits, hyphens and underscores.`,
        named?.range,
      ),
    );
  const inputs = new Map(blocks.flatMap((block) => [...block.inputs]));
  const range = blocks.at(-1)?.range;
  const backendConfig = unmarked(members("backend_config"));
  const variables = members("variables");
  return {
    ...(workspace !== undefined && { workspace }),
    separateFiles: isTrue(all("separate_files").at(-1), scope, diags),
    ...(all("reads").length > 0 && { reads: all("reads").flatMap((each) => textsOf(each, scope, diags) ?? []) }),
    ...(all("compare_stages_with").length > 0 && { comparedWith: last("compare_stages_with") }),
    backendFiles: last("backend_files"),
    backendArguments: [...backendConfig]
      .filter(([, value]) => value.kind !== "null")
      .map(([name, value]) => `${name}=${value.type.kind === "string" ? asString(value) : formatValue(value)}`),
    variableFiles: last("var_files"),
    variables: unmarked(variables),
    sensitiveVariables: new Map([...variables].filter(([, value]) => containsMark(value, "sensitive"))),
    variableExpressions: all("variables").map(({ expression }) => expression),
    dependsOn: names("depends_on"),
    ignored: names("ignore_dependencies"),
    inputs: [...inputs].flatMap(([variable, attributes]) => decodeInput(variable, attributes, scope, diags)),
    ...(range && { range }),
  };
}

function namedMembers(
  attribute: Attribute,
  scope: Scope,
  diags: DiagnosticSink,
): readonly (readonly [string, Value])[] {
  const members = [...(membersOf(attribute, scope, diags) ?? [])];
  for (const [name] of members.filter(([each]) => !isValidIdentifier(each))) {
    const detail = `${JSON.stringify(name)} cannot name a variable or an argument. Correct this key of ${attribute.name}.`;
    diags.add(rootError("Invalid value in the roots file", detail, attribute.expression.range));
  }
  return members;
}

function decodeInput(
  variable: string,
  attributes: ReadonlyMap<string, Attribute>,
  scope: Scope,
  diags: DiagnosticSink,
): readonly WiredInput[] {
  const source = attributes.get("root");
  const root = textOf(source, scope, diags);
  const output = textOf(attributes.get("output"), scope, diags);
  if (source === undefined || root === undefined || output === undefined) return [];
  return [{ variable, root: rootName(root), output, range: source.range }];
}
