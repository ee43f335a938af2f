import { nestedType } from "@landform/analysis";
import type { Type } from "@landform/cty";
import { schemasByMode } from "@landform/engine";
import { type BlockSchema, hasSensitive, shapeOf } from "@landform/schema";
import type { Workspace } from "../workspace/workspace.js";
import type { ModuleInstance } from "./module-instances.js";
import { resourceOf, type Site } from "./sites.js";

/** What the variable, output or provider that receives an argument says about it. */
export interface Receiver {
  readonly isSecret: boolean;
  /** What a provider's schema converts the value to. */
  readonly type?: Type | undefined;
}

export async function receiverOf(
  site: Site,
  instances: readonly ModuleInstance[],
  workspace: Workspace,
): Promise<Receiver> {
  const { attribute, top, nested } = site;
  const [name = ""] = top.labels;
  if (top.type === "output" || top.type === "module") {
    const isSecret = instances.some(({ values: { node } }) => {
      const declared =
        top.type === "output"
          ? node.module.outputs.get(name)
          : node.children.get(name)?.module.variables.get(attribute.name);
      return declared?.sensitive || declared?.ephemeral;
    });
    return { isSecret };
  }
  // A connection has passwords and keys, and no provider describes it.
  if (nested.some(({ type }) => type === "connection")) return { isSecret: true };
  const schema = await schemaOf(site, instances, workspace);
  return schema ? inSchema(site, schema) : { isSecret: false };
}

async function schemaOf({ top, nested }: Site, instances: readonly ModuleInstance[], workspace: Workspace) {
  const block = top.type === "check" ? nested[0] : top;
  const module = instances[0]?.values.node.module;
  if (block === undefined || module === undefined) return undefined;
  const [name = ""] = block.labels;
  const resource = resourceOf(block, module);
  const provider = block.type === "provider" ? module.configuredProviders.get(name) : resource?.provider;
  if (provider === undefined) return undefined;
  for (const root of new Set(instances.map((each) => each.root))) {
    const schemas = await workspace.schemas(root, provider);
    if (schemas === undefined) continue;
    return resource ? schemasByMode(schemas, resource.mode).get(name)?.block : schemas.provider.block;
  }
  return undefined;
}

function inSchema({ attribute, top, nested }: Site, outermost: BlockSchema): Receiver {
  const blocks = nested.slice(top.type === "check" ? 1 : 0);
  const path = blocks
    .filter((block, at) => block.type !== "content" || blocks[at - 1]?.type !== "dynamic")
    .map(nestedType);
  let schema = outermost;
  for (const [depth, name] of [...path, attribute.name].entries()) {
    const found = schema.attributes.get(name);
    if (found !== undefined) {
      const inner = found.nestedType && shapeOf(found.nestedType);
      const isSecret = Boolean(found.sensitive || found.writeOnly || inner?.hasSensitive || inner?.hasWriteOnly);
      return { isSecret, type: depth === path.length ? found.type : undefined };
    }
    const next = schema.blockTypes.get(name)?.block;
    if (next === undefined) break;
    schema = next;
  }
  // The `for_each` of a `dynamic` block holds the values of its content.
  return { isSecret: blocks.at(-1)?.type === "dynamic" && hasSensitive(schema) };
}
