import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { stringValue } from "@landform/cty";
import { abridge } from "@landform/diagnostics";
import { formatValue } from "@landform/hcl";
import { rootsFileName } from "@landform/repository";
import { abbreviatedNameList, latestName, pathRefersToRoot } from "@landform/repository/roots";
import type { State } from "@landform/state";
import { RootHistory } from "../changes/root-history.js";
import { addressesIn } from "../moves/follow-moves.js";
import type { FormerStates } from "../moves/former-states.js";
import { hasObjects } from "../moves/moved-states.js";
import { rootsMovesText } from "../moves/write-moves.js";
import type { RootSet } from "../root.js";
import type { Remains, RootPlan, RootsPlan } from "../roots-plan.js";

const gone = "This root has been removed.";

/** Describe what happens to the objects of each removed root that this plan does not destroy. */
export async function describeRemovedRoots(
  removed: readonly string[],
  plans: readonly RootPlan[],
  set: Pick<RootSet, "directory" | "past">,
  states: FormerStates,
): Promise<readonly Remains[]> {
  const history = RootHistory.of(set);
  const { renames = [], removals = [] } = set.past ?? {};
  const describe = async (name: string): Promise<Remains> => {
    const settled = (note: string): Remains => ({ name, note: `${gone} ${note}`, isOpen: false });
    const latest = latestName(name, renames);
    if (latest !== name) return { name, note: `This root has been renamed to ${latest}.`, isOpen: false };
    const block = removals.find(({ from }) => pathRefersToRoot(from, name));
    const found = await history?.find(name, false);
    const root = found?.kind === "found" ? found.roots.find((each) => each.name === name) : undefined;
    const state = root && (await states.of(root));
    if (state?.kind === "taken") return settled(`Its state is now that of ${state.owner}, so nothing stays behind.`);
    if (state?.kind === "empty" || (state?.kind === "held" && !hasObjects(state.state)))
      return settled("Its state has no objects.");
    const objects = state?.kind === "held" ? listObjects(state.state) : "whatever its state has, which cannot be read";
    if (block?.destroy) return settled(`It is not selected, so this plan does not destroy ${objects}.`);
    const dependents =
      state?.kind === "held" && state.dependents.length > 0
        ? ` Its state is still read by ${abbreviatedNameList(state.dependents)}.`
        : "";
    if (block)
      return settled(`As its removed block says, nothing is destroyed. Its state stays, with ${objects}.${dependents}`);
    const nameInFile = set.past?.naming.inFile(name) ?? name;
    const isRenamed = plans.some(({ likelyRename }) => likelyRename?.from === name);
    return {
      name,
      note: `${gone} Nothing is destroyed, and no root manages ${objects}.${dependents}`,
      isOpen: !isRenamed,
      ...(nameInFile !== name && { nameInFile }),
    };
  };
  const remains: Remains[] = [];
  for (const name of removed) remains.push(await describe(name));
  return remains;
}

/** A phrase that counts and lists a state's resources. Instance keys are left out, because they can be secret. */
function listObjects(state: State): string {
  const addresses = addressesIn(state).filter(({ resource }) => resource.mode === "managed");
  const resources = [...Map.groupBy(addresses, (address) => formatConfigResource(configResourceOf(address)))].map(
    ([name, { length }]) => (length === 1 ? name : `${name} (${length})`),
  );
  return `its ${addresses.length === 1 ? "object" : `${addresses.length} objects`}: ${abridge(resources, 30).join(", ")}`;
}

/** Blocks for the roots file, and a sentence that introduces them. */
export interface BlocksAdvice {
  readonly title: string;
  readonly text: string;
  readonly blocks: string;
}

const mostBlocks = 20;

/** Suggest the `moved` and `removed` blocks that the roots file lacks for a plan's renamed and removed roots. */
export function adviceOnMissingBlocks({ roots, remains = [] }: RootsPlan): readonly BlocksAdvice[] {
  const blocksOf = (isRenamed: boolean): readonly string[] => {
    const found = roots.flatMap(({ likelyRename: { kind, block } = {} }) =>
      block && (kind === "renamed") === isRenamed ? rootsMovesText([block]) : [],
    );
    return [...new Set(found)];
  };
  const removals = remains
    .filter(({ isOpen }) => isOpen)
    .map(
      ({ name, nameInFile = name }) =>
        `removed {\n  from    = ${formatValue(stringValue(nameInFile))}\n  destroy = true\n}\n`,
    );
  const advice = (title: string, text: string, blocks: readonly string[]) => {
    const more = blocks.length > mostBlocks ? [`# And ${blocks.length - mostBlocks} more.\n`] : [];
    return blocks.length === 0 ? [] : { title, text, blocks: [...blocks.slice(0, mostBlocks), ...more].join("\n") };
  };
  return [
    advice(
      "A renamed root would be created again",
      `To keep its objects, add this to ${rootsFileName}:`,
      blocksOf(true),
    ),
    advice("A state would stay behind", `To move it, add this to ${rootsFileName}:`, blocksOf(false)),
    advice(
      "Objects of a removed root stay behind",
      `To destroy them, add this to ${rootsFileName}. To leave them as they are, write false instead.`,
      removals,
    ),
  ].flat();
}
