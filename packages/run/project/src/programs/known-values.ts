import { formatReference } from "@landform/addrs";
import { type ProgramRequest, prepareInputValue, type VariableConfig } from "@landform/config";
import { containsMarked, isWhollyKnown, objectValue, stringValue, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { Body } from "@landform/hcl";
import { evaluate, parseExpression } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { type Declaration, type FindKnown, toJavaScript } from "@landform/typescript-config";
import { givenInputs } from "../inputs/early-inputs.js";
import type { ProjectOptions } from "../project-options.js";
import { sensitiveInputsOf } from "../variable-option.js";

/** Answers the calls of `known` in one program. */
export interface KnownValues {
  readonly find: FindKnown;
  /** The variables that it has asked for. */
  readonly names: ReadonlySet<string>;
  /** Whether the program was stopped by a required variable that has no value. */
  lacksValue(): boolean;
}

export async function knownValues(
  request: ProgramRequest,
  options: ProjectOptions,
  bodyOf: (declarations: readonly Declaration[]) => Body,
): Promise<KnownValues> {
  const { dialect, workspace = "default" } = options;
  const isRoot = request.directory === (options.configDirectory ?? options.directory ?? ".");
  const inputs = isRoot ? await givenInputs(options) : undefined;
  const names = new Set<string>();
  let lacksValue = false;
  const valueFor = (variable: VariableConfig | undefined, name: string): Value => {
    if (inputs === undefined)
      throw new Error("Only in the root module are variables known while the configuration loads. Use compute here.");
    if (variable === undefined)
      throw new Error(`var.${name} is not declared. Declare it before this line, or in an HCL file.`);
    if (variable.sensitive || variable.ephemeral)
      throw new Error(`var.${name} is secret, and known would return it as a plain value. Use compute.`);
    if (options.secretVariables?.has(name) || sensitiveInputsOf(options.variables).has(name))
      throw new Error(
        `var.${name} gets an input which is secret, and known would return it as a plain value. Use compute.`,
      );
    names.add(name);
    const diags = new DiagnosticList();
    const given = options.knownVariables?.get(name);
    const context = { address: `var.${name}`, dialect };
    const value =
      given === undefined
        ? inputs.rootInputs(variable, diags)
        : prepareInputValue(variable, { value: given, source: "call", range: variable.range }, context, diags);
    lacksValue = value === undefined && !inputs.isGiven(name);
    if (lacksValue)
      throw new Error(
        `known needs the value of var.${name} now. Set it with -var, -var-file, a .tfvars file or TF_VAR_${name}.`,
      );
    const real = checked(value, [...inputs.diagnostics, ...diags.items]);
    // HCL converts the text "false" where it needs a boolean, and JavaScript takes it for true.
    const usual = variable.default?.type.kind;
    if (
      real.kind === "known" &&
      real.type.kind === "string" &&
      (usual === "bool" || usual === "number" || usual === "tuple" || usual === "object")
    )
      throw new Error(
        `var.${name} has no type, so its value is a string, unlike its default. Give it ${usual === "bool" || usual === "number" ? `the type ${usual}` : "a type"}.`,
      );
    return real;
  };
  const find: FindKnown = (code, declarations) => {
    const diags = new DiagnosticList();
    const expression = parseExpression(Buffer.from(code), "known").value;
    const variables = new Map<string, Value>();
    for (const reference of referencesIn(expression, diags, { dialect })) {
      const [root, name = ""] = formatReference(reference).split(/[.[]/);
      if (root === "terraform" && name === "workspace") continue;
      if (root !== "var")
        throw new Error(`${root}.${name} is not a variable or the workspace, so it is not known yet. Use compute.`);
      const own = declarations.filter(({ path }) => path[0] === "variable" && path[1] === name);
      variables.set(name, valueFor(request.variableNamed(name, bodyOf(own)), name));
    }
    const terraform = objectValue(new Map([["workspace", stringValue(workspace)]]));
    const scope = {
      variables: new Map([
        ["var", objectValue(variables)],
        ["terraform", terraform],
      ]),
    };
    return toJavaScript(checked(evaluate(expression, scope, diags), diags.items));
  };
  return { find, names, lacksValue: () => lacksValue };
}

function checked(value: Value | undefined, diagnostics: DiagnosticList["items"]): Value {
  const error = diagnostics.find(({ severity }) => severity === "error");
  if (error === undefined && value !== undefined && !isWhollyKnown(value))
    throw new Error("known cannot give this value, because an earlier run has only planned it. Use compute.");
  if (error === undefined && value !== undefined && !containsMarked(value)) return value;
  throw new Error(
    `known cannot give this value. ${error?.summary ?? "It is sensitive"}. ${error?.detail ?? "Use compute."}`,
  );
}
