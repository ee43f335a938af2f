import { DiagnosticList } from "@landform/diagnostics";
import { linkRoots } from "./link-roots.js";
import type { Outputs } from "./load-root.js";
import type { RootSet, RootsRun } from "./root.js";
import type { Secrets } from "./secrets.js";
import { hideCopiedOutputs } from "./shown-plan.js";
import { withPreparedUnits } from "./units/unit-runs.js";
import { storedUpstream } from "./upstream.js";
import { UpstreamRoots } from "./upstream-roots.js";

interface RootOutputs {
  readonly name: string;
  readonly outputs: Outputs;
}

/** Stored outputs for people to read, in which those that derive from another root's secret are sensitive too. */
export async function shownOutputs(
  set: RootSet,
  stored: readonly RootOutputs[],
  run: RootsRun,
): Promise<readonly RootOutputs[]> {
  // A unit's outputs are concealed when they are read.
  const plain = new Set(stored.flatMap(({ name }) => (set.roots.get(name)?.unit ? [] : name)));
  // What is wrong with other roots does not stop this command.
  const quiet = { ...run, report: () => {} };
  const names = stored.map(({ name }) => name);
  const linked =
    plain.size === 0 ? undefined : await linkRoots(await withPreparedUnits(set, names, quiet), quiet, "graph");
  const upstreams = linked && new UpstreamRoots(linked, quiet);
  const shown: RootOutputs[] = [];
  const secrets: Secrets[] = [];
  for (const { name, outputs } of stored) {
    const root = plain.has(name) ? linked?.roots.get(name) : undefined;
    const diags = new DiagnosticList();
    const above = root && (await upstreams?.of(root, diags));
    run.report(
      name,
      diags.items.filter(({ severity }) => severity === "warning"),
    );
    const own = root && above && ((await upstreams?.stored(root)) ?? storedUpstream(root, outputs, above));
    const secret = own?.secretOutputs ?? [];
    secrets.push(own?.secrets ?? new Set());
    const marked = [...outputs].map(
      ([key, each]) => [key, secret.includes(key) ? { ...each, sensitive: true } : each] as const,
    );
    shown.push({ name, outputs: new Map(marked) });
  }
  return hideCopiedOutputs(
    shown,
    secrets.flatMap((each) => [...each]),
  );
}
