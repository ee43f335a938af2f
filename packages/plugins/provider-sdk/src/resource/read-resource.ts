import { nullValue } from "@landform/cty";
import type { ReadResourceRequest, ReadResourceResponse } from "@landform/provider-protocol";
import type { Call } from "../call.js";
import { warnOfChanges } from "../changed-arguments.js";
import { encodeResult, warnOfLost } from "../hook-result.js";
import { PrivateStore } from "../private-data.js";
import { Report } from "../report.js";
import type { Model } from "../schema/model.js";
import type { SchemaDefinition } from "../schema/view.js";
import { keepOmitted } from "./keep-omitted.js";
import type { ResourceDefinition } from "./resource-definition.js";

export async function readResource<S extends SchemaDefinition, Client>(
  model: Model<S>,
  definition: ResourceDefinition<S, Client>,
  request: ReadResourceRequest,
  call: Call<Client>,
): Promise<ReadResourceResponse> {
  const { type, read } = definition;
  const { currentState } = request;
  if (read === undefined || currentState.kind === "null")
    return { newState: currentState, private: request.private, diagnostics: [] };
  const report = new Report(request);
  const store = new PrivateStore(request.private);
  const { error, warning } = report;
  const newState = await report.run(`Could not read ${type}`, async () => {
    const prior = model.state(currentState);
    const result = await read.call(definition, { prior, private: store, error, warning, ...call });
    const given = { value: currentState, view: prior };
    if (result !== undefined) {
      const lost = new Set<string>();
      const completed = keepOmitted(model.definition, result, prior, { showsDrift: true, lost });
      warnOfLost(lost, report);
      return encodeResult(model, result, report, given, completed);
    }
    if (report.hasErrors) return undefined;
    warnOfChanges(
      model,
      "`prior`",
      given,
      "`read` returned nothing, which says that the object is gone. If it exists, return it.",
      report,
    );
    return nullValue(model.type);
  });
  const isUsable = newState !== undefined && !report.hasErrors;
  return { newState: isUsable ? newState : currentState, private: store.bytes, ...report.outcome };
}
