import type { ModuleNode } from "@landform/config";
import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { Expression, Scope } from "@landform/hcl";

/** One deployment of a Terraform Stack, as its `*.tfdeploy.hcl` files and the roots file describe it. */
export interface Deployment {
  readonly name: string;
  /** The type of the backend. Its arguments are given like `-backend-config`. */
  readonly backend: string;
  /** `destroy = true`: each normal plan is a destroy plan. */
  readonly destroys: boolean;
  /** The variables whose values only HashiCorp's service has, each with the error for a run that does not get one. */
  readonly serviceInputs: ReadonlyMap<string, Diagnostic>;
  /** Where the deployment files give the other inputs, unless the roots file overrides them. */
  readonly inputPlaces: ReadonlyMap<string, SourceRange>;
  /** The checks of the deployment's group. */
  readonly checks: readonly ApprovalCheck[];
  /** Where the group has `eager_plan = "off"`, if it does. Somebody must then start each apply. */
  readonly manualStart?: SourceRange;
  readonly failureTolerance?: FailureTolerance;
  /** The texts of the Stack's files. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
}

/** The `failure_tolerance` of a `deployment_group`. */
interface FailureTolerance {
  /** The address of the group. */
  readonly group: string;
  /** The number of deployments that may fail without stopping the others. */
  readonly limit: number;
  /** The names of all deployments in the group. */
  readonly members: readonly string[];
}

/** A `check` of a `deployment_auto_approve` block. */
export interface ApprovalCheck {
  /** The address of that block. */
  readonly rule: string;
  readonly condition: Expression;
  readonly reason: Expression | undefined;
  /** The local values, deployments and functions of the deployment files. */
  readonly scope: Scope;
  /** Removes the details of an evaluation error if they could quote a secret. */
  readonly conceal: (error: Diagnostic) => Diagnostic;
}

/** Make the service's inputs required. A default would silently take the place of the value that the service gave. */
export function withServiceInputsRequired(root: ModuleNode, { serviceInputs }: Deployment): ModuleNode {
  const variables = new Map(root.module.variables);
  for (const [name, { default: _, ...variable }] of root.module.variables) {
    const missingError = serviceInputs.get(name);
    if (missingError !== undefined) variables.set(name, { ...variable, missingError });
  }
  return { ...root, module: { ...root.module, variables } };
}
