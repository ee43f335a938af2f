import {
  type AbsResourceInstance,
  formatConfigResource,
  formatModule,
  moduleOf,
  parseAbsResourceInstance,
  reportReservedKeyword,
} from "@landform/addrs";
import { DiagnosticList, hasErrors, SourceText } from "@landform/diagnostics";
import { commandOf, type Dialect, hasFeature } from "@landform/dialect";
import { parseTraversal } from "@landform/hcl";
import { importTargetProblem, operationCanceled, type Project, parallelismFlag, runImport } from "@landform/project";
import { flag, type OrderedFlag, parseFlags } from "@landform/system";
import { parallelismProblems, remoteVersionOption, stateFlags, stateOptions } from "../arguments/operation-flags.js";
import { variableOptions } from "../arguments/variable-options.js";
import { withVariablePrompts } from "../ask-variable.js";
import type { Command, CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { closingSession, loadForLocalRun, openState, readInputs } from "../session.js";
import { foreignVariableFiles } from "../state-owner.js";
import { showImport } from "../views/import-progress.js";
import { type Message, prose, showMessage } from "../views/message.js";
import { showsText } from "../views/output-mode.js";
import { report } from "../views/report.js";
import { similarAddress } from "../views/similar-address.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonOption } from "../with-json-log.js";

const flags = {
  ...stateFlags,
  var: flag.list(),
  "var-file": flag.list(),
  input: flag.bool(true),
  ...parallelismFlag,
  config: flag.optionalString(),
  "ignore-remote-version": flag.bool(),
};

export const importObject: Command = withJsonOption({
  usage: {
    synopsis: "import [options] ADDR ID",
    summary: "Associate existing infrastructure with a resource",
    description: [
      "Imports an existing object into the state at ADDR, which the configuration must declare. Does not change the object.",
      "The format of ID depends on the resource type: see the provider's documentation.",
    ],
    options: [
      { flag: "-config=path", text: "The configuration directory. Defaults to the current directory." },
      { flag: "-var 'NAME=VALUE'", text: "Set a variable of the root module. Can be repeated." },
      { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
      { flag: "-input=false", text: "Do not prompt for missing variables." },
      remoteVersionOption,
      ...stateOptions,
    ],
  },
  async run(context, argv) {
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(context, importObject.usage, parsed.error);
    const [text, id, ...extra] = parsed.args;
    if (text === undefined || id === undefined || extra.length > 0) {
      return wrongArguments(context, importObject.usage, "The import command expects two arguments.");
    }
    const variables = variableOptions(ordered, context);
    if (report(context, [...parallelismProblems(parsed.flags), ...variables.diagnostics])) return 1;
    const address = readAddress(context, text);
    const interrupts = watchInterrupts(context);
    try {
      const { graceful: signal } = interrupts;
      const { input, parallelism } = parsed.flags;
      const loading = { ...withVariablePrompts(context, input, signal), variables: variables.options };
      const loaded = address && (await loadForLocalRun(loading, { configDirectory: parsed.flags.config || "." }));
      if (address === undefined || loaded === undefined || !isDeclared(context, loaded.project, address)) return 1;
      const { project, workspace } = loaded;
      const foreignFiles = parsed.flags.state ? [] : await foreignVariableFiles(context, project, variables.options);
      if (report(context, foreignFiles)) return 1;
      const inputs = await readInputs(loading, project, { options: variables.options, missing: "require", workspace });
      const session = inputs && (await openState(context, project, parsed.flags, "import", signal));
      if (session === undefined || inputs === undefined) return 1;
      const { originalDirectory } = context;
      const options = {
        variables: inputs.values,
        parallelism,
        originalDirectory,
        signal,
        onEvent: showImport(context),
      };
      return await closingSession(context, session, async () => {
        const result = await interrupts.unlessForced(runImport(project, session, address, id, options));
        if (result === "abandoned") {
          report(context, [operationCanceled]);
          return 1;
        }
        const told = [...inputs.warnings, ...result.diagnostics];
        const failed = hasErrors(told);
        if (!failed) showMessage(context, success(context));
        report(context, told, { sources: project.lookup });
        return failed ? 1 : 0;
      });
    } finally {
      interrupts.dispose();
    }
  },
});

const addressSource = "<import-address>";

const syntaxPages: Readonly<Record<Dialect["name"], string>> = {
  terraform: "https://developer.hashicorp.com/terraform/cli/state/resource-addressing",
  tofu: "https://opentofu.org/docs/cli/state/resource-addressing/",
};

/** The address as given; `undefined` after errors, which were shown. */
function readAddress(context: CommandContext, text: string): AbsResourceInstance | undefined {
  const diags = new DiagnosticList();
  const traversal = parseTraversal(text, addressSource);
  diags.addAll(traversal.diagnostics);
  const isReserved =
    traversal.value !== undefined &&
    hasFeature(context.dialect, "reservedAddressKeywords") &&
    reportReservedKeyword(traversal.value, diags);
  const address = isReserved ? undefined : traversal.value && parseAbsResourceInstance(traversal.value, diags);
  if (address !== undefined && address.resource.mode !== "managed") {
    const summary =
      "Only a resource block can be imported into. A data source is read on every plan and needs no import.";
    diags.add({ severity: "error", summary, detail: "" });
  }
  const source = new SourceText(text);
  const sources = { source: (name: string) => (name === addressSource ? source : undefined) };
  if (!report(context, diags.items, { sources })) return address;
  if (address === undefined)
    context.terminal.err(`For information on valid syntax, see:\n${syntaxPages[context.dialect.name]}\n`);
  return undefined;
}

/** Whether the configuration declares the resource. If not, that is shown. */
function isDeclared(context: CommandContext, { root }: Project, address: AbsResourceInstance): boolean {
  const problem = importTargetProblem(root, address);
  if (problem === undefined) return true;
  if (problem.missing === "module") return !report(context, [problem.diagnostic]);
  const { resource } = address;
  const path = moduleOf(address.module);
  const { style } = context.terminal;
  const name = formatConfigResource({ module: path, resource });
  const where = path.length === 0 ? "the root module" : formatModule(path);
  const message = `${name} is not declared in the configuration. Add a resource block for it to ${where}, then import again`;
  context.jsonLog?.line({ level: "error", message, fields: {} });
  if (!showsText(context)) return false;
  const declared = path.reduce<typeof root | undefined>((node, call) => node?.children.get(call), root);
  const blocks = Array.from(declared?.module.managedResources.values() ?? [], (block) =>
    formatConfigResource({ module: path, resource: block }),
  );
  // Not in a box, so that the example can be copied.
  context.terminal.err(
    `${style.red(style.bold("Error:"))}${style.bold(` resource address "${name}" does not exist in the configuration.`)}${similarAddress(name, blocks)}\n\nAdd this block to ${where}, then import again. Its arguments can follow later.\n\nresource "${resource.type}" "${resource.name}" {\n}\n\n`,
  );
  return false;
}

function success({ dialect, terminal: { style } }: CommandContext): Message {
  const text = style.green(
    `\nImport successful!\n\nThe objects above are now in the state. Run "${commandOf(dialect)} plan" to see whether the\nconfiguration matches them.\n\n`,
  );
  return { text, line: prose(text).line.replace(/\.$/, "") };
}
