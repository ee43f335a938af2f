import { resolve } from "node:path";
import { formatProvider } from "@landform/addrs";
import type { AnalyzedModule, SourceFile } from "@landform/analysis";
import { type ConfigFiles, isProgramFile, type ModuleNode } from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { validateModule } from "@landform/engine";
import { moduleRequirements } from "@landform/installer";
import { lintModule, readLintSettings } from "@landform/lint";
import { functionAccess } from "@landform/project";
import { type Provider, type ProviderSchemas, schemaOnlyProvider } from "@landform/provider-protocol";
import { withSlashes } from "@landform/system";
import type { Workspace } from "../workspace/workspace.js";

const checked = new WeakMap<AnalyzedModule, Promise<readonly Diagnostic[]>>();

/** What `validate` and `lint` report for a module. While it has syntax errors, there is one error for each such file. */
export function checkModule(module: AnalyzedModule, workspace: Workspace): Promise<readonly Diagnostic[]> {
  const result = checked.get(module) ?? check(module, workspace);
  checked.set(module, result);
  return result;
}

/** The parser's later errors mostly follow from the first. */
export function firstSyntaxError({ syntaxProblems }: SourceFile): readonly Diagnostic[] {
  return syntaxProblems.filter(({ severity }) => severity === "error").slice(0, 1);
}

async function check(module: AnalyzedModule, workspace: Workspace): Promise<readonly Diagnostic[]> {
  const syntax = module.files.flatMap(firstSyntaxError);
  if (syntax.length > 0) return syntax;
  const read = (path: string): string => {
    workspace.dependsOn(module, withSlashes(resolve(path)));
    return path;
  };
  const files: ConfigFiles = {
    // A directory such as the home directory changes too often to depend on all of it.
    list(directory) {
      read(`${directory}/.tflint.hcl`);
      return workspace.files.list(directory);
    },
    read: (path) => workspace.files.read(read(path)),
  };
  const isOwn = ({ subject }: Diagnostic): boolean => module.files.some(({ path }) => path === subject?.filename);
  const loading = module.diagnostics.filter((problem) => !needsInput(problem, module));
  const isGenerated = module.hasPrograms || (await files.list(module.directory))?.includes("terragrunt.hcl") === true;
  const isIncomplete = isGenerated || hasErrors(loading.filter(isOwn));
  const found = [...loading, ...(await validate(module, workspace, read))];
  // The declaration may be in a program, in a generated file, or in a block that failed to load.
  const problems = isIncomplete ? found.filter(({ extra }) => extra?.kind !== "undeclared") : found;
  const settings = await readLintSettings(module.directory, files);
  return [...problems, ...settings.diagnostics, ...lintModule(module, settings.value)];
}

/** The values of variables are not given here, not even those that the source of a module needs. */
function needsInput({ extra }: Diagnostic, { root }: AnalyzedModule): boolean {
  if (extra?.kind === "unknownModuleSource")
    return [...root.module.variables.values()].some((each) => each.constant === true && each.default === undefined);
  return extra?.kind === "missingInput" || (extra?.kind === "expression" && extra.causedByUnknown === true);
}

/** `read` is told of each file that a function reads. */
async function validate(module: AnalyzedModule, workspace: Workspace, read: (path: string) => string) {
  const { root, directory, surroundings } = module;
  const providers = new Map<string, () => Promise<Provider>>();
  await Promise.all(
    [...moduleRequirements(root.module)].map(async ([name, { provider }]) => {
      const schemas = await workspace.schemas(module, provider);
      if (schemas !== undefined) providers.set(name, async () => schemaOnlyProvider(withOptionalArguments(schemas)));
    }),
  );
  const children = new Map<string, ModuleNode>();
  for (const [name, child] of root.children) if (await isKnown(child, module, workspace)) children.set(name, child);
  const { files } = functionAccess;
  return validateModule({
    config: { ...root, children },
    providers: { get: (provider) => providers.get(formatProvider(provider)) },
    dialect: surroundings.dialect,
    workspace: surroundings.workspace,
    directories: { cwd: directory, root: directory },
    functionAccess: {
      ...functionAccess,
      files: {
        ...files,
        read: (path, limit) => files.read(read(path), limit),
        kindOf: (path) => files.kindOf(read(path)),
      },
    },
    parallelism: 10,
  });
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
