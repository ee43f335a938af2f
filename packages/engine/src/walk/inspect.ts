import { withMark } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { referencesIn } from "@landform/lang";
import { checksFirst } from "../evaluate/check-first.js";
import { checkReferences } from "../evaluate/check-references.js";
import type { Inspection } from "../operation.js";
import type { Run } from "./run.js";

/** What can be seen of a module instance by now. */
export function inspectionOf(run: Run, module = run.modules.root): Inspection {
  const { scopes, providerFunctions, schemas, context } = run;
  const scope = scopes.in(module);
  const { dialect } = context;
  const check = { module: module.node, schemas, dialect, self: undefined, checkName: undefined };
  return {
    node: module.node,
    scope,
    at(address) {
      const other = run.modules.at(address);
      return other && inspectionOf(run, other);
    },
    checkReferences(expression, diags) {
      checksFirst(scope, check).expressions([expression], diags);
    },
    checkObjects(expression, diags) {
      const found = referencesIn(expression, new DiagnosticList(), { dialect, inTest: true });
      checkReferences(found, check, diags);
    },
    output(name) {
      const value = module.value("output", name);
      return value && module.node.module.outputs.get(name)?.sensitive === true ? withMark(value, "sensitive") : value;
    },
    settle: (work) => providerFunctions.settle(work),
  };
}
