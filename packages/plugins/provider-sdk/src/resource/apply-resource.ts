import { isWhollyKnown, nullValue, type Value } from "@landform/cty";
import type { ApplyResourceRequest, ApplyResourceResponse } from "@landform/provider-protocol";
import type { Call } from "../call.js";
import { encodeResult, warnOfLost } from "../hook-result.js";
import type { CreateContext } from "../hooks.js";
import { PrivateStore } from "../private-data.js";
import { Report } from "../report.js";
import { hasMembers } from "../schema/collection-types.js";
import { attributeOf, type Likeness, type Model } from "../schema/model.js";
import type { SchemaDefinition, StateOf } from "../schema/view.js";
import { warnOfFilledBlocks } from "./filled-blocks.js";
import { keepOmitted } from "./keep-omitted.js";
import type { ResourceDefinition } from "./resource-definition.js";
import { salvageResult } from "./salvage-result.js";

export async function applyResource<S extends SchemaDefinition, Client>(
  model: Model<S>,
  definition: ResourceDefinition<S, Client>,
  request: ApplyResourceRequest,
  call: Call<Client>,
): Promise<ApplyResourceResponse> {
  const report = new Report();
  const store = new PrivateStore(request.plannedPrivate);
  const act = request.plannedState.kind === "null" ? applyDelete : applyChange;
  const newState = await act(model, definition, request, call, report, store);
  return { newState, private: store.bytes, diagnostics: report.diagnostics };
}

async function applyDelete<S extends SchemaDefinition, Client>(
  model: Model<S>,
  definition: ResourceDefinition<S, Client>,
  { priorState }: ApplyResourceRequest,
  call: Call<Client>,
  report: Report,
  store: PrivateStore,
): Promise<Value> {
  const hook = definition.delete;
  if (hook !== undefined && priorState.kind !== "null") {
    const { error, warning } = report;
    await report.run(`Could not delete ${definition.type}`, async () => {
      const context = { prior: model.state(priorState), private: store, error, warning, ...call };
      checkDeleted(await hook.call(definition, context));
    });
  }
  return report.hasErrors ? priorState : nullValue(model.type);
}

/** `delete` may return the API's response, but not a failure, or work that has not begun. */
function checkDeleted(result: unknown): void {
  if (result instanceof Error) throw result;
  if (typeof result !== "object" || result === null) return;
  // Node's streams have `pipe` too.
  const isLazy = "pipe" in result && typeof result.pipe === "function" && !("on" in result);
  if (isLazy || Object.prototype.toString.call(result).endsWith("Generator]"))
    throw new Error(
      "Its delete returned an effect, an observable or a generator, which nothing runs. Run it, and await the result.",
    );
}

async function applyChange<S extends SchemaDefinition, Client>(
  model: Model<S>,
  definition: ResourceDefinition<S, Client>,
  request: ApplyResourceRequest,
  call: Call<Client>,
  report: Report,
  store: PrivateStore,
): Promise<Value> {
  const { type, create, update } = definition;
  const { priorState, plannedState } = request;
  const isNew = priorState.kind === "null";
  if (!isNew && typeof update !== "function") return plannedState; // plans saw to it that this is enough
  let kept: StateOf<S> | undefined;
  let like: Likeness | undefined;
  const result = await report.run(`Could not ${isNew ? "create" : "update"} ${type}`, () => {
    const planned = model.planned(plannedState);
    like = {
      value: plannedState,
      view: planned,
      isFixed: (name) => isWhollyKnown(attributeOf(plannedState, name) ?? plannedState),
    };
    const context: CreateContext<S, Client> = {
      planned,
      config: model.config(request.config),
      keep(state) {
        kept = state;
      },
      private: store,
      error: report.error,
      warning: report.warning,
      ...call,
    };
    return isNew || typeof update !== "function"
      ? create.call(definition, context)
      : update.call(definition, { ...context, prior: model.state(priorState) });
  });
  const state = hasMembers(result) ? result : kept;
  if (result !== undefined && result !== null && state !== result) encodeResult(model, result, report);
  if (state !== undefined) return stateAfter(model, request, { state, kept, like }, report);
  const hasFailed = report.hasErrors && (result === undefined || result === null);
  if (hasFailed) return priorState;
  // Without its computed attributes, such as an ID, `read` and `delete` could address the wrong object.
  const isStored = isNew && isWhollyKnown(plannedState);
  report.error(`Missing Resource State After ${isNew ? "Create" : "Update"}`, noState(isNew, isStored));
  return isStored ? plannedState : priorState;
}

interface HookOutcome {
  readonly state: unknown;
  /** The last argument of `keep`. */
  readonly kept: unknown;
  readonly like: Likeness | undefined;
}

/** The state to store for an object that now exists, even if the hook has described it badly. */
function stateAfter<S extends SchemaDefinition>(
  model: Model<S>,
  { config, priorState }: ApplyResourceRequest,
  { state, kept, like }: HookOutcome,
  report: Report,
): Value {
  const prior = priorState.kind === "null" ? undefined : model.state(priorState);
  const omissions = { showsDrift: false, lost: new Set<string>() };
  let completed = state;
  for (const earlier of [like?.view, kept, prior])
    completed = keepOmitted(model.definition, completed, earlier, omissions);
  warnOfLost(omissions.lost, report);
  const newState = encodeResult(model, state, report, like, completed);
  if (newState === undefined) return salvageResult(model, completed, kept ?? prior ?? like?.view) ?? priorState;
  if (!report.hasErrors) warnOfFilledBlocks(model.block, config, newState, report);
  return newState;
}

function noState(isNew: boolean, isStored: boolean): string {
  const bug = `The provider's ${isNew ? "create" : "update"} returned neither an object nor an error. Report this to its authors.`;
  return isNew && !isStored
    ? `${bug} The object may exist without being in the state, so look for it and import it before you apply again.`
    : bug;
}
