// A state stores only the marks of its release. These functions restore the others, for display.

import { type ConcealedParts, concealedParts, secretArguments } from "@landform/analysis";
import { applyPath, attributeStep, concealingMarks, type PathMarks, secretLabelsOf } from "@landform/cty";
import { concealStored, hiddenPaths, isPlainWord, type Plan, secretArgumentMarks, secretPaths } from "@landform/plan";
import { hasSensitive, sensitiveNames } from "@landform/schema";
import { decodeObject, isObjectError, type ResourceState, type State, type StoredObject } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { markedSinceRecord, marksOf, withRecordedMarks } from "../other-states.js";
import type { ViewedProject } from "../plan/shown-plan.js";
import type { Project } from "../project.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import { concealOutputs } from "./conceal-outputs.js";
import { mapObjects, mapValues, objectsOf, storedValue, stringsIn } from "./stored-objects.js";

export type ShownProject = Pick<Project, "root" | "dialect"> & ViewedProject;

/** `stored`, sensitive wherever it is concealed. It must never be saved. */
export function shownState(stored: State, project: ShownProject, schemas: SchemaCatalog): State {
  const state = concealedState(stored, project, schemas);
  const hide = (object: StoredObject): StoredObject => ({
    ...object,
    sensitivePaths: [...object.sensitivePaths, ...(object.concealed ?? []).map(({ path }) => path)],
  });
  return {
    ...state,
    resources: mapValues(state.resources, (resource) => mapObjects(resource, hide)),
    outputs: mapValues(state.outputs, (each) => (each.concealed ? { ...each, sensitive: true } : each)),
  };
}

/** `stored`, concealed wherever it has a secret that is not marked as sensitive. */
export function concealedState(stored: State, project: ShownProject, schemas: SchemaCatalog): State {
  const state = withSecretArguments(withRecordedMarks(stored, project), project, schemas);
  const search = searchOnce(schemas);
  const parts = partsOf(state, project, schemas, { search });
  const isLost = marksOf(project)?.hasLostRecord === true;
  const resources = mapValues(state.resources, (resource) => {
    const inArguments = parts?.argumentsOf(resource) ?? [];
    return mapObjects(resource, (object) => {
      // The marks of a remote state name its secret outputs, while the configuration only tells that it has some.
      const isExact = resource.resource.type === "terraform_remote_state" && object.concealed !== undefined;
      const added = isExact ? [] : inArguments;
      const marked = added.length === 0 ? object : { ...object, concealed: [...(object.concealed ?? []), ...added] };
      const concealed = search(marked, resource);
      return { ...object, concealed: isLost ? [...concealed, ...allAttributes(object)] : concealed };
    });
  });
  return { ...state, resources, outputs: concealIfRecordIsLost(outputsOf(state, project, schemas, parts), project) };
}

/** The label of every stored value while the record of marks cannot be used. */
export const lostRecord = "a state whose record of secrets cannot be read";

/** For people only. Another root takes the outputs as they are, or the doubt would spread to all that it computes. */
export function concealIfRecordIsLost(outputs: State["outputs"], project: ViewedProject): State["outputs"] {
  return marksOf(project)?.hasLostRecord === true ? concealOutputs(outputs, () => lostRecord) : outputs;
}

function allAttributes({ attributesJson = "{}" }: StoredObject): readonly PathMarks[] {
  return Object.entries(JSON.parse(attributesJson) ?? {})
    .filter(([, value]) => value !== null)
    .map(([name]) => ({ path: [attributeStep(name)], marks: concealingMarks(lostRecord) }));
}

/** The labels of what a `shownState` hides, although Terraform and OpenTofu would show it. */
export function secretLabelsInState({ resources, outputs }: State): readonly string[] {
  const concealed = [...resources.values()].flatMap(objectsOf).flatMap((object) => object.concealed ?? []);
  return [
    ...concealed.flatMap(({ marks }) => secretLabelsOf(marks)),
    ...[...outputs.values()].flatMap(({ secretLabels = [] }) => secretLabels),
  ];
}

/** The outputs of a state, concealed where they come from a secret. Copies are found only in objects whose schemas are given. */
export function concealedOutputs(
  stored: State,
  project: ShownProject,
  schemas = new SchemaCatalog(),
): State["outputs"] {
  const state = withSecretArguments(withRecordedMarks(stored, project), project, schemas);
  return outputsOf(state, project, schemas, partsOf(state, project, schemas));
}

/**
 * Without a record, an output that the configuration has lost has no references to follow, so it is searched for the texts
 * of copies. An edit can have removed the reference too, so read-only mode also searches the outputs that reach no secret.
 * Another tool may have applied such an edit. The marks that an outdated record has for declared outputs then only cause a search.
 */
function outputsOf(
  state: State,
  project: ShownProject,
  schemas: SchemaCatalog,
  parts: ConcealedParts | undefined,
): State["outputs"] {
  const isRecorded = marksOf(project)?.hasCurrentRecord === true;
  const searchesAll = !isRecorded && isReadOnlyMode(project.env);
  const outdated = outdatedOutputs(state, project);
  const reached =
    searchesAll || outdated.size > 0 ? partsOf(state, project, schemas, { ignoresNonsensitive: true }) : undefined;
  let pathsIn: ReturnType<typeof secretPaths> | undefined;
  return concealOutputs(new Map([...state.outputs, ...outdated]), (name, { value }) => {
    const isDeclared = project.root.module.outputs.has(name);
    const secretLabel = isDeclared ? parts?.outputLabel(name) : undefined;
    const mayBeEdited = searchesAll || outdated.has(name);
    const isSearched = isDeclared ? mayBeEdited && reached?.outputLabel(name) === undefined : !isRecorded;
    if (secretLabel !== undefined || !isSearched) return secretLabel;
    pathsIn ??= secretPaths(copiedTexts(state, schemas));
    return pathsIn(value).length > 0 ? "a secret in the state" : undefined;
  });
}

/** The declared outputs that an outdated record conceals, without that mark. */
function outdatedOutputs({ outputs }: State, project: ShownProject): State["outputs"] {
  if (marksOf(project)?.hasOutdatedRecord !== true) return new Map();
  const marked = [...outputs].filter(([name, { concealed }]) => concealed && project.root.module.outputs.has(name));
  return new Map(
    marked.map(([name, { concealed: _concealed, secretLabels: _secretLabels, ...output }]) => [name, output]),
  );
}

/** The concealed texts of all objects, other than short ones and plain words, which occur by chance. */
function copiedTexts({ resources }: State, schemas: SchemaCatalog): readonly string[] {
  const textsOf = (resource: ResourceState, object: StoredObject): readonly string[] => {
    const paths = concealedIn(object, resource, schemas);
    const value = paths.length === 0 ? undefined : storedValue(object, resource, schemas);
    const parts = paths.flatMap(({ path }) => (value ? applyPath(value, path) : []));
    return parts.flatMap((part) => (part.kind === "known" ? stringsIn(part) : []));
  };
  return [...resources.values()]
    .flatMap((resource) => objectsOf(resource).flatMap((object) => textsOf(resource, object)))
    .filter((text) => text.length >= minCopyLength && !isPlainWord(text));
}

const minCopyLength = 8;

/** The outputs to print after a run. Only a whole, normal apply evaluates them all, so any other leaves stored ones. */
export async function outputsAfter(
  plan: Plan,
  state: State,
  project: Project,
  { isRefresh = false } = {},
): Promise<State["outputs"]> {
  const isPartial = plan.targets.length + plan.excludes.length + plan.deferred.length > 0 || plan.invoke !== undefined;
  const isUnmarked = marksOf(project)?.planLacksMarks(project.root) === true;
  if (plan.mode === "normal" && !isPartial && !isRefresh && !isUnmarked)
    return withRecordedMarks(state, project).outputs;
  return concealedOutputs(state, project, await schemasForCopies(project, state));
}

/** The schemas that `concealedOutputs` needs. Only a provider that was given a secret can copy one, so no other starts. */
export function schemasForCopies(project: Project, stored: State): Promise<SchemaCatalog> {
  const { resources, outputs } = withRecordedMarks(stored, project);
  const isMarked = ({ sensitivePaths, concealed = [] }: StoredObject): boolean =>
    sensitivePaths.length + concealed.length > 0;
  const hasVisibleOutput = [...outputs.values()].some(({ sensitive }) => !sensitive);
  const marked = hasVisibleOutput ? [...resources.values()].filter((each) => objectsOf(each).some(isMarked)) : [];
  return SchemaCatalog.load(
    project,
    marked.map(({ provider }) => provider.provider),
  );
}

/** Conceal the sensitive arguments that the configuration gives a secret, so that their copies are searched for. */
function withSecretArguments(state: State, { root }: ShownProject, schemas: SchemaCatalog): State {
  const argumentsOf = secretArguments(root, (each) => sensitiveNames(schemas.blockOf(each.provider, each)));
  const resources = mapValues(state.resources, (resource) => {
    const marks = secretArgumentMarks(resource, argumentsOf(resource));
    if (marks.length === 0) return resource;
    return mapObjects(resource, (object) => ({ ...object, concealed: [...(object.concealed ?? []), ...marks] }));
  });
  return { ...state, resources };
}

function partsOf(
  state: State,
  project: ShownProject,
  schemas: SchemaCatalog,
  { ignoresNonsensitive = false, search = searchOnce(schemas) } = {},
): ConcealedParts | undefined {
  const copies = [...state.resources.values()].flatMap((resource) =>
    [...resource.instances].flatMap(([key, { current, deposed }]) =>
      [...(current ? [current] : []), ...deposed.values()].map((object) => ({
        address: { module: resource.module, resource: resource.resource, key },
        paths: search(object, resource),
      })),
    ),
  );
  return concealedParts(project.root, project.dialect, {
    received: project.otherStates?.secrets(),
    sensitiveNames: (each) => sensitiveNames(schemas.blockOf(each.provider, each)),
    copies,
    isNewlyMarked: markedSinceRecord(project, state),
    ignoresNonsensitive,
  });
}

/** `concealedIn`, which decodes and searches an object only the first time. */
function searchOnce(schemas: SchemaCatalog): (object: StoredObject, resource: ResourceState) => readonly PathMarks[] {
  const found = new Map<StoredObject, readonly PathMarks[]>();
  return (object, resource) => found.getOrInsertComputed(object, () => concealedIn(object, resource, schemas));
}

/** The places of an object that are concealed and not sensitive, with the copies that its provider has made. */
function concealedIn(object: StoredObject, address: ResourceState, schemas: SchemaCatalog): readonly PathMarks[] {
  const { concealed = [], sensitivePaths } = object;
  const schema = schemas.schemaOf(address.provider.provider, address.resource);
  if (schema === undefined || (concealed.length + sensitivePaths.length === 0 && !hasSensitive(schema.block)))
    return concealed;
  const decoded = decodeObject(object, { schema });
  if (isObjectError(decoded)) return concealed;
  return hiddenPaths(concealStored(decoded.value, object, { address, schema: schema.block }));
}
