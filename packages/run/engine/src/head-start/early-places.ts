import { Limiter } from "@landform/dag";

/** Terraform's limit for one root. */
const limit = 10;

/**
 * What all waiting roots of a run share for the providers that are not read widely. Nothing is known about their quotas,
 * so together these roots add no more calls than one further root would, and none after a failure.
 */
export class EarlyPlaces {
  readonly limiter: Limiter = new Limiter(limit);
  hasFailed: boolean = false;
}
