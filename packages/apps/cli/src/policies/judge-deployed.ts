import {
  formatAbsResourceInstance,
  formatProvider,
  formatResource,
  isBuiltInProvider,
  type Provider,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { type Diagnostic, DiagnosticList, quoted, type SourceRange } from "@landform/diagnostics";
import { providerRequirements } from "@landform/installer";
import { createJudge, type ResourceSubject, type Subject } from "@landform/policy/hcl";
import { judgeSubjects, resourceSubject, unmetRequirements } from "@landform/policy/hcl-check";
import {
  embeddedVersion,
  hideKeysInDiagnostic,
  type Policies,
  type Project,
  SchemaCatalog,
  shownState,
} from "@landform/project";
import { decodeObject, isObjectError, type State } from "@landform/state";
import type { CommandContext } from "../command.js";
import { loadPolicies } from "../operations/load-policies.js";
import { type FoundState, readStateOnly } from "../read-state.js";
import { report, reportError } from "../views/report.js";
import { moduleSubject, providerSubject } from "./code-subjects.js";

type Ranges = Map<string, SourceRange | undefined>;

/** `show -policies` without a plan: judge each stored object as if it were created. `show` and this return exit codes. */
export async function judgeDeployed(
  context: CommandContext,
  paths: readonly string[],
  show: (found: FoundState) => Promise<number> | number,
): Promise<number> {
  const policies = await loadPolicies(context, paths);
  if (policies === undefined) return 1;
  if (policies.programs.length > 0) {
    const detail = `TypeScript policies and scanners check only plans, so these would pass without checking anything: ${policies.programs.map((name) => quoted(name)).join(", ")}. Name only .policy.hcl files, or give a saved plan.`;
    return reportError(context, "Saved plan required", detail);
  }
  const found = await readStateOnly(context);
  if (found === undefined) return 1;
  const { project, state } = found;
  const options = { sources: policies.withSources(project.lookup) };
  const schemas = await SchemaCatalog.forState(project, state);
  if (report(context, [...project.loadErrors, ...schemas.problems], options)) return 1;
  const ranges: Ranges = new Map();
  const problems = new DiagnosticList();
  const resources = storedSubjects(shownState(state, project, schemas), { project, schemas, ranges, problems });
  const providers = providersOf(project, state);
  const providerVersions = new Map(
    providers.flatMap(([each, version]) => (version ? [[formatProvider(each), version]] : [])),
  );
  problems.addAll(unmetRequirements(policies.hcl, { dialect: project.dialect, providerVersions }));
  if (report(context, problems.items, options) || (await show(found)) !== 0) return 1;
  const code = [...providers.map((each) => providerSubject(...each)), ...moduleSubjects(project.root, ranges)];
  const findings = judgeSubjects(policies.hcl, [...resources, ...code], resources, {
    rangeOf: (address) => ranges.get(address),
  }).map((finding) => hideKeysInDiagnostic(finding, project));
  const hasFailed = report(context, [...findings, ...undecided(policies, code, resources)], options);
  const objects = `${resources.length} stored ${resources.length === 1 ? "object" : "objects"}`;
  const { out, err } = context.terminal;
  (context.printsDocument ? err : out)(
    `Checked ${objects}. ${hasFailed ? "The policies deny this state." : "No policy denies."}\n`,
  );
  return hasFailed ? 1 : 0;
}

interface Reading {
  readonly project: Project;
  readonly schemas: SchemaCatalog;
  readonly ranges: Ranges;
  readonly problems: DiagnosticList;
}

function storedSubjects(state: State, { project, schemas, ranges, problems }: Reading): readonly ResourceSubject[] {
  const subjects: ResourceSubject[] = [];
  for (const { module, resource, instances, provider: config } of state.resources.values()) {
    if (resource.mode !== "managed") continue;
    const { provider } = config;
    const schema = schemas.schemaOf(provider, resource);
    const node = module.reduce<ModuleNode | undefined>((parent, { name }) => parent?.children.get(name), project.root);
    const range = node?.module.managedResources.get(formatResource(resource))?.range;
    for (const [key, { current, deposed }] of instances)
      for (const object of [...(current ? [current] : []), ...deposed.values()]) {
        const decoded = schema?.version === object.schemaVersion ? decodeObject(object, { schema }) : undefined;
        if (decoded === undefined || isObjectError(decoded)) {
          const detail = `${formatResource(resource)} does not fit the schema of the installed provider, so policies cannot check it. Upgrade it with "apply -refresh-only".`;
          problems.add({ severity: "error", summary: "Failed to read a stored object", detail });
          continue;
        }
        const address = { module, resource, key };
        const values = { operation: "create", attrs: decoded.value, priorAttrs: undefined } as const;
        subjects.push(resourceSubject({ address, provider, schema: schema?.block, ...values }));
        ranges.set(formatAbsResourceInstance(address), range);
      }
  }
  return subjects;
}

function providersOf(project: Project, state: State): readonly (readonly [Provider, version: string | undefined])[] {
  return [...providerRequirements(project.root, state).values()]
    .filter(({ provider }) => !isBuiltInProvider(provider))
    .map((each) => {
      const locked = project.lockFile.get(formatProvider(each.provider));
      return [each.provider, locked?.version ?? embeddedVersion(project, each)];
    });
}

function moduleSubjects({ children }: ModuleNode, ranges: Ranges): readonly Subject[] {
  return [...children.values()].flatMap((child) => {
    const subject = moduleSubject(child.path, child.call?.source ?? "", child.version);
    ranges.set(subject.address, child.call?.range);
    return [subject, ...moduleSubjects(child, ranges)];
  });
}

/** A stored object has no unknown value, but no state has the arguments of providers and modules. */
function undecided(
  { hcl }: Policies,
  code: readonly Subject[],
  resources: readonly ResourceSubject[],
): readonly Diagnostic[] {
  const verdicts = hcl.flatMap(({ set }) => code.flatMap(createJudge(set, resources)));
  const count = verdicts.filter(({ outcome }) => outcome === "unknown").length;
  const summary = `Checks that need a plan, because they read the arguments of a provider or module: ${count}.`;
  return count === 0 ? [] : [{ severity: "warning", summary, detail: "", extra: { kind: "information" } }];
}
