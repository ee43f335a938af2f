import { formatAbsProviderConfig } from "@landform/addrs";
import { asString, dynamicNull, type Value, walkValue, withoutMarksDeep } from "@landform/cty";
import type { ResourceInstanceChange } from "@landform/plan";
import { resourceSchema } from "../../providers/schemas.js";
import { valueAt } from "../../resource/value-at.js";
import { delimited, isChangedIn, namesOf, referenceTextsOf } from "../common/object-names.js";
import { EphemeralUsers } from "./ephemeral-users.js";
import { ephemeralsSentBy } from "./ephemeral-uses.js";
import { blockOf, dependenciesOf, mayProveNeedless, type Round, storedObject } from "./round.js";

/**
 * The `candidates` that depend on `parents`, and so must be destroyed before them in this round. A candidate is left
 * for a later round if applying it and its dependencies now could do harm: by making a replacement that may prove
 * unnecessary, or by giving two objects different values of one ephemeral resource.
 */
export function childrenOf(
  parents: readonly ResourceInstanceChange[],
  candidates: readonly ResourceInstanceChange[],
  needed: ReadonlySet<string>,
  round: Round,
): readonly ResourceInstanceChange[] {
  const handles = new Set(parents.flatMap(({ change }) => referenceTextsOf(change.before)));
  const holdsHandle = (change: ResourceInstanceChange): boolean =>
    forcingTexts(change).some((text) => handles.has(text));
  const { changes, deferred } = round.run.results;
  const open = changes.filter((change) => !needed.has(blockOf(change)));
  const unsettled = [...open, ...deferred.map(({ change }) => change)];
  const users = new EphemeralUsers();
  for (const change of unsettled) users.add(ephemeralsSentBy(change, round), blockOf(change));
  const sharing = unsettled.filter((change) =>
    ephemeralsSentBy(change, round).some((use) => users.find(use, blockOf(change)) !== undefined),
  );
  const bound = new Set(open.filter(holdsHandle).map(blockOf));
  const undecided = open
    .filter(mayProveNeedless)
    .map(blockOf)
    .filter((name) => !bound.has(name));
  const harmful = new Set([...undecided, ...sharing.map(blockOf)]);
  return dependentsOf(parents, candidates, round).filter(
    (change) => ![blockOf(change), ...dependenciesOf(blockOf(change), round)].some((name) => harmful.has(name)),
  );
}

/**
 * The `candidates` that refer to a name which one of `changes` alters in an update. They must be destroyed in this
 * round, because after the rename the next round could not find them.
 */
export function childrenOfRenamed(
  changes: readonly ResourceInstanceChange[],
  candidates: readonly ResourceInstanceChange[],
  round: Round,
): readonly ResourceInstanceChange[] {
  return changes.flatMap((parent) => {
    const { action, before, after } = parent.change;
    const schema = resourceSchema(round.run.schemas, parent.provider.provider, parent.address.resource)?.block;
    if (action !== "update" || schema === undefined) return [];
    return namesOf(before, schema)
      .filter((name) => isChangedIn(after, name))
      .flatMap((name) =>
        dependentsOf([parent], candidates, round).filter((child) =>
          forcingTexts(child).some((text) => delimited(text).includes(delimited(name.text))),
        ),
      );
  });
}

function dependentsOf(
  parents: readonly ResourceInstanceChange[],
  candidates: readonly ResourceInstanceChange[],
  round: Round,
): readonly ResourceInstanceChange[] {
  const blocks = new Set(parents.map(blockOf));
  // Leave out the objects of another provider whose settings are unknown. That provider is configured only after this
  // round's changes, so it cannot destroy anything before them.
  const providerOf = ({ provider }: ResourceInstanceChange): string => formatAbsProviderConfig(provider);
  const ownProviders = new Set(parents.map(providerOf));
  return candidates
    .filter((change) => ownProviders.has(providerOf(change)) || !round.notes.unsureProviders.has(providerOf(change)))
    .filter((change) => storedObject(change, round)?.dependencies.some((name) => blocks.has(name)));
}

/** The current string values of the arguments that force the object's replacement. */
export function forcingTexts({ requiredReplace, change }: ResourceInstanceChange): readonly string[] {
  return requiredReplace.flatMap((path) => stringsIn(valueAt(change.before, path)));
}

function stringsIn(value: Value = dynamicNull): readonly string[] {
  const strings: string[] = [];
  walkValue(withoutMarksDeep(value).value, (_, part) => {
    if (part.kind === "known" && part.type.kind === "string") strings.push(asString(part));
    return true;
  });
  return strings;
}
