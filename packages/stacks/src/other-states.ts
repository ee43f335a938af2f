import { formatAbsResourceInstance } from "@landform/addrs";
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
import type { OtherStates, Project } from "@landform/project";
import { MarksKeeper } from "./marks-keeper.js";
import { receivedSecrets } from "./received-secrets.js";
import type { RootLink } from "./roots-plan.js";
import { stateReaders } from "./state-readers.js";

/**
 * The project with what `links` say about the values of other roots. Secrets get the mark "concealed", which follows
 * them through every expression but reaches no state. A plan adds to `links` as it reads data sources.
 */
export function withOtherStates(project: Project, links: readonly RootLink[], marks = new MarksKeeper(links)): Project {
  return { ...project, otherStates: otherStatesOf(links, marks) };
}

export function otherStatesOf(links: readonly RootLink[], marks: MarksKeeper): OtherStates {
  return {
    marks,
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
