// A short notation for states that have secrets, and for their records of marks.
//   tags.Name, rules.0      A place in an object. The empty text is the whole object.
//   input from var.key      The same, with the metadata of its secret.
import { concealingMarks, indexStep } from "@landform/cty";
import { digestOf, type Place, type VersionMarks } from "@landform/plan/marks";
import { replayRecords, type State } from "@landform/state";
import { plainValue } from "../../packages/language/schema/src/testing.js";
import { objectWith, placeOf, provider } from "./journal-notation.js";

function parsePlace(text: string): Place {
  const [path, ...secretLabels] = text.split(" from ");
  const steps = path === "" ? [] : path.split(".").map((step) => (/^\d+$/.test(step) ? Number(step) : step));
  return { steps, secretLabels };
}

const pathOf = (text: string) => parsePlace(text).steps.map(indexStep);

function concealedAt(text: string) {
  return { path: pathOf(text), marks: concealingMarks(...parsePlace(text).secretLabels) };
}

/**
 * By address, as in the notation of journals. An object is its attributes, beside the lists `sensitive`, `concealed`
 * and `dependencies`. An output, `output.NAME`, is its `value`, beside `sensitive`, `concealed` and `secretLabels`.
 */
export function stateWith(entries: Record<string, object>): State {
  const { outputs = [], objects = [] } = Object.groupBy(Object.entries(entries), ([address]) =>
    address.startsWith("output.") ? "outputs" : "objects",
  );
  const records = objects.map(([address, { sensitive = [], concealed, dependencies = [], ...attributes }]) => {
    const object = objectWith({
      attributesJson: JSON.stringify(attributes),
      sensitivePaths: sensitive.map(pathOf),
      dependencies,
      ...(concealed && { concealed: concealed.map(concealedAt) }),
    });
    return { kind: "object", ...placeOf(address), object, provider };
  });
  const values = outputs.map(([address, { value, ...marks }]) => [
    address.slice("output.".length),
    { value: plainValue(value), sensitive: false, ...marks },
  ]);
  return { ...replayRecords(records, undefined).state, outputs: new Map(values) };
}

/** Marks that are complete by default. `objects` has places by address, and `outputs` has secretLabels by name. */
export function marksWith({ objects = {}, keys = [], outputs = {}, code = [], ...flags } = {}): VersionMarks {
  return {
    isComplete: true,
    isLost: false,
    isOfOlderRelease: false,
    objects: new Map(Object.entries(objects).map(([address, places]) => [digestOf(address), places.map(parsePlace)])),
    keys: new Set(keys.map(digestOf)),
    outputs: new Map(Object.entries(outputs)),
    code: new Set(code),
    ...flags,
  };
}
