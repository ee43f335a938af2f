import { formatAction } from "@landform/addrs";
import { type DiagnosticSink, formatRange } from "@landform/diagnostics";
import { overrideBody } from "@landform/hcl";
import type { ActionBlock } from "../action.js";
import type { ModuleDraft } from "./module-draft.js";

/** Add an `action` block of a normal file to the module. */
export function addAction({ actions }: ModuleDraft, action: ActionBlock, diags: DiagnosticSink): void {
  const existing = actions.get(formatAction(action));
  if (existing === undefined) {
    actions.set(formatAction(action), action);
    return;
  }
  const detail = `An action named "${action.name}" was already declared at ${formatRange(existing.range)}. Resource names must be unique per type in each module.`;
  diags.add({
    severity: "error",
    summary: `Duplicate action "${action.type}" configuration`,
    detail,
    subject: action.range,
  });
}

/** Apply an `action` block of an override file. The `config` blocks are merged argument by argument. */
export function overrideAction({ actions }: ModuleDraft, override: ActionBlock, diags: DiagnosticSink): void {
  const base = actions.get(formatAction(override));
  if (base === undefined) {
    const detail = `There is no action named "${override.name}". An override file can only override a resource block defined in a primary configuration file.`;
    diags.add({ severity: "error", summary: "Missing resource to override", detail, subject: override.range });
    return;
  }
  const body = base.body && override.body && overrideBody(base.body, override.body);
  actions.set(formatAction(base), { ...base, ...override, ...(body && { body }), range: base.range });
}
