import { formatProvider } from "@landform/addrs";
import type { AnalyzedModule } from "@landform/analysis";
import { isProgramFile, type ModuleNode } from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { validateModule } from "@landform/engine";
import { moduleRequirements } from "@landform/installer";
import { functionAccess } from "@landform/project";
import {
  type DiagnosticsResponse,
  type Provider,
  type ProviderSchemas,
  schemaOnlyProvider,
  type TypedConfigRequest,
} from "@landform/provider-protocol";
import type { FoundProvider } from "../workspace/providers.js";
import type { Workspace } from "../workspace/workspace.js";

/** The `provider` block is left out, because its validation may depend on variables that only the terminal has. */
type Validation =
  "validateResourceConfig" | "validateDataSourceConfig" | "validateEphemeralConfig" | "validateActionConfig";

/** Answers in place of a provider. */
export type Validator = (
  provider: FoundProvider,
  call: Validation,
  request: TypedConfigRequest,
) => Promise<DiagnosticsResponse>;

interface ValidateOptions {
  /** Receives the path of each file that a function reads, and returns it. */
  readonly read?: (path: string) => string;
  /** Without it, providers accept every value that fits their schemas. */
  readonly validator?: Validator | undefined;
}

/** What `validate` reports for the module's own blocks. */
export async function validate(
  module: AnalyzedModule,
  workspace: Workspace,
  { read = (path) => path, validator }: ValidateOptions,
): Promise<readonly Diagnostic[]> {
  const { root, directory, surroundings } = module;
  const providers = new Map<string, () => Promise<Provider>>();
  await Promise.all(
    [...moduleRequirements(root.module)].map(async ([name, { provider }]) => {
      const found = await workspace.provider(module, provider);
      if (found !== undefined) providers.set(name, async () => standIn(found, validator));
    }),
  );
  const children = new Map<string, ModuleNode>();
  for (const [name, child] of root.children) if (await isKnown(child, module, workspace)) children.set(name, child);
  const { files } = functionAccess;
  return validateModule({
    config: { ...root, children },
    providers: { get: (provider) => providers.get(formatProvider(provider)) },
    dialect: surroundings.dialect,
    workspace: surroundings.workspace ?? "default",
    directories: { cwd: directory, root: directory },
    functionAccess: {
      ...functionAccess,
      files: {
        ...files,
        read: (path, options) => files.read(read(path), options),
        kindOf: (path) => files.kindOf(read(path)),
      },
    },
    parallelism: 10,
  });
}

function standIn(found: FoundProvider, validator: Validator | undefined): Provider {
  const accepting = schemaOnlyProvider(withOptionalArguments(found.schemas));
  if (validator === undefined) return accepting;
  return {
    ...accepting,
    validateResourceConfig: (request) => validator(found, "validateResourceConfig", request),
    validateDataSourceConfig: (request) => validator(found, "validateDataSourceConfig", request),
    validateEphemeralConfig: (request) => validator(found, "validateEphemeralConfig", request),
    validateActionConfig: (request) => validator(found, "validateActionConfig", request),
  };
}

/** Whether all variables and outputs of a called module are known. */
async function isKnown(child: ModuleNode, { diagnostics }: AnalyzedModule, { files }: Workspace): Promise<boolean> {
  const { directory } = child.module;
  const own = diagnostics.filter(({ subject }) => subject?.filename.replace(/\/[^/]*$/, "") === directory);
  return !hasErrors(own) && (await files.list(directory))?.some(isProgramFile) !== true;
}

/** A provider may take a required argument from a variable that is set in the terminal, but not in the editor. */
function withOptionalArguments(schemas: ProviderSchemas): ProviderSchemas {
  const { block } = schemas.provider;
  const attributes = new Map(
    [...block.attributes].map(([name, each]) => [
      name,
      each.required ? { ...each, required: false, optional: true } : each,
    ]),
  );
  return { ...schemas, provider: { ...schemas.provider, block: { ...block, attributes } } };
}
