import {
  type AbsResourceInstance,
  formatAbsResourceInstance,
  matchesPattern,
  parseAbsResourceInstance,
  parsePattern,
} from "@landform/addrs";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { expandComponentsOfPlan } from "@landform/engine";
import { explanationsDocument, formatDocument } from "@landform/json-output";
import {
  type Cause,
  type Explanation,
  hasEffect,
  isMove,
  type Origin,
  type Plan,
  type ResourceInstanceChange,
  unreadNote,
} from "@landform/plan";
import {
  type Explainer,
  explainPlan,
  hasHiddenKeys,
  hideKeysIn,
  openPlanFile,
  openProject,
  type Project,
  type ProjectPlan,
  planRequestFlags,
} from "@landform/project";
import { type OrderedFlag, parseFlags } from "@landform/system";
import { rootAddressHelp } from "../arguments/help.js";
import { planArguments } from "../arguments/plan-arguments.js";
import { runFlags, runHelp } from "../arguments/run-flags.js";
import type { Command, CommandContext } from "../command.js";
import { followingSavedSecrets } from "../follow-secrets.js";
import { watchInterrupts } from "../interrupts.js";
import { runWithNewPlan } from "../operations/run-command.js";
import { projectOptions } from "../project-options.js";
import { isWorkspaceLeftMissing } from "../session.js";
import { explanationText } from "../views/explanation.js";
import { noConfigurationFiles } from "../views/no-configuration-files.js";
import { report } from "../views/report.js";
import { printWithoutKeys } from "../views/show-plan.js";
import { addressesIn, similarAddress } from "../views/similar-address.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";

const flags = { ...planRequestFlags, ...runFlags };

export const why: Command = {
  usage: {
    synopsis: "why [options] [ROOT:]ADDRESS [PLANFILE]",
    summary: "Explain why a resource is changed or replaced",
    description: [
      "Explains why a plan creates, updates, replaces or destroys an object: the attributes involved, the configuration lines that set them, and the changes in its dependencies that affect them. Sensitive values are not shown.",
      "The address is a resource, a module, component.KEY or an output. An omitted instance key stands for all instances, and * for any text.",
      rootAddressHelp,
      "Without a plan file, creates a new plan using the options of the plan command.",
    ],
    options: [{ flag: "-json", text: "Print a JSON document." }, ...runHelp("plan")],
  },
  async run(context, argv) {
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(context, why.usage, parsed.error);
    const [text, file, ...extra] = parsed.args;
    if (text === undefined || extra.length > 0) {
      return usageError(context, why.usage, "The why command expects an address and at most one plan file.");
    }
    const diags = new DiagnosticList();
    const address = parseAddress(text, diags);
    const args = await planArguments(parsed, ordered, context);
    if (args.misuse.length > 0) return usageDiagnostic(context, why.usage, ...args.misuse);
    diags.addAll(args.diagnostics);
    if (report(context, diags.items, { sources: args.sources }) || address === undefined) return 1;
    const explain = (project: Project, plan: ProjectPlan) =>
      showExplanation(context, project, plan, address, parsed.flags.json);
    if (file !== undefined) return explainSavedPlan({ ...context, variables: args.variables }, file, explain);
    const lock = args.flags.lock && !(await isStageMissing(context));
    const interrupts = watchInterrupts(context);
    try {
      return await runWithNewPlan({
        context: withoutProgress(context),
        args: { ...args, flags: { ...args.flags, lock } },
        interrupts,
        goal: "plan",
        view: { format: "none" },
        onRename: "warn",
        policyPaths: [],
        noConfiguration: noConfigurationFiles(".", context.dialect),
        mayRunRemotely: false,
        conclude: ({ plan }, project) => explain(project, plan),
      });
    } finally {
      interrupts.dispose();
    }
  },
};

async function isStageMissing(context: CommandContext): Promise<boolean> {
  if (!context.environment?.root.settings.isStage) return false;
  const { value: project } = await openProject(await projectOptions(context));
  return isWorkspaceLeftMissing(project);
}

/** The summary names the argument, because its text has no source range. */
function parseAddress(text: string, diags: DiagnosticList): Subject | undefined {
  const output = /^output\.(?<name>[^.[]+)$/.exec(text)?.groups?.name;
  if (output !== undefined) return { kind: "output", name: output };
  const found = new DiagnosticList();
  const address = parsePattern(text, found);
  const summary = `Invalid address "${text}"`;
  diags.addAll(found.items.map(({ severity, detail }) => ({ severity, summary, detail })));
  return address && objectsAt(text, [text]);
}

function objectsAt(text: string, addresses: readonly string[]): Objects {
  const patterns = addresses.flatMap((address) => parsePattern(address) ?? []);
  return { kind: "objects", text, includes: (address) => patterns.some((each) => matchesPattern(each, address)) };
}

/** Only the configuration tells whether an address is a component's. */
function resolved(subject: Subject, project: Project, plan: Plan, diags: DiagnosticList): Subject {
  if (subject.kind === "output") return subject;
  const { text } = subject;
  return objectsAt(text, expandComponentsOfPlan({ targets: [text] }, project.root, plan, diags).targets);
}

/** Standard output has only the answer. Warnings go to standard error. */
function withoutProgress(context: CommandContext): CommandContext {
  return { ...context, concise: true, terminal: { ...context.terminal, out: () => undefined } };
}

type Explain = (project: Project, plan: ProjectPlan) => Promise<number>;

async function explainSavedPlan(context: CommandContext, file: string, explain: Explain): Promise<number> {
  const { value, diagnostics } = await openPlanFile(file, await projectOptions(context));
  const isError = ({ severity }: Diagnostic) => severity === "error";
  if (report(context, diagnostics.filter(isError)) || value === undefined) return 1;
  if (value.plan.errored) report(context, [incompletePlan]);
  return explain(await followingSavedSecrets(value.project, value.plan), value.plan);
}

const incompletePlan: Diagnostic = {
  severity: "warning",
  summary: "The saved plan is incomplete",
  detail: "Planning failed, so this plan may lack changes and cannot be applied.",
};

async function showExplanation(
  context: CommandContext,
  project: Project,
  plan: Plan,
  subject: Subject,
  isJson: boolean,
): Promise<number> {
  const diags = new DiagnosticList();
  const address = resolved(subject, project, plan, diags);
  if (report(context, diags.items)) return 1;
  if (address.kind !== "output" && wasRead(plan, address)) return showAlreadyRead(context, address, isJson);
  const explainer = await explainPlan(project, plan);
  const explanations =
    address.kind === "output" ? explainOutput(plan, address.name, explainer) : explainObjects(plan, address, explainer);
  if (explanations.length === 0) return report(context, [notPlanned(address, plan, project)]) ? 1 : 0;
  const note = unreadNote(plan);
  if (!isJson) {
    const text = explanationText(explanations, project.lookup);
    printWithoutKeys(context, note === undefined ? text : `${text}\n${note}\n`, project);
    return 0;
  }
  const document = explanationsDocument(explanations, note === undefined ? [] : [note]);
  const hidesKeys = !context.showSensitive && hasHiddenKeys(plan, project);
  context.terminal.out(formatDocument({ ...(hidesKeys ? hideKeysIn(document, project) : document) }));
  return 0;
}

/** What to explain: an output of the root module, or objects. */
type Subject = Objects | { readonly kind: "output"; readonly name: string };

interface Objects {
  readonly kind: "objects";
  readonly text: string;
  readonly includes: (address: AbsResourceInstance) => boolean;
}

function formatSubject(subject: Subject): string {
  return subject.kind === "output" ? `output.${subject.name}` : subject.text;
}

function explainOutput({ outputChanges }: Plan, asked: string, explainer: Explainer) {
  const explanations = outputChanges.filter(({ name }) => name === asked).map((change) => explainer.output(change));
  const upstream = explanations.flatMap(({ written }) => written?.origins ?? []).flatMap(changesIn);
  return [...explanations, ...withUpstream(upstream, explainer)];
}

function explainObjects(plan: Plan, target: Objects, explainer: Explainer): readonly Explanation[] {
  const changes = changesAt(plan, target);
  return withUpstream(changes.length > 0 ? changes : movedThrough(plan, target, explainer), explainer);
}

/** The changes of objects that a chain of moves takes through `target`. */
function movedThrough({ changes }: Plan, target: Objects, explainer: Explainer): readonly ResourceInstanceChange[] {
  const leavesTarget = (cause: Cause): boolean => {
    const from = cause.kind === "moved" ? parseAbsResourceInstance(cause.from) : undefined;
    return from !== undefined && target.includes(from);
  };
  return changes.filter((change) => isMove(change) && explainer.resource(change).causes.some(leavesTarget));
}

/**
 * The changes at `target`, without the no-ops unless there is nothing else. If the plan has nothing there, the changes of
 * the objects that move away from it.
 */
function changesAt({ changes }: Plan, target: Objects): readonly ResourceInstanceChange[] {
  const inside = changes.filter(({ address }) => target.includes(address));
  if (inside.length === 0) return changes.filter(({ previousAddress }) => target.includes(previousAddress));
  const preferred = inside.filter(hasEffect);
  return preferred.length > 0 ? preferred : inside;
}

/** Whether `target` has only data sources that were read during planning. */
function wasRead(plan: Plan, target: Objects): boolean {
  if (!/(?:^|\.)(?:data|component)\./.test(target.text) || changesAt(plan, target).length > 0) return false;
  return [...plan.priorState.resources.values()].some(
    ({ module, resource, instances }) =>
      resource.mode === "data" && [...instances.keys()].some((key) => target.includes({ module, resource, key })),
  );
}

async function showAlreadyRead(context: CommandContext, target: Objects, isJson: boolean): Promise<number> {
  if (!isJson) context.terminal.out(`${target.text} was read while planning, so the apply has nothing to do for it.\n`);
  else context.terminal.out(formatDocument({ ...explanationsDocument([]) }));
  return 0;
}

function notPlanned(subject: Subject, plan: Plan, project: Project): Diagnostic {
  const address = formatSubject(subject);
  const advice =
    plan.mode === "refresh-only"
      ? "A refresh-only plan changes no objects; it lists those that changed outside."
      : "The plan and state list commands show which addresses there are.";
  return {
    severity: "error",
    summary: "Nothing planned for this address",
    detail: `The plan does not have ${address}.${similarAddress(address, addressesIn(plan, project)) || ` ${advice}`}`,
  };
}

/** Explain the `asked` changes, then those that cause them, breadth first and each once. */
function withUpstream(asked: readonly ResourceInstanceChange[], explainer: Explainer): readonly Explanation[] {
  // A change whose values are hidden is a copy, so changes are told apart by their objects.
  const objectOf = ({ address, deposedKey }: ResourceInstanceChange): string =>
    `${formatAbsResourceInstance(address)} ${deposedKey ?? ""}`;
  const found = new Map(asked.map((change) => [objectOf(change), change]));
  const explanations: Explanation[] = [];
  for (const change of found.values()) {
    const explanation = explainer.resource(change);
    explanations.push(explanation);
    for (const upstream of explanation.causes.flatMap(originsOf).flatMap(changesIn))
      if (!found.has(objectOf(upstream))) found.set(objectOf(upstream), upstream);
  }
  return explanations;
}

function originsOf(cause: Cause): readonly Origin[] {
  switch (cause.kind) {
    case "new":
      return cause.repetition?.origins ?? [];
    case "triggered":
      return cause.trigger.origins;
    case "attribute":
    case "noPlace":
      return cause.written?.origins ?? [];
    case "readLater":
      return cause.waitsFor;
    default:
      return [];
  }
}

function changesIn({ changes, from }: Origin): readonly ResourceInstanceChange[] {
  return [...changes, ...from.flatMap(changesIn)];
}
