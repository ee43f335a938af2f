// A provider may store the new values even though its update has failed. The next plan then shows no change for the
// object, so a failed update is recorded in the state.

import { createHash } from "node:crypto";
import { dynamicNull, type Value, valueToJson, withoutMarksDeep } from "@landform/cty";
import type { Change, FailedUpdate } from "@landform/plan";
import { findDifferences, type Path, partsOf } from "./differences.js";

/**
 * Build the state's record of a failed update: the paths that were to change, and a digest of their old values.
 * `config` has the arguments at apply time, which fill in the values that were unknown in the plan.
 */
export function describeFailedUpdate({ before, after }: Change, config: Value | undefined): FailedUpdate {
  const differences = findDifferences({ before, after, config: config ?? dynamicNull });
  const paths = differences.filter(({ isHidden }) => !isHidden).map(({ path }) => path);
  const changesHidden = paths.length < differences.length;
  return { kind: "failedUpdate", paths, digest: digestOf(before, paths), changesHidden };
}

/**
 * Whether a failed update may have changed the object anyway, judging by the refreshed `object`. The record has no
 * digest of secret values, so an update of one is assumed to have taken effect.
 */
export function mayHaveTakenEffect({ paths, digest, changesHidden }: FailedUpdate, object: Value): boolean {
  return changesHidden || digestOf(object, paths) !== digest;
}

function digestOf(object: Value, paths: readonly Path[]): string {
  const texts = paths.map((path) => {
    const value = path.reduce((outer, key) => partsOf(outer)?.get(key) ?? dynamicNull, object);
    return value.kind === "null" ? null : valueToJson(withoutMarksDeep(value).value, value.type);
  });
  return createHash("sha256").update(JSON.stringify(texts)).digest("hex").slice(0, 16);
}
