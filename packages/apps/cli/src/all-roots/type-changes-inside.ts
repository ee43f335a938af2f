// Finds, writes and shows the changes of type for `moves -all`.
import path from "node:path";
import { escapeLine, hasErrors } from "@landform/diagnostics";
import type { MovesInsideRoot, RootPlan } from "@landform/multi-root";
import { unitFileIn } from "@landform/project";
import { findTypeChanges, saveTypeChanges, type TypeChanges, typeChangesText } from "../operations/type-changes.js";
import type { RootsJob } from "./roots-command.js";

/** The changes of one root module. `names` are its environments, in the order of `runs`. */
export interface TypeChangesInside extends TypeChanges {
  readonly names: readonly string[];
  readonly hasFailed: boolean;
}

export async function keepRetypedInside(
  { set, run, context }: Pick<RootsJob, "set" | "run" | "context">,
  planned: readonly RootPlan[],
  inside: readonly MovesInsideRoot[],
  write: boolean,
): Promise<readonly TypeChangesInside[]> {
  const runs = planned.flatMap(({ name, shown, foreseeRead }) => {
    if (shown === undefined) return [];
    const { project, plan } = shown;
    const root = set.roots.get(name);
    const unitFile = root?.unit && unitFileIn(root.unit.directory, context.env);
    const { signal } = run;
    const [variables, refresh] = [plan.metadata.inputs ?? new Map(), run.options?.refresh ?? true];
    return {
      name,
      first: { project, plan, variables: root?.options.variables ?? [], unitFile },
      state: plan.previousRunState,
      options: { variables, refresh, signal, foreseeRead, allowDeferral: true },
      moved: inside.find((each) => each.name === name)?.found.blocks ?? [],
    };
  });
  const scope = { env: context.env, directory: path.resolve(set.directory) };
  const results: TypeChangesInside[] = [];
  for (const group of Map.groupBy(runs, ({ first }) => path.resolve(first.project.directory)).values()) {
    const deleted = group.flatMap(({ first }) => first.plan.changes).filter(({ change }) => change.action === "delete");
    const found = await findTypeChanges(
      group,
      deleted.map(({ address }) => address),
      scope,
    );
    if (found === undefined || run.signal.aborted) continue;
    const { value, diagnostics } = write ? await saveTypeChanges(found) : { value: found, diagnostics: [] };
    run.report(group[0]?.name, diagnostics);
    results.push({ ...value, names: group.map(({ name }) => name), hasFailed: hasErrors(diagnostics) });
  }
  return results;
}

/** Unsaved blocks are comments, because they do not belong in the roots file. */
export function typeChangesInsideText(changes: TypeChangesInside): string {
  const text = typeChangesText(changes);
  const lines = changes.isWritten ? text : text.replace(/^\n/gm, "").replace(/^(?:# )?(?=.)/gm, "#   ");
  return `# Changes of type in ${escapeLine(changes.names.join(", "))}:\n${lines}`;
}
