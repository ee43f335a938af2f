import type { Value } from "@landform/cty";
import type { BlockSchema } from "@landform/schema";
import type { ValuePatch } from "../values/patch.js";

/** The syntax of a file. `jsonTemplate` is JSON whose strings are templates, as in a `.tf.json` file. */
export type Syntax = "hcl" | "json" | "jsonTemplate" | "yaml";

/** Offsets in the UTF-8 text of a file. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * An object, list, block or file in the source text, with the spans of its items. Its own span includes its brackets.
 */
export interface Container extends Span {
  readonly kind: "object" | "list" | "block" | "file";
  readonly items: readonly Span[];
}

/** What an edit replaces, removes or adds to. A new item is inserted before the container's item at `index`. */
export type EditLocation =
  | ({ readonly kind: "value" } & Span)
  /** Literal text between the interpolations of a string. */
  | ({ readonly kind: "text"; readonly isQuoted: boolean } & Span)
  | ({ readonly kind: "code"; readonly code: string } & Span)
  | { readonly kind: "removal"; readonly container: Container; readonly index: number }
  | NewItem;

/** The placeholder for the new value in the `code` of an edit's location. */
export const patchedValue = "\0";

/**
 * A new member, element or block. If `code` is set, that HCL is written instead of the member's value or the whole
 * block.
 */
export type NewItem = { readonly container: Container; readonly index: number; readonly code?: string } & (
  | { readonly kind: "member"; readonly name: string; readonly followsEmptyLine?: boolean }
  | { readonly kind: "element" }
  | { readonly kind: "block"; readonly name: string; readonly schema: BlockSchema }
);

/**
 * Writes `base`, with the patch applied, to a location. Edits of the same location are combined, so two new tags end up
 * in one new map.
 */
export interface Edit {
  /** The file to edit, as an absolute path with symbolic links resolved. */
  readonly file: string;
  readonly line: number;
  readonly syntax: Syntax;
  readonly location: EditLocation;
  readonly base?: Value | undefined;
  readonly patch: ValuePatch;
  /** The edit adds a variable or a condition, so that other objects and environments keep the old value. */
  readonly isNarrowing?: boolean;
  /** Set if the edit is under a condition such as `var.env == "prod"`: the name of that environment. */
  readonly onlyIn?: string | undefined;
  /** Set if the new code reads a new variable: the file and the name of its declaration. */
  readonly variable?: string | undefined;
  /** Set if the new code tests `each.key`. */
  readonly instance?: KeyedEdit | undefined;
}

/** The edits for several instances of a `for_each` are combined into one lookup. */
interface KeyedEdit {
  readonly key: string;
  /** The location of that lookup. Its placeholder stands for the map of the new values by key. */
  readonly lookup: EditLocation;
}
