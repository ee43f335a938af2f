import { formatModuleSource } from "@landform/addrs";
import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { ModuleGate, ProviderGate } from "@landform/installer";
import type { Subject } from "@landform/policy/hcl";
import { judgeSubjects } from "@landform/policy/hcl-check";
import type { CommandContext } from "../command.js";
import { loadPolicies } from "../operations/load-policies.js";
import { reportError } from "../views/report.js";
import { moduleSubject, providerSubject } from "./code-subjects.js";

export interface InstallGates {
  readonly moduleGate: ModuleGate;
  readonly providerGate: ProviderGate;
}

/** What `init -policies` asks before each download. Undefined after an error has been shown. */
export async function installGates(
  context: CommandContext,
  flags: { readonly policies: readonly string[]; readonly "from-module": string },
): Promise<InstallGates | undefined> {
  if (flags["from-module"] !== "") {
    const detail =
      'Policies cannot check the source of -from-module. Copy the module first, then run "init -policies".';
    return void reportError(context, "Invalid init options", detail);
  }
  const policies = await loadPolicies(context, flags.policies);
  if (policies === undefined) return undefined;
  if (policies.hcl.length === 0) {
    const detail =
      "Only .policy.hcl files can check a download. Pass TypeScript policies and scanners to plan and apply.";
    return void reportError(context, "No policies for init", detail);
  }
  const judge = (subject: Subject, range?: SourceRange): readonly Diagnostic[] =>
    judgeSubjects(policies.hcl, [subject], undefined, { rangeOf: () => range });
  return {
    moduleGate: ({ path, call }, version) => {
      const source = call.source ?? (call.sourceAddress ? formatModuleSource(call.sourceAddress) : "");
      return judge(moduleSubject(path, source, version), call.range);
    },
    providerGate: (provider, version) => judge(providerSubject(provider, version)),
  };
}
