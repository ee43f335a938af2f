// A short notation for the plans and apply graphs of rollouts, to test one of their rules without a configuration.
//   n[0], data.h[0], module.m[0].n   An address without its type, which is `test_object` or `test_data`.
//   update n[0]                      A change. So are `create`, `replace`, `delete`, `deposed`, `read` and `no-op`.
//   destroy n[0], create n[0]        The two vertices of a replacement. A deletion has only the first.
//   local a, resource n, barrier b   Any other vertex, as its kind and a name.
//   n gate 1, n wave 1               A phase of the rollout of `n`. `n closing` and `n last gate` follow its waves.
import { configResourceOf, formatAbsResourceInstance, parseAbsResourceInstance, parsePattern } from "@landform/addrs";
import { dynamicNull } from "@landform/cty";
import { GraphDraft } from "@landform/dag";
import type { Plan } from "@landform/plan";
import { emptyState, WorkingState } from "@landform/state";
import { assessFleets } from "../../packages/run/engine/src/additions/rollouts/members/assess-fleets.js";
import { rollingFleets } from "../../packages/run/engine/src/additions/rollouts/members/waves.js";
import { makeTimetable } from "../../packages/run/engine/src/additions/rollouts/timetable/timetable.js";
import { valueOfData } from "../../packages/run/engine/src/testing/value-of-data.js";
import { objectWith, provider } from "./journal-notation.js";

/** Lists are separated by commas. */
interface Setup {
  /** The plan's changes. The state has an object for each, except for a creation. */
  readonly changes: string;
  /** By default, `rule("n")`. */
  readonly rules?: readonly object[];
  readonly tainted?: string;
  /** The objects that the refresh has found gone. */
  readonly lost?: string;
  /** The objects of the state that have no change. */
  readonly unplanned?: string;
  /** The kinds of the health records in the state, by address. */
  readonly records?: Record<string, string>;
  /** Other fields of the plan. */
  readonly plan?: Partial<Plan>;
  /** For each vertex, those that it waits for. */
  readonly after?: Record<string, string>;
  /** The waves of a saved plan, in place of the computed ones. */
  readonly waves?: readonly string[];
}

export const listOf = (text = "") => text.split(", ").filter(Boolean);

export const short = (text: string) => text.replaceAll(/test_(object|data)\./g, "");

function withType(name: string): string {
  if (/^module\.[^.]+$|^\*$/.test(name)) return name;
  return name.replace(/(data\.)?([^.]+)$/, (_, data, last) => `${data ? "data.test_data" : "test_object"}.${last}`);
}

export const addressOf = (name: string) => parseAbsResourceInstance(withType(name));

export const nameOf = ({ address }) =>
  short(typeof address === "string" ? address : formatAbsResourceInstance(address));

export const namesOf = (items) => items.map(nameOf).join(", ");

/** `each("update n", 2)` is `update n[0], update n[1]`. */
export const each = (text: string, count: number) =>
  Array.from({ length: count }, (_, i) => `${text}[${i}]`).join(", ");

export function rule(label: string, size = 1, listed = "") {
  const patternOf = (name: string) => parsePattern(withType(name));
  return { pattern: patternOf(label), rollout: { size, with: listOf(listed).map(patternOf) } };
}

export function changeOf(text: string) {
  const [verb, name] = text.split(" ");
  const address = addressOf(name);
  const action = { replace: "delete-then-create", deposed: "delete" }[verb] ?? verb;
  const before = verb === "create" || verb === "read" ? dynamicNull : valueOfData({ value: "old" });
  return {
    address,
    previousAddress: address,
    provider: provider.config,
    change: { action, before, after: valueOfData({ value: "new" }) },
    requiredReplace: [],
    ...(verb === "deposed" && { deposedKey: "00000001" }),
  };
}

export function planOf(setup: Setup): Plan {
  const changes = listOf(setup.changes).map(changeOf);
  const stateWith = (names: readonly string[]) => {
    const state = new WorkingState(emptyState);
    for (const name of names) {
      const status = listOf(setup.tainted).includes(name) ? "tainted" : "ready";
      state.setObject(addressOf(name), objectWith({ status }), provider);
    }
    return state.snapshot();
  };
  const without = (...actions: string[]) => [
    ...changes.filter(({ change }) => !actions.includes(change.action)).map(nameOf),
    ...listOf(setup.unplanned),
  ];
  const recordOf = (kind: string) => (kind === "failedUpdate" ? { kind, paths: [], changesHidden: true } : { kind });
  const records = new Map(
    Object.entries(setup.records ?? {}).map(([name, kinds]) => [withType(name), listOf(kinds).map(recordOf)]),
  );
  return {
    mode: "normal",
    changes,
    lifecycleRules: setup.rules ?? [rule("n")],
    previousRunState: { ...stateWith([...without("create"), ...listOf(setup.lost)]), records },
    priorState: stateWith(without("create", "read")),
    targets: [],
    excludes: [],
    deferred: [],
    invocations: [],
    ...setup.plan,
  };
}

/** The apply graph of `plan`. Each vertex has its notation as its `name`. */
export function graphOf(plan: Plan, after: Setup["after"] = {}) {
  const draft = new GraphDraft();
  const vertices = new Map();
  const vertexAt = (name: string, fields = otherVertex) => {
    if (!vertices.has(name)) vertices.set(name, { name, ...fields(name) });
    draft.add(vertices.get(name));
    return vertices.get(name);
  };
  for (const change of plan.changes) {
    const { action } = change.change;
    const name = nameOf(change);
    const applying = () => ({ kind: "apply", change, resource: blockOf(name) });
    const destroy = action.startsWith("delete") && vertexAt(`destroy ${name}`, () => ({ kind: "destroy", change }));
    if (!destroy) vertexAt(`${action} ${name}`, applying);
    else if (action !== "delete") draft.connect({ vertex: vertexAt(`create ${name}`, applying), waitsFor: destroy });
  }
  for (const [name, others] of Object.entries(after)) {
    const vertex = vertexAt(name);
    for (const other of listOf(others)) draft.connect({ vertex, waitsFor: vertexAt(other) });
  }
  return draft;
}

function blockOf(name: string) {
  const address = addressOf(name);
  return { address: configResourceOf(address), config: { mode: address.resource.mode } };
}

function otherVertex(text: string): object {
  const [kind, name] = text.split(/ (.*)/);
  const module = { path: [], module: { program: {} } };
  if (kind === "barrier") return { kind, label: name };
  if (kind === "provider") return { kind, address: { ...provider.config, alias: name } };
  if (kind === "resource") return { kind, ...blockOf(name) };
  if (kind === "ephemeral") return { kind: "resource", ...blockOf(name), config: { mode: kind } };
  return { kind, module, config: { name }, call: { name }, resource: blockOf(name) };
}

/** A plan with its clusters, its apply graph and its timetable. */
export function rolloutOf(setup: Setup) {
  const plan = planOf(setup);
  const all = assessFleets(plan);
  const membersIn = (wave: string) => all[0].members.filter((member) => listOf(wave).includes(nameOf(member)));
  const fleets = setup.waves === undefined ? rollingFleets(all) : [{ ...all[0], waves: setup.waves.map(membersIn) }];
  const graph = graphOf(plan, setup.after).finish();
  const built = { graph, configVertices: [], input: { schemas: new Map() }, facts: new Map() };
  const timetable = makeTimetable(built, fleets, plan);
  const steps = Object.fromEntries(timetable.steps.map((step) => [step.vertex.name, step]));
  return { plan, all, fleets, built, timetable, steps, phaseNames: timetable.phases.map(formatPhase) };
}

function formatPhase({ kind, fleet, number, next, isFollowUp }): string {
  const label = short(fleet.rule.pattern.text);
  if (kind !== "gate") return kind === "wave" ? `${label} wave ${number}` : `${label} closing`;
  if (next.length === 0) return `${label} last gate`;
  return `${label} ${isFollowUp ? "follow-up" : "gate"} ${fleet.waves.indexOf(next) + 1}`;
}

/** The kinds of health `records`, by address. */
export function kindsOf(records = new Map()): Record<string, string> {
  const entries = Array.from(records, ([address, own]) => [short(address), [...new Set(own.map(({ kind }) => kind))]]);
  return Object.fromEntries(
    entries.flatMap(([name, kinds]) => (kinds.length > 0 ? [[name, kinds.sort().join(", ")]] : [])),
  );
}
