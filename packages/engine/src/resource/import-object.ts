import type { Dialect } from "@landform/addrs";
import { conforms } from "@landform/cty";
import { type DiagnosticSink, hasErrors, quoted } from "@landform/diagnostics";
import { markSensitive } from "@landform/schema";
import type { DecodedObject } from "@landform/state";
import { offerDeferral } from "../deferral/deferral-sink.js";
import { errorAt } from "../diagnostics.js";
import type { ResolvedImport } from "../refactoring/resolve-imports.js";
import { keepsToItself } from "./check-write-only.js";
import { formatIdentity } from "./format-identity.js";
import { knownIdentity } from "./identity.js";
import { aboutInstance, reportFromProvider } from "./provider-diagnostics.js";
import { refreshObject } from "./refresh.js";
import { providerBug, providerName, type ResourceInstance } from "./resource-block.js";

/** Take an object that exists already under management: find it, then read it. `undefined` after an error or a deferral. */
export async function importObject(
  instance: ResourceInstance,
  { id, identity }: ResolvedImport,
  diags: DiagnosticSink,
): Promise<DecodedObject | undefined> {
  const { block, address } = instance;
  block.emit({ kind: "importPrepare", address, id: id ?? "", ...(identity && { identity }) });
  if (identity !== undefined && block.identity === undefined) {
    diags.add(errorAt(undefined, `unknown identity type ${quoted(block.typeName)}`, ""));
    return undefined;
  }
  const response = await block.provider.provider.importResourceState({
    typeName: block.typeName,
    ...(id === undefined ? {} : { id }),
    ...(identity === undefined ? {} : { identity }),
    ...offerDeferral(block.deferrals),
  });
  reportFromProvider(response.diagnostics, aboutInstance(instance), diags);
  if (hasErrors(response.diagnostics) || block.deferrals?.record(response)) return undefined;
  const [imported, ...others] = response.imported;
  const means = identity === undefined ? `ID ${id}` : `Identity ${formatIdentity(identity)}`;
  const problem = problemWith(means, imported?.state.kind === "null", response.imported.length, block.dialect);
  if (imported === undefined || others.length > 0 || problem !== undefined) {
    if (problem !== undefined) diags.add(problem);
    return undefined;
  }
  const intro = `While attempting to import with ${means}, the provider ${providerName(block)}`;
  if (!conforms(imported.state.type, block.type)) {
    const detail = `${intro} returned a ${imported.typeName} object that does not fit the schema of ${block.typeName}.\n\n${providerBug}`;
    diags.add(errorAt(undefined, "Provider produced invalid object", detail));
    return undefined;
  }
  if (!keepsToItself(instance, imported.state, toldWriteOnly, { intro }, diags)) return undefined;
  const foundIdentity = knownIdentity(instance, imported.identity, diags);
  if (identity !== undefined && foundIdentity === undefined && block.dialect.name === "terraform") {
    diags.add(errorAt(undefined, `import of ${instance.name} didn't return an identity`, ""));
    return undefined;
  }
  block.emit({ kind: "importFound", address, id: id ?? "", ...(identity && { identity }) });
  const found: DecodedObject = {
    status: "ready",
    value: markSensitive(imported.state, block.schema.block),
    private: imported.private,
    dependencies: [],
    createBeforeDestroy: false,
    ...(foundIdentity && { identity: foundIdentity }),
  };
  const read = await refreshObject(instance, found, diags);
  if (read !== undefined && read.object === undefined) diags.add(missingObject(instance));
  return read?.object;
}

const toldWriteOnly = "Import returned a non-null value for a write-only attribute";

function problemWith(means: string, isNull: boolean, count: number, { name }: Dialect) {
  if (count === 0) {
    const detail = `While attempting to import with ${means}, the providerreturned no instance states.`;
    return errorAt(undefined, "Import returned no resources", detail);
  }
  if (count > 1) {
    const detail = `While attempting to import with ${means}, the provider returned multiple resource instance states. This is not currently supported.`;
    return errorAt(undefined, "Multiple import states not supported", detail);
  }
  if (!isNull) return undefined;
  const words = name === "terraform" ? `${means}, the provider` : `${means.replace(/^ID /, "")}, the provider `;
  const detail = `While attempting to import with ${words}returned an instance with no state.`;
  return errorAt(undefined, "Import returned null resource", detail);
}

function missingObject({ name, block }: ResourceInstance) {
  const isTerraform = block.dialect.name === "terraform";
  const what = isTerraform ? "id" : "id or identity";
  const command = isTerraform ? "terraform" : "tofu";
  const detail = `While attempting to import an existing object to ${quoted(name)}, the provider detected that no object exists with the given ${what}. Only pre-existing objects can be imported; check that the ${what} is correct and that it is associated with the provider's configured region or endpoint, or use "${command} apply" to create a new remote object for this resource.`;
  return errorAt(undefined, "Cannot import non-existent remote object", detail);
}
