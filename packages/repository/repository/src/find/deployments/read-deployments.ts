import path from "node:path";
import { keysOf } from "@landform/analysis";
import { isStacksFile } from "@landform/config";
import { asMap, isWhollyKnown, objectValue, type Value, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import {
  type Attribute,
  type Block,
  contentOf,
  evaluate,
  isValidIdentifier,
  type Scope,
  sourceLookup,
  staticList,
  traversalOf,
} from "@landform/hcl";
import type { Deployment } from "@landform/project";
import { rootError } from "../../root.js";
import { isMapOrObject, isTrue } from "../literal-values.js";
import type { ModuleScanner } from "../module-scanner.js";
import { createScopeFactory, evaluateLocals } from "../roots-file.js";
import { type DeploymentFiles, readDeploymentFiles } from "./deployment-files.js";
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

const optional = (...names: readonly string[]) => ({ attributes: names.map((name) => ({ name })), blocks: [] });
const deploymentSchema = optional("inputs", "destroy", "deployment_group", "import");
const groupSchema = optional("auto_approve_checks", "eager_plan", "failure_tolerance");
const ruleSchema = { attributes: [], blocks: [{ type: "check", labels: [] }] };
const checkSchema = { attributes: [{ name: "condition", required: true }, { name: "reason" }], blocks: [] };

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
  const stack = { ...files, name, scope: scopeWith({ local: objectValue(locals) }) };
  const deployments = [...files.blocks.values()]
    .filter(({ type }) => type === "deployment")
    .map((block) => decodeDeployment(block, stack, diags));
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
}

function decodeDeployment(block: Block, stack: Stack, diags: DiagnosticSink): DeclaredDeployment {
  const [name = ""] = block.labels;
  const { attributes } = contentOf(block.body, deploymentSchema, diags);
  const inputsArgument = attributes.get("inputs");
  const imports = attributes.get("import");
  const importAdvice =
    "import = true takes over a state that was uploaded to HashiCorp's service. Remove it, and bring the objects in with import blocks in the components.";
  return {
    name,
    ...decodeInputs(inputsArgument, `${stack.name}@${name}`, stack, diags),
    inputsArgument,
    destroys: isTrue(attributes.get("destroy"), stack.scope, diags),
    checks: checksOfGroup(attributes.get("deployment_group"), stack, diags),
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

function checksOfGroup(reference: Attribute | undefined, stack: Stack, diags: DiagnosticSink): Deployment["checks"] {
  const rules = blocksNamedBy(reference, "deployment_group", stack, diags).flatMap(({ body }) => {
    const listed = contentOf(body, groupSchema, diags).attributes.get("auto_approve_checks");
    return blocksNamedBy(listed, "deployment_auto_approve", stack, diags);
  });
  return rules.flatMap(({ type, labels: [label], body }) =>
    contentOf(body, ruleSchema, diags).blocks.flatMap((check) => {
      const { attributes } = contentOf(check.body, checkSchema, diags);
      const condition = attributes.get("condition")?.expression;
      const reason = attributes.get("reason")?.expression;
      return condition ? { rule: `${type}.${label}`, condition, reason, scope: stack.scope } : [];
    }),
  );
}

/** The blocks that an argument names, with one reference or a list of them. Anything else is an error, so no check is lost. */
function blocksNamedBy(
  argument: Attribute | undefined,
  type: string,
  { blocks }: Stack,
  diags: DiagnosticSink,
): readonly Block[] {
  if (argument === undefined) return [];
  const { expression } = argument;
  return (staticList(expression) ?? [expression]).flatMap((item) => {
    const { root, steps: [step, ...others] = [] } = traversalOf(item) ?? {};
    const isReference = root === type && step?.kind === "attribute" && others.length === 0;
    const block = isReference ? blocks.get(`${type}.${step.name}`) : undefined;
    const detail = `"${argument.name}" must refer to a declared block directly, as in ${type}.NAME.`;
    if (block === undefined) diags.add(rootError(`Invalid reference to a ${type}`, detail, item.range));
    return block ?? [];
  });
}
