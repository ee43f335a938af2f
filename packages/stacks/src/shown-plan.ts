import { formatAbsResourceInstance } from "@landform/addrs";
import { containsMark, transformValue, type Value, withMark } from "@landform/cty";
import {
  createSecretMasker,
  type DeferredChange,
  hasEffect,
  hideConcealed,
  isSecretCopy,
  markedMapMatcher,
  type ResourceInstanceChange,
  sensitiveTexts,
  showsSecret,
  textOf,
  textsIn,
} from "@landform/plan";
import type { PlanToReview, ProjectPlan } from "@landform/project";
import { formerSecrets, involvesSecrets, showsValues } from "./former-secrets.js";
import { hasUnrecordedValues, hideDoubtful, hideMarked } from "./former-values.js";
import type { Outputs } from "./load-root.js";
import { unrecordedRoots } from "./received-secrets.js";
import { type RootLink, remoteStateSources } from "./roots-plan.js";
import { keyBlocksOf, maskedKeys } from "./secret-keys.js";
import { createKeyMask, isPartOf, type Secrets, secretsOf } from "./secrets.js";
import { previousSecrets } from "./upstream.js";

/** A plan as it is shown, with the texts and the instance keys that it hides. */
export interface HiddenPlan {
  readonly shown: ProjectPlan;
  readonly secrets: Secrets;
  readonly keys: readonly string[];
  /** What reviewers need to know about that. */
  readonly notes: readonly string[];
}

/**
 * Hide what a plan has from the secrets of other roots. They are only concealed in the plan that is
 * applied, because marks there would break valid configurations and make the next ordinary plan differ.
 */
export function hideReceived(
  { project, plan }: PlanToReview,
  links: readonly RootLink[],
  received: Secrets,
): HiddenPlan {
  const unrecorded = showsValues(plan) ? unrecordedRoots(links) : [];
  const notes = unrecorded.length === 0 ? [] : [storedOutputsNote(unrecorded)];
  const isUnseen = links.some((link) => link.kind === "variable" && link.isUnseen) && hasOldValues(plan);
  const otherNotes = isUnseen ? [unseenNote, ...notes] : notes;
  if (received.size === 0 && !involvesSecrets(plan, links))
    return { shown: plan, secrets: received, keys: [], notes: otherNotes };
  const isSecret = (root: string, output: string): boolean =>
    links.some((link) => link.root === root && link.secretOutputs?.includes(output));
  const former = formerSecrets(plan, project.root, links);
  const marked = hideMarked({ ...hideConcealed(plan), origin: plan.origin }, former.marks);
  // Providers copy arguments to other attributes, where only the text gives them away.
  const derived = sensitiveTexts(marked, () => undefined, []);
  const keys = maskedKeys(plan, createKeyMask([...received], keyBlocksOf(project.root, links)));
  const read = [...project.stateReads.values()].flatMap(secretsOf);
  const previous = previousSecrets(plan, links, isSecret);
  const secrets: Secrets = new Set([...received, ...read, ...previous, ...derived, ...keys]);
  const shown = hideDoubtful(hideSecrets(marked, secrets, links, isSecret), former);
  const isInDoubt = !former.marks.isCurrent && (hasUnrecordedValues(plan, former) || former.keys.length > 0);
  return { shown, secrets, keys: [...keys, ...former.keys], notes: isInDoubt ? [doubtNote, ...notes] : otherNotes };
}

const doubtNote =
  "Old values are hidden unless the configuration or the plan has them too, because the state has no current record of other roots' secrets. -show-sensitive shows them. apply -all writes the record, with the secrets that today's links reach.";

const unseenNote =
  "Old values are shown as Terragrunt would show them, because the state has no current record of other units' secrets. If an input has lost its dependency, they can include that secret. apply -all writes the record.";

function hasOldValues({ changes, outputChanges }: ProjectPlan): boolean {
  const all = [...changes.map(({ change }) => change), ...outputChanges];
  return all.some(({ action, before }) => action !== "no-op" && before.kind !== "null");
}

function storedOutputsNote(roots: readonly string[]): string {
  return `The stored outputs of ${roots.join(" and ")} are shown although no record says that they hold no former secret of another root. Plan these roots too, or write their records with apply -all.`;
}

function hideSecrets(
  plan: ProjectPlan,
  secrets: Secrets,
  links: readonly RootLink[],
  isSensitive: (root: string, output: string) => boolean,
): ProjectPlan {
  const masker = createSecretMasker(secrets);
  // No expression marks the old value of an argument that has stopped using a secret, or of a removed block.
  const wasSecret = isPartOf(secrets);
  const isMarkedMap = markedMapMatcher(plan.changes.flatMap(({ change }) => [change.before, change.after]));
  const sources = remoteStateSources(links);
  const hide = (value: Value, root?: string, kept?: ReadonlySet<string>): Value =>
    transformValue(value, ([first, second, third], each) => {
      const isOutput = first?.kind === "attribute" && first.name === "outputs" && third === undefined;
      const isNamed = isOutput && root !== undefined && second?.kind === "attribute" && isSensitive(root, second.name);
      const isCopy = first !== undefined && (isSecretCopy(each, masker) || isMarkedMap(each));
      const text = textOf(each);
      return isNamed || isCopy || (kept?.has(text) === false && wasSecret(text)) ? withMark(each, "sensitive") : each;
    });
  const hideChange = (planned: ResourceInstanceChange): ResourceInstanceChange => {
    const { change } = planned;
    const root = sources.get(formatAbsResourceInstance(planned.address));
    const kept = hasEffect(planned) ? new Set(textsIn(change.after)) : undefined;
    return {
      ...planned,
      change: { ...change, before: hide(change.before, root, kept), after: hide(change.after, root) },
    };
  };
  return {
    ...plan,
    changes: plan.changes.map(hideChange),
    drift: plan.drift.map(hideChange),
    deferred: plan.deferred.map((each) => ({ ...each, change: hideChange(each.change) })),
    outputChanges: plan.outputChanges.map((each) => ({
      ...each,
      sensitive:
        each.sensitive ||
        [hide(each.before, undefined, new Set(textsIn(each.after))), each.after].some(
          (value) => containsMark(value, "sensitive") || showsSecret(value, masker),
        ),
    })),
  };
}

/** The outputs of several roots, in which those that contain the secret of any root are sensitive too. */
export function hideCopiedOutputs<Root extends { readonly outputs: Outputs }>(
  roots: readonly Root[],
  secrets: readonly string[] = [],
): readonly Root[] {
  const masker = createSecretMasker([...secrets, ...roots.flatMap(({ outputs }) => secretsOf(outputs))]);
  return roots.map((root) => {
    const outputs = new Map(root.outputs);
    for (const [name, output] of root.outputs)
      if (showsSecret(output.value, masker)) outputs.set(name, { ...output, sensitive: true });
    return { ...root, outputs };
  });
}

/** The preview of a root that waits for the next round. */
export function deferAll(plan: ProjectPlan): ProjectPlan {
  const deferred = plan.changes.filter(hasEffect).map(
    (change): DeferredChange => ({
      reason: "deferred_prereq",
      address: formatAbsResourceInstance(change.address),
      change,
    }),
  );
  const changes = plan.changes.filter((change) => !hasEffect(change));
  return { ...plan, changes, deferred: [...plan.deferred, ...deferred], outputChanges: [], invocations: [] };
}
