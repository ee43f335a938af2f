import { formatProviderForDisplay } from "@landform/addrs";
import { escapeControls, quoted } from "@landform/diagnostics";
import { commandOf, hasFeature, nameOf, ownNameOf } from "@landform/dialect";
import type { ModuleEvent } from "@landform/installer";
import type { JsonLog } from "@landform/project";
import { cloudNames, defaultDialectReason, type ProviderEvent } from "@landform/project";
import { formatAuthenticity, signingText } from "./format-authenticity.js";
import { moduleLine } from "./module-lines.js";
import { both, showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** A message that `init` prints once. */
type InitMessage =
  | "emptyDirectory"
  | "backend"
  | "cloud"
  | "cloudSuccess"
  | "cloudNextSteps"
  | "modules"
  | "upgradingModules"
  | "providers"
  | "providersOfConfig"
  | "signedByOthers"
  | "embeddedUnlocked"
  | "lockFileCreated"
  | "lockFileChanged"
  | "success"
  | "nextSteps";

/** The view through which `init` reports its progress. */
export interface InitView {
  message(message: InitMessage): void;
  /** Which dialect was chosen, and why. */
  dialect(): void;
  /** Report the module that is being copied to become the root module. */
  copying(source: string): void;
  module(event: ModuleEvent): void;
  /** Report a module that was copied as part of another. */
  copied(key: string): void;
  provider(event: ProviderEvent): void;
  /** Print a separator before the warnings and the result, in the text view only. */
  gap(): void;
}

export function createInitView(context: ViewContext): InitView {
  const { jsonLog } = context;
  if (jsonLog === undefined) return textView(context);
  const json = hasFeature(context.dialect, "initJsonMessageCodes")
    ? terraformJsonView(context, jsonLog)
    : tofuJsonView(context, jsonLog);
  if (!showsText(context)) return json;
  const text = textView(context);
  return {
    message: both(text.message, json.message),
    dialect: both<void>(text.dialect, json.dialect),
    copying: both(text.copying, json.copying),
    module: both(text.module, json.module),
    copied: both(text.copied, json.copied),
    provider: both(text.provider, json.provider),
    gap: text.gap,
  };
}

function textView(context: ViewContext): InitView {
  const { terminal, dialect } = context;
  const isSpaced = (message: InitMessage): boolean =>
    dialect.name === "tofu" && (message === "backend" || message === "cloud" || message === "providers");
  return {
    message: (message) => terminal.out(`${isSpaced(message) ? "\n" : ""}${styled(message, context)}\n`),
    dialect: () => terminal.out(`${dialectLine(context)}\n`),
    copying: (source) => terminal.out(`${terminal.style.bold("Copying configuration")} from ${quoted(source)}...\n`),
    module: (event) => terminal.out(`${moduleLine(event).trimEnd()}\n`),
    copied: (key) => terminal.out(`- ${key}\n`),
    provider: (event) => terminal.out(`- ${providerLine(event, context, ownNameOf(dialect))}\n`),
    gap: () => terminal.out("\n"),
  };
}

/** OpenTofu's JSON log has the same messages as its text output. */
function tofuJsonView(context: ViewContext, { line }: JsonLog): InitView {
  const message = (text: string): void => line({ level: "info", message: text, fields: {} });
  return {
    message: (one) => message(textOf(one, context).trim().replaceAll(/\n+/g, " ")),
    dialect: () => message(dialectLine(context)),
    copying: (source) => message(`Copying configuration from ${quoted(source)}...`),
    module: (event) => message(moduleLine(event).replace(/^- /, "").trimEnd()),
    copied: message,
    provider: (event) => message(providerLine(event, context)),
    gap: () => {},
  };
}

/** Terraform's JSON log has message codes, and different wording about providers. */
function terraformJsonView(context: ViewContext, { line, message }: JsonLog): InitView {
  return {
    message: (one) => {
      const code = messageCodes[one];
      const text = textOf(one, context).trim();
      if (code === undefined) message(text);
      else line({ level: "info", message: text, fields: { message_code: code, type: "init_output" } });
    },
    dialect: () => message(dialectLine(context)),
    copying: (source) =>
      line({
        level: "info",
        message: `Copying configuration from ${quoted(source)}...`,
        fields: { message_code: "copying_configuration_message", type: "init_output" },
      }),
    module: (event) => message(moduleLine(event).trimEnd()),
    copied: (key) => message(`- ${key}`),
    provider: (event) => message(providerMessage(event, context)),
    gap: () => {},
  };
}

const messageCodes: Readonly<Record<InitMessage, string | undefined>> = {
  emptyDirectory: "output_init_empty_message",
  backend: "initializing_backend_message",
  cloud: "initializing_terraform_cloud_message",
  cloudSuccess: "output_init_success_cloud_message",
  cloudNextSteps: "output_init_success_cli_cloud_message",
  modules: "initializing_modules_message",
  upgradingModules: "upgrading_modules_message",
  providers: "initializing_provider_plugin_message",
  providersOfConfig: "initializing_provider_plugin_from_config_message",
  signedByOthers: undefined,
  embeddedUnlocked: undefined,
  lockFileCreated: "lock_info",
  lockFileChanged: "dependencies_lock_changes_info",
  success: "output_init_success_message",
  nextSteps: "output_init_success_cli_message",
};

function styled(message: InitMessage, context: ViewContext): string {
  const { bold, green } = context.terminal.style;
  const text = textOf(message, context, ownNameOf(context.dialect));
  switch (message) {
    case "backend":
    case "cloud":
    case "modules":
    case "upgradingModules":
    case "providers":
    case "providersOfConfig":
      return bold(text);
    case "lockFileCreated":
      return text.replace(lockFile, bold(lockFile));
    case "success":
    case "cloudSuccess":
      return bold(green(text));
    case "nextSteps":
    case "cloudNextSteps":
      return green(text);
    default:
      return text;
  }
}

function dialectLine({ dialect, dialectReason = "it was asked for" }: ViewContext): string {
  const choice = `Using the dialect ${nameOf(dialect)} (${dialect.productName} ${dialect.version}), because ${dialectReason}.`;
  const meaning = `landform behaves like that release, so its plans say "${dialect.productName}". For Terraform's behaviour, write dialect = "terraform" in landform.hcl.`;
  return escapeControls(dialectReason === defaultDialectReason ? `${choice} ${meaning}` : choice);
}

const lockFile = ".terraform.lock.hcl";

/** JSON events keep the default `product`, because programs parse them. */
function textOf(message: InitMessage, { dialect }: ViewContext, product = dialect.productName): string {
  switch (message) {
    case "emptyDirectory":
      return `${product} initialized in an empty directory!\n\nThere are no .tf files here yet. Write one, then run "${commandOf(dialect)} init" again.`;
    case "backend":
      return "Initializing the backend...";
    case "cloud":
      return `Initializing ${cloudNames(dialect).service}...`;
    case "cloudSuccess":
      return `${cloudNames(dialect).title} has been successfully initialized!`;
    case "cloudNextSteps":
      return `\nRun "${commandOf(dialect)} plan" to see what would change. Run "${commandOf(dialect)} init" again after you\nchange modules, providers or the cloud block.`;
    case "modules":
      return "Initializing modules...";
    case "upgradingModules":
      return "Upgrading modules...";
    case "providers":
      return "Initializing provider plugins...";
    case "providersOfConfig":
      return "Initializing provider plugins found in the configuration...";
    case "signedByOthers":
      return signingText();
    case "embeddedUnlocked":
      return `The lock file has no entries for the embedded providers, because no registry was asked.\nTo add them, run "${commandOf(dialect)} providers lock" and then "${commandOf(dialect)} init".`;
    case "lockFileCreated":
      return `${product} has created a lock file ${lockFile} with the provider versions\nabove. Commit it, so that every "${commandOf(dialect)} init" installs the same ones.`;
    case "lockFileChanged":
      return `The providers in ${lockFile} have changed. Check the difference, and commit it\nif it is what you intended.`;
    case "success":
      return `${product} has been successfully initialized!`;
    case "nextSteps":
      return `\nRun "${commandOf(dialect)} plan" to see what would change. Run "${commandOf(dialect)} init" again after you\nchange modules, providers or the backend.`;
  }
}

function providerLine(event: ProviderEvent, { dialect }: ViewContext, product = dialect.productName): string {
  const name = formatProviderForDisplay(event.provider, dialect.registryHost);
  switch (event.kind) {
    case "builtIn":
      return `${name} is built in to ${product}`;
    case "embedded":
      return `Using ${name} v${event.version}, ${event.isOwn ? "from its source" : "embedded in landform"}`;
    case "reuseLocked":
      return `Reusing previous version of ${name} from the dependency lock file`;
    case "find":
      return event.constraints === ""
        ? `Finding latest version of ${name}...`
        : `Finding ${name} versions matching "${event.constraints}"...`;
    case "alreadyInstalled":
      return `Using previously-installed ${name} v${event.version}`;
    case "useShared":
      return `Using ${name} v${event.version} from the shared cache directory`;
    case "install":
      return `Installing ${name} v${event.version}...`;
    case "installShared":
      return `Installing ${name} v${event.version} to the shared cache directory...`;
    case "installed":
      return event.authenticity.kind === "signingSkipped"
        ? `Installed ${name} v${event.version}. Its signature was not checked, because the registry has no key for it`
        : `Installed ${name} v${event.version} (${formatAuthenticity(event.authenticity, dialect)})`;
  }
}

function providerMessage(event: ProviderEvent, context: ViewContext): string {
  const name = formatProviderForDisplay(event.provider, context.dialect.registryHost);
  switch (event.kind) {
    case "builtIn":
    case "embedded":
    case "installShared":
      return providerLine(event, context);
    case "reuseLocked":
      return `${name}: Reusing previous version from the dependency lock file`;
    case "find":
      return event.constraints === ""
        ? `${name}: Finding latest version...`
        : `Finding matching versions for provider: ${name}, version_constraint: "${event.constraints}"`;
    case "alreadyInstalled":
      return `${name} v${event.version}: Using previously-installed provider version`;
    case "useShared":
      return `${name} v${event.version}: Using from the shared cache directory`;
    case "install":
      return `Installing provider version: ${name} v${event.version}...`;
    case "installed":
      return `Installed provider version: ${name} v${event.version} (${formatAuthenticity(event.authenticity, context.dialect, "key_id: ")})`;
  }
}
