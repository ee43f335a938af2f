import { formatAbsResourceInstance, formatProvider } from "@landform/addrs";
import { addToGroup, DiagnosticList } from "@landform/diagnostics";
import { isReplace } from "@landform/plan";
import { ChangedBlocks } from "../additions/common/changed-blocks.js";
import { modulesIn } from "../config-tree.js";
import { buildApplyGraph } from "../graph/build-apply-graph.js";
import { isConfigVertex, type ResourceVertex } from "../graph/vertex.js";
import { Schemas } from "../providers/schemas.js";
import type { ExplainInput } from "./values-of-plan.js";

/** The addresses of the changes that would have another result if a new plan took over in the middle of the apply. */
export interface TiedChanges {
  /** The replacements by `replace_triggered_by`. A new plan lacks them once their trigger is applied. */
  readonly triggered: readonly string[];
  /** For each ephemeral block with several users, those users. A new plan opens the block again. */
  readonly ephemeralUsers: readonly (readonly string[])[];
}

export function findTiedChanges(input: ExplainInput): TiedChanges {
  const triggered = input.plan.changes.filter(({ reason }) => reason === "replace_by_triggers");
  const hasEphemerals = [...modulesIn(input.config)].some(({ module }) => module.ephemeralResources.size > 0);
  return {
    triggered: triggered.map(({ address }) => formatAbsResourceInstance(address)),
    ephemeralUsers: hasEphemerals ? findEphemeralUsers(input) : [],
  };
}

function findEphemeralUsers(input: ExplainInput): TiedChanges["ephemeralUsers"] {
  const { plan, config, dialect } = input;
  const built = buildApplyGraph({ config, dialect }, plan, schemasOfChanges(input), new DiagnosticList());
  if (built === undefined) return [];
  const vertices = built.graph.vertices.filter(isConfigVertex);
  const blocks = new ChangedBlocks(plan.changes, vertices, { ...built.input, facts: built.facts });
  const users = new Map<ResourceVertex, string[]>();
  for (const change of blocks.changes) {
    const { action } = change.change;
    const creates = action === "create" || isReplace(action);
    const inputs = creates || action === "update" ? blocks.inputsOf(change) : undefined;
    if (inputs === undefined) continue;
    const used = new Set([...inputs.ephemeralsInArguments, ...(creates ? inputs.ephemeralsInProvisioners : [])]);
    for (const block of used) addToGroup(users, block, formatAbsResourceInstance(change.address));
  }
  return [...users.values()].filter(({ length }) => length > 1);
}

function schemasOfChanges({ plan, schemas }: ExplainInput): Schemas {
  const entries = plan.changes.flatMap(({ provider: { provider } }) => {
    const found = schemas.get(provider);
    return found === undefined ? [] : [[formatProvider(provider), found] as const];
  });
  return new Schemas(new Map(entries));
}
