import path from "node:path";
import { keysOf } from "@landform/analysis";
import { isStacksFile } from "@landform/config";
import { asMap, isWhollyKnown, objectValue, type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import {
  type Attribute,
  type Block,
  type BodySchema,
  contentOf,
  evaluate,
  isValidIdentifier,
  type Scope,
  sourceLookup,
} from "@landform/hcl";
import type { Deployment } from "@landform/project";
import { rootError } from "../../root.js";
import { isMapOrObject, isTrue } from "../literal-values.js";
import type { ModuleScanner } from "../module-scanner.js";
import { createScopeFactory, evaluateLocals } from "../roots-file.js";
import { type DeploymentFiles, readDeploymentFiles } from "./deployment-files.js";
import { decodeGroups, type GroupSettings } from "./deployment-groups.js";
import { unmarkedVariableErrors, withoutSecretValues } from "./secret-inputs.js";
import { isServiceAddress, missingServiceInput, serviceValues } from "./service-inputs.js";

/** A `deployment` block, which becomes an environment once the roots file gives it a backend. */
export interface DeclaredDeployment extends Omit<Deployment, "backend"> {
  /** The inputs that need nothing from the service. */
  readonly inputs: ReadonlyMap<string, Value>;
  readonly inputsArgument: Attribute | undefined;
  /** Errors that stop only a run of this deployment. */
  readonly problems: readonly Diagnostic[];
  readonly range: SourceRange;
}

export interface StackDeployments {
  readonly deployments: readonly DeclaredDeployment[];
  /** The absolute paths of the Stack's own files, and of those that its deployment files read. */
  readonly filesRead: readonly string[];
  readonly sources: ReadonlyMap<string, Uint8Array>;
}

export const deploymentSchema: BodySchema = {
  attributes: [{ name: "inputs" }, { name: "destroy" }, { name: "deployment_group" }, { name: "import" }],
  blocks: [],
};

/** Read the deployments of the Terraform Stack that is called `name`. Diagnostics name its directory as `spelled`. */
export function readDeployments(
  name: string,
  spelled: string,
  scanner: ModuleScanner,
  sink: DiagnosticSink,
): StackDeployments {
  const diags = new DiagnosticList();
  const directory = path.resolve(spelled);
  const { names } = scanner.scan(directory);
  const files = readDeploymentFiles(spelled, names, scanner.files, diags);
  const filesRead = new Set(names.filter(isStacksFile).map((each) => path.join(directory, each)));
  const createScope = createScopeFactory(directory, filesRead);
  const ofService = serviceValues(files.blocks);
  const scopeWith = (more: Readonly<Record<string, Value>>): Scope => createScope({ ...ofService, ...more });
  const locals = evaluateLocals(files.locals, scopeWith, diags, ({ expression }, own) =>
    evaluate(expression, own, diags),
  );
  const scope = scopeWith({ local: objectValue(locals) });
  const declared = [...files.blocks.values()]
    .filter(({ type }) => type === "deployment")
    .map((block) => ({ block, attributes: contentOf(block.body, deploymentSchema, diags).attributes }));
  const references = new Map(
    declared.map(({ block, attributes }) => [block.labels[0] ?? "", attributes.get("deployment_group")]),
  );
  const groups = decodeGroups(references, files, scope, diags);
  const stack = { ...files, name, scope, groups };
  const deployments = declared.map(({ block, attributes }) => decodeDeployment(block, attributes, stack, diags));
  if (deployments.length === 0 && !diags.hasErrors) {
    const detail = `The Terraform Stack ${name} has no deployment block, so no command runs there. Any states that it had are left as they are.`;
    diags.add({ severity: "warning", summary: "Root has no environments", detail });
  }
  const lookup = sourceLookup(files.sources);
  for (const diagnostic of diags.items) sink.add(withoutSecretValues(diagnostic, lookup));
  return { deployments, filesRead: [...filesRead], sources: files.sources };
}

interface Stack extends DeploymentFiles {
  readonly name: string;
  readonly scope: Scope;
  /** By the names of the deployments that are in a group. */
  readonly groups: ReadonlyMap<string, GroupSettings>;
}

function decodeDeployment(
  block: Block,
  attributes: ReadonlyMap<string, Attribute>,
  stack: Stack,
  diags: DiagnosticSink,
): DeclaredDeployment {
  const [name = ""] = block.labels;
  const inputsArgument = attributes.get("inputs");
  const imports = attributes.get("import");
  const importAdvice =
    "import = true takes over a state that was uploaded to HashiCorp's service. Remove it, and bring the objects in with import blocks in the components.";
  return {
    name,
    ...decodeInputs(inputsArgument, `${stack.name}@${name}`, stack, diags),
    inputsArgument,
    destroys: isTrue(attributes.get("destroy"), stack.scope, diags),
    ...(stack.groups.get(name) ?? { checks: [] }),
    problems: isTrue(imports, stack.scope, diags)
      ? [rootError("Unsupported import of a deployment", importAdvice, imports?.range)]
      : [],
    sources: stack.sources,
    range: block.headerRange,
  };
}

function decodeInputs(
  argument: Attribute | undefined,
  root: string,
  { scope, blocks, sources }: Stack,
  diags: DiagnosticSink,
): Pick<DeclaredDeployment, "inputs" | "serviceInputs" | "inputPlaces"> {
  const inputs = new Map<string, Value>();
  const serviceInputs = new Map<string, Diagnostic>();
  const inputPlaces = new Map<string, SourceRange>();
  const found = { inputs, serviceInputs, inputPlaces };
  if (argument === undefined) return found;
  const problems = new DiagnosticList();
  const given = evaluate(argument.expression, scope, problems);
  problems.addTo(diags);
  if (problems.hasErrors) return found;
  if (!isMapOrObject(given)) {
    const detail = '"inputs" must be an object, such as { name = value }, whose names do not come from the service.';
    diags.add(rootError("Invalid inputs of a deployment", detail, argument.expression.range));
    return found;
  }
  const keys = keysOf(argument.expression);
  const ofWhole = withoutMarksDeep(given).marks;
  for (const [variable, marked] of asMap({ ...given, marks: new Set() })) {
    const { value, marks } = withoutMarksDeep(marked);
    const range = keys.findLast(({ name }) => name === variable)?.nameRange ?? argument.nameRange;
    if (!isValidIdentifier(variable))
      diags.add(
        rootError("Invalid inputs of a deployment", `${JSON.stringify(variable)} cannot name a variable.`, range),
      );
    if (marks.has("sensitive") || given.marks.has("sensitive"))
      for (const error of unmarkedVariableErrors(variable, range, sources)) diags.add(error);
    if (isWhollyKnown(value)) {
      inputs.set(variable, value);
      inputPlaces.set(variable, range);
      continue;
    }
    // Some functions move the marks of their arguments to the whole result.
    const addresses = [...(marks.size > 0 ? marks : ofWhole)].filter((mark) => blocks.has(mark));
    const named = addresses.length > 0 ? addresses : [...blocks.keys()].filter(isServiceAddress);
    if (named.length > 0) serviceInputs.set(variable, missingServiceInput(root, variable, named, range));
    else diags.add(rootError("Invalid inputs of a deployment", `"${variable}" must be the same in every run.`, range));
  }
  return found;
}
