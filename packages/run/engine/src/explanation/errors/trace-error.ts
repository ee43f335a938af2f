// The module instance and the places of one error.
import { formatModuleInstance, type InstanceKey } from "@landform/addrs";
import type { ModuleCall, ResourceConfig } from "@landform/config";
import { dynamicUnknown, type Path } from "@landform/cty";
import type { Diagnostic, InputPlace } from "@landform/diagnostics";
import { type Body, type FailedExpression, GeneratedRange, type Scope, scopesFrom } from "@landform/hcl";
import type { Failure } from "../../evaluate/failure.js";
import type { LiveModule } from "../../evaluate/live-module.js";
import type { ModuleScope } from "../../evaluate/module-scope.js";
import { type InstanceData, noInstanceData } from "../../evaluate/repetition.js";
import { keyOf, stepOf } from "../../evaluate/selector.js";
import type { UseContext } from "../use-context.js";
import { choosePlaces, mostPlaces } from "./choose-places.js";
import type { Follower, Site } from "./follower.js";
import { inLoops, valueIn } from "./iterations.js";
import { holds, type Source } from "./source.js";
import { argumentsAt, type Suspect, suspectsIn, unfitPart } from "./suspects.js";
import { lastUnusableLines } from "./unusable-references.js";

export interface Located {
  readonly error: Diagnostic;
  readonly failed: Failure;
  readonly site: Site;
  /** Of the block in which it occurred. */
  readonly body: Body | undefined;
  /** As it may be shown. Empty for the root module. */
  readonly instance: string;
}

/** Undefined unless `failed` is in a module of the configuration. */
export function locate(error: Diagnostic, failed: Failure): Located | undefined {
  const scopes: readonly ModuleScope[] = [...scopesFrom(failed.scope)];
  const found = scopes.find(({ site }) => site)?.site;
  if (found === undefined) return undefined;
  const { module } = found;
  const data = scopes.find((scope) => scope.data)?.data ?? noInstanceData;
  const block = blockOf(failed, module);
  const call = block && module.node.module.moduleCalls.get(block.name) === block ? block.name : undefined;
  const key = keyOf(stepOf(data.eachKey ?? data.countIndex ?? dynamicUnknown));
  const called = call !== undefined && key !== undefined ? [stepText(call, key, data)] : [];
  const instance = [...addressSteps(module), ...called].join(".");
  const site = { ...found, data, forEach: block?.forEach, failing: module };
  return { error, failed, site, body: block?.body, instance };
}

function blockOf(failed: Failure, module: LiveModule): ResourceConfig | ModuleCall | undefined {
  if (!("body" in failed || "expression" in failed)) return undefined;
  const { managedResources, dataResources, ephemeralResources, moduleCalls } = module.node.module;
  const blocks = [managedResources, dataResources, ephemeralResources, moduleCalls].flatMap((all) => [...all.values()]);
  if ("body" in failed) return blocks.find(({ body }) => body === failed.body);
  // One line of a program can make many blocks.
  const { range } = failed.expression;
  return range instanceof GeneratedRange ? undefined : blocks.find(({ body }) => holds(body.range, range));
}

function addressSteps({ parent, address, callData }: LiveModule): readonly string[] {
  const step = address.at(-1);
  return parent && step ? [...addressSteps(parent), stepText(step.name, step.key, callData)] : [];
}

function stepText(name: string, key: InstanceKey, { keyMarks }: InstanceData): string {
  return keyMarks ? `module.${name}[(sensitive value)]` : formatModuleInstance([{ name, key }]);
}

/** No other value would cure these. */
const aboutCode = /^(?:Not enough|Too many) function arguments$|^Inconsistent conditional/;

/** None if the error's own line is all that there is to name. */
export function placesOf(located: Located, follower: Follower): readonly InputPlace[] {
  const { summary, subject, extra } = located.error;
  if (extra?.kind === "undeclared" || aboutCode.test(summary)) return [];
  const places = tracePlaces(located, follower);
  const isShown = ({ filename, line }: InputPlace) => filename === subject?.filename && line === subject?.start.line;
  return places.every(isShown) ? [] : places;
}

function tracePlaces(located: Located, follower: Follower): readonly InputPlace[] {
  const { error, failed, site } = located;
  if ("variable" in failed) {
    const { variable, given } = failed;
    const selector = unfitPart(given, variable.constraint);
    return choosePlaces(follower.variable(variable.name, given, selector, site, { trail: [] }), {});
  }
  if ("body" in failed) {
    const context = { ...follower.contextAt(site), exact: exactAt(failed.body, site, follower) };
    const sources = sourcesOf(argumentsAt(failed.body, failed.type, failed.path, context), site, follower);
    return choosePlaces(sources, { message: quotingPart(error, failed.path) });
  }
  if (!("expression" in failed)) return [];
  const { extra } = error;
  if (extra?.kind !== "expression" || !(extra.causedByUnknown || extra.causedBySensitive))
    return placesOfExpression(failed, located, follower);
  const lines = lastUnusableLines(failed.expression, extra.causedByUnknown ? "unknown" : "sensitive", site, follower);
  const distinct = [...new Map(lines.map((line) => [JSON.stringify(line), line])).values()];
  if (distinct.includes(undefined) || distinct.length > mostPlaces) return [];
  return distinct.map((line) => ({ kind: "through", ...line }));
}

function placesOfExpression(
  { expression: given, scope, wanted }: FailedExpression,
  { site, body }: Located,
  follower: Follower,
): readonly InputPlace[] {
  const expression = given.kind === "scoped" ? given.inner : given;
  const scopes: Scope[] = [...(given.kind === "scoped" ? [{ variables: given.variables }] : []), ...scopesFrom(scope)];
  // While validating, only the rule's own scope has the value of its variable.
  const named = scopes.find(({ resolve }) => resolve);
  const isRule = named !== undefined && !("data" in named) && named !== site.scopes.in(site.module);
  const base = isRule ? { evaluations: [follower.evaluationIn(named)], bindings: new Map() } : follower.contextAt(site);
  const inLoop = inLoops(expression, body, scopes, { ...base, exact: exactAt(expression, site, follower) });
  // The error shows the constants of its expression already.
  const context: UseContext = { ...inLoop, exact: "foreign" };
  const suspects = wanted
    ? [{ expression, selector: unfitPart(valueIn(expression, context), wanted), context }]
    : suspectsIn(expression, context);
  return choosePlaces(sourcesOf(suspects, site, follower), { isLookup: expression.kind === "index" });
}

function exactAt(code: Pick<Body, "range">, site: Site, follower: Follower): "own" | "foreign" {
  return follower.isOwn(code, site) ? "own" : "foreign";
}

function sourcesOf(suspects: readonly Suspect[], site: Site, follower: Follower): readonly Source[] {
  return suspects.flatMap((each) =>
    follower.follow(each, each.selector, site, { trail: [], isDoubtful: each.isDoubtful === true }, each.context),
  );
}

/** A provider's message without the lists of valid values, which are in brackets, and the names of the arguments. */
function quotingPart({ summary, detail }: Diagnostic, path: Path): string {
  const names = path.flatMap((step) => (step.kind === "attribute" ? `"${step.name}"` : []));
  return names.reduce((text, name) => text.replaceAll(name, ""), `${summary}\n${detail}`.replace(/\[[^\]]*\]/g, ""));
}
