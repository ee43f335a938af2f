import { formatAbsResourceInstance } from "@landform/addrs";
import type { ReceivedSecrets } from "@landform/config";
import {
  asMap,
  dynamicNull,
  nullValue,
  objectValue,
  typeFromJson,
  type Value,
  withMark,
  withMarks,
  withoutMarks,
} from "@landform/cty";
import type { Project } from "@landform/project";
import type { RootLink } from "./roots-plan.js";
import { stateReaders } from "./state-readers.js";

/**
 * The project with what `links` say about the values of other roots. Secrets get the mark "concealed", which follows
 * them through every expression but reaches no state. A plan adds to `links` as it reads data sources.
 */
export function withOtherStates(project: Project, links: readonly RootLink[]): Project {
  return {
    ...project,
    otherStates: {
      secrets: () => receivedSecrets(links),
      completeRead(instance, result) {
        const reader = stateReaders.get(instance.resource.type);
        const address = reader && formatAbsResourceInstance(instance);
        const link = links.find((each) => each.kind === "remoteState" && each.address === address);
        if (reader === undefined || link?.kind !== "remoteState") return result;
        const { secretOutputs = [], nullOutputs = [] } = link;
        if (secretOutputs.length + nullOutputs.length === 0) return result;
        const complete = (outputs: Map<string, Value>): void => {
          for (const { name, type } of nullOutputs) if (!outputs.has(name)) outputs.set(name, nullOf(type));
          for (const [name, value] of outputs)
            if (secretOutputs.includes(name)) outputs.set(name, withMark(value, "concealed"));
        };
        return edited(result, (attributes) => {
          for (const [name, value] of attributes)
            if (name === reader.attribute || name === "nonsensitive_values")
              attributes.set(name, edited(value, complete));
        });
      },
    },
  };
}

/** The null of a type that is given as JSON. */
export function nullOf(json: unknown): Value {
  const type = typeFromJson(json);
  return type.kind === "typeJsonError" ? dynamicNull : nullValue(type);
}

function edited(marked: Value, edit: (attributes: Map<string, Value>) => void): Value {
  const { value, marks } = withoutMarks(marked);
  if (value.kind !== "known" || value.type.kind !== "object") return marked;
  const attributes = new Map(asMap(value));
  edit(attributes);
  return withMarks(objectValue(attributes), marks);
}

/** An address without its instance keys. */
export function blockOf(address: string): string {
  return address.replace(/\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g, "");
}

/** Stands for secrets that a root is offered, but that no variable takes. One may have taken them before. */
export const offeredSecrets: RootLink = { kind: "variable", variable: "", root: "", output: "", secretOutputs: [""] };

/** Undefined if no link carries a secret. */
export function receivedSecrets(links: readonly RootLink[]): ReceivedSecrets | undefined {
  const variables = new Set<string>();
  const reads = new Map<string, { readonly attribute: string; readonly outputs: readonly string[] }>();
  for (const link of links) {
    const { secretOutputs = [] } = link;
    if (link.kind === "variable") {
      if (secretOutputs.includes(link.output)) variables.add(link.variable);
    } else if (secretOutputs.length > 0) {
      const block = blockOf(link.address);
      const attribute = stateReaders.get(block.split(".").at(-2) ?? "")?.attribute ?? "";
      reads.set(block, { attribute, outputs: [...(reads.get(block)?.outputs ?? []), ...secretOutputs] });
    }
  }
  return variables.size + reads.size === 0 ? undefined : { variables, reads };
}
