import { formatAbsResourceInstance, formatModuleInstance, parseAbsResourceInstance } from "@landform/addrs";
import { type ModuleNode, moduleAt } from "@landform/config";
import { addToGroup, type Diagnostic, invariant, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { readStateFile, type State } from "@landform/state";
import type { OperationContext, PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { storedInstances } from "../state-index.js";
import { applied, contextFor, type Files, formatDiagnostics, planRequest, tofu } from "./engine-fixture.js";
import { formatPlan } from "./format-plan.js";
import { TestCloud } from "./test-provider.js";

export const object = (name: string, body = ""): string => `resource "test_object" "${name}" {\n${body}\n}\n`;
export const data = (name: string, body = 'name = "d"'): string => `data "test_data" "${name}" {\n${body}\n}\n`;
export const call = (name: string, body = ""): string => `module "${name}" {\nsource = "./m"\n${body}\n}\n`;
export const moved = (from: string, to: string): string => `moved {\nfrom = ${from}\nto = ${to}\n}\n`;

/** A configuration that has been applied, and the one to plan next. A string is the root module. */
export interface Edit extends Partial<PlanRequest> {
  readonly before?: Files | string;
  /** Instead of `before`, the objects of the state, as `stateOf` takes them. They are not refreshed. */
  readonly stored?: readonly string[];
  readonly after: Files | string;
  /** Files that both configurations have. */
  readonly modules?: Files;
  readonly dialect?: Dialect;
  readonly cloud?: TestCloud;
  readonly providers?: OperationContext["providers"];
  readonly program?: Program;
}

/** What a TypeScript program would have recorded about a module of `after`. */
interface Program {
  readonly module?: readonly string[];
  readonly components?: Readonly<Record<string, readonly string[]>>;
  readonly checksBefore?: Readonly<Record<string, number>>;
}

interface PlannedEdit extends WithDiagnostics<Plan | undefined> {
  readonly context: OperationContext;
}

export async function planEdit(edit: Edit): Promise<PlannedEdit> {
  const {
    before,
    stored,
    after,
    modules,
    dialect = tofu,
    cloud = new TestCloud(),
    providers,
    program,
    ...request
  } = edit;
  const filesOf = (files: Files | string): Files => ({
    ...modules,
    ...(typeof files === "string" ? { "main.tf": files } : files),
  });
  const priorState =
    before === undefined ? stateOf(stored ?? [], dialect) : (await applied(filesOf(before), { cloud, dialect })).state;
  const context = { ...(await contextFor(filesOf(after), cloud, dialect)), ...(providers && { providers }) };
  if (program !== undefined) addProgram(context.config, program);
  return {
    context,
    ...(await plan(context, { ...planRequest, priorState, refresh: stored === undefined, ...request })),
  };
}

/** The planned changes and the summaries of the diagnostics, as in `+ a, - b[1], error: Unknown component`. */
export async function outcomeOf(edit: Edit): Promise<string> {
  const { value, diagnostics } = await planEdit(edit);
  const changes = (value === undefined ? [] : formatPlan(value).split("\n"))
    .filter((line) => !/^(?: |drift|errored|$)/.test(line))
    .map((line) => line.replace(/ \w+_because_\w+| = .*/, ""));
  const summaries = diagnostics.filter(isNotable).map(({ severity, summary }) => `${severity}: ${summary}`);
  return shortened([...changes, ...summaries].join(", "));
}

/** The diagnostics of the plan in full. */
export async function problemsOf(edit: Edit): Promise<string> {
  return formatDiagnostics((await planEdit(edit)).diagnostics.filter(isNotable));
}

/** The addresses in the state after the plan is applied, and the apply's errors. */
export async function storedAfter(edit: Edit): Promise<string> {
  const { context, value, diagnostics } = await planEdit(edit);
  invariant(value !== undefined && !value.errored, formatDiagnostics(diagnostics));
  const result = await apply(context, { plan: value, variables: new Map() });
  const addresses = storedInstances(result.state).map(formatAbsResourceInstance).sort();
  const errors = result.diagnostics.filter(({ severity }) => severity === "error").map(({ summary }) => summary);
  return shortened([...addresses, ...errors].join(", "));
}

/** A state with an object for each text, which is also its `id`: an address, with ` deposed` after it for a deposed object. */
export function stateOf(objects: readonly string[], dialect: Dialect = tofu): State {
  const resources = new Map<string, object[]>();
  for (const id of objects) {
    const address = parseAbsResourceInstance(id.replace(/ deposed$/, ""));
    invariant(address !== undefined, `${id} is an address`);
    const provider = `provider["${dialect.registryHost}/hashicorp/test"]`;
    const module = formatModuleInstance(address.module) || undefined;
    const deposed = id.endsWith(" deposed") ? "00000001" : undefined;
    const instance = { index_key: address.key, deposed, schema_version: 0, attributes: { id } };
    addToGroup(resources, JSON.stringify({ module, ...address.resource, provider }), instance);
  }
  const entries = Array.from(resources, ([resource, instances]) => ({ ...JSON.parse(resource), instances }));
  const file = { version: 4, serial: 1, lineage: "l", outputs: {}, resources: entries };
  const { value } = readStateFile(Buffer.from(JSON.stringify(file)), dialect);
  invariant(value !== undefined, "the state can be read");
  return value.state;
}

/** Every plan with `-target` or `-exclude` has this warning. */
function isNotable({ summary }: Diagnostic): boolean {
  return summary !== "Resource targeting is in effect";
}

function shortened(text: string): string {
  return text.replaceAll(/test_(?:object|data)\./g, "");
}

function addProgram(config: ModuleNode, { module = [], components = {}, checksBefore = {} }: Program): void {
  const node = moduleAt(config, module);
  invariant(node !== undefined, "the program's module is called");
  const program = {
    functions: new Map(),
    omissions: [],
    components: new Map(Object.entries(components)),
    movedComponents: [],
    componentSources: [],
    checksBefore: (path: string) => checksBefore[path] ?? 0,
  };
  Object.assign(node.module, { program });
}
