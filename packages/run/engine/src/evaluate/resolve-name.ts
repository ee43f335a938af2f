import { formatResourceOnce, instanceKeyOf, isInstanceKeyError, type Resource } from "@landform/addrs";
import { directoryFromRoot, type ResourceConfig, undeclaredLocal, undeclaredVariable } from "@landform/config";
import { boolValue, emptyObjectValue, emptyTupleValue, stringValue, type Value, withMark } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { didYouMean, type ResolvedReference, type ScopeReference, type TraversalStep } from "@landform/hcl";
import { errorAt } from "../diagnostics.js";
import type { OperationContext } from "../operation.js";
import type { LiveModule } from "./live-module.js";
import type { LiveResource } from "./live-resource.js";
import { noInstanceData } from "./repetition.js";
import { resolveInstanceName } from "./resolve-instance-name.js";
import { resolveModule } from "./resolve-module.js";
import { attributeName, malformed, referenceRange, unresolved } from "./resolved.js";
import { resourceConfig } from "./resource-config.js";
import { actionUnavailable, callerUnavailable, undeclaredResource } from "./undeclared.js";

/** What names stand for besides what the module declares. */
export interface NameContext {
  readonly dialect: Dialect;
  readonly workspace: string;
  readonly directories: OperationContext["directories"];
  readonly isApply: boolean;
  /** Nothing is known yet, and nobody expects it to be. */
  readonly isValidation?: boolean;
}

/**
 * Resolve a name as an expression of `module` sees it, reading as little as the reference needs: `a[3].id` takes one
 * instance of `a`, `module.m.out` one output. Reports names that are not declared.
 */
export function resolveName(
  context: NameContext,
  module: LiveModule,
  reference: ScopeReference,
  diags: DiagnosticSink,
): ResolvedReference | undefined {
  switch (reference.root) {
    case "var":
      return resolveNamedValue(module, "variable", reference, diags);
    case "local":
      return resolveNamedValue(module, "local", reference, diags);
    case "module":
      return resolveModule(module, reference, context.dialect, diags);
    case "path":
      return resolvePath(context, module, reference, diags);
    case "terraform":
      return resolveProduct(context, reference, diags);
    case "tofu":
      if (hasFeature(context.dialect, "tofuObject")) return resolveProduct(context, reference, diags);
      return resolveResource(context, module, "managed", reference, diags);
    case "action":
      if (!hasFeature(context.dialect, "actions")) return resolveResource(context, module, "managed", reference, diags);
      diags.add(actionUnavailable(referenceRange(reference, 2)));
      return unresolved(reference);
    case "caller":
      if (!hasFeature(context.dialect, "actionCaller"))
        return resolveResource(context, module, "managed", reference, diags);
      diags.add(callerUnavailable(reference.rootRange));
      return unresolved(reference);
    case "count":
    case "each":
    case "self":
      return resolveInstanceName(noInstanceData, undefined, reference, diags);
    case "data":
    case "ephemeral":
      return resolveResource(context, module, reference.root, reference, diags);
    case "list":
      return resolveResource(
        context,
        module,
        hasFeature(context.dialect, "queries") ? "list" : "managed",
        reference,
        diags,
      );
    default:
      return resolveResource(context, module, "managed", reference, diags);
  }
}

function resolveNamedValue(
  module: LiveModule,
  kind: "variable" | "local",
  reference: ScopeReference,
  diags: DiagnosticSink,
): ResolvedReference {
  const name = attributeName(reference, 0);
  if (name === undefined) return malformed(reference, diags);
  const value = module.value(kind, name);
  if (value !== undefined) return { value, stepsTaken: 1 };
  const config = module.node.module;
  const range = referenceRange(reference, 1);
  if (kind === "variable") {
    if (!config.variables.has(name)) diags.add(undeclaredVariable(config, name, range));
  } else if (!config.locals.has(name)) diags.add(undeclaredLocal(config, name, range));
  return unresolved(reference);
}

function resolveResource(
  context: NameContext,
  module: LiveModule,
  mode: Resource["mode"],
  reference: ScopeReference,
  diags: DiagnosticSink,
): ResolvedReference {
  const hasPrefix = mode !== "managed" || reference.root === "resource";
  const nameIndex = hasPrefix ? 1 : 0;
  const type = hasPrefix ? attributeName(reference, 0) : reference.root;
  const name = attributeName(reference, nameIndex);
  if (type === undefined || name === undefined) return malformed(reference, diags, context.dialect);
  const address: Resource = { mode, type, name };
  const resource = module.resource(formatResourceOnce(address));
  if (resource !== undefined) return resourceValue(resource, reference.steps, nameIndex + 1);
  const config = resourceConfig(module.node.module, address);
  if (config !== undefined) {
    const value = valueWhileExpanding(config, context);
    return value === undefined ? unresolved(reference) : { value, stepsTaken: nameIndex + 1 };
  }
  diags.add(undeclaredResource(module.node, address, referenceRange(reference, nameIndex + 1), context.dialect));
  return unresolved(reference);
}

/** What a resource is to its own `count` or `for_each`: in OpenTofu something that has no instances so far. */
function valueWhileExpanding(
  { count, forEach }: ResourceConfig,
  { dialect, isValidation }: NameContext,
): Value | undefined {
  if (!hasFeature(dialect, "emptyWhileExpanding") || isValidation === true) return undefined;
  if (count !== undefined) return emptyTupleValue;
  return forEach === undefined ? undefined : emptyObjectValue;
}

/** One instance where a key follows the name; the value of all otherwise. */
function resourceValue(resource: LiveResource, steps: readonly TraversalStep[], nameEnd: number): ResolvedReference {
  const step = steps[nameEnd];
  if (step?.kind === "index" && (resource.repetition.kind === "count" || resource.repetition.kind === "forEach")) {
    const key = instanceKeyOf(step.key);
    const value = isInstanceKeyError(key) ? undefined : resource.instance(key);
    if (value !== undefined) return { value, stepsTaken: nameEnd + 1 };
  }
  return { value: resource.whole(), stepsTaken: nameEnd };
}

function resolvePath(
  context: NameContext,
  module: LiveModule,
  reference: ScopeReference,
  diags: DiagnosticSink,
): ResolvedReference {
  const name = attributeName(reference, 0);
  if (name === undefined) return malformed(reference, diags);
  const { cwd, root, modulePath } = context.directories;
  const directory = directoryFromRoot(root, module.node.module.directory);
  const paths = new Map([
    ["cwd", cwd],
    ["module", modulePath?.(directory) ?? directory],
    ["root", directoryFromRoot(root, rootOf(module).node.module.directory)],
  ]);
  const path = paths.get(name);
  if (path !== undefined) return { value: stringValue(path), stepsTaken: 1 };
  const detail = `path.${name} does not exist. Use path.module, path.root or path.cwd.${didYouMean(name, paths.keys())}`;
  diags.add(errorAt(referenceRange(reference, 1), 'Invalid "path" attribute', detail));
  return unresolved(reference);
}

function resolveProduct(context: NameContext, reference: ScopeReference, diags: DiagnosticSink): ResolvedReference {
  const name = attributeName(reference, 0);
  if (name === undefined) return malformed(reference, diags);
  switch (name) {
    case "workspace":
      return { value: stringValue(context.workspace), stepsTaken: 1 };
    case "applying":
      return { value: withMark(boolValue(context.isApply), "ephemeral"), stepsTaken: 1 };
  }
  const { root } = reference;
  const detail =
    name === "env"
      ? `${root}.env no longer exists. Use ${root}.workspace.`
      : `${root}.${name} does not exist. Use ${supportedAttributes(root, context.dialect)}.`;
  diags.add(errorAt(referenceRange(reference, 1), `Invalid "${root}" attribute`, detail));
  return unresolved(reference);
}

function supportedAttributes(root: string, { name }: Dialect): string {
  return name === "tofu" ? `${root}.workspace` : `${root}.workspace or ${root}.applying`;
}

/** Its directory is not the project's in a test run with a `module` block, or with `import -config`. */
/** Each component of a Terraform Stack is a root to its own code. */
function rootOf(module: LiveModule): LiveModule {
  const { parent } = module;
  return parent === undefined || parent.node.module.stackComponents !== undefined ? module : rootOf(parent);
}
