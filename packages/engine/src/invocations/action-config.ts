import { type Dialect, formatAbsActionInstance, type InstanceKey } from "@landform/addrs";
import { containsMark, hasMark, nullValue, transformValue, type Value, withMark } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Body, mergeBodies } from "@landform/hcl";
import { type BlockSchema, impliedType } from "@landform/schema";
import { evaluateRepetition } from "../evaluate/evaluate-repetition.js";
import { evaluateBody } from "../evaluate/evaluate-value.js";
import type { ModuleScope } from "../evaluate/module-scope.js";
import { instanceData, instanceKeys, repeatedBy } from "../evaluate/repetition.js";
import type { RepetitionContext } from "../evaluate/repetition-context.js";
import { settled } from "../evaluate/settled.js";
import { type ActionBlockVertex, formatActionBlock } from "../graph/vertex.js";
import { checkEphemeral } from "../resource/check-ephemeral.js";
import { reportFromProvider } from "../resource/provider-diagnostics.js";
import { repetitionContext } from "../walk/expand-resource.js";
import type { Effect, Findings } from "../walk/findings.js";
import type { Run } from "../walk/run.js";
import { requestFor } from "./action-provider.js";

/** Find the instances of an `action` block and evaluate their configurations, whether or not they get invoked. */
export function expandAction(
  vertex: ActionBlockVertex,
  run: Run,
  options: Pick<RepetitionContext, "allowUnknown"> = {},
): Findings {
  const diags = new DiagnosticList();
  const action = vertex.config;
  const effects = run.modules.instancesOf(vertex.module).flatMap((module): readonly Effect[] => {
    const nameOf = (key: InstanceKey) => formatAbsActionInstance({ module: module.address, action, key });
    const context = { ...repetitionContext(run, module, nameOf(undefined)), ...options };
    const repetition = evaluateRepetition(action, context, diags);
    if (repetition === undefined || repetition.kind === "unknown") return [];
    const instances = new Map<InstanceKey, Value>();
    for (const key of instanceKeys(repetition)) {
      const scope = run.scopes.in(module, instanceData(repetition, key));
      const config =
        action.body === undefined
          ? nullValue(impliedType(vertex.schema))
          : evaluateConfig(
              vertex.schema,
              { body: action.body, address: nameOf(key), dialect: run.context.dialect },
              scope,
              diags,
            );
      if (config !== undefined) instances.set(key, config);
    }
    return [{ kind: "actionExpanded", module, action, instances }];
  });
  return { diagnostics: diags.items, effects };
}

/** Check an `action` block against its schema and let the provider check it. One instance stands for all. */
export async function validateAction(vertex: ActionBlockVertex, run: Run): Promise<Findings> {
  const diags = new DiagnosticList();
  const { config: action, schema } = vertex;
  const { dialect } = run.context;
  const by = repeatedBy(action);
  const data = instanceData({ kind: "unknown", ...(by && { by }) }, undefined);
  const source = { body: action.body ?? mergeBodies([]), address: formatActionBlock(vertex), dialect };
  const provider = run.providers.configured(vertex.provider)?.provider;
  for (const module of run.modules.instancesOf(vertex.module)) {
    const evaluate = (found: DiagnosticSink) => {
      evaluateRepetition(action, { scope: run.scopes.in(module), dialect, allowUnknown: true }, found);
      return evaluateConfig(schema, source, run.scopes.in(module, data), found);
    };
    const config = await settled(run.providerFunctions, evaluate, diags);
    if (config === undefined || provider === undefined) continue;
    const response = await run.limiter.run(() => provider.validateActionConfig(requestFor(vertex, config)));
    reportFromProvider(response.diagnostics, source, diags);
  }
  return { diagnostics: diags.items, effects: [] };
}

/** A configuration as plans keep it: with null in place of ephemeral values. */
export function withoutEphemeral(config: Value): Value {
  if (!containsMark(config, "ephemeral")) return config;
  return transformValue(config, (_, part) => {
    if (!hasMark(part, "ephemeral")) return part;
    return hasMark(part, "sensitive") ? withMark(nullValue(part.type), "sensitive") : nullValue(part.type);
  });
}

interface ConfigSource {
  readonly body: Body;
  readonly address: string;
  readonly dialect: Dialect;
}

function evaluateConfig(
  schema: BlockSchema,
  source: ConfigSource,
  scope: ModuleScope,
  diags: DiagnosticSink,
): Value | undefined {
  const value = evaluateBody(source.body, schema, scope, diags, source.address);
  if (value !== undefined) checkEphemeral(value, schema, source, diags);
  return value;
}
