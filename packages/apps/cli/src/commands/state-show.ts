import {
  type AbsResourceInstance,
  absResourceOf,
  formatAbsResource,
  formatAbsResourceInstance,
  parseAbsResourceInstance,
  reportReservedKeyword,
} from "@landform/addrs";
import { abridge, type Diagnostic, DiagnosticList, quoted } from "@landform/diagnostics";
import { commandOf, hasFeature } from "@landform/dialect";
import { formatPlainJson, type ModuleValues, type ResourceValues, stateDocument } from "@landform/json-output";
import {
  filterIn,
  SchemaCatalog,
  secretInStateDocument,
  secretLabelsInState,
  shownState,
  similarInstance,
} from "@landform/project";
import type { State } from "@landform/state";
import { flag, parseFlags } from "@landform/system";
import { rootAddressHelp } from "../arguments/help.js";
import type { Command, CommandContext } from "../command.js";
import { instancesIn, withShownKeys } from "../operations/select-instances.js";
import { type FoundState, readStateOnly, reportNoState } from "../read-state.js";
import { showsText } from "../views/output-mode.js";
import { refusesSecret } from "../views/refuse-secret.js";
import { report } from "../views/report.js";
import { resourceText, showHidingNote } from "../views/show-state.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonDocument } from "../with-json-document.js";
import { withJsonOption } from "../with-json-log.js";

const flags = { state: flag.optionalString() };

const show: Command = withJsonOption({
  usage: {
    synopsis: "state show [options] [ROOT:]ADDRESS",
    summary: "Show a resource in the state",
    description: [
      "Shows the attributes of one object in the state. For component.KEY, names the members to choose from.",
      rootAddressHelp,
    ],
    options: [
      { flag: "-state=path", text: "Read this state file instead of the configured one." },
      { flag: "-no-color", text: "Disable coloured output." },
    ],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, show.usage, parsed.error);
    const [text, ...extra] = parsed.args;
    if (text === undefined || extra.length > 0) {
      return wrongArguments(context, show.usage, "Exactly one argument expected.");
    }
    const isReserved =
      hasFeature(context.dialect, "reservedAddressKeywords") && reportReservedKeyword(text, new DiagnosticList());
    const address = isReserved ? undefined : parseAbsResourceInstance(text);
    if (address === undefined) return notOneInstance(context, parsing(text));
    const stored = await readStateOnly(context, parsed.flags.state);
    if (stored === undefined) return 1;
    if (!stored.exists) return reportNoState(context);
    if (report(context, componentErrors(context, stored, text))) return 1;
    const { project, state } = stored;
    const schemas = await SchemaCatalog.forState(project, state);
    const { value: document, diagnostics } = stateDocument(onlyAt(address, state), schemas, context.dialect);
    if (diagnostics.length > 0 && report(context, schemas.problems)) return 1;
    if (report(context, diagnostics)) return 1;
    const wanted = formatAbsResourceInstance(address);
    const found = document.values && findResource(document.values.root_module, wanted);
    if (found === undefined) return notOneInstance(context, notThere, similarInstance(address, state));
    const hidden = onlyAt(address, shownState(state, project, schemas));
    const marked = stateDocument(hidden, schemas, context.dialect).value;
    if (context.jsonLog !== undefined && refusesSecret(context, () => secretInStateDocument(marked))) return 1;
    const shown = marked.values && findResource(marked.values.root_module, wanted);
    if (shown && showsText(context)) {
      context.terminal.out(`${resourceText(shown, schemas, context)}\n`);
      showHidingNote(context, secretLabelsInState(hidden));
    }
    if (context.setJsonResult !== undefined) context.setJsonResult({ resource: found });
    else if (context.jsonLog !== undefined)
      (context.jsonInto ?? context.terminal.out)(`${formatPlainJson(document)}\n`);
    return 0;
  },
});

export const stateShow = withJsonDocument({ resource: null }, show);

/** A component is not one object, so the error names those that it has. Empty for any other address. */
function componentErrors(context: CommandContext, found: FoundState, text: string): readonly Diagnostic[] {
  const diags = new DiagnosticList();
  const filter = filterIn(found, text, diags);
  if (filter?.kind !== "component") return [];
  if (diags.hasErrors) return diags.items;
  const members = instancesIn(found.state).filter(({ address }) => filter.matches(address));
  const names = withShownKeys(context, found.project, members).map(({ address }) => formatAbsResourceInstance(address));
  const detail =
    names.length === 0
      ? `No member of ${text} is in the state. They appear after the next apply.`
      : `This command shows one object. Name a member of ${text}:\n  ${abridge(names, 30).join("\n  ")}`;
  return [{ severity: "error", summary: "Address names a component", detail }];
}

function findResource(module: ModuleValues, address: string): ResourceValues | undefined {
  const here = module.resources?.find((resource) => resource.address === address && resource.deposed_key === undefined);
  if (here !== undefined) return here;
  for (const child of module.child_modules ?? []) {
    const found = findResource(child, address);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** `state` with nothing but the object at `address`. */
function onlyAt(address: AbsResourceInstance, state: State): State {
  const name = formatAbsResource(absResourceOf(address));
  const resource = state.resources.get(name);
  const instance = resource?.instances.get(address.key);
  const resources: State["resources"] =
    resource === undefined || instance?.current === undefined
      ? new Map()
      : new Map([[name, { ...resource, instances: new Map([[address.key, { ...instance, deposed: new Map() }]]) }]]);
  return { ...state, resources, outputs: new Map() };
}

interface Problem {
  readonly text: string;
  /** In OpenTofu, where it is a diagnostic. */
  readonly summary: string;
}

function parsing(text: string): Problem {
  return {
    text: `Error parsing instance address: ${text}`,
    summary: `Error parsing instance address ${quoted(text)}`,
  };
}

const notThere: Problem = {
  text: "No instance found for the given address!",
  summary: "No instance found for the given address",
};

function notOneInstance(context: CommandContext, { text, summary }: Problem, suggestion = ""): number {
  const { terminal, dialect } = context;
  const detail = `Give the full address of one instance, with its key if it has one. "${commandOf(dialect)} state list" shows them all.${suggestion}`;
  if (dialect.name === "tofu" || !showsText(context)) {
    report(context, [{ severity: "error", summary, detail }]);
    return 1;
  }
  terminal.err(`${text}\n\n${detail}\n`);
  return 1;
}
