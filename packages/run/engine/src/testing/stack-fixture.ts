import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { type Dialect, dialects } from "@landform/dialect";
import { emptyState } from "@landform/state";
import type { PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, type Files, planRequest } from "./engine-fixture.js";
import { TestCloud } from "./test-provider.js";

export const dialect: Dialect = dialects["terraform-1.15"];

const header = 'required_providers {\n test = { source = "hashicorp/test" }\n}\nprovider "test" "main" {}\n';
const uses = (name: string, provider = "main"): string =>
  `source = "./${name}"\nproviders = { test = provider.test.${provider} }`;

export const component = (name: string, lines = "", provider = "main"): string =>
  `component "${name}" {\n${uses(name, provider)}\n${lines}\n}\n`;
export const removed = (from: string, lines = ""): string =>
  `removed {\nfrom = component.${from}\n${uses(from.replace(/\[.*/, ""))}\n${lines}\n}\n`;
export const object = (name: string, lines = ""): string =>
  `resource "test_object" "${name}" {\nname = "${name}\${var.key}"\n${lines}\n}\n`;
export const output = (value: string): string => `output "value" { value = ${value} }\n`;
export const after = (name: string): string => `depends_on = [test_object.${name}]`;
export const from = (name: string): string => `inputs = { value = component.${name}.value }`;
export const keyed = (...keys: readonly string[]): string =>
  `for_each = toset(${JSON.stringify(keys)})\ninputs = { key = "-\${each.key}" }`;
export const forgets = "lifecycle { destroy = false }";

/** `modules` has the code of each component by its name, and further files by their paths. */
export function filesOf(stack: string, modules: Files): Files {
  const inputs = 'variable "key" { default = "" }\nvariable "value" { default = "" }\n';
  const files = Object.entries(modules).map(([name, code]): [string, string] =>
    name.includes(".") ? [name, code] : [`${name}/main.tf`, inputs + code],
  );
  return { "main.tfcomponent.hcl": header + stack, ...Object.fromEntries(files) };
}

interface Deployment {
  /** Apply a Stack to the deployment's state. The result has the cloud's log for each round, and then the errors. */
  readonly run: (stack: string, modules: Files, request?: Partial<PlanRequest>) => Promise<readonly string[]>;
  readonly cloud: TestCloud;
  readonly stored: () => readonly string[];
}

const mostRounds = 5;

export function deployment(): Deployment {
  const cloud = new TestCloud();
  let state = emptyState;
  const run: Deployment["run"] = async (stack, modules, request = {}) => {
    const context = await contextFor(filesOf(stack, modules), cloud, dialect);
    const lines: string[] = [];
    while (lines.length < mostRounds) {
      const { value, diagnostics } = await plan(context, {
        ...planRequest,
        allowDeferral: true,
        priorState: state,
        ...request,
      });
      if (value === undefined || hasErrors(diagnostics)) return [...lines, ...errorsIn(diagnostics)];
      const start = cloud.log.length;
      const result = await apply(context, { plan: value, variables: new Map() });
      state = result.state;
      lines.push(cloud.log.slice(start).join(", "), ...errorsIn(result.diagnostics));
      if (hasErrors(result.diagnostics) || value.deferred.length === 0) break;
    }
    return lines;
  };
  return { run, cloud, stored: () => [...state.resources.keys()].sort() };
}

function errorsIn(diagnostics: readonly Diagnostic[]): readonly string[] {
  return diagnostics.filter(({ severity }) => severity === "error").map(({ summary }) => summary);
}
