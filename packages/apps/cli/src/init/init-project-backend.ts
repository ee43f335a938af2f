import { plain } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { sourceLookup } from "@landform/hcl";
import {
  checkSelectedWorkspace,
  forgetRefusedWorkspaces,
  hasRemoteWorkspaces,
  initBackend,
  type MigrationAnswer,
  type MigrationQuestion,
  type NameQuestion,
  type Project,
} from "@landform/project";
import { isBelowRootsFile } from "@landform/system";
import type { CommandContext } from "../command.js";
import { backendChangeText, migrationQuestion, namingQuestions } from "../views/backend-messages.js";
import { showLockHolder } from "../views/lock-wait.js";
import { mayPrompt, showsText } from "../views/output-mode.js";
import { ask } from "../views/prompt.js";
import type { HeldWarnings } from "./hold-warnings.js";
import { initWorkspace } from "./init-workspace.js";

/** What the flags of `init` say about the backend. */
export interface BackendFlags {
  readonly "backend-config": readonly string[];
  readonly reconfigure: boolean;
  readonly "migrate-state": boolean;
  readonly "force-copy": boolean;
  readonly "ignore-remote-version": boolean;
  readonly input: boolean;
  readonly lock: boolean;
  readonly "lock-timeout": number;
}

/** Set up the backend, telling of it; false after errors, which were shown. */
export async function initProjectBackend(
  context: CommandContext,
  project: Project,
  flags: BackendFlags,
  { report }: HeldWarnings,
): Promise<boolean> {
  const { terminal, jsonLog, dialect } = context;
  const mayAsk = flags.input && mayPrompt(context);
  const changeFlag = (["reconfigure", "force-copy", "migrate-state"] as const).find((name) => flags[name]);
  const { diagnostics, sources } = await initBackend(project, {
    configOptions: flags["backend-config"],
    reconfigure: flags.reconfigure,
    migrate: flags["migrate-state"] || flags["force-copy"],
    ...(flags.lock && {
      lock: { timeoutMs: flags["lock-timeout"], onWait: (holder) => showLockHolder(context, holder) },
    }),
    ...(changeFlag && { changeOption: `-${changeFlag}` }),
    ignoreRemoteVersion: flags["ignore-remote-version"],
    ...(mayAsk && { askName: (question: NameQuestion) => askName(question, context) }),
    ask: (question) => answerTo(question, flags, context),
    onChange: (change) => {
      if (showsText(context)) terminal.out(backendChangeText(change, terminal.style, dialect));
      const message = backendChangeText(change, plain, dialect).trim();
      if (change.kind !== "configured" || !hasFeature(dialect, "uiVersion13")) jsonLog?.message(message);
      else
        jsonLog?.line({
          level: "info",
          message,
          fields: { message_code: "backend_configured_success", type: "init_output" },
        });
    },
  });
  if (report(context, diagnostics, { sources: sourceLookup(new Map([...project.sources, ...sources])) })) return false;
  if (hasRemoteWorkspaces(project)) return initWorkspace(context, project, mayAsk);
  const isExempt = await isWorkspaceDeclared(context, project);
  return !report(context, isExempt ? forgetRefusedWorkspaces(project) : await checkSelectedWorkspace(project));
}

/** A workspace that the roots file names needs no `workspace new`. */
async function isWorkspaceDeclared({ environment, env }: CommandContext, project: Project): Promise<boolean> {
  if (environment) return environment.root.settings.workspace !== undefined;
  if (project.workspace === "default" || !isBelowRootsFile(project.directory)) return false;
  const { declaredEnvironmentsIn } = await import("../groups/all-roots.js");
  const declared = await declaredEnvironmentsIn(project.directory, env);
  return declared.some(({ root }) => root.settings.workspace === project.workspace);
}

async function askName(question: NameQuestion, context: CommandContext): Promise<string | undefined> {
  if (question === "defaultWorkspace") return ask(namingQuestions.defaultWorkspace, context);
  const choice = await ask(namingQuestions.rename, context);
  if (choice === "1") return ask(namingQuestions.pattern, context);
  return choice === "2" ? "*" : undefined;
}

/** How often people are asked who answer neither yes nor no. */
const maxTries = 2;

async function answerTo(
  question: MigrationQuestion,
  flags: BackendFlags,
  context: CommandContext,
): Promise<MigrationAnswer> {
  if (flags["force-copy"]) return "yes";
  if (!flags.input || !mayPrompt(context))
    return {
      undecided:
        question.kind === "allWorkspaces" || question.kind === "oneWorkspace" ? "input is disabled" : inputDisabled,
    };
  for (let tries = 0; tries < maxTries; tries++) {
    const answer = (await ask(migrationQuestion(question, context), context))?.toLowerCase();
    if (answer === undefined) return { undecided: "Error asking for confirmation: EOF" };
    if (answer === "yes" || answer === "no") return answer;
  }
  return "no";
}

const inputDisabled =
  "Migrating the state needs an answer, but input is turned off.\n\nRemove -input=false, or add -force-copy to answer yes.";
