import { addToGroup, type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { ReferenceCheck } from "./check-references.js";
import { type GivenInputs, valueOfInput } from "./inputs.js";
import { levelOf } from "./judge.js";
import { operationsOf } from "./operations.js";
import type { Input, Local, NamedText, PolicyBlock, PolicyFile, PolicySet } from "./policy-set.js";
import { readPolicyFile } from "./read-policy-file.js";
import { Scopes } from "./scopes.js";
import { workspaceMeta } from "./subject-values.js";
import type { Operation } from "./subjects.js";

/**
 * Read `files` as one set. `inputs` are texts as in environment variables; those that no file declares are ignored.
 * Without the workspace's `tags`, a policy that reads them is an error.
 */
export function loadPolicySet(
  files: readonly NamedText[],
  inputs: Readonly<Record<string, string>> = {},
  tags?: Readonly<Record<string, string>>,
): { readonly set: PolicySet | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const diags = new DiagnosticList();
  const read = files.map((file) => readPolicyFile(file, diags));
  const set = diags.hasErrors ? undefined : joinFiles(read, new Map(Object.entries(inputs)), tags, diags);
  return { set, diagnostics: diags.items };
}

/** Check what needs all files and the inputs. `undefined` if `diags` has an error afterwards. */
export function joinFiles(
  files: readonly PolicyFile[],
  given: GivenInputs,
  tags: Readonly<Record<string, string>> | undefined,
  diags: DiagnosticList,
): PolicySet | undefined {
  const policies = files.flatMap((file) => file.policies);
  const inputs = files.flatMap((file) => [...file.inputs.values()]);
  const topLocals = files.flatMap((file) => [...file.locals.values()]);
  const names = { sharedLocals: byName(topLocals), sharedInputs: byName(inputs) };
  const hostedMeta = tags === undefined ? {} : workspaceMeta(tags);
  const check = new ReferenceCheck({ ...names, hostedMeta }, diags);
  const locals = [...topLocals, ...policies.flatMap((policy) => [...policy.locals.values()])];
  const set: PolicySet = {
    ...names,
    policies,
    hostedMeta,
    inputs: new Map(
      [...names.sharedInputs].map(([name, all]) => [name, { sensitive: all.some((each) => each.sensitive) }]),
    ),
    requiredProviders: files.flatMap((file) => file.requiredProviders),
    inputValues: new Map(inputs.map((input) => [input, valueOfInput(input, given, diags)])),
    localsOfSubject: new Set(locals.filter((local) => check.local(local).size > 0)),
    operations: new Map(policies.map((policy) => [policy, checkPolicy(policy, check, diags)])),
  };
  if (!diags.hasErrors) checkLevels(set, diags);
  return diags.hasErrors ? undefined : set;
}

function byName<T extends Local | Input>(declarations: readonly T[]): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const each of declarations) addToGroup(groups, each.name, each);
  return groups;
}

function checkPolicy(policy: PolicyBlock, check: ReferenceCheck, diags: DiagnosticSink): readonly Operation[] {
  const ofRules = policy.rules.flatMap((rule) => [rule.condition, rule.errorMessage, rule.infoMessage]);
  const reads = [policy.level, policy.filter, ...ofRules]
    .filter((expression) => expression !== undefined)
    .map((expression) => check.expression(expression, { file: policy.file, policy }));
  const readsPrior = reads.some((names) => names.has("prior_attrs"));
  return operationsOf(policy, readsPrior, diags);
}

/** A misspelled level is an error even while the policy matches nothing. */
function checkLevels(set: PolicySet, diags: DiagnosticSink): void {
  const scopes = new Scopes(set, undefined);
  for (const policy of set.policies) levelOf(policy, scopes.ofPolicy(policy, undefined), diags);
}
