import { formatAbsResourceInstance } from "@landform/addrs";
import { formatPath, type Path, rawEquals, withoutMarksDeep } from "@landform/cty";
import { driftedObjects, isSameValue, type OutsideChange, type ResourceInstanceChange } from "@landform/plan";
import { planSchemas, type SchemaCatalog } from "@landform/project";
import type { PlanWatch } from "@landform/project/watch";
import { attributeAtPath } from "@landform/schema";
import type { Planned } from "../proof/planned.js";
import type { DriftFilter } from "./drift-options.js";
import { ignoredFiles } from "./ignored-files.js";
import type { DriftPlace, LeftReason } from "./result.js";
import { Secrets } from "./secrets.js";
import { settingFiles } from "./trace/root-variables.js";
import { isReadOnly } from "./values/arguments.js";

/** A value that the plan would undo or overwrite. */
export interface Leaf {
  /** The same in every plan of the root. */
  readonly id: string;
  readonly change: ResourceInstanceChange;
  readonly outside: OutsideChange;
}

export interface Refusal {
  readonly reason: LeftReason;
  readonly detail: string;
  readonly place?: DriftPlace | undefined;
}

/** What has become of a leaf so far. */
export interface Progress {
  /** As it was first seen, with a planned value that is known if there has been one. */
  leaf: Leaf;
  /** The ranks of the ways that have been tried. Their offsets change from draft to draft. */
  readonly tried: Set<number>;
  /** Why each of those was dropped. */
  readonly refusals: Refusal[];
  editedAt?: DriftPlace | undefined;
}

/** One root during a search for edits. */
export class DriftedRoot {
  readonly name: string | undefined;
  readonly watch: PlanWatch;
  readonly first: Planned;
  readonly schemas: SchemaCatalog;
  readonly secrets: Secrets;
  readonly filter: DriftFilter;
  /** The files for its variables that Git ignores. */
  readonly ignored: ReadonlySet<string>;
  readonly progress = new Map<string, Progress>();
  /** The plan with the edits that have been kept. */
  current: Planned;

  private constructor(
    name: string | undefined,
    watch: PlanWatch,
    first: Planned,
    schemas: SchemaCatalog,
    filter: DriftFilter,
    ignored: ReadonlySet<string>,
  ) {
    this.name = name;
    this.watch = watch;
    this.first = first;
    this.current = first;
    this.schemas = schemas;
    this.filter = filter;
    this.ignored = ignored;
    this.secrets = new Secrets(first, schemas);
    this.advance(first);
  }

  static async open(
    name: string | undefined,
    watch: PlanWatch,
    first: Planned,
    filter: DriftFilter,
  ): Promise<DriftedRoot> {
    const ignored = await ignoredFiles(settingFiles(first), first.project.env);
    return new DriftedRoot(name, watch, first, await planSchemas(first.project, first.plan), filter, ignored);
  }

  advance(planned: Planned): void {
    this.current = planned;
    for (const leaf of this.leavesOf(planned)) {
      const progress = this.progress.get(leaf.id) ?? { leaf, tried: new Set(), refusals: [] };
      if (progress.leaf.outside.fate !== "undone") progress.leaf = leaf;
      this.progress.set(leaf.id, progress);
    }
  }

  /** The selected values that a plan does not keep, without those that only the provider sets. */
  leavesOf({ plan }: Planned): readonly Leaf[] {
    return [...driftedObjects(plan).values()].flatMap(({ planned: change, leaves }) => {
      const schema = change && this.schemas.blockOf(change.provider.provider, change.address.resource);
      if (change === undefined || schema === undefined) return [];
      const attributesOn = (path: Path) =>
        path.flatMap((_, at) => attributeAtPath(schema, path.slice(0, at + 1)) ?? []);
      const isOwn = ({ path, planned }: OutsideChange): boolean =>
        !attributesOn(path).some((each) => isReadOnly(each) || (each.computed && planned?.kind === "unknown"));
      return leaves
        .filter((leaf) => !isKept(leaf, change) && isOwn(leaf) && this.filter(change.address, attributeText(leaf.path)))
        .map((outside) => ({
          id: `${formatAbsResourceInstance(change.address)} ${formatPath(outside.path)}`,
          change,
          outside,
        }));
    });
  }
}

export function attributeText(path: Path): string {
  return formatPath(path).slice(1);
}

/** Whether the layout of JSON counts, or null in place of an empty value, is up to the provider. Then it plans an update. */
function isKept({ fate, planned, found }: OutsideChange, { change }: ResourceInstanceChange): boolean {
  if (fate !== "kept" || change.action !== "update" || !planned || !found || rawEquals(planned, found))
    return fate === "kept";
  const areStrings = [planned, found].every((value) => value.kind === "known" && value.type.kind === "string");
  return !areStrings && !isSameValue(withoutMarksDeep(change.before).value, withoutMarksDeep(change.after).value);
}
