import type { Diagnostic } from "@landform/diagnostics";
import { type PlainValue, plainValue } from "@landform/project";
import {
  hiddenOf,
  parseQuery,
  type Query,
  type SearchRequest,
  type SearchResult,
  valuesOf,
} from "@landform/project/search";
import { isReadOnlyMode, type ProcessEnvironment, readOnlyRefusal } from "@landform/system";
import type { Call } from "./call.js";

/** The options of `state list`. */
export interface SearchSettings extends SearchRequest {
  /** Return what was found, instead of throwing, if a state cannot be read or an expression fails. */
  readonly allowIncomplete?: boolean | undefined;
}

export interface SearchMatch {
  readonly root: string;
  readonly workspace: string | undefined;
  readonly address: string;
  readonly type: string;
  readonly deposedKey: string | undefined;
  /** Where `contains` was found. */
  readonly paths: readonly string[];
  /** By the expressions of `show`. Those that have failed are left out. */
  readonly values: Readonly<Record<string, PlainValue>>;
  /** The expressions in whose values "(sensitive value)" stands for a secret. */
  readonly hidden: readonly string[];
}

export interface SearchOutcome {
  readonly isComplete: boolean;
  readonly objects: readonly SearchMatch[];
  readonly states: readonly Omit<SearchResult["states"][number], "name" | "objects">[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Even without a condition, it is a search: it covers all workspaces, and leaves out data sources. */
export function queryOf(call: Call, settings: SearchSettings, env: ProcessEnvironment): Query {
  if (settings.addresses?.length === 0)
    call.fail("Invalid option", 'The option "addresses" is empty. Leave it out to search every object.');
  if (settings.showSensitive === true && isReadOnlyMode(env))
    call.check([readOnlyRefusal("show sensitive values", "Remove showSensitive.")]);
  return { ...call.take(parseQuery(settings)), isSearch: true };
}

/** `reported` are the problems of the states that were not read. */
export function searchOutcome(
  call: Call,
  result: SearchResult | undefined,
  { allowIncomplete = false }: SearchSettings,
  reported: readonly Diagnostic[] = [],
): SearchOutcome {
  const diagnostics = [...reported, ...(result?.diagnostics ?? [])];
  call.checkSignal();
  const { query, states, isComplete } = call.take({
    value: result,
    diagnostics: allowIncomplete && result ? [] : diagnostics,
  });
  const objects = states.flatMap(({ root, workspace, objects: found }) =>
    found.map((object) => {
      const values = Object.entries(valuesOf(object, query)).map(([text, json]) => [text, plainValue(json)] as const);
      return { root, workspace, ...object, values: Object.fromEntries(values), hidden: hiddenOf(object, query) };
    }),
  );
  return {
    isComplete,
    objects,
    states: states.map(({ name: _name, objects: _objects, ...place }) => place),
    diagnostics,
  };
}
