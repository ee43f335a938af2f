import { commandFor, shellWord } from "@landform/dialect";
import type { RootsPlan, RootsResult } from "@landform/multi-root";
import { outputLines, outputsAfter, secretLabelsInOutputs } from "@landform/project";
import { showHidingNote } from "../views/show-state.js";
import type { RootsJob } from "./roots-command.js";

/** End the apply of one root with its outputs, as without `-all`, and that of several with the command that shows them. */
export async function showRootsOutputs(
  { context, set, selection, say }: Omit<RootsJob, "flags">,
  plan: RootsPlan,
  { roots }: RootsResult,
): Promise<void> {
  const state = roots.find((root) => root.state?.outputs.size)?.state;
  if (state === undefined) return;
  const content = roots.length === 1 ? plan.roots[0]?.content : undefined;
  if (content === undefined) {
    const patterns = selection.roots?.length ? selection.roots : commonEnvironment(set, roots);
    const selected = patterns.map((root) => ` -root=${shellWord(root)}`).join("");
    say(`\nTo see the outputs, run "${commandFor({ chdir: set.chdir })} output -all${selected}".\n`);
    return;
  }
  const { style } = context.terminal;
  const outputs = await outputsAfter(content.plan, state, content.project);
  say(`\n${style.bold(style.green("Outputs:"))}\n\n${outputLines(outputs, context)}`);
  showHidingNote(context, secretLabelsInOutputs(outputs), say);
}

/** `@NAME` if all these roots are environments of that name. A saved plan has no selection, and `-all` alone leaves stages out. */
function commonEnvironment(set: RootsJob["set"], roots: RootsResult["roots"]): readonly string[] {
  const [environment, ...others] = new Set(roots.map(({ name }) => set.roots.get(name)?.settings.instance));
  return environment !== undefined && others.length === 0 ? [`@${environment}`] : [];
}
