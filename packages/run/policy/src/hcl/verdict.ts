import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { Subject } from "./subjects.js";

export type Level = "advisory" | "mandatory_overridable" | "mandatory";

/** What one policy says about one subject. */
export interface Verdict {
  /** Such as `resource_policy.aws_s3_bucket.private`. */
  readonly policy: string;
  readonly level: Level;
  /** The header of the policy's block. */
  readonly range: SourceRange;
  readonly subject: Subject;
  /** The worst among its conditions. An error denies at any level. */
  readonly outcome: "pass" | "unknown" | "fail" | "error";
  /** One for each false condition, with that condition's range. Secrets are hidden. */
  readonly messages: readonly { readonly text: string; readonly range: SourceRange }[];
  readonly infos: readonly string[];
  /** The errors. */
  readonly diagnostics: readonly Diagnostic[];
}
