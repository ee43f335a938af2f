import { formatAbsResourceInstance } from "@landform/addrs";
import {
  asMap,
  conceal,
  dynamicNull,
  nullValue,
  objectValue,
  typeFromJson,
  type Value,
  withMarks,
  withoutMarks,
} from "@landform/cty";
import type { OtherStates, Project, ProjectPlan, StateReads } from "@landform/project";
import { MarksKeeper } from "@landform/project/marks";
import { stateReaders } from "@landform/repository/states";
import type { RootLink } from "../roots-plan.js";
import { givenOutputsIn } from "./given-outputs.js";
import { linkedSources } from "./linked-sources.js";
import { blockOf, describeSecret, linkForSecretVariable, receivedSecrets } from "./received-secrets.js";
import { recordedLinks } from "./saved-links.js";
import { hasPlainKeys } from "./secret-parts.js";

/**
 * Make a project mask the secrets that `links` bring in from other roots. They get the mark "concealed", which
 * propagates through expressions but is not saved in the state. The run adds to `links` as it reads data sources.
 */
export function withCrossRootSecretsMasked(project: Project, links: RootLink[], given?: GivenSecrets): Project {
  const otherStates = createSecretMaskingHooks(links, project.stateReads, given);
  if (project.sensitiveInputs) otherStates.onSensitiveInputs?.(project.sensitiveInputs);
  return { ...project, otherStates };
}

/** Make a project mask the secrets of other roots that its saved plan has masked. */
export function withSavedPlanSecretsMasked(project: Project, plan: ProjectPlan): Project {
  const linked = withCrossRootSecretsMasked(project, recordedLinks(plan));
  linked.otherStates?.marks?.onPlanRead(plan);
  return linked;
}

/** The project options that conceal the secrets in `links`, for a root that runs alone. */
export function optionsMaskingLinkedSecrets(
  links: RootLink[],
  given?: GivenSecrets,
): Pick<Project, "stateReads"> & OfOtherStates {
  const stateReads: StateReads = new Map();
  return { otherStates: createSecretMaskingHooks(links, stateReads, given), stateReads };
}

type OfOtherStates = { readonly otherStates: OtherStates };

/** Secrets that the caller declares, although no configuration or state marks them as sensitive. */
export interface GivenSecrets {
  readonly variables: readonly string[];
  /** The outputs of remote states to treat as secret, each as `NAME` or `WORKSPACE/NAME`. */
  readonly outputs: readonly string[];
}

/** The project options that mask the `given` secrets in the same way as those of other roots. */
export function optionsMaskingSecrets(given: GivenSecrets): ReturnType<typeof optionsMaskingLinkedSecrets> {
  return optionsMaskingLinkedSecrets(
    given.variables.map((name) => linkForSecretVariable(name)),
    given,
  );
}

function createSecretMaskingHooks(links: RootLink[], reads: StateReads, given?: GivenSecrets): OtherStates {
  const marks = new MarksKeeper(linkedSources(links, given?.variables));
  const isUnread = (address: string): boolean =>
    links.some(
      (link) => link.kind === "remoteState" && link.isUnread && [address, blockOf(address)].includes(link.address),
    );
  return {
    marks,
    readerTypes: new Set(stateReaders.keys()),
    onUnread(instance) {
      const address = formatAbsResourceInstance(instance);
      const isLinked = links.some(
        (link) => link.kind === "remoteState" && link.address === address && link.root !== "",
      );
      // The run has read a linked root's state through that root's own backend, or has already noted that it cannot.
      if (!isLinked && !isUnread(address)) links.push({ kind: "remoteState", root: "", address, isUnread: true });
    },
    onSensitiveInputs(inputs) {
      // An `input` block overrides the roots file's value, and has its own link.
      for (const [variable, value] of inputs)
        if (!links.some((link) => link.kind === "variable" && link.variable === variable))
          links.push({ ...linkForSecretVariable(variable, hasPlainKeys(value)), isFromRootsFile: true });
    },
    secrets: () => receivedSecrets(links),
    completeRead(instance, result) {
      const reader = stateReaders.get(instance.resource.type);
      if (reader === undefined) return result;
      const address = formatAbsResourceInstance(instance);
      const givenOutputs = givenOutputsIn(given?.outputs ?? [], reader, result);
      const isSecret = (name: string): boolean =>
        reads.get(address)?.get(name)?.sensitive === true ||
        givenOutputs.has(name) ||
        (isUnread(address) && marks.mayBeSecret(instance, name));
      const complete = (outputs: Map<string, Value>): void => {
        const link = recordRemoteStateLink(links, address, [...outputs.keys()].filter(isSecret));
        if (link?.kind !== "remoteState") return;
        for (const { name, type } of link.nullOutputs ?? [])
          if (!outputs.has(name)) outputs.set(name, nullOfEncodedType(type));
        for (const [name, value] of outputs)
          if (link.secretOutputs?.includes(name)) outputs.set(name, conceal(value, describeSecret(link, name)));
      };
      return editAttributes(result, (attributes) => {
        for (const [name, value] of attributes)
          if (name === reader.attribute || name === "nonsensitive_values")
            attributes.set(name, editAttributes(value, complete));
      });
    },
  };
}

/**
 * Find or add the `RootLink` of a remote state data source, and record its `secretOutputs`. A state outside this run is
 * recorded only if it has secrets.
 */
function recordRemoteStateLink(
  links: RootLink[],
  address: string,
  secretOutputs: readonly string[],
): RootLink | undefined {
  const known = links.findLast((link) => link.kind === "remoteState" && link.address === address);
  if (secretOutputs.every((name) => known?.secretOutputs?.includes(name))) return known;
  const all = [...new Set([...(known?.secretOutputs ?? []), ...secretOutputs])];
  const link: RootLink = { ...(known ?? { kind: "remoteState", root: "", address }), secretOutputs: all };
  if (known === undefined) links.push(link);
  else links[links.indexOf(known)] = link;
  return link;
}

/** A null value of the type that `json` encodes. */
export function nullOfEncodedType(json: unknown): Value {
  const type = typeFromJson(json);
  return type.kind === "typeJsonError" ? dynamicNull : nullValue(type);
}

function editAttributes(marked: Value, edit: (attributes: Map<string, Value>) => void): Value {
  const { value, marks } = withoutMarks(marked);
  if (value.kind !== "known" || value.type.kind !== "object") return marked;
  const attributes = new Map(asMap(value));
  edit(attributes);
  return withMarks(objectValue(attributes), marks);
}
