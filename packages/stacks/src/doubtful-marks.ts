import { formatAbsResourceInstance } from "@landform/addrs";
import { attributeStep, type Path } from "@landform/cty";
import { type Diagnostic, isRecord } from "@landform/diagnostics";
import { keysOf, somePart } from "@landform/plan";
import type { State, StoredObject } from "@landform/state";
import { scalarText } from "./ordinary-texts.js";
import { digestOf, type StoredMarks } from "./stored-marks.js";

/** Accompanies a view of the states that `withDoubtful` has marked. `place` names them. */
export function hiddenInState(place: string): Diagnostic {
  const detail = `There is no current record of other roots' secrets in ${place}, so only ids and what the configuration spells out are shown. -show-sensitive shows the rest, and apply -all writes the record.`;
  return { severity: "warning", summary: "Stored values are hidden", detail };
}

/** `marks` with every attribute and output that holds anything but `known` texts and the ids of objects. */
export function withDoubtful(marks: StoredMarks, state: State, known: ReadonlySet<string>): StoredMarks {
  const instances = [...state.resources.values()].flatMap(({ module, resource, instances }) =>
    [...instances].map(([key, { current, deposed }]) => ({
      digest: digestOf(formatAbsResourceInstance({ module, resource, key })),
      objects: [...(current ? [current] : []), ...deposed.values()].map(attributeTexts),
    })),
  );
  const ids = new Set(instances.flatMap(({ objects }) => objects.flatMap((each) => ownId(each, known))));
  const isDoubtful = (text: string): boolean => !known.has(text) && !ids.has(text);
  const objects = new Map(marks.objects);
  for (const { digest, objects: stored } of instances) {
    const paths = stored.flatMap((attributes) =>
      [...attributes].flatMap(([name, texts]): Path[] =>
        name !== "id" && texts.some(isDoubtful) ? [[attributeStep(name)]] : [],
      ),
    );
    objects.set(digest, [...(objects.get(digest) ?? []), ...paths]);
  }
  const outputs = [...state.outputs].flatMap(([name, { value }]) =>
    somePart(value, (part) => [scalarText(part), ...keysOf(part)].some(isDoubtful)) ? name : [],
  );
  return { ...marks, objects, outputs: new Set([...marks.outputs, ...outputs]) };
}

type AttributeTexts = ReadonlyMap<string, readonly string[]>;

/** The id of an object, unless it repeats an unknown text of another attribute, such as a name. */
function ownId(attributes: AttributeTexts, known: ReadonlySet<string>): readonly string[] {
  const others = [...attributes].flatMap(([name, texts]) => (name === "id" ? [] : texts));
  const repeats = (id: string, text: string): boolean => text === id || (text.length >= 4 && id.includes(text));
  return (attributes.get("id") ?? []).filter((id) => !others.some((text) => !known.has(text) && repeats(id, text)));
}

function attributeTexts({ attributesJson = "{}" }: StoredObject): AttributeTexts {
  const attributes: unknown = JSON.parse(attributesJson);
  return new Map(
    Object.entries(isRecord(attributes) ? attributes : {}).map(([name, each]) => {
      // An attribute of any type is stored together with its type.
      const isTyped = isRecord(each) && Object.keys(each).sort().join() === "type,value";
      return [name, textsOf(isTyped ? each.value : each)];
    }),
  );
}

function textsOf(json: unknown): readonly string[] {
  if (Array.isArray(json)) return json.flatMap(textsOf);
  if (isRecord(json)) return [...Object.keys(json), ...Object.values(json).flatMap(textsOf)];
  return typeof json === "string" ? [json] : json === null ? [] : [JSON.stringify(json)];
}
