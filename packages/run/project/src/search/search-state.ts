import {
  type AbsResourceInstance,
  absResourceOf,
  compareAbsResourceInstances,
  formatAbsResource,
  formatAbsResourceInstance,
  parseAbsResourceInstance,
} from "@landform/addrs";
import {
  asList,
  asMap,
  isWhollyKnown,
  type JsonNode,
  objectValue,
  parseJsonTree,
  rawEquals,
  stringValue,
  trueValue,
  type Value,
} from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { formatPlainJson, type Json, valueJson } from "@landform/json-output";
import type { StoredObject } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { filterIn } from "../operations/address-filter.js";
import { instancesIn } from "../operations/edit-state.js";
import { hideKeys } from "../plan/hidden-keys.js";
import { attributesValue, formatPlace, type Place, placesWith } from "./attributes.js";
import { countFailure, type Failure, type Findings, type FoundObject, type ShownValue } from "./findings.js";
import { type HiddenPlaces, hiddenPlacesIn, type SearchedState } from "./hidden-places.js";
import { type Cause, evaluateOn, type Query, type QueryExpression } from "./query.js";
import type { SchemaPool } from "./schema-pool.js";

/**
 * Search one state. In read-only mode, each hidden value is replaced before anything looks at the object, so no result
 * can depend on it. Otherwise only what is printed lacks them, since `state pull` gives them all.
 */
export async function searchState(searched: SearchedState, query: Query, pool: SchemaPool): Promise<Findings> {
  const { project, state } = searched;
  const isReadOnly = isReadOnlyMode(project.env);
  const reveals = query.showSensitive === true && !isReadOnly;
  let hiddenPlaces: HiddenPlaces | undefined;
  const failures = new Map<string, Failure>();
  const objects: FoundObject[] = [];
  const { instances, matched } = selectInstances(searched, query, { isReadOnly, reveals });
  for (const { address, shown } of instances) {
    const { current, deposed = [] } =
      state.resources.get(formatAbsResource(absResourceOf(address)))?.instances.get(address.key) ?? {};
    const stored = [[undefined, current] as const, ...(query.isSearch ? deposed : [])];
    for (const [deposedKey, object] of stored) {
      if (object === undefined && (query.isSearch || query.id !== undefined)) continue;
      const name = formatAbsResourceInstance(shown);
      const examination: Examination = {
        isReadOnly,
        async hidden() {
          if (reveals) return [];
          hiddenPlaces ??= hiddenPlacesIn(searched, await pool.catalogFor(project, state));
          return hiddenPlaces(address, deposedKey);
        },
        fail: (cause, severity = "error") => countFailure(failures, { ...cause, severity, count: 1, first: name }),
      };
      const answer =
        object && (query.isSearch || query.id !== undefined)
          ? await examine(object, query, examination)
          : { paths: [], values: [] };
      if (answer !== undefined) objects.push({ address: name, type: address.resource.type, deposedKey, ...answer });
    }
  }
  // A part of a string keeps the whole text of the state in memory, and a copy does not.
  return structuredClone({ objects, failures: [...failures.values()], matched });
}

interface Selected {
  readonly address: AbsResourceInstance;
  /** Without secret keys. */
  readonly shown: AbsResourceInstance;
}

function selectInstances(
  searched: SearchedState,
  { addresses, isSearch }: Query,
  { isReadOnly, reveals }: { readonly isReadOnly: boolean; readonly reveals: boolean },
): { readonly instances: readonly Selected[]; readonly matched: readonly string[] } {
  const hidesKeys = isReadOnly || (isSearch && !reveals);
  const all = instancesIn(searched.state).map((address) => {
    const text = formatAbsResourceInstance(address);
    const hidden = hidesKeys ? hideKeys(text, searched.project) : text;
    return { address, shown: hidden === text ? address : (parseAbsResourceInstance(hidden) ?? address) };
  });
  const isVisible = ({ address }: Selected, text = ""): boolean =>
    !isSearch || address.resource.mode === "managed" || /(?:^|[.*])(?<!\bmodule\.)data\./.test(text);
  const lists = addresses?.map((text) => {
    // A component that this root lacks may be in another.
    const filter = filterIn(searched, text, new DiagnosticList());
    // A pattern could guess a secret key letter by letter.
    return all.filter((each) => isVisible(each, text) && filter?.matches(isReadOnly ? each.shown : each.address));
  });
  const instances = lists ? [...new Set(lists.flat())] : all.filter((each) => isVisible(each));
  return {
    instances: instances.sort((a, b) => compareAbsResourceInstances(a.shown, b.shown)),
    matched: addresses?.filter((_, index) => lists?.[index]?.length) ?? [],
  };
}

interface Examination {
  readonly isReadOnly: boolean;
  /** The first call may start providers. */
  readonly hidden: () => Promise<readonly Place[] | Cause>;
  readonly fail: (cause: Cause, severity?: Failure["severity"]) => undefined;
}

/** Undefined if the object does not match, or if that cannot be told. */
async function examine(
  { attributesJson: text = "" }: StoredObject,
  { id, contains, where, show, isSearch }: Query,
  { isReadOnly, hidden, fail }: Examination,
): Promise<Pick<FoundObject, "paths" | "values"> | undefined> {
  // This comes first, or whether an object is refused would tell what it contains.
  const unseen = isReadOnly ? await hidden() : [];
  if ("summary" in unseen) return fail(unseen);
  if (contains !== undefined && text !== "" && !text.includes(contains) && !text.includes("\\")) return undefined;
  const node = parseJsonTree(text);
  if (node.kind !== "object") return isSearch ? fail(oldFormat) : undefined;
  if (
    id !== undefined &&
    !rawEquals(attributesValue(node, unseen, [["id"]]), objectValue(new Map([["id", stringValue(id)]])))
  )
    return undefined;
  if (contains !== undefined && placesWith(contains, node, unseen, false).length === 0) return undefined;
  if (where !== undefined) {
    const result = evaluateOn(where, attributesValue(node, unseen, where.attributes));
    if ("summary" in result) return fail(result);
    if (result.kind === "unknown") return fail(usesSecret);
    if (!rawEquals(result, trueValue)) return undefined;
  }
  if (contains === undefined && show.length === 0) return { paths: [], values: [] };
  const places = isReadOnly ? unseen : await hidden();
  if (!("summary" in places)) {
    const paths = contains === undefined ? [] : placesWith(contains, node, places, !isReadOnly).map(formatPlace);
    return { paths, values: show.map((each) => shownValue(each, node, places, fail)) };
  }
  // Any key below an attribute may be a secret.
  const found = contains === undefined ? [] : placesWith(contains, node, [], true);
  if (show.length > 0 || found.some(({ length }) => length > 1)) fail(places, show.length > 0 ? "error" : "warning");
  const paths = found.map(([name, ...rest]) => formatPlace(rest.length > 0 ? [name, undefined] : [name]));
  return { paths: [...new Set(paths)], values: show.map(() => undefined) };
}

function shownValue(
  expression: QueryExpression,
  node: JsonNode,
  hidden: readonly Place[],
  fail: Examination["fail"],
): ShownValue | undefined {
  const result = evaluateOn(expression, attributesValue(node, hidden, expression.attributes));
  if ("summary" in result) return fail(result);
  return { json: formatPlainJson(shownJson(result)), isHidden: !isWhollyKnown(result) };
}

function shownJson(value: Value): Json {
  if (value.kind === "unknown") return "(sensitive value)";
  if (isWhollyKnown(value)) return valueJson(value) ?? null;
  if (value.type.kind !== "object" && value.type.kind !== "map") return asList(value).map(shownJson);
  return Object.fromEntries(Array.from(asMap(value), ([name, member]) => [name, shownJson(member)]));
}

const oldFormat: Cause = {
  summary: "Values in an old format",
  subject: "The state has the flat values of Terraform 0.11",
  advice: 'These objects were not searched. "apply -refresh-only" converts them.',
};

const usesSecret: Cause = {
  summary: "Condition depends on a secret",
  subject: "-where needs a value that read-only mode hides",
  advice: "Use other attributes, or leave these objects out with a pattern.",
};
