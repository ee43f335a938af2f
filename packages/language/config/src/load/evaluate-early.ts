import { DiagnosticList, type DiagnosticSink, type SourceRange, type WithDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { DecodeContext } from "../decode/decode-context.js";
import { ConstCalls } from "../evaluate/const-calls.js";
import { StaticContext } from "../evaluate/static-context.js";
import type { CallEvaluator, StaticModule, StaticSurroundings } from "../evaluate/static-module.js";
import { buildModuleCall } from "../merge/build-module-call.js";
import { buildRequiredProvider } from "../merge/build-required-provider.js";
import type { ModuleDraft } from "../merge/module-draft.js";
import type { ModuleCall } from "../module.js";
import { withProgramFunctions } from "./program-files.js";

/** What is evaluated of a module while it is loaded. */
export interface EarlyValues {
  readonly calls: ReadonlyMap<string, ModuleCall>;
  readonly requiredProviders: ModuleDraft["requiredProviders"];
  /** For the backend and the encryption. */
  readonly evaluator: StaticContext;
  readonly callEvaluator: CallEvaluator;
}

/** A module whose files are read. */
export interface EarlyModule extends StaticModule {
  readonly draft: ModuleDraft;
  readonly callRange: SourceRange | undefined;
}

/** Evaluate `const` variables, the sources and versions of modules and providers, and `for_each` of providers. */
export function evaluateEarly(
  module: EarlyModule,
  { functions, ...common }: StaticSurroundings,
  context: DecodeContext,
): WithDiagnostics<EarlyValues> {
  const surroundings = {
    ...common,
    ...(functions && { functions: withProgramFunctions(functions, module.draft.program) }),
  };
  const diags = new DiagnosticList();
  const evaluator = new StaticContext(module, surroundings);
  const constants = hasFeature(context.dialect, "constModuleSources")
    ? evaluatedConstants(module, surroundings, diags)
    : undefined;
  const callEvaluator = constants ?? evaluator;
  // Problems of sources would only repeat those of the constants.
  const callDiags = diags.hasErrors ? new DiagnosticList() : diags;
  // Literal sources are checked block by block.
  if (!hasFeature(context.dialect, "moduleSourceVariables")) {
    for (const block of module.draft.replacedCalls) buildModuleCall(block, evaluator, context, diags);
  }
  const calls = new Map<string, ModuleCall>();
  for (const [name, block] of module.draft.moduleCalls)
    calls.set(name, buildModuleCall(block, callEvaluator, context, callDiags));
  const requiredProviders = new Map(module.draft.requiredProviders);
  let providerConstants = constants;
  for (const [name, entry] of module.draft.requiredProviders) {
    if (entry.computed === undefined) continue;
    providerConstants ??= evaluatedConstants(module, surroundings, diags);
    requiredProviders.set(name, buildRequiredProvider(entry, providerConstants, context, callDiags));
  }
  for (const { name, alias, forEach } of module.draft.providers.values()) {
    // The providers of a Stack may repeat over the outputs of a component.
    if (forEach !== undefined && module.draft.stack === undefined)
      evaluator.checkForEach(forEach, `provider.${name}.${alias ?? ""}.for_each`, diags);
  }
  if (providerConstants === undefined) evaluator.checkConstants(module.callRange, diags);
  return { value: { calls, requiredProviders, evaluator, callEvaluator }, diagnostics: diags.items };
}

function evaluatedConstants(module: EarlyModule, surroundings: StaticSurroundings, diags: DiagnosticSink): ConstCalls {
  const constants = new ConstCalls(module, surroundings);
  constants.evaluateConstants(diags);
  return constants;
}
