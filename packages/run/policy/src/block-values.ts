// A plan does not store the arguments of providers and provisioners, so they are evaluated again for policies.
import { ModuleValues, type Names } from "@landform/analysis";
import { dynamicUnknown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { Body } from "@landform/hcl";
import { decodeBody } from "@landform/lang";
import type { BlockSchema } from "@landform/schema";
import type { PlanToCheck } from "./plan-to-check.js";

/** Resources and ephemeral variables are unknown, so a policy that reads one is run again with the engine's value. */
export function rootValues({ plan, root, dialect, workspace, functions, directory = "." }: PlanToCheck): ModuleValues {
  const surroundings = { dialect, workspace, functions, rootDirectory: directory, workingDirectory: undefined };
  const given = (name: string): Value | undefined =>
    root.module.variables.get(name)?.ephemeral ? dynamicUnknown : plan.variables.get(name);
  return new ModuleValues(root, surroundings, given, () => dynamicUnknown);
}

/** The engine reports real errors. Here they come from what is not available, such as a file that the apply writes. */
export function blockValue(body: Body, schema: BlockSchema | undefined, values: ModuleValues, names?: Names): Value {
  const diags = new DiagnosticList();
  const value = schema && decodeBody(body, schema, values.scope(names), diags);
  return value === undefined || diags.hasErrors ? dynamicUnknown : value;
}
