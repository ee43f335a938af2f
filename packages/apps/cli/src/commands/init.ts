import { hasErrors, traced } from "@landform/diagnostics";
import { hasFeature, nameOf } from "@landform/dialect";
import { sourceLookup } from "@landform/hcl";
import { collectInputs, defersInputErrors, loadTests, type Project } from "@landform/project";
import { type FlagValues, flag, parseFlags } from "@landform/system";
import { stateFlags } from "../arguments/operation-flags.js";
import { withVariablePrompts } from "../ask-variable.js";
import type { Command, CommandContext } from "../command.js";
import { holdWarnings } from "../init/hold-warnings.js";
import { initFromModule } from "../init/init-from-module.js";
import { initProjectBackend } from "../init/init-project-backend.js";
import { initProjectModules, openWithPresentModules } from "../init/init-project-modules.js";
import { initProjectProviders, initStoreProvider } from "../init/init-project-providers.js";
import type { InstallGates } from "../policies/install-gates.js";
import { projectOptions } from "../project-options.js";
import { createInitView } from "../views/init-view.js";
import { report } from "../views/report.js";
import { tooManyArguments, usageError } from "../views/usage-error.js";
import { withJsonLog } from "../with-json-log.js";

const flags = {
  ...stateFlags,
  backend: flag.bool(true),
  get: flag.bool(true),
  "from-module": flag.string(),
  upgrade: flag.bool(),
  input: flag.bool(true),
  json: flag.bool(),
  reconfigure: flag.bool(),
  "migrate-state": flag.bool(),
  "force-copy": flag.bool(),
  lockfile: flag.string(),
  "plugin-dir": flag.list(),
  policies: flag.list(),
  "backend-config": flag.list(),
  cloud: flag.bool(true),
  "ignore-remote-version": flag.bool(),
  "test-directory": flag.string("tests"),
};

export const init: Command = {
  usage: {
    synopsis: "init [options]",
    summary: "Prepare your working directory for other commands",
    description: [
      "Sets up the backend and installs the configuration's modules and providers. It is safe to run repeatedly: it never deletes configuration or state.",
    ],
    options: [
      { flag: "-backend=false", text: "Skip backend initialization. -cloud=false is the same." },
      {
        flag: "-backend-config=...",
        text: "An argument for the backend as NAME=VALUE, or a file of such arguments. Can be repeated.",
      },
      { flag: "-reconfigure", text: "Set up the backend, ignoring the saved backend configuration." },
      { flag: "-migrate-state", text: "Migrate states from the previous backend, after confirmation." },
      { flag: "-force-copy", text: "Migrate states without confirmation. Implies -migrate-state." },
      {
        flag: "-from-module=SOURCE",
        text: "First copy the module with this source address into the working directory, which must be empty.",
      },
      { flag: "-ignore-remote-version", text: "Migrate to a remote workspace even if its version is incompatible." },
      { flag: "-get=false", text: "Do not install modules." },
      { flag: "-upgrade", text: "Choose the newest versions that the configuration allows." },
      {
        flag: "-lockfile=MODE",
        text: "Set the dependency lock file mode. With readonly, fail instead of changing the file.",
      },
      {
        flag: "-plugin-dir=PATH",
        text: "Install providers only from this directory. Can be repeated.",
      },
      {
        flag: "-policies=DIR",
        text: "Check the source and version of each module and provider with these HCL policies, before its download. Can be repeated.",
      },
      { flag: "-input=false", text: "Do not prompt for input." },
      { flag: "-json", text: "Print machine-readable output, one JSON object per line." },
      { flag: "-no-color", text: "Disable coloured output." },
    ],
  },
  async run(given, argv) {
    const context = await withJsonLog(given, argv);
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, init.usage, parsed.error);
    if (parsed.args.length > 0) {
      if (context.dialect.name === "tofu") return tooManyArguments(context, init.usage);
      report(context, [
        {
          severity: "error",
          summary: "Too many command line arguments. Did you mean to use -chdir?",
          detail: "",
        },
      ]);
      return 1;
    }
    if (parsed.flags.json && parsed.flags["migrate-state"]) {
      const summary = "The -migrate-state and -json options are mutually-exclusive";
      const detail = "-migrate-state asks questions, which is not possible with -json. Remove -json.";
      report(context, [{ severity: "error", summary, detail }]);
      return 1;
    }
    if (parsed.flags.reconfigure && parsed.flags["migrate-state"]) {
      const detail = "-migrate-state copies the state and -reconfigure does not. Remove one of the two.";
      report(context, [{ severity: "error", summary: "Invalid init options", detail }]);
      return 1;
    }
    if (parsed.flags.upgrade && parsed.flags.lockfile === "readonly") {
      const summary = "The -upgrade flag conflicts with -lockfile=readonly.";
      report(context, [{ severity: "error", summary, detail: "" }]);
      return 1;
    }
    const gates =
      parsed.flags.policies.length === 0
        ? {}
        : await (await import("../policies/install-gates.js")).installGates(context, parsed.flags);
    if (gates === undefined) return 1;
    // Terraform asks for `const` variables when it plans, but not here.
    return initialize(
      withVariablePrompts(context, parsed.flags.input && hasFeature(context.dialect, "initAsksForVariables")),
      {
        ...parsed.flags,
        ...gates,
        backend: parsed.flags.backend && parsed.flags.cloud,
      },
    );
  },
};

type Flags = FlagValues<typeof flags> & Partial<InstallGates>;

async function initialize(context: CommandContext, values: Flags): Promise<number> {
  const view = createInitView(context);
  const warnings = holdWarnings();
  const step = <T>(name: string, work: () => Promise<T>) => traced(context.log.tracer, name, {}, work, (done) => !done);
  if (values["from-module"] !== "") {
    if (!(await initFromModule(context, view, values["from-module"]))) return 1;
    return initialize((await withNewDialect(context)) ?? context, { ...values, "from-module": "" });
  }
  let opened = await openWithPresentModules(await projectOptions(context), values);
  if (await isEmpty(opened.project, values["test-directory"])) {
    report(
      context,
      opened.diagnostics.filter(({ extra }) => extra?.kind === "onlyTofuFiles"),
    );
    view.message("emptyDirectory");
    return 0;
  }
  view.dialect();
  if (context.dialectChooser.warning) report(context, [context.dialectChooser.warning]);
  if (!(await canReadVariables(context))) return 1;
  if (values.backend && !(await canEncrypt(context, opened.project))) return 1;
  const providers = {
    upgrade: values.upgrade,
    backend: values.backend,
    testDirectory: values["test-directory"],
    lockFileMode: values.lockfile,
    pluginDirectories: values["plugin-dir"],
    gate: values.providerGate,
  };
  if (values.backend && opened.project.root.module.backend?.providerName !== undefined) {
    if (!(await initStoreProvider(context, opened.project, view, providers))) return 1;
    opened = await openWithPresentModules(opened.options, values);
  }
  const isCloud = opened.project.root.module.cloud !== undefined;
  if (values.backend) {
    view.message(isCloud ? "cloud" : "backend");
    if (!(await step("Initialize backend", () => initProjectBackend(context, opened.project, values, warnings))))
      return 1;
  }
  let again: CommandContext | undefined;
  const startsAgain = async (): Promise<boolean> => {
    again = await withNewDialect(context);
    return again !== undefined;
  };
  const project = await step("Install modules", () => initProjectModules(context, opened, view, warnings, startsAgain));
  if (again !== undefined) return initialize(again, values);
  if (project === undefined) return 1;
  const installed = await step("Install providers", () => initProjectProviders(context, project, view, providers));
  warnings.flush();
  if (!installed) return 1;
  view.message(isCloud ? "cloudSuccess" : "success");
  if ((context.env.TF_IN_AUTOMATION ?? "") === "") view.message(isCloud ? "cloudNextSteps" : "nextSteps");
  return 0;
}

/** Downloaded modules have version constraints too. Undefined if the dialect stays. */
async function withNewDialect(context: CommandContext): Promise<CommandContext | undefined> {
  const choice = await context.dialectChooser.choose();
  if (choice.diagnostics.length > 0 || nameOf(choice.dialect) === nameOf(context.dialect)) return undefined;
  return { ...context, dialect: choice.dialect, dialectReason: choice.reason };
}

async function isEmpty(project: Project, testDirectory: string): Promise<boolean> {
  if (project.sources.size > 0) return false;
  if (!hasFeature(project.dialect, "initWithOnlyTests")) return true;
  return (await loadTests(project, testDirectory)).value.files.size === 0;
}

/** After a misspelled `-var-file`, the state must not migrate to the backend that the variables' defaults describe. */
async function canReadVariables(context: CommandContext): Promise<boolean> {
  const { dialect, env, variables: options = [] } = context;
  if (!hasFeature(dialect, "backendVariables") || defersInputErrors(dialect)) return true;
  const sources = new Map<string, Uint8Array>();
  const { diagnostics } = await collectInputs({ directory: ".", env, options, sources });
  return !(hasErrors(diagnostics) && report(context, diagnostics, { sources: sourceLookup(sources) }));
}

/** Whether states and plans can be stored as the configuration asks; if not, that is shown. */
async function canEncrypt(context: CommandContext, { encryption, rootErrors, lookup }: Project): Promise<boolean> {
  if (rootErrors.length > 0) return true;
  const { value, diagnostics } = await encryption();
  return !report(context, value === undefined ? diagnostics : await value.prepare(), { sources: lookup });
}
