import { formatAbsResourceInstance } from "@landform/addrs";
import { conforms } from "@landform/cty";
import { type DiagnosticSink, hasErrors, quoted } from "@landform/diagnostics";
import { commandOf, hasFeature } from "@landform/dialect";
import type { ImportedObject } from "@landform/provider-protocol";
import type { DecodedObject } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import type { ResolvedImport } from "../refactoring/resolved-import.js";
import { gatedCall } from "./call-gate.js";
import { writeOnlyIsNull } from "./check-write-only.js";
import { offerDeferral } from "./deferral/deferral-sink.js";
import { formatIdentity } from "./format-identity.js";
import { knownIdentity } from "./identity.js";
import { withSchemaMarks } from "./marks.js";
import { aboutInstance, reportFromProvider, withSent } from "./provider-diagnostics.js";
import { refreshObject } from "./refresh.js";
import { providerBug, providerName, type ResourceInstance } from "./resource-block.js";
import { concealImported, importSecret, shownImport } from "./shown-import.js";

export interface ImportedInstance {
  readonly instance: ResourceInstance;
  readonly object: DecodedObject;
}

/**
 * Find existing objects, then read them. The first is for `instance`; there are others only if the request allows them.
 * Empty after an error or a deferral.
 */
export async function importObjects(
  instance: ResourceInstance,
  request: ResolvedImport,
  diags: DiagnosticSink,
): Promise<readonly ImportedInstance[]> {
  const { checkAdditional } = request;
  const found: ImportedInstance[] = [];
  for (const [index, imported] of (await askProvider(instance, request, diags)).entries()) {
    const object = checkedObject(instance, request, imported, diags);
    if (object === undefined) return [];
    found.push({ instance: index === 0 ? instance : numbered(instance, index), object });
  }
  if (found.length === 0) return [];
  const { block, address } = instance;
  block.emit({ kind: "importFound", address, ...shownImport(request), count: found.length });
  const conflicts = found.slice(1).flatMap((other) => checkAdditional?.(other.instance.address) ?? []);
  for (const conflict of conflicts) diags.add(conflict);
  return conflicts.length > 0 ? [] : readAll(found, request, diags);
}

async function askProvider(
  instance: ResourceInstance,
  request: ResolvedImport,
  diags: DiagnosticSink,
): Promise<readonly ImportedObject[]> {
  const { id, identity } = request;
  const { block, address } = instance;
  block.emit({ kind: "importPrepare", address, ...shownImport(request) });
  if (identity !== undefined && block.identity === undefined) {
    diags.add(errorAt(undefined, `unknown identity type ${quoted(block.typeName)}`, ""));
    return [];
  }
  const sent = {
    typeName: block.typeName,
    ...(id === undefined ? {} : { id }),
    ...(identity === undefined ? {} : { identity }),
    ...offerDeferral(block.deferrals),
  };
  const response = await gatedCall(block, {
    kind: "import",
    send: () => block.provider.provider.importResourceState(sent),
  });
  if (response === undefined) return [];
  reportFromProvider(response.diagnostics, withSent(aboutInstance(instance), instance, importSecret(request)), diags);
  if (hasErrors(response.diagnostics) || block.deferrals?.record(response)) return [];
  const problem = problemWith(request, response.imported);
  if (problem === undefined) return response.imported;
  diags.add(problem);
  return [];
}

function checkedObject(
  instance: ResourceInstance,
  request: ResolvedImport,
  imported: ImportedObject,
  diags: DiagnosticSink,
): DecodedObject | undefined {
  const { block } = instance;
  const intro = `While attempting to import with ${describeRequest(request)}, the provider ${providerName(block)}`;
  if (!conforms(imported.state.type, block.type)) {
    const detail = `${intro} returned a ${imported.typeName} object that does not fit the schema of ${block.typeName}.\n\n${providerBug}`;
    diags.add(errorAt(undefined, "Provider produced invalid object", detail));
    return undefined;
  }
  // OpenTofu checks only the refresh that follows.
  if (
    hasFeature(block.dialect, "importResponsesChecked") &&
    !writeOnlyIsNull(instance, imported.state, writeOnlySummary, { intro }, diags)
  )
    return undefined;
  const foundIdentity = knownIdentity(instance, imported.identity, diags);
  if (
    request.identity !== undefined &&
    foundIdentity === undefined &&
    hasFeature(block.dialect, "importResponsesChecked")
  ) {
    diags.add(errorAt(undefined, `import of ${instance.name} didn't return an identity`, ""));
    return undefined;
  }
  return {
    status: "ready",
    value: concealImported(withSchemaMarks(imported.state, block), instance, request),
    private: imported.private,
    dependencies: [],
    createBeforeDestroy: false,
    ...(foundIdentity && { identity: foundIdentity }),
  };
}

async function readAll(
  found: readonly ImportedInstance[],
  request: ResolvedImport,
  diags: DiagnosticSink,
): Promise<readonly ImportedInstance[]> {
  const current: ImportedInstance[] = [];
  for (const { instance, object } of found) {
    const read = await refreshObject(instance, object, diags);
    if (read?.object !== undefined)
      current.push({
        instance,
        object: { ...read.object, value: concealImported(read.object.value, instance, request) },
      });
    else if (read !== undefined) diags.add(missingObject(instance));
  }
  return current.length === found.length ? current : [];
}

/** The instance with the same key in the resource `NAME-index`. */
function numbered({ block, address: first }: ResourceInstance, index: number): ResourceInstance {
  const address = { ...first, resource: { ...first.resource, name: `${first.resource.name}-${index}` } };
  return { block, address, name: formatAbsResourceInstance(address) };
}

function describeRequest(request: ResolvedImport): string {
  const { id, identity } = shownImport(request);
  return identity === undefined ? `ID ${id}` : `Identity ${formatIdentity(identity)}`;
}

const writeOnlySummary = "Import returned a non-null value for a write-only attribute";

function problemWith(request: ResolvedImport, imported: readonly ImportedObject[]) {
  const means = describeRequest(request);
  if (imported.length === 0) {
    const detail = `The provider found nothing for ${means}. Check it against the import section of the resource's documentation.`;
    return errorAt(undefined, "Import returned no resources", detail);
  }
  if (imported.length > 1 && request.checkAdditional === undefined) {
    const detail = `The provider found several objects for ${means}, but an import block takes exactly one. Import it with the "import" command instead.`;
    return errorAt(undefined, "Multiple import states not supported", detail);
  }
  if (imported.every(({ state }) => state.kind !== "null")) return undefined;
  const detail = `The provider answered ${means} with an empty object. Check that the object exists; if it does, report this to the provider's developers.`;
  return errorAt(undefined, "Import returned null resource", detail);
}

function missingObject({ name, block }: ResourceInstance) {
  const detail = `The provider found no object to import as ${name}. Check the ID or identity, and that the provider is configured for the right account and region. To create a new object instead, run "${commandOf(block.dialect)} apply" without the import.`;
  return errorAt(undefined, "Cannot import non-existent remote object", detail);
}
