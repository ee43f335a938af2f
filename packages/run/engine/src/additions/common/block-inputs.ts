import { expressionsInBody as allExpressions } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import { type Expression, walkExpressions } from "@landform/hcl";
import { expressionsInBody } from "@landform/lang";
import type { BlockSchema } from "@landform/schema";
import { isEphemeral, type ResourceVertex } from "../../graph/vertex.js";
import { type Sources, type ValueSources, withForEach } from "./value-sources.js";

/**
 * The inputs of a resource block that can differ each time it is planned: ephemeral values, and functions such as
 * `timestamp`. The settings of its provider are not considered.
 */
export interface BlockInputs {
  /** True if an argument that is not in `ignore_changes` calls a function such as `timestamp` or `uuid`. */
  readonly changesInEveryPlan: boolean;
  readonly ephemeralsInArguments: readonly ResourceVertex[];
  readonly ephemeralsInProvisioners: readonly ResourceVertex[];
  /**
   * The ephemeral resources from the two lists above that the block reads only with its own instance key, as in
   * `ephemeral.random_password.db[each.key]`.
   */
  readonly ephemeralsByOwnKey: readonly ResourceVertex[];
}

const changingFunctions = ["timestamp", "plantimestamp", "uuid", "bcrypt"];
const emptySchema: BlockSchema = { attributes: new Map(), blockTypes: new Map() };

export function blockInputs(
  { module, config }: ResourceVertex,
  schema: BlockSchema | undefined,
  sources: ValueSources,
): BlockInputs {
  const sourcesOf = (expressions: readonly Expression[]): Sources =>
    sources.ofExpressions(module, withForEach(expressions, config.forEach));
  const argumentsIn = (part: BlockSchema): readonly Expression[] =>
    [...expressionsInBody(config.body, part)].map(({ expression }) => expression);
  const { functions } = sourcesOf(argumentsIn(comparedPart(schema ?? emptySchema, config)));
  const writeOnly = argumentsIn(writeOnlyPart(schema ?? emptySchema));
  const provisioning = provisionerExpressions(config);
  const { byOwnKey, others } = splitReferences([...writeOnly, ...provisioning]);
  const readOtherwise = ephemeralsIn(sourcesOf(others), sources);
  return {
    changesInEveryPlan: changingFunctions.some((name) => functions.has(name)),
    ephemeralsInArguments: ephemeralsIn(sourcesOf(writeOnly), sources),
    ephemeralsInProvisioners: ephemeralsIn(sourcesOf(provisioning), sources),
    ephemeralsByOwnKey: [...sourcesOf(byOwnKey).attributes.keys()].filter((block) => !readOtherwise.includes(block)),
  };
}

function splitReferences(expressions: readonly Expression[]): Record<"byOwnKey" | "others", readonly Expression[]> {
  const all: Expression[] = [];
  const byOwnKey: Expression[] = [];
  for (const expression of expressions) {
    walkExpressions(expression, (inner) => {
      if (inner.kind === "traversal") all.push(inner);
      if (inner.kind !== "index" || !["count.index", "each.key"].includes(namesIn(inner.key).join("."))) return;
      const names = namesIn(inner.collection);
      if (names.length === 3 && names[0] === "ephemeral") byOwnKey.push(inner.collection);
    });
  }
  return { byOwnKey, others: all.filter((reference) => !byOwnKey.includes(reference)) };
}

/**
 * The names in a reference, such as `["each", "key"]` for `each.key`. Empty if the expression is not a plain reference.
 */
function namesIn(expression: Expression): readonly string[] {
  if (expression.kind !== "traversal") return [];
  const { root, steps } = expression.traversal;
  return [root, ...steps.map((step) => (step.kind === "attribute" ? step.name : ""))];
}

/**
 * The ephemeral resources among the blocks that are read, plus the ephemeral resources that their own arguments read.
 */
function ephemeralsIn({ attributes }: Sources, sources: ValueSources): readonly ResourceVertex[] {
  const found = new Set([...attributes.keys()].filter(isEphemeral));
  for (const { module, config } of found) {
    const inputs = sources.ofExpressions(module, allExpressions(config.body)).attributes.keys();
    for (const input of inputs) if (isEphemeral(input)) found.add(input);
  }
  return [...found];
}

function provisionerExpressions({ provisioners, connection }: ResourceConfig): readonly Expression[] {
  const parts = [connection, ...provisioners.flatMap((each) => [each, each.connection])];
  return parts.flatMap((part) => (part === undefined ? [] : allExpressions(part.body)));
}

/**
 * The part of a schema that a plan compares with the state: without write-only arguments and those in `ignore_changes`.
 */
function comparedPart({ attributes, blockTypes }: BlockSchema, { lifecycle }: ResourceConfig): BlockSchema {
  const { ignoreChanges } = lifecycle;
  if (ignoreChanges === "all") return emptySchema;
  const ignored = new Set(ignoreChanges.map(({ root }) => root));
  return {
    attributes: new Map([...attributes].filter(([name, { writeOnly }]) => !ignored.has(name) && !writeOnly)),
    blockTypes: new Map([...blockTypes].filter(([name]) => !ignored.has(name))),
  };
}

/**
 * The part of a schema that may take ephemeral values: the write-only arguments, and whatever may have some nested in
 * it.
 */
function writeOnlyPart({ attributes, blockTypes }: BlockSchema): BlockSchema {
  return {
    attributes: new Map([...attributes].filter(([, each]) => each.writeOnly || each.nestedType !== undefined)),
    blockTypes: new Map(
      [...blockTypes].map(([name, nested]) => [name, { ...nested, block: writeOnlyPart(nested.block) }]),
    ),
  };
}
