import type { Value } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { Attribute, Scope } from "@landform/hcl";
import { type RootSettings, rootError } from "../../root.js";
import { textOf } from "../literal-values.js";
import { rootsFileName } from "../roots-file.js";
import type { DeclaredDeployment } from "./read-deployments.js";

/** The type of backend that the `backend` argument of a `root` block names. Undefined if there is none, and after errors. */
export function decodeBackendType(
  argument: Attribute | undefined,
  scope: Scope,
  diags: DiagnosticSink,
): string | undefined {
  const type = textOf(argument, scope, diags);
  if (type !== "remote" && type !== "cloud") return type;
  const detail = `A Terraform Stack cannot run on a server, so its backend cannot be "${type}". Choose one that only stores states, such as "s3".`;
  diags.add(rootError("Remote runs of a Stack are not supported", detail, argument?.range));
  return undefined;
}

/** Complete the settings of the `root` blocks with a deployment. Their variables override its inputs. */
export function settingsOfDeployment(
  settings: RootSettings,
  backend: string,
  { inputs, inputsArgument, problems, range: _, ...deployment }: DeclaredDeployment,
): RootSettings {
  const { workspace = deployment.name, variables = new Map<string, Value>(), variableExpressions = [] } = settings;
  const inputPlaces = new Map([...deployment.inputPlaces].filter(([name]) => !variables.has(name)));
  return {
    ...settings,
    workspace,
    variables: new Map([...inputs, ...variables]),
    variableExpressions: [...(inputsArgument ? [inputsArgument.expression] : []), ...variableExpressions],
    deployment: { ...deployment, backend, inputPlaces },
    problems,
  };
}

export function reportBackendOfPlainRoot(directory: string, argument: Attribute, diags: DiagnosticSink): void {
  const detail = `${directory} is no Terraform Stack, so its backend is that of its own files. Set "backend" only in the blocks of Stacks, which have no .tf files.`;
  diags.add(rootError("Invalid backend argument", detail, argument.range));
}

export function reportRepeatedStack(directory: string, argument: Attribute, diags: DiagnosticSink): void {
  const detail = `The environments of ${directory} are its deployment blocks. Remove ${argument.name} from its block in ${rootsFileName}.`;
  diags.add(rootError(`Invalid ${argument.name} argument`, detail, argument.range));
}
