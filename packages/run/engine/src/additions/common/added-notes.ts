import { formatAbsProviderConfig } from "@landform/addrs";
import type { DoubtedObject, ResourceInstanceChange } from "@landform/plan";
import type { Effect } from "../../resource/findings.js";

/**
 * What landform's additions to Terraform's planning, such as rounds, find out during one attempt to plan. The core
 * planner neither reads nor writes these notes.
 */
export class AddedNotes {
  /**
   * The addresses of the provider configurations that were configured with unknown settings, as
   * `formatAbsProviderConfig` gives them.
   */
  readonly unsureProviders = new Set<string>();
  doubtedObjects: readonly DoubtedObject[] = [];
  /**
   * The addresses of the replacements that only unknown outputs of other root modules force. See
   * `Plan.forcedByOutputs`.
   */
  forcedByOutputs: readonly string[] = [];
  /**
   * Set if deferring the objects of providers with unknown settings has failed, so that the plan should be made again
   * without deferring them. The text is shown in a warning, after the word "because".
   */
  reasonNotToWait: string | undefined;
  /** The replacements whose old names may be reused by new objects in a later round. */
  passingNames: ReadonlySet<ResourceInstanceChange> = new Set();

  /** Note which providers have unknown settings. Call this for each effect of the plan's graph walk. */
  record(effect: Effect): void {
    if (effect.kind === "providerConfigured" && effect.provider.hasUnknownSettings === true)
      this.unsureProviders.add(formatAbsProviderConfig(effect.provider.address));
  }
}
