// Documents for programs cannot hide a value, so read-only mode refuses those that hold a secret.
// A secret is a value that text for people hides, unless it is null or empty.
// Each function names the place of one secret, and returns undefined if there is none.

import {
  type ChangeDocument,
  type ConfigurationDocument,
  isJsonArray,
  isJsonObject,
  type Json,
  type ModuleDocument,
  type ModuleValues,
  type PlanDocument,
  planDocument,
  type StateDocument,
  stateDocument,
  valueJson,
} from "@landform/json-output";
import { hideConcealed, type Plan } from "@landform/plan";
import { sensitiveNames } from "@landform/schema";
import type { State } from "@landform/state";
import { isEmpty } from "../empty-json.js";
import { hasHiddenKeys } from "../plan/hidden-keys.js";
import { documentHasOldValues } from "../plan/shown-plan.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { type ShownProject, shownState } from "../shown-state/shown-state.js";

export function secretInOutputs(outputs: State["outputs"]): string | undefined {
  const [name] =
    [...outputs].find(([, each]) => (each.sensitive || each.concealed) && !isEmpty(valueJson(each.value))) ?? [];
  return name && `output "${name}"`;
}

/** Objects that do not fit `schemas` are left out, as in `show -json`. */
export function secretInState(state: State, project: ShownProject, schemas: SchemaCatalog): string | undefined {
  return secretInStateDocument(stateDocument(shownState(state, project, schemas), schemas, project.dialect).value);
}

/** `document` must be that of a `shownState`, which marks the copies of secrets too. */
export function secretInStateDocument({ values }: StateDocument): string | undefined {
  if (values === undefined) return undefined;
  const output = findName(values.outputs, ({ sensitive, value }) => holdsSecret(value, sensitive));
  return output === undefined ? secretInModuleValues(values.root_module) : `output "${output}"`;
}

/** Searches all that `show -json` prints for a plan, including its prior state and its variables. */
export function secretInPlan(plan: Plan, project: ShownProject, schemas: SchemaCatalog): string | undefined {
  if (hasHiddenKeys(plan, project)) return "the key of an instance";
  const changes = [...plan.changes, ...plan.deferred.map(({ change }) => change)];
  if (changes.some(({ change }) => change.importing?.concealed)) return "the ID of an import";
  const received = [...(project.otherStates?.secrets()?.variables ?? [])].find((name) => plan.variables.has(name));
  if (received !== undefined) return `var.${received}`;
  const shown = { ...hideConcealed(plan), priorState: shownState(plan.priorState, project, schemas) };
  const marked = secretInPlanDocument(planDocument(shown, project.root, schemas, project.dialect).value, schemas);
  return (
    marked ??
    (documentHasOldValues(plan, project)
      ? "old values, of which the state does not record whether they are sensitive"
      : undefined)
  );
}

/** Finds only what `document` itself, or one of `schemas`, calls sensitive. */
export function secretInPlanDocument(document: PlanDocument, schemas?: SchemaCatalog): string | undefined {
  const { variables = {}, configuration, prior_state } = document;
  const variable = findName(configuration?.root_module.variables, ({ sensitive }, name) =>
    holdsSecret(variables[name]?.value, sensitive),
  );
  if (variable !== undefined) return `var.${variable}`;
  const resource = [
    ...(document.resource_changes ?? []),
    ...(document.resource_drift ?? []),
    ...(document.deferred_changes ?? []).map((each) => each.resource_change),
  ].find(({ change }) => changesSecret(change));
  const action = document.action_invocations?.find((each) => holdsSecret(each.config_values, each.config_sensitive));
  const block = resource ?? action;
  if (block !== undefined) return `${block.type}.${block.name}`;
  const output = findName(document.output_changes, changesSecret);
  if (output !== undefined) return `output "${output}"`;
  return (
    (prior_state && secretInStateDocument(prior_state)) ??
    (configuration && secretInConfiguration(configuration, schemas))
  );
}

/** The defaults of sensitive variables, and the literals in the sensitive arguments of providers and resources. */
export function secretInConfiguration(
  { provider_config: providers = {}, root_module }: ConfigurationDocument,
  schemas?: SchemaCatalog,
): string | undefined {
  const provider = Object.values(providers).find(({ full_name, expressions }) =>
    sensitiveNames(schemas?.providerBlockNamed(full_name)).some((name) => isLiteral(expressions?.[name])),
  );
  if (provider !== undefined) return `provider "${provider.name}"`;
  for (const module of modulesFrom(root_module)) {
    const resource = module.resources?.find(({ provider_config_key: key, mode, type, expressions }) => {
      const block = schemas?.blockNamed(providers[key]?.full_name ?? "", mode, type);
      return sensitiveNames(block).some((name) => isLiteral(expressions?.[name]));
    });
    const found = resource?.address ?? secretInDefaults(module);
    if (found !== undefined) return found;
  }
  return undefined;
}

export function secretInDefaults({ variables }: Pick<ModuleDocument, "variables">): string | undefined {
  const name = findName(variables, (variable) => holdsSecret(variable.default, variable.sensitive));
  return name && `the default of var.${name}`;
}

/** `mask` has the shape of `value`, and is `true` where that is sensitive. */
export function holdsSecret(value: Json | undefined, mask: Json | undefined): boolean {
  if (mask === true) return !isEmpty(value);
  if (isJsonArray(mask) && isJsonArray(value)) return mask.some((inner, index) => holdsSecret(value[index], inner));
  if (!isJsonObject(mask) || !isJsonObject(value)) return false;
  return Object.entries(mask).some(([name, inner]) => holdsSecret(value[name], inner));
}

function changesSecret({ before, before_sensitive, after, after_sensitive }: ChangeDocument): boolean {
  return holdsSecret(before, before_sensitive) || holdsSecret(after, after_sensitive);
}

/** The result leaves out instance keys, which may be secret. */
function secretInModuleValues({ resources = [], child_modules = [] }: ModuleValues): string | undefined {
  const resource = resources.find((each) => holdsSecret(each.values, each.sensitive_values));
  if (resource !== undefined) return `${resource.type}.${resource.name}`;
  return child_modules.map(secretInModuleValues).find((place) => place !== undefined);
}

function modulesFrom(module: ModuleDocument): readonly ModuleDocument[] {
  const calls = Object.values(module.module_calls ?? {});
  return [module, ...calls.flatMap((call) => (call.module ? modulesFrom(call.module) : []))];
}

function isLiteral(expression: object | undefined): boolean {
  if (expression === undefined || !("constant_value" in expression)) return false;
  return expression.constant_value !== null && expression.constant_value !== "";
}

function findName<T>(
  members: Readonly<Record<string, T>> | undefined,
  matches: (member: T, name: string) => boolean,
): string | undefined {
  return Object.entries(members ?? {}).find(([name, member]) => matches(member, name))?.[0];
}
