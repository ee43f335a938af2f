import { formatAbsResource, formatReferenceable } from "@landform/addrs";
import {
  asBool,
  bool,
  conversionErrorMessage,
  convert,
  dynamicUnknown,
  isConversionError,
  type Value,
} from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, quoted } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { type Action, isForgettingReplace, isReplace } from "@landform/plan";
import { errorAt } from "../diagnostics.js";
import { evaluateValue } from "../evaluate/evaluate-value.js";
import type { ModuleScope } from "../evaluate/module-scope.js";
import type { ConfiguredInstance } from "./resource-block.js";

interface ProtectedInstance extends Pick<ConfiguredInstance, "config" | "address" | "name" | "block"> {
  readonly scope: ModuleScope;
  /** The module instance was removed or not evaluated. `scope` is then another module's, good only for its functions. */
  readonly lacksModule?: boolean;
}

/** Whether `prevent_destroy` forbids `action` or is invalid. Either is reported. */
export function preventsDestroy(instance: ProtectedInstance, action: Action, diags: DiagnosticSink): boolean {
  const { preventDestroy } = instance.config.lifecycle;
  if (preventDestroy === false) return false;
  const destroys = action === "delete" || (isReplace(action) && !isForgettingReplace(action));
  const prevented = preventDestroy === true ? destroys : isPrevented(preventDestroy, instance, destroys, diags);
  if (prevented === true) diags.add(cannotDestroy(instance));
  return prevented !== false;
}

function cannotDestroy({ block, address, name, config }: ProtectedInstance) {
  if (block.dialect.name === "terraform") {
    const detail = `Resource ${name} has lifecycle.prevent_destroy set, but the plan calls for this resource to be destroyed. To avoid this error and continue with the plan, either disable lifecycle.prevent_destroy or reduce the scope of the plan using the -target option.`;
    return errorAt(config.range, "Instance cannot be destroyed", detail);
  }
  const detail = `Resource instance ${name} has prevent_destroy set, but the plan calls for it to be destroyed.\n\nTo proceed, either disable prevent_destroy for this resource or exclude instances of this resource from this round using:\n    -exclude=${quoted(formatAbsResource(address))}`;
  return errorAt(config.range, "Resource instance cannot be destroyed", detail);
}

/** Null and unknown are errors only if the plan `destroys` the object. `undefined` after an error. */
function isPrevented(
  expression: Expression,
  instance: ProtectedInstance,
  destroys: boolean,
  diags: DiagnosticSink,
): boolean | undefined {
  const value = evaluateArgument(expression, instance, diags);
  if (value === undefined) return undefined;
  const refuse = (why: string): undefined => {
    const detail = `The value for prevent_destroy of ${instance.name} ${why}.`;
    diags.add(errorAt(expression.range, "Invalid value for prevent_destroy", detail));
    return undefined;
  };
  if (value.marks.has("ephemeral")) return refuse("must not be derived from an ephemeral value");
  if (value.marks.has("sensitive")) return refuse("must not be derived from a sensitive value");
  const converted = convert(value, bool);
  if (isConversionError(converted)) return refuse(`is unsuitable: ${conversionErrorMessage(converted)}`);
  if (!destroys) return false;
  if (converted.kind === "known") return asBool(converted);
  if (converted.kind === "null") return refuse("must not be null");
  return refuse(instance.lacksModule === true ? removedModule : "is not known until the apply step");
}

const removedModule =
  "cannot be evaluated, because its module instance is no longer declared. Destroy the object with -target before removing the module instance";

function evaluateArgument(
  expression: Expression,
  { scope, lacksModule }: ProtectedInstance,
  diags: DiagnosticSink,
): Value | undefined {
  const references = referencesIn(expression, new DiagnosticList());
  const perInstance = references.find(({ subject }) => subject.kind === "count" || subject.kind === "each");
  if (perInstance !== undefined) {
    const detail = `A prevent_destroy argument cannot refer to ${formatReferenceable(perInstance.subject)}, because it also applies to instances that are no longer declared.`;
    diags.add(errorAt(perInstance.range, "Invalid reference in prevent_destroy", detail));
    return undefined;
  }
  const needsModule = references.some(({ subject }) => subject.kind !== "terraform");
  return lacksModule === true && needsModule ? dynamicUnknown : evaluateValue(expression, scope, diags);
}
