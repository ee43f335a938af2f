import type { Resource } from "@landform/addrs";
import type { Origin } from "@landform/plan";
import { resourceConfig } from "../evaluate/resource-config.js";
import type { Selector } from "../evaluate/selector.js";
import { resourceSchema } from "../providers/schemas.js";
import type { ExpressionContext } from "../walk/relevance/reference-sources.js";
import { outcomeOf } from "./evaluations.js";
import { originsOfAll } from "./find-origins.js";
import { isRepeated, splitKey } from "./instance-keys.js";
import { hasNewValue } from "./origin-roles.js";
import { contextAt, isConstant, originName, type Trace } from "./origin-trace.js";
import { type NestedArgument, namesInSchema, usesInBlocks } from "./uses-in-blocks.js";

/** The origins of a reference to a resource: its planned changes or its drift. For a data source, those of its arguments. */
export function resourceOrigins(
  resource: Resource,
  selector: Selector,
  place: ExpressionContext,
  trace: Trace,
): readonly Origin[] {
  const { node, module } = place;
  const block = resourceConfig(node.module, resource);
  if (block === undefined) return [];
  const [first, ...rest] = selector;
  const index =
    block.count && typeof first === "object" ? trace.changes.indexAt({ module, resource }, first.position) : undefined;
  const { key, inner } = splitKey(block, index === undefined ? selector : [index, ...rest]);
  const steps = key === undefined && isRepeated(block) ? selector : inner;
  const name = originName(place, { kind: "resourceInstance", resource, key }, steps);
  const changes = trace.changes.at({ module, resource, key }, inner);
  const isAnyInstance = isRepeated(block) && key === undefined && typeof first === "object";
  if (changes.length > 0) return [{ name, changes, from: [], ...(isAnyInstance && { isUncertain: true }) }];
  if (resource.mode === "data") {
    const inside = { node, module, block, key };
    const schema = resourceSchema(trace.schemas, block.provider, block)?.block;
    const nested = schema && usesInBlocks(block.body, namesInSchema(schema), contextAt(inside, trace), "all");
    const from = [
      ...newConstant(name, nested?.arguments ?? [], trace),
      ...originsOfAll(nested?.uses ?? [], inside, trace),
    ];
    return [{ name, range: block.range, changes, from }];
  }
  const changedOutside = trace.changes.hasDrift({ module, resource, key }, inner);
  return changedOutside ? [{ name, changedOutside, changes, from: [] }] : [];
}

/** The first argument of a data source in which the new value is written out, such as an action of a policy document. */
function newConstant(name: string, all: readonly NestedArgument[], { compared }: Trace): readonly Origin[] {
  const found = all.find(
    ({
      expression,
      context: {
        evaluations: [scope],
      },
    }) => {
      const outcome = scope && isConstant(expression) ? outcomeOf(expression, scope) : "unknown";
      return typeof outcome !== "string" && hasNewValue(outcome, [], compared);
    },
  );
  if (found === undefined) return [];
  // The argument may be as it was, and the reference to its data source new.
  return [
    {
      name,
      range: found.expression.range,
      isUncertain: true,
      mayBeSecret: true,
      hasNewValue: true,
      changes: [],
      from: [],
    },
  ];
}
