import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { type JsonObject, parseExactJson } from "@landform/json-output";
import type { Cause, Query } from "./query.js";

/** What a search has found in one state. */
export interface Findings {
  readonly objects: readonly FoundObject[];
  readonly failures: readonly Failure[];
  /** Those of the query's addresses that name something in the state. */
  readonly matched: readonly string[];
}

export interface FoundObject {
  readonly address: string;
  readonly type: string;
  readonly deposedKey: string | undefined;
  /** Where the text was found. */
  readonly paths: readonly string[];
  /** One for each expression to show. Undefined where it has failed. */
  readonly values: readonly (ShownValue | undefined)[];
}

export interface ShownValue {
  readonly json: string;
  /** Whether "(sensitive value)" stands for the value or for a part of it. */
  readonly isHidden: boolean;
}

export interface Failure extends Cause {
  /** A warning leaves the list of objects complete. */
  readonly severity: Diagnostic["severity"];
  readonly count: number;
  /** The address of one of the objects. */
  readonly first: string;
}

interface SearchedPlace {
  readonly root: string;
  /** Undefined in the entry for workspaces that could not be listed. */
  readonly workspace: string | undefined;
  /** What is printed before an address. Undefined in the search of a single root. */
  readonly name: string | undefined;
  readonly status: "read" | "not_read" | "not_listed" | "left_out";
  readonly backend?: string | undefined;
  readonly location?: string | undefined;
  readonly objects: readonly FoundObject[];
}

export interface SearchResult {
  readonly query: Query;
  readonly states: readonly SearchedPlace[];
  /** One for each cause of failed objects, and each address that names nothing. They have not been reported. */
  readonly diagnostics: readonly Diagnostic[];
  readonly isComplete: boolean;
}

export function countFailure(failures: Map<string, Failure>, failure: Failure): undefined {
  const key = [failure.severity, failure.summary, failure.subject].join("\n");
  const earlier = failures.get(key);
  failures.set(key, earlier ? { ...earlier, count: earlier.count + failure.count } : failure);
}

/** Join the findings of all states. `unmatched` are the errors for addresses that name nothing. */
export function searchResult(
  query: Query,
  searched: readonly (Omit<SearchedPlace, "objects"> & { readonly findings?: Findings })[],
  unmatched: readonly Diagnostic[],
): SearchResult {
  const failures = new Map<string, Failure>();
  for (const { name, findings } of searched)
    for (const each of findings?.failures ?? [])
      countFailure(failures, { ...each, first: qualified(name, each.first) });
  const diagnostics = Array.from(failures.values(), ({ severity, summary, subject, count, first, advice }) => {
    const objects = count === 1 ? first : `${count} objects, such as ${first}`;
    return { severity, summary, detail: `${subject} for ${objects}. ${advice}` };
  });
  const states = searched.map(({ findings, ...place }) => ({ ...place, objects: findings?.objects ?? [] }));
  const isComplete = states.every(({ status }) => status === "read") && !hasErrors(diagnostics);
  return { query, states, diagnostics: [...diagnostics, ...unmatched], isComplete };
}

export function qualified(name: string | undefined, address: string): string {
  return name === undefined ? address : `${name}:${address}`;
}

/** The values of an object by the text of their expressions. Those that have failed are left out. */
export function valuesOf({ values }: FoundObject, { show }: Query): JsonObject {
  const members = show.flatMap(({ text }, index) =>
    values[index] ? `${JSON.stringify(text)}:${values[index].json}` : [],
  );
  return parseExactJson(`{${members.join()}}`) ?? {};
}

/** The expressions whose values are hidden, wholly or in part. */
export function hiddenOf({ values }: FoundObject, { show }: Query): readonly string[] {
  return show.filter((_, index) => values[index]?.isHidden).map(({ text }) => text);
}
