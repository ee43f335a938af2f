import { type Diagnostic, DiagnosticList, type DiagnosticSink, hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { emptyState } from "@landform/state";
import { ConstantLocals } from "../evaluate/constant-locals.js";
import { buildGraph } from "../graph/build-graph.js";
import { configGraph } from "../graph/config-graph.js";
import type { OperationContext } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import type { ProviderInstances } from "../providers/provider-instances.js";
import type { Schemas } from "../providers/schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { missingModules } from "../refactoring/import-targets.js";
import { checkRuleAttributes } from "../rules/check-rule-attributes.js";
import { evaluateRules } from "../rules/evaluate-rules.js";
import { indexState } from "../state-index.js";
import { createRun } from "../walk/create-run.js";
import { validateUndeclaredImports } from "../walk/imports/validate-imports.js";
import { unmatchedRules } from "../walk/plan/unmatched-rules.js";
import { validateVertex } from "../walk/validate/validate-vertex.js";
import { recordValue, walk } from "../walk/walk.js";
import { withTracedErrors } from "./with-traced-errors.js";

/** Report the problems of a configuration that do not depend on variable values or on the state. */
export function validate(context: OperationContext): Promise<{ readonly diagnostics: readonly Diagnostic[] }> {
  return withProviders(context, async (providers) => {
    const diags = new DiagnosticList();
    const schemas = await loadSchemas(context, emptyState, providers, diags);
    if (!diags.hasErrors) await validateConfig(context, providers, schemas, diags);
    if (!diags.hasErrors) {
      const { config } = context;
      const rules = evaluateRules(context, undefined, diags);
      diags.addAll(checkRuleAttributes(rules, config, schemas));
      diags.addAll(unmatchedRules(rules, { config, states: [] }, true));
    }
    return withTracedErrors({ diagnostics: diags.items }, context);
  });
}

/** Validate as the first step of another operation, sharing its running providers and `constants`. */
export async function validateConfig(
  context: OperationContext,
  providers: ProviderInstances,
  schemas: Schemas,
  diags: DiagnosticSink,
  constants: ConstantLocals = new ConstantLocals(),
): Promise<void> {
  const validations = context.test?.validations;
  const earlier = validations?.get(context.config);
  let diagnostics = earlier && (await earlier);
  // An error may be that of a provider's process, and is not repeated to another run.
  if (diagnostics === undefined || hasErrors(diagnostics)) {
    const found = new DiagnosticList();
    const validation = walkValidation(context, providers, schemas, found, constants).then(() => found.items);
    validations?.set(context.config, validation);
    diagnostics = await validation;
  }
  for (const diagnostic of diagnostics) diags.add(diagnostic);
}

async function walkValidation(
  context: OperationContext,
  providers: ProviderInstances,
  schemas: Schemas,
  diags: DiagnosticSink,
  constants: ConstantLocals,
): Promise<void> {
  const { config, dialect } = context;
  const input = { config, state: indexState(emptyState), schemas, dialect, isValidation: true };
  const missing = hasFeature(dialect, "importsValidatedEarly") ? missingModules(config) : [];
  for (const diagnostic of missing) diags.add(diagnostic);
  const graph = missing.length > 0 ? undefined : buildGraph(configGraph, input, diags, context.log);
  if (graph === undefined) return;
  const moment = { isApply: false, isValidation: true };
  const run = createRun({ context, schemas, providers, variables: new Map(), constants, ...moment });
  await walk(
    graph,
    {
      name: "walkValidate",
      run,
      execute: (vertex) => validateVertex(vertex, run),
      record: (effect) => recordValue(effect, run),
    },
    diags,
  );
  if (hasFeature(dialect, "importsValidatedEarly")) validateUndeclaredImports(run, diags);
  providers.forgetConfigured();
}
