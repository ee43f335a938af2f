import { escapeLine } from "@landform/diagnostics";
import {
  keptDependencies,
  matchNames,
  type OwnPlanFiles,
  planFileOf,
  type Root,
  unselectedStates,
} from "@landform/multi-root";
import { takeFlags } from "@landform/system";
import { operandsLast } from "@landform/terragrunt";
import { takeViewFlags } from "../arguments/view-flags.js";
import type { Command, CommandContext } from "../command.js";
import { reportError } from "../views/report.js";
import { inEachRoot } from "./in-each-root.js";
import type { RootsJob } from "./roots-command.js";

/** Run `showHere`, the command without `-all`, on the state of each root, or on its `own` plan file. */
export async function showEachRoot(
  job: Omit<RootsJob, "flags">,
  showHere: Command["run"],
  format: string,
  own: OwnPlanFiles | undefined,
  policies: readonly string[],
): Promise<number> {
  const kept = own ? await keptDependencies(job.set, job.selection, own, job.run) : [];
  const selected = kept.length === 0 ? undefined : await matchNames(job.set, job.selection, job.run);
  const selection = selected ? { names: selected.filter((name) => !kept.includes(name)) } : job.selection;
  const showOne = (context: CommandContext, root: Root): Promise<number> => {
    const file = own && planFileOf(root, own);
    const extra = takeFlags(takeViewFlags(root.unit?.args ?? []).rest, ["var", "var-file"]).rest;
    const options = [...(format === "text" ? [] : [`-${format}`]), ...policies.map((each) => `-policies=${each}`)];
    const args = operandsLast([...extra, ...options, ...(file ? [file] : [])]);
    context.terminal.err(`# ${escapeLine(root.name)}\n`);
    return showHere({ ...(format === "json" ? namingRoot(context, root) : context), typedArguments: args }, args);
  };
  const code = await inEachRoot({ ...job, selection }, showOne, { isBare: true });
  if (own !== undefined || policies.length === 0) return code;
  const unchecked = await unselectedStates(job.set, selection, job.run);
  if (unchecked.length === 0) return code;
  const detail = `The policies have not checked what is deployed in:
${unchecked.map((name) => `  - ${escapeLine(name)}`).join("\n")}

Select a stage with -root=@NAME, and another workspace with TF_WORKSPACE=NAME. To check only an environment, select it in the same way.`;
  return reportError(job.context, "Some states are not checked", detail);
}

/** Give the document that the command prints the member `root`. It may be a server's text, so it is not parsed. */
function namingRoot(context: CommandContext, { name }: Root): CommandContext {
  const { terminal } = context;
  let isNamed = false;
  const out = (text: string): void => {
    terminal.out(isNamed ? text : text.replace(/^\{/, () => `{"root":${JSON.stringify(name)},`));
    isNamed = true;
  };
  return { ...context, terminal: { ...terminal, out } };
}
