import { type AddressPattern, formatAbsProviderConfig, parsePattern } from "@landform/addrs";
import {
  abridge,
  type Diagnostic,
  DiagnosticList,
  invariant,
  type WithDiagnostics,
  withoutRepeats,
} from "@landform/diagnostics";
import type { ConfiguredProvider } from "@landform/engine";
import { operationCanceled, selectionProblems } from "@landform/project";
import { textAt } from "../plain/data.js";
import type { AdoptedObject, Adoption, AdoptRequest, SkippedObject } from "./adoption.js";
import { Relations } from "./code/relations.js";
import { writeCode } from "./code/write-code.js";
import { adoptPlannedCreations } from "./creations/adopt-creations.js";
import { Exclusions } from "./objects/exclusions.js";
import { type FindInput, findObjects } from "./objects/find-objects.js";
import { byTypeAndName, type FoundObject } from "./objects/found-object.js";
import type { ManagedObjects } from "./objects/managed-objects.js";
import { unknownOwnerErrors } from "./objects/owners.js";
import { managedObjects } from "./objects/read-states.js";
import { objectSearchesFor, type Search } from "./objects/searches.js";
import { crashReason } from "./restarting-providers.js";
import { Secrets } from "./secrets.js";
import { type AdoptingRoot, AdoptSession, importsUndeclaredResource } from "./session.js";

/**
 * Find the objects of some types that no state manages, and write their code if that is asked for. No object and no state is
 * changed. After errors the value is undefined, and nothing has been written.
 */
export async function adoptTypes(
  root: AdoptingRoot,
  request: AdoptRequest,
): Promise<WithDiagnostics<Adoption | undefined>> {
  const session = new AdoptSession(root);
  const diags = new DiagnosticList();
  try {
    const value = await adoptInSession(session, request, diags);
    // After an interrupt, report only that. The provider calls that it cut off have failed for no other reason.
    if (session.isAborted && value?.written === undefined)
      return { value: undefined, diagnostics: [operationCanceled] };
    return { value, diagnostics: withoutRepeats(diags.items) };
  } finally {
    await session.close();
  }
}

async function adoptInSession(
  session: AdoptSession,
  request: AdoptRequest,
  diags: DiagnosticList,
): Promise<Adoption | undefined> {
  diags.addAll(await selectionProblems(session.project));
  if (diags.hasErrors) return undefined;
  const { project } = session;
  const namesObjects =
    request.types.length > 0 || project.root.module.imports.some((each) => importsUndeclaredResource(project, each));
  if (!namesObjects) {
    const isNarrowed = [request.names, request.tags, request.providers, request.exclude, request.takeFrom].some(
      (each = []) => each.length > 0,
    );
    if (!isNarrowed) return adoptPlannedCreations(session, request.write === true, diags);
    diags.add(missingTypes);
    return undefined;
  }
  diags.addAll(unknownOwnerErrors(request.takeFrom));
  const exclusions = new Exclusions(request.exclude);
  const notSecret = (request.notSecret ?? []).flatMap((text) => parsePattern(text, diags) ?? []);
  const searches = await objectSearchesFor(session, request, exclusions, diags);
  if (diags.hasErrors) return undefined;
  const { value: managed, diagnostics } = await managedObjects(session);
  diags.addAll(diagnostics);
  if (diags.hasErrors) return undefined;
  const keyOf = ({ provider }: Search): string => formatAbsProviderConfig(provider);
  const wanted = new Map(searches.map((search) => [keyOf(search), search.provider]));
  const result = await session.withProviders([...wanted.values()], (providers) => {
    const byKey = new Map([...wanted.keys()].map((key, index) => [key, providers[index]]));
    const providerOf = (search: Search): ConfiguredProvider => {
      const provider = byKey.get(keyOf(search));
      invariant(provider !== undefined, "the provider of each search is configured");
      return provider;
    };
    return adoptFoundObjects({ session, request, searches, exclusions, providerOf, managed }, notSecret, diags);
  });
  diags.addAll(result.diagnostics);
  return result.value;
}

const missingTypes: Diagnostic = {
  severity: "error",
  summary: "No resource types",
  detail:
    'Names, tags, providers, owners and exclusions narrow a search for resource types. Add a type or a pattern, such as "aws_*".',
};

async function adoptFoundObjects(
  input: FindInput,
  notSecret: readonly AddressPattern[],
  diags: DiagnosticList,
): Promise<Adoption | undefined> {
  const { session, request, managed } = input;
  const own = new DiagnosticList();
  const found = await findObjects(input, own);
  const secrets = new Secrets([...found.seen, ...found.objects], managed, session.root, notSecret);
  const writes = request.write === true && !own.hasErrors;
  const code = writes
    ? await writeCode({ session, objects: found.objects, unwanted: found.unwanted, managed, secrets }, own)
    : undefined;
  const shown = (text: string): string => secrets.mask(text);
  diags.addAll(own.items.map((each) => secrets.maskDiagnostic(each)));
  if (own.hasErrors || (session.isAborted && code?.written === undefined)) return undefined;
  const describe = ({ type, name, data }: FoundObject): AdoptedObject => {
    const id = textAt(data, "id");
    return { type, name: shown(name), ...(id !== undefined && { id: shown(id) }) };
  };
  const { listed, skipped } = code ? { listed: [], ...code } : skipObjectsManagedInline(found.objects, managed);
  const adoption = {
    objects: code?.adopted.map(({ object, ...rest }) => ({ ...describe(object), ...rest })) ?? listed.map(describe),
    managed: found.managed,
    skipped: [...found.skipped, ...skipped]
      .map(({ type, name, reason }) => ({ type, name: shown(name), reason: shown(reason) }))
      .sort(byTypeAndName),
    passedOver: found.passedOver,
    ...(found.owned.length > 0 && { owned: found.owned }),
    unlisted: found.unlisted,
    failedTypes: found.failedTypes,
    ...(code?.written && { written: code.written }),
  };
  const crashing = adoption.skipped.filter(({ reason }) => reason === crashReason);
  if (adoption.objects.length > 0 || crashing.length === 0) return adoption;
  diags.add(allCrashedError(crashing));
  return undefined;
}

function allCrashedError(objects: readonly SkippedObject[]): Diagnostic {
  const lines = abridge(
    objects.map(({ type, name }) => `${type} ${name}`),
    10,
  );
  const detail = `The provider crashes on these objects, and there are no others to adopt. Try its latest release.\n\n${lines.join("\n")}`;
  return { severity: "error", summary: "The provider crashed", detail };
}

/**
 * Leave out the objects that a managed block describes inline, so that the list without `-write` matches what `-write`
 * would adopt.
 */
function skipObjectsManagedInline(
  objects: readonly FoundObject[],
  managed: ManagedObjects,
): { readonly listed: readonly FoundObject[]; readonly skipped: readonly SkippedObject[] } {
  const covered = new Relations(objects, managed.all).covered();
  return {
    listed: objects.filter((each) => !covered.has(each)),
    skipped: Array.from(covered, ([{ type, name }, reason]) => ({ type, name, reason })),
  };
}
