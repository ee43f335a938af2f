import type { Stats } from "node:fs";
import { stat } from "node:fs/promises";
import path from "node:path";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { providerRequirements } from "@landform/installer";
import {
  configurationDocument,
  formatDocument,
  planDocument,
  singleModuleDocument,
  stateDocument,
} from "@landform/json-output";
import {
  assumeReceivedSecrets,
  concealUndeclaredCopies,
  encryptionOfDirectory,
  isZip,
  openPlanFile,
  openProject,
  type Project,
  readPlanBytes,
  remoteStatesIn,
  reviewPlan,
  SchemaCatalog,
  secretInConfiguration,
  secretInDefaults,
  secretInPlan,
  secretInState,
  secretLabelsInState,
  selectionProblems,
  shownState,
} from "@landform/project";
import { type EncryptionProblem, emptyState, isEncryptionProblem, readStateFile, type State } from "@landform/state";
import {
  type FlagValues,
  flag,
  isReadOnlyMode,
  parseFlags,
  RefusedInputError,
  readOnlyRefusal,
} from "@landform/system";
import type { Command, CommandContext } from "../command.js";
import { followingSavedSecrets, followingSecrets } from "../follow-secrets.js";
import { loadPolicies, policyFlag, policyOption, policyPathsOf } from "../operations/load-policies.js";
import { projectOptions } from "../project-options.js";
import { openForState, openToRead } from "../read-state.js";
import { loadProject } from "../session.js";
import { refusesSecret } from "../views/refuse-secret.js";
import { afterSummary, report } from "../views/report.js";
import { planText, printWithoutKeys, reviewText } from "../views/show-plan.js";
import { neitherStateNorPlan, noPlan, unreadableFile, unreadablePlan } from "../views/show-problems.js";
import { showHidingNote, stateText } from "../views/show-state.js";
import { usageDiagnostic, usageError, withFlagSuggestion } from "../views/usage-error.js";

const flags = { ...policyFlag, json: flag.bool(), summary: flag.bool(), markdown: flag.bool(), html: flag.bool() };
const formats = ["json", "summary", "markdown", "html"] as const;
type Format = "text" | (typeof formats)[number];

interface View {
  readonly format: Format;
  readonly policyPaths: readonly string[];
  /** All policies were given with `-policies`, which also checks a state. */
  readonly mayCheckState: boolean;
}

/** OpenTofu's ways to say what to show. */
const targetFlags = { state: flag.bool(), plan: flag.string(), config: flag.bool(), module: flag.string() };

export const show: Command = {
  usage: {
    synopsis: "show [options] [FILE]",
    summary: "Show the current state or a saved plan",
    description: ["Shows a saved plan or a state file as text or JSON. Without a file, shows the current state."],
    options: [
      { flag: "-json", text: "Print a JSON document." },
      { flag: "-summary", text: "Print a short summary of a saved plan." },
      { flag: "-markdown", text: "Print a saved plan as a comment for a pull request." },
      { flag: "-html", text: "Print a saved plan as one self-contained web page." },
      policyOption,
      { flag: "-policies=DIR", text: "Without FILE, check what is deployed with these HCL policies. Can be repeated." },
      { flag: "-no-color", text: "Disable coloured output." },
      { flag: "-state", text: "OpenTofu: show the current state, which is the default." },
      { flag: "-plan=FILE", text: "OpenTofu: show a saved plan." },
      { flag: "-config", text: "OpenTofu: show the configuration here. Only with -json." },
      { flag: "-module=DIR", text: "OpenTofu: show what one module declares. Only with -json." },
    ],
  },
  async run(context, argv) {
    if (hasFeature(context.dialect, "showTargetOptions")) return showChosen(context, argv);
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, show.usage, parsed.error);
    const [file, ...extra] = parsed.args;
    if (extra.length > 0)
      return wrongUsage(context, "Too many command line arguments", "Expected at most one positional argument.");
    const view = chosenView(context, parsed.flags);
    if (view === undefined) return 1;
    return showOperand(context, file, view);
  },
};

/** Undefined, after an error, if more than one format is chosen. */
function chosenView(context: CommandContext, values: FlagValues<typeof flags>): View | undefined {
  const chosen = formats.filter((format) => values[format]);
  const mayCheckState = values.policies.length > 0 && values.policy.length === 0;
  if (chosen.length <= 1) return { format: chosen[0] ?? "text", policyPaths: policyPathsOf(values), mayCheckState };
  const names = chosen.map((format) => `-${format}`).join(" and ");
  wrongUsage(context, "Conflicting output formats", `The options ${names} each select a format. Use only one of them.`);
  return undefined;
}

function planOnlyOption({ format, policyPaths }: View): string | undefined {
  if (format !== "text" && format !== "json") return `-${format}`;
  return policyPaths.length > 0 ? `-policy=${policyPaths[0]}` : undefined;
}

function needsPlan(context: CommandContext, view: View): number {
  const option = planOnlyOption(view);
  const detail = `The ${option} option is only for a saved plan. Save one with "plan -out=FILE", then run "show ${option} FILE".`;
  return wrongUsage(context, "Saved plan required", detail);
}

function wrongUsage(context: CommandContext, summary: string, detail: string): number {
  return usageDiagnostic(context, show.usage, {
    severity: "error",
    summary,
    detail: withFlagSuggestion(detail, show.usage),
  });
}

/** With OpenTofu's flags that say what to show. */
async function showChosen(context: CommandContext, argv: readonly string[]): Promise<number> {
  const parsed = parseFlags(argv, { ...flags, ...targetFlags });
  if (parsed.error !== undefined) return wrongUsage(context, "Failed to parse command-line options", parsed.error);
  const { json, state, plan, config, module } = parsed.flags;
  const view = chosenView(context, parsed.flags);
  if (view === undefined) return 1;
  const chosen = [state, plan !== "", config, module !== ""].filter((isChosen) => isChosen).length;
  if (chosen > 1) {
    const detail = '"show" prints one thing at a time. Give only one of -state, -plan, -config and -module.';
    return wrongUsage(context, "Conflicting object types to show", detail);
  }
  const [file, ...extra] = parsed.args;
  if (chosen > 0 && file !== undefined) {
    const detail = "An option already says what to show. Remove the file name.";
    return wrongUsage(context, "Unexpected command line arguments", detail);
  }
  if (extra.length > 0) {
    const detail = '"show" takes at most one file.';
    return wrongUsage(context, "Too many command line arguments", detail);
  }
  if (config && !json)
    return wrongUsage(
      context,
      "JSON output required for configuration",
      "A configuration can be shown only as JSON. Add -json.",
    );
  if (module !== "" && !json)
    return wrongUsage(context, "JSON output required for module", "A module can be shown only as JSON. Add -json.");
  if ((config || module !== "") && planOnlyOption(view) !== undefined) return needsPlan(context, view);
  if (config) return showConfiguration(context);
  if (module !== "") return showModule(context, module);
  if (plan !== "") return showPlan(context, plan, view);
  return showOperand(context, file, view);
}

/** The configuration here, with all modules that it calls. */
async function showConfiguration(context: CommandContext): Promise<number> {
  const project = await loadProject(context);
  if (project === undefined) return 1;
  const sources = { sources: project.lookup };
  if (report(context, await selectionProblems(project), sources)) return 1;
  const required = [...providerRequirements(project.root, emptyState).values()];
  const schemas = await SchemaCatalog.load(
    project,
    required.map(({ provider }) => provider),
  );
  if (report(context, schemas.problems, sources)) return 1;
  const problems = new DiagnosticList();
  const document = configurationDocument(project.root, schemas, context.dialect, (detail) =>
    problems.add({ severity: "error", summary: "Failed to marshal configuration to json", detail }),
  );
  if (report(context, problems.items, sources)) return 1;
  if (refusesSecret(context, () => secretInConfiguration(document, schemas))) return 1;
  context.terminal.out(formatDocument(document));
  return 0;
}

/** The module in a directory, whoever calls it and whatever it calls. Messages name it as seen from here, as OpenTofu's do. */
async function showModule(context: CommandContext, given: string): Promise<number> {
  const directory = path.relative("", given) || ".";
  const { value: project, diagnostics } = await openProject({
    ...(await projectOptions(context)),
    directory,
    resolveModule: () => undefined,
  });
  if (report(context, diagnostics, { sources: project.lookup })) return 1;
  const document = singleModuleDocument(project.root, context.dialect);
  if (refusesSecret(context, () => secretInDefaults(document.root_module))) return 1;
  context.terminal.out(formatDocument(document));
  return 0;
}

/** A file that must be a plan. */
async function showPlan(context: CommandContext, file: string, view: View): Promise<number> {
  const { info, bytes, refusal } = await readIfFile(file);
  if (bytes === undefined) {
    report(context, [refusal ?? unreadablePlan(file, info)]);
    return 1;
  }
  if (isZip(bytes)) return showPlanFile(context, file, view);
  const code = await showIfRemotePlan(context, bytes, view);
  if (code !== undefined) return code;
  const encryption = await encryptionOfDirectory(await projectOptions(context));
  if (report(context, encryption.diagnostics)) return 1;
  const decrypted = await encryption.value?.plan?.decrypt(bytes);
  if (decrypted !== undefined && !isEncryptionProblem(decrypted) && isZip(decrypted.plain))
    return showPlanFile(context, file, view);
  report(context, [noPlan(bytes)]);
  return 1;
}

/** Undefined unless `bytes` refer to a plan on a server. */
async function showIfRemotePlan(context: CommandContext, bytes: Buffer, view: View): Promise<number | undefined> {
  if (!bytes.includes('"remote_plan_format"')) return undefined;
  const remote = await import("../remote/saved-run.js");
  return remote.showIfRemotePlan(context, bytes, view.format === "json", planOnlyOption(view)?.replace(/=.*/s, ""));
}

interface GivenFile {
  readonly info: Stats | undefined;
  readonly bytes?: Buffer;
  /** Set if the file is past a limit. */
  readonly refusal?: Diagnostic;
}

async function readIfFile(file: string): Promise<GivenFile> {
  const info = await stat(file).catch(() => undefined);
  if (info?.isFile() !== true) return { info };
  try {
    return { info, bytes: await readPlanBytes(file) };
  } catch (error) {
    if (!(error instanceof RefusedInputError)) return { info };
    const summary = "Failed to read the given file as a state or plan file";
    return { info, refusal: { severity: "error", summary, detail: `${error.message}.` } };
  }
}

/** An empty operand may be a variable that should have named a plan, so policies must not pass on the state instead. */
async function showOperand(context: CommandContext, file: string | undefined, view: View): Promise<number> {
  if (file) return showFile(context, file, view);
  const isJson = view.format === "json";
  if (file === "" || !view.mayCheckState || !(isJson || view.format === "text")) return showCurrentState(context, view);
  const { judgeDeployed } = await import("../policies/judge-deployed.js");
  return judgeDeployed({ ...context, printsDocument: isJson }, view.policyPaths, (found) =>
    isJson ? showState(context, found.project, found.exists ? found.state : undefined, true) : 0,
  );
}

async function showCurrentState(context: CommandContext, view: View): Promise<number> {
  if (planOnlyOption(view) !== undefined) return needsPlan(context, view);
  const project = await openForState(context);
  if (project === undefined) return 1;
  const { value: session, diagnostics } = await openToRead(context, project);
  if (report(context, diagnostics, { sources: project.lookup }) || session === undefined) return 1;
  report({ ...context, printsDocument: true }, session.journalWarnings);
  return showState(
    context,
    project,
    session.manager.exists ? session.manager.state : undefined,
    view.format === "json",
  );
}

async function showFile(context: CommandContext, file: string, view: View): Promise<number> {
  const { info, bytes, refusal } = await readIfFile(file);
  if (bytes === undefined) {
    report(context, [refusal ?? unreadableFile(file, info)]);
    return 1;
  }
  if (isZip(bytes)) return showPlanFile(context, file, view);
  const code = await showIfRemotePlan(context, bytes, view);
  if (code !== undefined) return code;
  const encryption = await encryptionOfDirectory(await projectOptions(context));
  if (report(context, encryption.diagnostics) || encryption.value === undefined) return 1;
  const { plan, state } = encryption.value;
  const asPlan = await plan?.decrypt(bytes);
  // A state may be encrypted in the same way.
  if (asPlan !== undefined && !isEncryptionProblem(asPlan) && isZip(asPlan.plain))
    return showPlanFile(context, file, view);
  const decrypted = await (state?.decrypt(bytes) ?? { plain: bytes });
  if (isEncryptionProblem(decrypted)) {
    report(context, [neitherStateNorPlan(file, problemsOf(decrypted), bytes)]);
    return 1;
  }
  const { value, diagnostics } = readStateFile(decrypted.plain, context.dialect);
  if (value === undefined) {
    report(context, [neitherStateNorPlan(file, diagnostics, bytes)]);
    return 1;
  }
  if (planOnlyOption(view) !== undefined) return needsPlan(context, view);
  return showStateFile(context, value.state, view);
}

/** A file has no record of marks, and may name any server, so the states that it has read count as unknown. */
async function showStateFile(context: CommandContext, state: State, { format }: View): Promise<number> {
  const readsOthers = remoteStatesIn(state).length > 0;
  if (readsOthers && isReadOnlyMode(context.env)) {
    const action = "print a state file that has read other states, since any of their outputs may be secret";
    report(context, [readOnlyRefusal(action, 'Run "show" without a file, in the directory of that state.')]);
    return 1;
  }
  // Even a configuration with errors has providers to look values up with.
  const { value } = await openProject(await projectOptions(context));
  const project = await followingSecrets(value, { always: readsOthers });
  await assumeReceivedSecrets(project, state, "unread");
  const schemas = await SchemaCatalog.forState(project, state);
  return showState(context, project, concealUndeclaredCopies(state, project, schemas), format === "json", schemas);
}

function problemsOf({ message, diagnostics }: EncryptionProblem): readonly Diagnostic[] {
  return diagnostics ?? [{ severity: "error", summary: message, detail: "" }];
}

async function showState(
  context: CommandContext,
  project: Project,
  state: State | undefined,
  json: boolean,
  loaded?: SchemaCatalog,
): Promise<number> {
  const schemas = loaded ?? (await SchemaCatalog.forState(project, state));
  const { value, diagnostics } = stateDocument(state, schemas, context.dialect);
  if (diagnostics.length > 0 && report(context, schemas.problems)) return 1;
  // The reference tools print these errors as bare text.
  for (const { summary, detail } of diagnostics) context.terminal.err(`${summary}: ${detail}\n`);
  if (diagnostics.length > 0) return 1;
  const writeJson = json ? context.terminal.out : context.jsonInto;
  if (writeJson !== undefined) {
    if (refusesSecret(context, () => state && secretInState(state, project, schemas))) return 1;
    writeJson(formatDocument(value));
  }
  if (json) return 0;
  const shown = state && shownState(state, project, schemas);
  const document = stateDocument(shown, schemas, context.dialect).value;
  printWithoutKeys(context, state === undefined ? "No state.\n" : stateText(document, schemas, context), project);
  if (shown !== undefined) showHidingNote(context, secretLabelsInState(shown));
  return 0;
}

async function showPlanFile(context: CommandContext, file: string, { format, policyPaths }: View): Promise<number> {
  const policies = await loadPolicies(context, policyPaths);
  if (policies === undefined) return 1;
  const { value: opened, diagnostics } = await openPlanFile(file, await projectOptions(context));
  // Warnings were shown when the plan was made; a program that reads the document has no use for them.
  if (report(context, diagnostics.filter(isError)) || opened === undefined) return 1;
  const value = { ...opened, project: await followingSavedSecrets(opened.project, opened.plan) };
  const { diagnostics: findings } = await reviewPlan(value, policies.reviewers);
  if (format === "text") printWithoutKeys(context, planText(value, value.schemas, context), value.project);
  else if (format !== "json") context.terminal.out(await reviewText(format, value, context, { findings }));
  const sources = policies.withSources(value.project.lookup);
  const unlisted = format === "summary" ? afterSummary(context, findings) : findings;
  const code = report({ ...context, printsDocument: format !== "text" }, unlisted, { sources }) ? 1 : 0;
  const writeJson = format === "json" ? context.terminal.out : context.jsonInto;
  if (writeJson === undefined) return code;
  if (refusesSecret(context, () => secretInPlan(value.plan, value.project, value.schemas))) return 1;
  const document = planDocument(value.plan, value.project.root, value.schemas, value.project.dialect);
  if (report(context, document.diagnostics)) return 1;
  writeJson(formatDocument(document.value));
  return code;
}

function isError({ severity }: Diagnostic): boolean {
  return severity === "error";
}
