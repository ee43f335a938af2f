import type { Json } from "@landform/json-output";

/** How one value changes. Whole objects have more kinds of actions (replace, forget…); parts of them only these. */
export type DiffAction = "no-op" | "create" | "update" | "delete";

/** The difference between two values as a tree, ready to be shown. */
export type DiffNode = DiffBase & DiffShape;

/** How two sequences are lined up: by position where that reads better, else along what they have in common. */
export type SequenceStyle = "aligned" | "positional";

interface DiffBase {
  readonly action: DiffAction;
  readonly forcesReplacement: boolean;
  /** Only in a smallest diff: the old index of an element that has changed places with others. */
  readonly movedFrom?: number;
  /** Only in a smallest diff: the provider can set this attribute. */
  readonly isComputed?: boolean;
  /** Only in a smallest diff: the argument whose changes this attribute repeats. Those are left out of its parts. */
  readonly copyOf?: string;
}

/** The difference inside a string. `encodings` are those that were undone, the outermost first. */
export type TextDiff = { readonly encodings: readonly ("base64" | "JSON" | "YAML")[] } & (
  | { readonly kind: "data"; readonly data: DiffNode }
  | {
      readonly kind: "lines";
      readonly lines: readonly DiffLine[];
      /** Both texts hold the same data. */
      readonly isFormatting: boolean;
      /** The unchanged lines have been emptied, and are only counted. */
      readonly hasOnlyChanges?: boolean;
    }
);

export type DiffLine = readonly [action: DiffAction, text: string];

export const hiddenValue = "(sensitive value)";

export const formattingNote = "only formatting, comments or key order differ";

export function copyNote(argument: string): string {
  return `(includes the changes shown in ${argument})`;
}

export type DiffShape =
  | {
      readonly kind: "primitive";
      readonly isString: boolean;
      readonly before: Json;
      readonly after: Json;
      /** For arrays in a string that holds JSON. */
      readonly sequences: SequenceStyle;
      /** Only in a smallest diff. */
      readonly text?: TextDiff;
    }
  /** Known after apply; `before` as a deletion where there was something. */
  | { readonly kind: "unknown"; readonly before?: DiffNode }
  | {
      readonly kind: "sensitive" | "sensitiveBlock";
      readonly inner: DiffNode;
      readonly wasSensitive: boolean;
      readonly isSensitive: boolean;
    }
  | { readonly kind: "writeOnly"; readonly isSensitive: boolean }
  /** Both sides exist and have nothing in common, such as a list that becomes a string. */
  | { readonly kind: "typeChange"; readonly before: DiffNode; readonly after: DiffNode }
  /** With `context` one unchanged neighbour of each change is shown too. */
  | { readonly kind: "list"; readonly elements: readonly DiffNode[]; readonly context: boolean }
  /** `nested`: its elements have a schema of their own, and say themselves that they force replacement. */
  | { readonly kind: "set"; readonly elements: readonly DiffNode[]; readonly nested: boolean }
  /** Keys are padded to one width where `aligned`. */
  | { readonly kind: "map"; readonly elements: ReadonlyMap<string, DiffNode>; readonly aligned: boolean }
  /** `nested`: its attributes have a schema of their own and tell their deletion one by one. */
  | { readonly kind: "object"; readonly attributes: ReadonlyMap<string, DiffNode>; readonly nested: boolean }
  | BlockShape;

export interface BlockShape {
  readonly kind: "block";
  readonly attributes: ReadonlyMap<string, DiffNode>;
  /** By block type name, each with the blocks in order; a map block's label is its `key`. */
  readonly blocks: ReadonlyMap<string, readonly NestedBlockDiff[]>;
}

export interface NestedBlockDiff {
  readonly key?: string;
  readonly isInSet?: boolean;
  readonly diff: DiffNode;
}

/** The action of a container, from its own start value and those of its parts that change. */
export function combineActions(own: DiffAction, parts: Iterable<DiffAction>): DiffAction {
  let action = own;
  for (const part of parts) if (part !== "no-op" && part !== action) action = "update";
  return action;
}

/** What becomes of a container by itself: there before, after, or both. */
export function ownAction(before: Json | undefined, after: Json | undefined): DiffAction {
  const was = before !== undefined && before !== null;
  const is = after !== undefined && after !== null;
  if (was === is) return "no-op";
  return is ? "create" : "delete";
}
