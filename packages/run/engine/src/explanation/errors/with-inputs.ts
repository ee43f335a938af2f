// Adds to errors the module instances in which they occurred, and where the user wrote the values.
import {
  type Diagnostic,
  type ErrorInputs,
  type InputGroup,
  type InputPlace,
  messageOf,
  repeatKeyOf,
} from "@landform/diagnostics";
import { failure } from "@landform/hcl";
import { failureOf } from "../../evaluate/failure.js";
import type { OperationContext } from "../../operation.js";
import { Follower } from "./follower.js";
import type { RootInputs } from "./root-variables.js";
import { type Located, locate, placesOf } from "./trace-error.js";

/** Of the errors of one range that are shown one by one, only so many get places. */
const mostTraced = 3;
/** Of groups, and of the instances in one. */
const mostListed = 100;

export function withInputs(
  diagnostics: readonly Diagnostic[],
  context: OperationContext,
  given: RootInputs | undefined,
): readonly Diagnostic[] {
  const follower = new Follower(context, given);
  const located = diagnostics.flatMap((error) => {
    const failed = failureOf(error);
    return (failed && locate(error, failed)) ?? [];
  });
  const found = new Map<Diagnostic, ErrorInputs>();
  const counts = new Map<string, number>();
  // Errors that look the same are shown once, so the first has the instances of all.
  for (const alike of Map.groupBy(located, ({ error }) => repeatKeyOf(error)).values()) {
    const error = alike[0]?.error;
    if (error === undefined) continue;
    const range = JSON.stringify([error.subject?.filename, error.subject?.start.byte]);
    const count = (counts.get(range) ?? 0) + 1;
    counts.set(range, count);
    const inputs = inputsOf(alike, (each) => (count > mostTraced ? [] : safePlacesOf(each, follower)));
    const isNews = ({ places, instances }: InputGroup) => places.length > 0 || (instances.length > 0 && !error.address);
    if (inputs.groups.some(isNews)) found.set(error, inputs);
  }
  return diagnostics.map((each) => (failure in each ? concluded(each, found.get(each)) : each));
}

/** A copy that no longer holds the values of the walk for a trace. Some members are computed when they are first read. */
function concluded(error: Diagnostic, inputs: ErrorInputs | undefined): Diagnostic {
  const members = Object.getOwnPropertyDescriptors(error);
  Reflect.deleteProperty(members, failure);
  return Object.create(Object.prototype, {
    ...members,
    ...(inputs && { inputs: { value: inputs, enumerable: true } }),
  });
}

function safePlacesOf(located: Located, follower: Follower): readonly InputPlace[] {
  try {
    return follower.budget.attempt(() => placesOf(located, follower)) ?? [];
  } catch (error) {
    follower.context.log?.debug?.(`An error could not be traced: ${messageOf(error)}`);
    return [];
  }
}

function inputsOf(alike: readonly Located[], trace: (located: Located) => readonly InputPlace[]): ErrorInputs {
  const groups = new Map<string, { readonly places: readonly InputPlace[]; readonly members: Located[] }>();
  const untraced: Located[] = [];
  const byInstance = (a: Located, b: Located) => Number(a.instance > b.instance) - Number(a.instance < b.instance);
  for (const located of alike.toSorted(byInstance)) {
    if (groups.size === mostListed) untraced.push(located);
    else {
      const places = trace(located);
      groups.getOrInsert(JSON.stringify(places), { places, members: [] }).members.push(located);
    }
  }
  const listed = Array.from(groups.values(), ({ places, members }): InputGroup => {
    const instances = instancesOf(members).filter((instance) => instance !== "");
    const moreInstances = instances.length - mostListed;
    return { instances: instances.slice(0, mostListed), ...(moreInstances > 0 && { moreInstances }), places };
  })
    .filter(({ instances, places }) => instances.length + places.length > 0)
    .toSorted((a, b) => Number(a.places.length === 0) - Number(b.places.length === 0));
  return { groups: listed, ...(untraced.length > 0 && { moreInstances: untraced.length }) };
}

/** Each once, but those with hidden keys look alike. */
function instancesOf(members: readonly Located[]): readonly string[] {
  const byModule = Map.groupBy(members, ({ site }) => site.module);
  return [...byModule.values()].flatMap((same) => [...new Set(same.map(({ instance }) => instance))]);
}
