import path from "node:path";
import type { ConfigFiles } from "@landform/config";
import { DiagnosticList, memoize, once } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { chooseDialect } from "@landform/project";
import type { ProcessEnvironment } from "@landform/system";
import { RootConnections } from "../find/connect-roots.js";
import { noSettings } from "../find/expand-roots.js";
import type { ModuleScanner } from "../find/module-scanner.js";
import { runSettingsOfRoot } from "../find/root-place.js";
import { RootNaming } from "../find/working-directory.js";
import type { RootSettings } from "../root.js";
import type { RootSource, UnitDefinition } from "../root-source.js";
import { hasCodeToRun, sourceOfDraft } from "../search/drafted-units.js";
import { type Layout, nameIn } from "./layout.js";
import type { RootsScope } from "./roots-scope.js";
import { placeOfRun, type Run } from "./run.js";

export interface SourceContext {
  readonly layout: Layout;
  readonly scanner: ModuleScanner;
  readonly files: ConfigFiles;
  readonly env: ProcessEnvironment;
  /** The absolute path from which roots are named. */
  readonly start: string;
  readonly runsPrograms: boolean;
  readonly fetchedSource?: UnitDefinition["fetchedSource"] | undefined;
}

/** Describe runs for a `Picture`. They are named by their paths from `start`, unless `nameOf` gives other names. */
export async function sourcesOfRuns(
  runs: readonly Run[],
  context: SourceContext,
  nameOf?: (run: Run) => string,
): Promise<readonly RootSource[]> {
  const connectionsOf = memoize(
    (scope: RootsScope) =>
      new RootConnections(scope.directory, scope, new RootNaming(scope.directory.path, context.start)),
  );
  const sources: RootSource[] = [];
  for (const run of runs) {
    const { definition } = run;
    if (definition.kind === "unit" && !hasCodeToRun(definition.draft, context.scanner)) continue;
    const scope = context.layout.scopeOf(placeOfRun(run));
    const own = definition.kind === "root" ? definition.settings : noSettings;
    const name = scope.directory.nameOf(placeOfRun(run)) + (own.instance === undefined ? "" : `@${own.instance}`);
    const unresolved = new DiagnosticList();
    const connected = connectionsOf(scope).connect({ name, settings: own }, unresolved);
    const source =
      definition.kind === "unit"
        ? sourceOfUnit(definition, scope, context)
        : await sourceOfRoot(run, connected.settings, context);
    const { problems } = connected;
    sources.push({
      ...source,
      name: nameOf?.(run) ?? connected.name,
      problems,
      hasUnresolvedNames: unresolved.hasErrors,
      whyNotLoaded: whyNotLoaded(run, source, context),
    });
  }
  return sources;
}

/** An app stands for its stacks, which may not have been generated, and which have copies in place of its modules. */
export function sourceOfApp(directory: string, { env, start }: SourceContext): RootSource {
  return {
    name: `${nameIn(start, directory)} (cdktf.json)`,
    options: { dialect: dialects.tofu, directory, env, workspace: "default" },
    modules: [],
    settings: noSettings,
    whyNotLoaded: "it is an app of the CDK for Terraform",
  };
}

function sourceOfUnit(
  { directory, draft }: Extract<Run["definition"], { kind: "unit" }>,
  { directory: listed }: RootsScope,
  { scanner, env, start, files, fetchedSource }: SourceContext,
): RootSource {
  const source = sourceOfDraft(directory, draft, {
    given: { env, variables: [] },
    scanner,
    ...(fetchedSource && { fetchedSource }),
    nameOf: (each) => nameIn(start, each),
    readsOf: (each) => listed.readsOfUnit(listed.nameOf(each), new DiagnosticList()),
  });
  return { ...source, options: { ...source.options, disk: files } };
}

async function sourceOfRoot(
  { name, module }: Run,
  settings: RootSettings,
  context: SourceContext,
): Promise<RootSource> {
  const { scanner, env, files } = context;
  const own = { name: settings.instance === undefined ? "." : `.@${settings.instance}`, settings };
  const { backendConfig, ...place } = await runSettingsOfRoot(own, { directory: module, env, variables: [] });
  const options = { ...place, dialect: dialects.tofu, disk: files };
  const choose = async (): Promise<void> => {
    options.dialect = (await chooseDialect({ program: "landform", ...place })).dialect;
  };
  return { name, options, chooseDialect: once(choose), modules: scanner.modulesOf(module), settings, backendConfig };
}

/** A `package.json` can list providers in TypeScript, which loading would run too. */
function whyNotLoaded({ module }: Run, { modules }: RootSource, { runsPrograms, scanner }: SourceContext) {
  if (runsPrograms) return undefined;
  const scanned = [module, ...modules].map((each) => scanner.scan(path.resolve(each)));
  const hasPrograms = scanned.some((each) => each.hasPrograms || each.names.includes("package.json"));
  return hasPrograms ? "its TypeScript is not run here" : undefined;
}
