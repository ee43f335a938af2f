import { formatReference, type Reference } from "@landform/addrs";
import { type DiagnosticSink, quoted, rangeBetween } from "@landform/diagnostics";
import type { BlockSchema } from "@landform/schema";
import { deprecatedValueUsed } from "./deprecated-value.js";

/** Warn of the resource type, the blocks and the attributes along `reference` that the provider has deprecated. */
export function reportDeprecatedAttributes(reference: Reference, schema: BlockSchema, diags: DiagnosticSink): void {
  const { range, remaining } = reference;
  const warn = (steps: number, what: string, message = `Deprecated resource ${what}. ${advice}`): void => {
    const origin = formatReference({ ...reference, remaining: remaining.slice(0, steps) });
    diags.add(deprecatedValueUsed(origin, message, rangeBetween(range, remaining.at(-1)?.range ?? range)));
  };
  if (schema.deprecated === true) warn(0, "used as value", schema.deprecationMessage);
  let container: Container | undefined = schema;
  for (const [index, step] of remaining.entries()) {
    if (step.kind !== "attribute") continue;
    const block: BlockSchema | undefined = container?.blockTypes?.get(step.name)?.block;
    const part = block ?? container?.attributes.get(step.name);
    if (part?.deprecated === true) {
      warn(
        index + 1,
        `${block === undefined ? "attribute" : "block"} ${quoted(step.name)} used`,
        part.deprecationMessage,
      );
    }
    container = block ?? container?.attributes.get(step.name)?.nestedType;
  }
}

/** A block, or the object type of a nested attribute. */
type Container = Pick<BlockSchema, "attributes"> & Partial<Pick<BlockSchema, "blockTypes">>;

const advice = "Refer to the provider documentation for details.";
