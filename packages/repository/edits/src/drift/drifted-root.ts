import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { formatPath, type Path, rawEquals, withoutMarksDeep } from "@landform/cty";
import { rivalsBehind } from "@landform/engine";
import { driftedObjects, isSameValue, type OutsideChange, type ResourceInstanceChange } from "@landform/plan";
import { planSchemas, type SchemaCatalog } from "@landform/project";
import type { PlanWatch } from "@landform/project/watch";
import { attributeAtPath } from "@landform/schema";
import type { FileChange } from "../files/draft.js";
import { ignoredFiles } from "../files/ignored-files.js";
import type { Planned } from "../proof/planned.js";
import { addressMatcherOf, type DriftFilter, type DriftSelection, driftFilterOf } from "./drift-options.js";
import type { SideEffects } from "./judge-plans.js";
import type { DriftPlace, LeftReason } from "./result.js";
import { Secrets } from "./secrets.js";
import { ParsedFiles } from "./text/parsed-files.js";
import { writableVariableFiles } from "./trace/root-variables.js";
import { isReadOnly } from "./values/arguments.js";
import { isToolTimestamp } from "./values/timestamps.js";

/** A value that the plan would undo or overwrite. */
export interface DriftedValue {
  /** The object's address and the value's path, which are the same in every plan of the root. */
  readonly id: string;
  readonly change: ResourceInstanceChange;
  readonly outside: OutsideChange;
}

/** Why a candidate edit was rejected, or why no edit was found for a drifted value. */
export interface Refusal {
  readonly reason: LeftReason;
  readonly detail: string;
  readonly place?: DriftPlace | undefined;
  /** The other objects and environments that the rejected edit would have changed. */
  readonly sideEffects?: SideEffects;
  /** The `name` of the rejected candidate edit. `rank` is its position in the order of preference. */
  readonly candidate?: string;
  readonly rank?: number;
  /** Set if edits of the same place were refused for many values. They all have the same object here. */
  readonly crowd?: Crowd | undefined;
  /** The value of the crowd for which a wider edit is shown instead. */
  readonly shownFor?: Crowd["shownFor"];
}

/** Many drifted values that are set in one place. A wider edit is planned and shown for only one of them. */
export interface Crowd {
  shownFor?: { readonly root: DriftedRoot; readonly value: DriftedValue };
  /** How many of their wider edits have been tried. */
  trials: number;
}

/** The state of the search for one drifted value. */
export interface ValueProgress {
  /** The value as the first plan showed it, or as a later plan did if its planned value was unknown at first. */
  drifted: DriftedValue;
  /** The names of the candidates that have been tried. */
  readonly tried: Set<string>;
  /** Why candidates were dropped. Those with the fewest side effects come first, and equal ones are ordered by rank. */
  refusals: readonly Refusal[];
  editedAt?: DriftPlace | undefined;
  /** The code comments on the lines that were edited for this value, which may now be outdated. */
  comments: readonly DriftPlace[];
  /** An edit that keeps the value but has side effects. `changes` is empty if the user allowed it and it was made. */
  wider?: SideEffects & { readonly changes: readonly FileChange[] };
}

/** A root module that has drifted, with its plans and the state of the search for each value. */
export class DriftedRoot {
  readonly name: string | undefined;
  readonly watch: PlanWatch;
  readonly first: Planned;
  readonly schemas: SchemaCatalog;
  readonly secrets: Secrets;
  readonly filter: DriftFilter;
  readonly mayWiden: (address: AbsResourceInstance) => boolean;
  readonly parsedFiles = new ParsedFiles();
  /** The root's variable files that Git ignores. */
  readonly ignored: ReadonlySet<string>;
  readonly progress = new Map<string, ValueProgress>();
  /** The plan with the edits that have been kept. */
  current: Planned;
  #keepable: readonly DriftedValue[] | undefined;

  private constructor(
    name: string | undefined,
    watch: PlanWatch,
    first: Planned,
    schemas: SchemaCatalog,
    selection: DriftSelection,
    ignored: ReadonlySet<string>,
  ) {
    this.name = name;
    this.watch = watch;
    this.first = first;
    this.current = first;
    this.schemas = schemas;
    this.filter = driftFilterOf(selection);
    this.mayWiden = addressMatcherOf(selection.allowWider, name);
    this.ignored = ignored;
    this.secrets = new Secrets(first, schemas, addressMatcherOf(selection.notSecret, name));
    this.advance(first);
  }

  static async open(
    name: string | undefined,
    watch: PlanWatch,
    first: Planned,
    selection: DriftSelection,
  ): Promise<DriftedRoot> {
    const ignored = await ignoredFiles(writableVariableFiles(first), first.project.env);
    return new DriftedRoot(name, watch, first, await planSchemas(first.project, first.plan), selection, ignored);
  }

  /** Make `planned` the current plan, and start to track the values that it newly shows as drifted. */
  advance(planned: Planned): void {
    this.current = planned;
    this.#keepable = undefined;
    for (const drifted of this.driftedValuesUndoneBy(planned)) {
      const progress = this.progress.get(drifted.id) ?? { drifted, tried: new Set(), refusals: [], comments: [] };
      if (progress.drifted.outside.fate !== "undone") progress.drifted = drifted;
      this.progress.set(drifted.id, progress);
    }
  }

  /** The values that the current plan would undo, except for secrets, tools' timestamps and other blocks' work. */
  keepableValues(): readonly DriftedValue[] {
    this.#keepable ??= this.driftedValuesUndoneBy(this.current).filter(
      ({ change, outside }) =>
        outside.fate === "undone" &&
        !isToolTimestamp(outside) &&
        !this.secrets.forbids("write", change, outside) &&
        rivalsBehind(outside, change, this.current.plan).length === 0,
    );
    return this.#keepable;
  }

  /** The selected values that a plan does not keep, without those that only the provider sets. */
  driftedValuesUndoneBy({ plan }: Planned): readonly DriftedValue[] {
    return [...driftedObjects(plan).values()].flatMap(({ planned: change, leaves }) => {
      const schema = change && this.schemas.blockOf(change.provider.provider, change.address.resource);
      if (change === undefined || schema === undefined) return [];
      const attributesOn = (path: Path) =>
        path.flatMap((_, at) => attributeAtPath(schema, path.slice(0, at + 1)) ?? []);
      const isOwn = ({ path, planned }: OutsideChange): boolean =>
        !attributesOn(path).some((each) => isReadOnly(each) || (each.computed && planned?.kind === "unknown"));
      return leaves
        .filter(
          (drifted) =>
            !planKeepsDriftedValue(drifted, change) &&
            isOwn(drifted) &&
            this.filter(change.address, attributeText(drifted.path)),
        )
        .map((outside) => driftedValue(change, outside));
    });
  }
}

export function driftedValue(change: ResourceInstanceChange, outside: OutsideChange): DriftedValue {
  return { id: `${formatAbsResourceInstance(change.address)} ${formatPath(outside.path)}`, change, outside };
}

export function attributeText(path: Path): string {
  return formatPath(path).slice(1);
}

/**
 * Whether the plan keeps the outside value. Two values that count as equal may differ in the layout of JSON, or as null
 * and empty. If the provider plans an update because of that, the value is not kept.
 */
function planKeepsDriftedValue({ fate, planned, found }: OutsideChange, { change }: ResourceInstanceChange): boolean {
  if (fate !== "kept" || change.action !== "update" || !planned || !found || rawEquals(planned, found))
    return fate === "kept";
  const areStrings = [planned, found].every((value) => value.kind === "known" && value.type.kind === "string");
  return !areStrings && !isSameValue(withoutMarksDeep(change.before).value, withoutMarksDeep(change.after).value);
}
