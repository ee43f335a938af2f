import type { Path } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { LifecycleRule } from "./lifecycle-rule.js";
import type { ActionReason, OutputChange, ResourceInstanceChange } from "./plan.js";
import type { VariableSource } from "./variable-source.js";

/** Why something is planned for one object. Causes name attributes and places; only the changes hold values. */
export interface Explanation {
  readonly change: ResourceInstanceChange;
  /** The most important first; none when there is nothing to do. */
  readonly causes: readonly Cause[];
}

/** Why an output of the root module gets another value. */
export interface OutputExplanation {
  readonly change: OutputChange;
  /** Its expression; none where the configuration does not declare it any more. */
  readonly written?: Written;
}

export type Cause =
  /** The block asks for an object, and there is none. */
  | { readonly kind: "new"; readonly declared?: Written; readonly repetition?: Written }
  /** The object was deleted by someone else. */
  | { readonly kind: "vanished" }
  | { readonly kind: "moved"; readonly from: string; readonly statement?: SourceRange }
  | { readonly kind: "imported" }
  | { readonly kind: "tainted" }
  /** Asked for by `-replace`. */
  | { readonly kind: "requested" }
  /** What `replace_triggered_by` names is going to change. */
  | { readonly kind: "triggered"; readonly trigger: Written }
  | AttributeCause
  /** What is secret in the object is another part of it than before. */
  | { readonly kind: "sensitivity" }
  /** Attributes that the configuration leaves to the provider, which may set them anew. */
  | { readonly kind: "computed"; readonly paths: readonly Path[] }
  /** The configuration has no place for the object any more; `written`: what says so. */
  | { readonly kind: "noPlace"; readonly reason?: ActionReason; readonly written?: Written }
  /** An old object, left over from a replacement that did not come to its end. */
  | { readonly kind: "leftOver" }
  /** A data source can't be read before these are there. */
  | {
      readonly kind: "readLater";
      readonly reason: ActionReason;
      readonly waitsFor: readonly Origin[];
      readonly heldBy?: ReadObstacles;
      /** As in `Written`. */
      readonly isUntraced?: boolean;
    }
  /** A rule of `landform.hcl`, with only those of its settings that bear on the change. */
  | { readonly kind: "rule"; readonly rule: LifecycleRule; readonly range?: SourceRange }
  /** Everything is to be destroyed. */
  | { readonly kind: "destroyAll" };

/** What alone keeps a data source whose arguments are all known from being read while planning. */
export interface ReadObstacles {
  /** The changing resources that it refers to directly. A reference through a local value would not wait. */
  readonly references: readonly string[];
  /** The data source or the module calls around it whose `depends_on` names something that changes. */
  readonly dependsOn: readonly string[];
}

/** An attribute that is to be another one. */
export interface AttributeCause {
  readonly kind: "attribute";
  readonly path: Path;
  /** Nothing of what is written for it may be shown, only where it is. */
  readonly isSensitive: boolean;
  /** The provider can't change it in place. */
  readonly forcesReplacement: boolean;
  /** It is not known before the change is made. */
  readonly isUnknown: boolean;
  /** Somebody else changed it since the last run. */
  readonly changedOutside: boolean;
  /** The plan restores the value from before that outside change. */
  readonly undoesOutside?: boolean;
  /** The addresses of other objects that set what the change takes away. */
  readonly rivals?: readonly string[];
  /** The argument that asks for it; none where the configuration does not say anything of it any more. */
  readonly written?: Written;
  /** `written` is in the provider block, as `default_tags` is. */
  readonly isFromProvider?: boolean;
}

/** A part of the configuration, and what its value is made from. */
export interface Written {
  readonly range: SourceRange;
  readonly origins: readonly Origin[];
  /** Show only the location, not the source text, of this and its origins. */
  readonly mayBeSecret?: boolean;
  /** Leave out the text of strings when quoting `range`: other attributes may use it as a secret. */
  readonly hideStrings?: boolean;
  /** It has no origins, because tracing them would exceed the budget of the plan. */
  readonly isUntraced?: boolean;
}

/**
 * Something that a value is made from: a variable, a constant, a data source, an object that changes, or what leads to
 * one of these.
 */
export interface Origin {
  /** In full: `module.a.local.size`. */
  readonly name: string;
  /** Where its own value is written. */
  readonly range?: SourceRange;
  /** Show only the location, not the source text, of this and of `from`. */
  readonly mayBeSecret?: boolean;
  /** It is written as `true` or `false`. Every other constant has `mayBeSecret`. */
  readonly isBoolLiteral?: boolean;
  /** As in `Written`. */
  readonly hideStrings?: boolean;
  /** The value may not come from this: the trace could not tell. Then all of `from` are uncertain too. */
  readonly isUncertain?: boolean;
  /** Of a variable that ends a trace: where it gets its value, if the plan records that. */
  readonly setBy?: VariableSource | { readonly kind: "default" };
  /**
   * How likely the origin itself is to be what has changed.
   * - `input`: a value given to the root module, or a default that the new value has and the old one lacks.
   * - `default`, `moduleDefault`: any other default, of the root module or of a called one.
   * - `none`: a null, an absent key, or a mere reference to something else.
   */
  readonly role?: "input" | "default" | "moduleDefault" | "none";
  /** Its value accounts for what is new in the value being explained. */
  readonly hasNewValue?: boolean;
  /** It applies only where nothing overrides it, so it may be unchanged, and an override deleted. */
  readonly isFallback?: boolean;
  /** Of a data file, which ends a trace. */
  readonly data?: DataPlace;
  /** It may have changed instead of the data file that shows the change. */
  readonly isRival?: boolean;
  /** Of a resource: no change is planned for it, but the refresh found another value. */
  readonly changedOutside?: boolean;
  /** Of a resource: those of its planned changes that matter. */
  readonly changes: readonly ResourceInstanceChange[];
  readonly from: readonly Origin[];
}

/** A place in a file that a function reads. `filename` is a pattern if it stands for the files that `fileset` lists. */
export interface DataPlace {
  readonly filename: string;
  readonly line?: number;
  /**
   * What points to this place, other than that the value is made from it.
   * - `new-value`: the line has what is new in the attribute.
   * - `changed`: the attribute is the text of the file, or its digest.
   * - `key`: it has the key of a new instance.
   * - `missing`: instances are named after files, and there is none for this one.
   * - `bundle`: it is the entry of a bundle whose digest is new in the attribute.
   */
  readonly evidence?: "new-value" | "changed" | "key" | "missing" | "bundle";
}
