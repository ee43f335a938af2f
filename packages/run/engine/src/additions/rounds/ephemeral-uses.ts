import { formatAbsResource, formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import { isWhollyKnown, rawEquals, tupleValue, type Value, walkValue, withoutMarksDeep } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import { errorAt } from "../../diagnostics.js";
import type { ResourceVertex } from "../../graph/vertex.js";
import { planResource } from "../../walk/plan/plan-resource.js";
import { recordValue } from "../../walk/walk.js";
import { type EphemeralUse, EphemeralUsers } from "./ephemeral-users.js";
import { blockOf, type Round } from "./round.js";

/** The ephemeral values that are passed to the provider or to provisioners when `change` is applied. */
export function ephemeralsSentBy(change: ResourceInstanceChange, round: Round): readonly EphemeralUse[] {
  const user = round.blocks.get(blockOf(change));
  const { action } = change.change;
  const creates = action === "create" || isReplace(action);
  if (user === undefined || !(creates || action === "update")) return [];
  const { ephemeralsInArguments, ephemeralsInProvisioners } = round.inputsOf(user);
  return [...ephemeralsInArguments, ...(creates ? ephemeralsInProvisioners : [])].map((block) => {
    const { module: path, resource } = block.address;
    const module = change.address.module.slice(0, path.length);
    const isInside = path.every((call, index) => call === module[index]?.name);
    return { block, name: isInside ? formatAbsResource({ module, resource }) : formatConfigResource(block.address) };
  });
}

/**
 * An error for each ephemeral resource, such as a generated password, that is used both in this round and by a deferred
 * change. It is opened again in each round, so the two would get different values.
 */
export async function splitEphemerals(round: Round): Promise<readonly Diagnostic[]> {
  const { changes, deferred } = round.run.results;
  const storedBy = (change: ResourceInstanceChange): readonly EphemeralUse[] =>
    ephemeralsSentBy(change, round).filter(() => change.change.action !== "update" || changesVersion(change));
  const laterUsers = new EphemeralUsers();
  for (const { change, address } of deferred) laterUsers.add(storedBy(change), address);
  const checked = new Set<ResourceVertex>();
  const errors: Diagnostic[] = [];
  for (const change of changes) {
    for (const use of storedBy(change)) {
      const { block, name } = use;
      const later = laterUsers.find(use);
      if (later === undefined || checked.has(block)) continue;
      checked.add(block);
      if (!(await differsEachTime(block, round))) continue;
      const first = formatAbsResourceInstance(change.address);
      const detail = `${first} and ${later} both use ${name}, which has another value in each round, and ${later} has to wait for a later round. Store the value and read it back in both, or apply ${first} first with -target if the values may differ.`;
      errors.push(errorAt(block.config.range, "Ephemeral value would differ between rounds", detail));
    }
  }
  return errors;
}

/**
 * Whether an object that is created in this round shares a generated ephemeral value with a deferred object. The
 * deferred object might need that same value, but only its provider can tell whether it will be replaced.
 */
export async function maySplitEphemeral(round: Round): Promise<boolean> {
  const { changes, deferred } = round.run.results;
  const waiting = new EphemeralUsers();
  for (const { change, address } of deferred) waiting.add(ephemeralsSentBy(change, round), address);
  const sent = changes.flatMap((each) => (each.change.action === "update" ? [] : ephemeralsSentBy(each, round)));
  for (const block of new Set(sent.filter((use) => waiting.find(use) !== undefined).map(({ block }) => block)))
    if (await differsEachTime(block, round)) return true;
  return false;
}

/**
 * Whether an update changes a version argument, such as `password_wo_version`. By convention, a provider sends a
 * write-only argument in an update only if its version changes.
 */
function changesVersion({ change }: ResourceInstanceChange): boolean {
  return !rawEquals(versionsIn(change.before), versionsIn(change.after));
}

const versionName = /_wo_|(?:^|_)(?:version|revision)$/;

function versionsIn(object: Value): Value {
  const versions: Value[] = [];
  walkValue(withoutMarksDeep(object).value, (path, part) => {
    const step = path.at(-1);
    if (step?.kind === "attribute" && versionName.test(step.name)) versions.push(part);
    return true;
  });
  return tupleValue(versions);
}

const generatorType = /random|private_key/;

/**
 * Whether an ephemeral resource generates a new value each time, rather than reading a stored secret. This opens it a
 * second time and compares the results. If its value is still unknown, the name of its type decides.
 */
async function differsEachTime(block: ResourceVertex, { run }: Round): Promise<boolean> {
  const { effects } = await planResource(block, run);
  let differs = false;
  for (const effect of effects) {
    if (effect.kind !== "instanceValue") {
      recordValue(effect, run);
      continue;
    }
    const first = effect.module.resource(effect.resource)?.instance(effect.key);
    const second = typeof effect.value === "function" ? effect.value() : effect.value;
    differs ||= first && isWhollyKnown(first) ? !rawEquals(first, second) : generatorType.test(block.config.type);
  }
  return differs;
}
