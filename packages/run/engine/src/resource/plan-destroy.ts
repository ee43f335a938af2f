import { nullValue, withoutMarksDeep } from "@landform/cty";
import { type DiagnosticSink, hasErrors, noBytes } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { ActionReason } from "@landform/plan";
import type { DecodedObject } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import { gatedCall } from "./call-gate.js";
import { offerDeferral } from "./deferral/deferral-sink.js";
import type { PlannedChange } from "./plan-change.js";
import { aboutInstance, reportFromProvider, withSent } from "./provider-diagnostics.js";
import { providerMetaOf } from "./provider-meta.js";
import { providerAddress, providerBug, type ResourceInstance } from "./resource-block.js";

/**
 * Plan to destroy an object, or to forget it if its block or the state has `destroy = false`. `destroy` is the setting of
 * a `removed` block, which overrides both. `undefined` after an error.
 */
export function planRemoval(
  instance: ResourceInstance,
  object: DecodedObject,
  destroy: boolean | undefined,
  diags: DiagnosticSink,
): PlannedChange | Promise<PlannedChange | undefined> {
  const reason = forgetReason(instance, object);
  if (destroy ?? reason === undefined) return planDestroy(instance, object, diags);
  const hasReason = reason !== undefined && hasFeature(instance.block.dialect, "destroyFlagInState");
  return { ...planForget(instance, object), ...(hasReason && { reason }) };
}

function forgetReason({ config }: ResourceInstance, { skipDestroy }: DecodedObject): ActionReason | undefined {
  if (config?.lifecycle.destroy === false) return "forgot_because_lifecycle_destroy_in_config";
  return skipDestroy === true ? "forgot_because_lifecycle_destroy_in_state" : undefined;
}

/** Plan that an object goes away. Only providers that want to know of it are asked. `undefined` after an error. */
export async function planDestroy(
  instance: ResourceInstance,
  object: DecodedObject,
  diags: DiagnosticSink,
): Promise<PlannedChange | undefined> {
  const { block, name } = instance;
  const after = nullValue(block.type);
  const change = {
    action: "delete",
    before: object.value,
    after,
    ...(object.identity === undefined ? {} : { beforeIdentity: object.identity }),
  } as const;
  if (block.provider.schemas.capabilities.planDestroy !== true) {
    return { change, requiredReplace: [], private: object.private };
  }
  const request = {
    typeName: block.typeName,
    priorState: withoutMarksDeep(object.value).value,
    proposedNewState: after,
    config: after,
    priorPrivate: object.private,
    capabilities: block.capabilities,
    ...(object.identity === undefined ? {} : { priorIdentity: object.identity }),
    ...providerMetaOf(instance, diags),
    ...offerDeferral(block.deferrals),
  };
  const response = await gatedCall(block, {
    kind: "plan",
    send: () => block.provider.provider.planResourceChange(request),
  });
  if (response === undefined) return undefined;
  reportFromProvider(response.diagnostics, withSent(aboutInstance(instance), instance, undefined, object.value), diags);
  if (hasErrors(response.diagnostics)) return undefined;
  if (block.deferrals?.record(response)) return { change, requiredReplace: [], private: object.private };
  if (response.plannedState.kind !== "null") {
    const detail = `Provider ${providerAddress(block)} was asked to plan the destruction of ${name}, but planned an object that remains.\n\n${providerBug}`;
    diags.add(errorAt(undefined, "Provider produced invalid plan", detail));
    return undefined;
  }
  return { change, requiredReplace: [], private: response.plannedPrivate };
}

/** Plan that an object is no longer managed but stays as it is. */
function planForget(instance: ResourceInstance, object: DecodedObject): PlannedChange {
  const { block } = instance;
  return {
    change: {
      action: "forget",
      before: object.value,
      after: nullValue(block.type),
      ...(object.identity === undefined || !hasFeature(block.dialect, "priorIdentityInRemovals")
        ? {}
        : { beforeIdentity: object.identity }),
    },
    requiredReplace: [],
    private: noBytes,
  };
}
