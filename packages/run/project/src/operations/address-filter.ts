import {
  type AbsResourceInstance,
  isPattern,
  matchesPattern,
  namesInState,
  parseAbsResourceInstance,
  parsePattern,
  parseTarget,
} from "@landform/addrs";
import type { Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { resolveComponent } from "@landform/engine";
import { didYouMean } from "@landform/hcl";
import type { State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { marksOf } from "../other-states.js";
import type { Project } from "../project.js";
import { similarInstance } from "./similar-instance.js";

/** What the address, pattern or component `text` selects in one root. */
export function filterIn(
  { project, state }: { readonly project: Project; readonly state: State },
  text: string,
  diags: DiagnosticList,
): Filter | undefined {
  if (project.root.module.stackComponents) return parseFilter(text.replace(/^component\./, "module."), diags);
  const component = resolveComponent(text, { config: project.root, state }, diags);
  return component === undefined ? parseFilter(text, diags) : { text, kind: "component", matches: component.contains };
}

export interface Filter {
  readonly text: string;
  readonly kind: "pattern" | "component" | "module" | "resource" | "resourceInstance";
  readonly matches: (address: AbsResourceInstance) => boolean;
}

export function parseFilter(text: string, diags: DiagnosticList): Filter | undefined {
  if (isPattern(text)) {
    const pattern = parsePattern(text, diags);
    return pattern && { text, kind: "pattern", matches: (address) => matchesPattern(pattern, address) };
  }
  const target = parseTarget(text, diags);
  return target && { text, kind: target.kind, matches: (address) => namesInState(target, address) };
}

export function notInStateError({ text, kind }: Filter, project: Project, stored: State): Diagnostic {
  const program = commandOf(project.dialect);
  // A suggestion would show a secret key, or tell how close a guess is.
  const hasSecretKeys = isReadOnlyMode(project.env) && marksOf(project)?.mayHaveSecretKeys(project.root, stored, false);
  const state = hasSecretKeys ? { ...stored, resources: new Map() } : stored;
  if (kind === "pattern") {
    const detail = `No address in the state matches ${text}. "${program} state list" shows them all.`;
    return { severity: "error", summary: "Pattern matches nothing", detail };
  }
  if (kind === "resourceInstance") {
    const address = parseAbsResourceInstance(text);
    const detail = `${text} is not in the state. Check its key with "${program} state list"; a new instance appears after the next apply.${address ? similarInstance(address, state) : ""}`;
    return { severity: "error", summary: "Unknown resource instance", detail };
  }
  const detail = `The ${kind} ${text} is not in the state. Check the address with "${program} state list"; a new ${kind} appears after the next apply.${didYouMean(text, state.resources)}`;
  return { severity: "error", summary: `Unknown ${kind}`, detail };
}
