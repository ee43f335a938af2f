import { type Diagnostic, type ErrorInputs, type InputPlace, parseShape, shape } from "@landform/diagnostics";
import { formatJson } from "./format-json.js";
import type { Json } from "./json.js";

/** An element of `landform_inputs`. A last one with neither instances nor places counts those of all further groups. */
export interface InputGroupDocument {
  readonly instances: readonly string[];
  readonly more_instances?: number;
  readonly places: readonly InputPlace[];
}

export function inputsDocument({ groups, moreInstances }: ErrorInputs): readonly InputGroupDocument[] {
  return [...groups, ...(moreInstances ? [{ instances: [], moreInstances, places: [] }] : [])].map((group) => ({
    instances: group.instances,
    ...(group.moreInstances ? { more_instances: group.moreInstances } : {}),
    places: group.places,
  }));
}

const isPlaceShape = shape.object({
  kind: shape.oneOf("written", "missing", "misspelt", "unset", "through"),
  filename: shape.optional(shape.text),
  line: shape.optional(shape.integer),
  source: shape.optional(shape.text),
  path: shape.optional(shape.text),
  name: shape.optional(shape.either(shape.text, shape.integer)),
});

function isPlace(value: unknown): value is InputPlace {
  return isPlaceShape(value) && (value.source ?? (value.filename && value.line)) !== undefined;
}

const isDocument = shape.list(
  shape.object({
    instances: shape.list(shape.text),
    more_instances: shape.optional(shape.integer),
    places: shape.list(isPlace),
  }),
);

/** Undefined if the member is missing or malformed, or has a kind of place that a later release has added. */
export function decodeInputs(json: Json | undefined): ErrorInputs | undefined {
  const document = json === undefined ? undefined : parseShape(formatJson(json), isDocument);
  const groups = document?.map(({ instances, more_instances = 0, places }) => ({
    instances,
    moreInstances: more_instances,
    places,
  }));
  const last = groups?.at(-1);
  if (groups === undefined || last === undefined) return undefined;
  const isCount = last.instances.length === 0 && last.places.length === 0;
  return isCount ? { groups: groups.slice(0, -1), moreInstances: last.moreInstances } : { groups };
}

/** Under the names `terraform` and `tofu`, documents have only the members that those tools print. */
export function forJsonOf(dialect: { readonly command?: string }, diagnostic: Diagnostic): Diagnostic {
  const { inputs: _, ...rest } = diagnostic;
  return dialect.command === undefined ? rest : diagnostic;
}
