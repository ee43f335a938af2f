import path from "node:path";
import { escapeLine } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import { formatJson, outputsDocument } from "@landform/json-output";
import {
  explainRoots,
  initRoots,
  isUnplanned,
  maskDependencySecrets,
  outputsOfRoots,
  type RootsPlan,
  selectRoots,
  validateRoots,
} from "@landform/multi-root";
import { unreadNote } from "@landform/plan";
import type { ProviderEvent } from "@landform/project";
import { outputLines, secretInOutputs } from "@landform/project";
import type { State } from "@landform/state";
import { flag, isReadOnlyMode } from "@landform/system";
import type { Command } from "../command.js";
import { listHidesCopies } from "../views/hidden-outputs.js";
import { refusesSecret } from "../views/refuse-secret.js";
import { reportError } from "../views/report.js";
import { addressesIn, similarAddress } from "../views/similar-address.js";
import { openSaved, planSelected } from "./change-commands.js";
import { eachOption, outDirOption, ownPlanFiles, ownPlanFlags } from "./own-plans.js";
import { inRoot, rootList } from "./root-listeners.js";
import { type RootsJob, rootsCommand } from "./roots-command.js";
import { showEachRoot } from "./show-each-root.js";
import {
  explanationsText,
  formatFlags,
  formatOf,
  formatOptions,
  refusesRootsDocument,
  showRootsPlan,
} from "./show-roots.js";

const jsonFlag = { json: flag.bool() };
const jsonOption = { flag: "-json", text: "Print one JSON document." };

export const init = rootsCommand({
  synopsis: "init -all [options]",
  summary: "Install the modules and providers of every root, and set up its backend",
  options: [
    { flag: "-upgrade", text: "Install the newest allowed versions." },
    { flag: "-backend-config=VALUE", text: "A backend argument or a file of them, for every root. Can be repeated." },
    { flag: "-reconfigure", text: "Use changed backend settings without migrating any state." },
    { flag: "-lockfile=readonly", text: "Fail instead of changing a dependency lock file." },
    { flag: "-plugin-dir=PATH", text: "Look for providers only in this directory. Can be repeated." },
  ],
  flags: {
    upgrade: flag.bool(),
    reconfigure: flag.bool(),
    lockfile: flag.string(),
    "backend-config": flag.list(),
    "plugin-dir": flag.list(),
  },
  mostArguments: 0,
  async run(job) {
    const { context, set, selection, run, flags } = job;
    if (flags.lockfile !== "" && flags.lockfile !== "readonly")
      return reportError(context, "Invalid argument", 'The only value of -lockfile is "readonly".');
    const options = {
      upgrade: flags.upgrade,
      readOnlyLockFile: flags.lockfile === "readonly",
      backendConfig: flags["backend-config"].map((item) => (item.includes("=") ? item : path.resolve(item))),
      ...(flags.reconfigure && { changedBackend: "forget" as const }),
      ...(flags["plugin-dir"].length > 0 && {
        pluginDirectories: flags["plugin-dir"].map((each) => path.resolve(each)),
      }),
    };
    let hasUnlocked = false;
    const onProvider = (event: ProviderEvent): void => {
      hasUnlocked ||= event.kind === "embedded" && event.isUnlocked === true;
    };
    const results = await initRoots(set, selection, { ...options, onProvider }, run);
    if (hasUnlocked)
      job.say(
        `Embedded providers have no entries in the lock files. To add them, run "${commandFor({ chdir: set.chdir })} providers lock -all", and then this command.\n`,
      );
    return conclude(job, results, "Initialized");
  },
});

export const validate = rootsCommand({
  synopsis: "validate -all [options]",
  summary: "Check the configuration of every root",
  options: [],
  flags: {},
  mostArguments: 0,
  run: async (job) => conclude(job, await validateRoots(job.set, job.selection, job.run), "Validated"),
});

function conclude(
  { say }: Pick<RootsJob, "say">,
  results: ReadonlyMap<string, unknown> | undefined,
  verb: string,
): number {
  if (results === undefined) return 1;
  const names = [...results.keys()];
  const failed = names.filter((name) => results.get(name) === undefined);
  say(`${verb} ${rootList(names.filter((name) => results.get(name) !== undefined))}\n`);
  if (failed.length > 0) say(`Failed in ${rootList(failed)}\n`);
  return failed.length > 0 ? 1 : 0;
}

export const output = rootsCommand({
  synopsis: "output -all [options]",
  summary: "Show the stored outputs of every root",
  options: [{ flag: "-json", text: "Print one JSON object by root, which includes sensitive values." }],
  flags: jsonFlag,
  mostArguments: 0,
  printsDocument: () => true,
  async run({ context, set, selection, run, flags }) {
    const findsCopies = isReadOnlyMode(context.env) || (!flags.json && listHidesCopies(context));
    const results = await outputsOfRoots(set, selection, run, { findsCopies });
    if (results === undefined) return 1;
    const stored = [...results].flatMap(([name, outputs]) => (outputs ? [{ name, outputs }] : []));
    const read = findsCopies
      ? await maskDependencySecrets(set, stored, run)
      : stored.map(({ name, outputs }) => ({ name, outputs: asStored(outputs) }));
    const isRefused = ({ name, outputs }: (typeof read)[number]) =>
      refusesSecret(inRoot(context, name), () => secretInOutputs(outputs));
    if (flags.json && read.some(isRefused)) return 1;
    const document = () => Object.fromEntries(read.map(({ name, outputs }) => [name, outputsDocument(outputs)]));
    const texts = () => read.map(({ name, outputs }) => `# ${escapeLine(name)}\n${outputLines(outputs, context)}`);
    context.terminal.out(flags.json ? `${formatJson(document(), "indented")}\n` : texts().join("\n"));
    return read.length === results.size ? 0 : 1;
  },
});

/** As in Terraform, only the outputs that the state calls sensitive are hidden. */
function asStored(outputs: State["outputs"]): State["outputs"] {
  return new Map(Array.from(outputs, ([name, output]) => [name, { ...output, concealed: false }]));
}

export const graph = rootsCommand({
  synopsis: "graph -all [options]",
  summary: "Print the dependencies between the roots, in the DOT language",
  options: [jsonOption],
  flags: jsonFlag,
  mostArguments: 0,
  printsDocument: () => true,
  async run({ context, set, selection, run, flags }) {
    const linked = await selectRoots(set, { ...selection, withExcluded: true }, run, "graph");
    if (linked === undefined) return 1;
    const roots = linked.selected.map((name) => {
      const { dependsOn = [], diagnostics = [], unit } = linked.roots.get(name) ?? {};
      const unresolved = diagnostics.map(({ summary, detail }) => ({ summary, detail }));
      return {
        path: name,
        depends_on: dependsOn,
        ...(unit?.isExcluded && { excluded: true }),
        ...(unresolved.length > 0 && { unresolved }),
      };
    });
    const lines = roots.flatMap(({ path: name, depends_on, excluded }) => [
      `  ${JSON.stringify(name)}${excluded ? " [style=dashed]" : ""};\n`,
      ...depends_on.map((other) => `  ${JSON.stringify(name)} -> ${JSON.stringify(other)};\n`),
    ]);
    const selected = new Set(linked.selected);
    const unselected = new Set(roots.flatMap(({ depends_on }) => depends_on).filter((name) => !selected.has(name)));
    for (const name of unselected) lines.push(`  ${JSON.stringify(name)} [style=dashed];\n`);
    const dot = `digraph G {\n  rankdir = "RL";\n${lines.join("")}}\n`;
    context.terminal.out(flags.json ? `${formatJson({ format_version: "1.0", roots }, "indented")}\n` : dot);
    return 0;
  },
});

/** `showHere` is the command without `-all`. */
export function show(showHere: Command["run"]): Command {
  return rootsCommand({
    synopsis: "show -all [options] [PLAN]",
    summary: "Show a plan that plan -all has saved, or the state of every root",
    options: [
      ...formatOptions,
      eachOption,
      outDirOption,
      { flag: "-policies=DIR", text: "Without PLAN, check what is deployed with these HCL policies. Can be repeated." },
    ],
    flags: { ...formatFlags, ...ownPlanFlags, policies: flag.list() },
    mostArguments: 1,
    printsDocument: () => true,
    async run(job) {
      const [file] = job.args;
      const format = formatOf(job.flags);
      const own = await ownPlanFiles(job.flags, file);
      const { policies } = job.flags;
      if (own !== undefined || file === undefined) return showEachRoot(job, showHere, format, own, policies);
      if (policies.length > 0) {
        const detail = 'This file has the plans of several roots. Check them with "plan -all" or "apply -all".';
        return reportError(job.context, "Unsupported option -policies", detail);
      }
      const plan = await openSaved(job, file, "show");
      if (plan === undefined || (format === "json" && (await refusesRootsDocument(job.context, plan)))) return 1;
      await showRootsPlan(job, plan, format);
      return 0;
    },
  });
}

export const why = rootsCommand({
  synopsis: "why -all [options] [[ROOT:]ADDRESS [PLAN]]",
  summary: "Explain changes, and follow their causes into other roots",
  options: [jsonOption],
  flags: jsonFlag,
  runs: "plan",
  mostArguments: 2,
  printsDocument: () => true,
  async run(job) {
    const { context, flags } = job;
    const [address, file] = job.args;
    const plan =
      file === undefined
        ? (await planSelected(job, { onlyExplains: true }))?.first
        : await openSaved(job, file, "show");
    if (plan === undefined || plan.roots.some(isUnplanned)) return 1;
    const explanations = await explainRoots(plan, address);
    const text = explanationsText(explanations) || noChangeText(plan, address);
    const notes = plan.roots.flatMap(({ name, shown }) => {
      const note = shown && unreadNote(shown.plan);
      return note === undefined ? [] : `${name}: ${note}`;
    });
    const document = { format_version: "1.0", explanations, ...(notes.length > 0 && { notes }) };
    const footer = notes.length === 0 ? "" : `\n${notes.map((note) => escapeLine(note)).join("\n")}\n`;
    context.terminal.out(flags.json ? `${formatJson(document)}\n` : text + footer);
    return 0;
  },
});

function noChangeText({ roots }: RootsPlan, address: string | undefined): string {
  if (!address) return "No change is planned.\n";
  const known = roots.flatMap(({ name, shown }) =>
    shown ? addressesIn(shown.plan, shown.project).flatMap((each) => [each, `${name}:${each}`]) : [],
  );
  return `${escapeLine(`No change is planned for ${address}.${similarAddress(address, known)}`)}\n`;
}
