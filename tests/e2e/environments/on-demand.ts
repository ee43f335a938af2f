// Compares the selections of a set that loads roots on demand with those of one that loads every root.
import { expect } from "vitest";
import { affectedRoots, openRoots, selectRoots } from "../../../packages/repository/multi-root/src/index.js";
import {
  staleDependentNotes,
  survivingDependentNotes,
} from "../../../packages/repository/multi-root/src/select/left-out-roots.js";

export async function openAll(directory, env, command = "plan") {
  const { value, diagnostics } = await openRoots(optionsFor(directory, env, command));
  // Without a scanner no root has an outline, so each is loaded.
  return { set: { ...value, scanner: undefined }, diagnostics };
}

/** `selection` is what the command will select. */
async function openOnDemand(directory, env, command, selection) {
  const { roots = [], ...others } = selection;
  // The command `graph` passes no patterns, unlike `plan`. The test passes them for both, because a graph needs no cloud.
  const selectsByPath = Object.keys(others).length === 0;
  const onDemand = { report() {}, patterns: selectsByPath ? roots : undefined };
  const { value, diagnostics } = await openRoots({ ...optionsFor(directory, env, command), onDemand });
  return { set: value, diagnostics };
}

function optionsFor(directory, env, command) {
  const units = { command, args: [], print() {} };
  return { directory, env, variables: [], units, offline: command === "graph", project: () => ({}) };
}

export function quietRun(report = () => {}) {
  return { report, signal: new AbortController().signal, lock: false, lockTimeoutMs: 0, rootParallelism: 8 };
}

/** All that a command learns from selecting, and how many roots it has loaded for that. */
async function describeSelection(set, selection, purpose) {
  const diagnostics = [];
  const run = quietRun((root, found) => {
    for (const { severity, summary, detail } of found) diagnostics.push({ root, severity, summary, detail });
  });
  const linked = await selectRoots(set, selection, run, purpose);
  const roots = [];
  for (const name of linked?.selected ?? []) {
    const { dependsOn, reads, location, options } = linked.roots.get(name);
    const selected = new Set(linked.selected);
    const notes = [
      ...(await staleDependentNotes(name, linked, selected)),
      ...(await survivingDependentNotes(name, linked, selected, { ...run, showsNotes: true })),
    ];
    roots.push({ name, dependsOn, reads, location, notes, release: [options.dialect.name, options.dialect.version] });
  }
  const { searched: _, ...affected } =
    (selection.changedSince && (await affectedRoots(set, selection.changedSince, [], quietRun()))) ?? {};
  return { result: { isSelected: linked !== undefined, roots, diagnostics, affected }, loaded: linked?.roots.size };
}

/** Returns the result, and the share of the roots that has been loaded on demand. */
export async function expectSameSelection({ directory, env, all }, selection, purpose, message) {
  const command = purpose === "graph" ? "graph" : "plan";
  const eager = all ?? (await openAll(directory, env, command));
  const lazy = await openOnDemand(directory, env, command, selection);
  const where = `${message}: ${purpose} of ${JSON.stringify(selection)} in ${directory}`;
  const errorsIn = ({ diagnostics }) => diagnostics.filter(({ severity }) => severity === "error");
  expect(errorsIn(lazy), where).toEqual(errorsIn(eager));
  const expected = await describeSelection(eager.set, selection, purpose);
  const actual = await describeSelection(lazy.set, selection, purpose);
  // A unit that is not evaluated cannot be named as broken. That warning is about roots that are not selected.
  if (lazy.set.roots.size < eager.set.roots.size)
    for (const { result } of [actual, expected])
      result.diagnostics = result.diagnostics.filter(({ summary }) => summary !== "Root is ignored");
  expect(actual.result, where).toEqual(expected.result);
  return { ...actual.result, loaded: actual.loaded, all: eager.set.roots.size };
}
