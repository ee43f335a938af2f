import { childModuleInstance, configResourceOf } from "@landform/addrs";
import type { Instance, ModuleValues } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import { memoize } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import {
  type Action,
  type Cause,
  type Explanation,
  givenSecret,
  isReplace,
  type Origin,
  type OutputChange,
  type OutputExplanation,
  type ResourceInstanceChange,
  type Written,
} from "@landform/plan";
import { resourceConfig } from "../evaluate/resource-config.js";
import { anyKey, existence, type Selector } from "../evaluate/selector.js";
import { resourceSchema } from "../providers/schemas.js";
import { type RemovedBlock, removalOf, removedBlocks } from "../refactoring/removed-blocks.js";
import { canTrigger } from "../resource/replace-triggers.js";
import { type ExpressionContext, ReferenceSources } from "../walk/relevance/reference-sources.js";
import { attributeCauses } from "./attribute-causes.js";
import { WorkBudget } from "./data-files/work-budget.js";
import { moduleEvaluation } from "./evaluation.js";
import type { Explaining } from "./explaining.js";
import { traceExpression } from "./find-origins.js";
import { indexMoves, type MoveIndex, moveCauses } from "./move-causes.js";
import type { OriginInput } from "./origin-trace.js";
import { leadsToChange, pendingDependencies, readObstacles } from "./pending-dependencies.js";
import { PlannedChanges } from "./planned-changes.js";
import { ruleCauses } from "./rule-causes.js";
import { TraceBudget } from "./trace-budget.js";
import { type ExplainInput, valuesOfPlan } from "./values-of-plan.js";

/** Tells why a plan has one of its changes. */
export interface Explainer {
  resource(change: ResourceInstanceChange): Explanation;
  /** `keys` limit the trace to a part of the value. */
  output(change: OutputChange, keys?: readonly (string | number)[]): OutputExplanation;
}

/** Find out why a plan has the changes that it has: from the plan and the configuration, nobody else is asked. */
export function createExplainer(input: ExplainInput, budget = new TraceBudget()): Explainer {
  const { plan, config, schemas, dialect } = input;
  const { lifecycleRules: rules = [] } = plan;
  const sources = new ReferenceSources(config, schemas);
  const values = valuesOfPlan(input, sources);
  const origins: OriginInput = {
    plan,
    sources,
    schemas,
    values,
    trees: new Map(),
    budget,
    searchBudget: new WorkBudget(),
    evaluationOf: memoize((module: ModuleValues) => moduleEvaluation(module.scope(), budget)),
    changes: new PlannedChanges(plan),
  };
  const statements: Statements = { moves: indexMoves(config), removed: removedBlocks(config, dialect), dialect };
  return {
    resource(change) {
      const { action } = change.change;
      budget.serve({ isDestructive: action === "delete" || isReplace(action) });
      const place = placeOf(change, config);
      const schema = place && resourceSchema(schemas, place.block.provider, place.block)?.block;
      const explaining: Explaining = {
        config,
        change,
        rules,
        schema,
        compared: undefined,
        ...origins,
        ...(place && { place }),
      };
      return {
        change,
        causes: [
          ...placeCauses(change, statements),
          ...causesOf(explaining, statements),
          ...ruleCauses(change, plan, config),
        ],
      };
    },
    output(change, keys = []) {
      const output = config.module.outputs.get(change.name);
      if (output === undefined) return { change };
      budget.serve({ isDestructive: false });
      const root = { node: config, module: [] };
      const written = traceExpression({ expression: output.expression, selector: keys }, root, {
        ...origins,
        compared: change,
      });
      const mayBeSecret = change.sensitive || output.sensitive || change.secretLabels?.includes(givenSecret);
      return { change, written: { ...written, ...(mayBeSecret && { mayBeSecret }) } };
    },
  };
}

interface Statements {
  readonly moves: MoveIndex;
  readonly removed: readonly RemovedBlock[];
  readonly dialect: Dialect;
}

function placeOf({ address }: ResourceInstanceChange, config: ModuleNode): Explaining["place"] {
  const node = moduleAt(config, configResourceOf(address).module);
  const block = node && resourceConfig(node.module, address.resource);
  return node && block && { node, module: address.module, block, key: address.key };
}

/** Why the object has this address. */
function placeCauses(change: ResourceInstanceChange, { moves }: Statements): readonly Cause[] {
  const moved = moveCauses(change, moves);
  return change.change.importing === undefined ? moved : [...moved, { kind: "imported" }];
}

function causesOf(explaining: Explaining, statements: Statements): readonly Cause[] {
  const { change } = explaining;
  switch (change.change.action) {
    case "no-op":
      return [];
    case "create":
      return [whyMissing(explaining)];
    case "read":
      return [whyReadLater(explaining)];
    case "update":
      return attributeCauses(explaining);
    case "delete":
    case "forget":
      return [whyWithoutPlace(explaining, statements)];
    case "delete-then-create":
    case "create-then-delete":
    case "create-then-forget":
    case "forget-then-create":
      return whyReplaced(explaining, statements.dialect);
  }
}

function whyReadLater(explaining: Explaining): Cause {
  const { reason = "read_because_config_unknown" } = explaining.change;
  const traced = explaining.budget.attempt(() => {
    const heldBy = reason === "read_because_dependency_pending" ? readObstacles(explaining) : undefined;
    return { waitsFor: pendingDependencies(explaining), ...(heldBy && { heldBy }) };
  });
  return { kind: "readLater", reason, ...(traced ?? { waitsFor: [], isUntraced: true }) };
}

function whyMissing(explaining: Explaining): Cause {
  const { changes, change, place } = explaining;
  if (changes.outsideOf(change)?.isDeleted) return { kind: "vanished" };
  const repetition =
    place && (moduleRepetition(place, ["create", "read"], explaining) ?? writtenRepetition(place, explaining));
  return {
    kind: "new",
    ...(place && { declared: { range: place.block.range, origins: [] } }),
    ...(repetition && { repetition }),
  };
}

function whyReplaced(explaining: Explaining, dialect: Dialect): readonly Cause[] {
  switch (explaining.change.reason) {
    case "replace_because_tainted":
      return [{ kind: "tainted" }];
    case "replace_by_request":
      return [{ kind: "requested" }, ...attributeCauses(explaining)];
    case "replace_by_triggers":
      return [...triggerCauses(explaining, dialect), ...attributeCauses(explaining)];
    default:
      return attributeCauses(explaining);
  }
}

function triggerCauses({ place, ...input }: Explaining, dialect: Dialect): readonly Cause[] {
  if (place === undefined) return [];
  const onlyTriggering = (origin: Origin): Origin => ({
    ...origin,
    changes: origin.changes.filter(({ change }) => canTrigger(change.action, dialect)),
  });
  return place.block.lifecycle.replaceTriggeredBy
    .map((expression) => traceExpression({ expression, selector: [] }, place, input))
    .map((trigger) => ({ ...trigger, origins: trigger.origins.map(onlyTriggering) }))
    .filter(({ origins, isUntraced }) => isUntraced || origins.some(leadsToChange))
    .map((trigger) => ({ kind: "triggered", trigger }));
}

function whyWithoutPlace(explaining: Explaining, { removed, dialect }: Statements): Cause {
  const { change, place, plan } = explaining;
  if (plan.mode === "destroy") return { kind: "destroyAll" };
  if (change.deposedKey !== undefined) return { kind: "leftOver" };
  const removal = place === undefined ? removalOf(removed, configResourceOf(change.address), dialect) : undefined;
  const statement: Written | undefined = removal && { range: removal.range, origins: [] };
  const said = statement ?? excludingExpression(explaining);
  return { kind: "noPlace", ...(change.reason && { reason: change.reason }), ...(said && { written: said }) };
}

/** What leaves an instance out although its block is in the configuration. */
function excludingExpression({ change, place, ...input }: Explaining): Written | undefined {
  if (place === undefined) return undefined;
  if (change.reason === "delete_because_no_module") return moduleRepetition(place, ["delete", "forget"], input);
  return writtenRepetition(place, input) ?? { range: place.block.range, origins: [] };
}

/** The repetition of the outermost module instance around `place` that has only `actions`: it comes or goes as a whole. */
function moduleRepetition(
  place: ExpressionContext,
  actions: readonly Action[],
  input: OriginInput,
): Written | undefined {
  const caller = input.sources.callsAround(place).find(({ module, call, key }) => {
    if (call === undefined || (key === undefined && call.enabled === undefined)) return false;
    const inside = input.changes.actionsIn(childModuleInstance(module, call.name, key));
    return inside.every((action) => actions.includes(action));
  });
  return caller && writtenRepetition(caller, input);
}

/** The `count`, `for_each` or `enabled` of a resource block or module call. */
function writtenRepetition(place: ExpressionContext, input: OriginInput): Written | undefined {
  const { call, block } = place;
  const { count, forEach } = call ?? block ?? {};
  const expression = count ?? forEach ?? (call ?? block?.lifecycle)?.enabled;
  const selector: Selector = forEach === undefined ? [] : [place.key ?? anyKey, existence];
  const instance = () => {
    const repeated = call ?? block;
    const instances = repeated?.forEach && input.values.at(place.module).instancesOf(repeated);
    const keys = instances && keysOf(instances).keys;
    return keys && typeof place.key === "string" ? { key: place.key, keys } : undefined;
  };
  return expression && traceExpression({ expression, selector }, place, { instance, ...input });
}

/** `keys` is absent unless all are known. */
const keysOf = memoize((instances: readonly Instance[]): { readonly keys?: ReadonlySet<string> } => {
  const keys = new Set(instances.flatMap(({ key }) => key ?? []));
  return keys.size === instances.length ? { keys } : {};
});
