import type { Reference } from "@landform/addrs";
import type { Expression, TraversalStep } from "@landform/hcl";
import { anyKey, type Selector, selectorOf } from "../evaluate/selector.js";
import { pathOf } from "../walk/relevance/relevant-attributes.js";
import type { FileRead } from "./data-files/file-reads.js";

/** A reference, a file or a written value, and the part of it that is used. */
export type Use = ReferenceUse | FileUse | WrittenUse;

/** Only an exact trace has these. */
export interface WrittenUse extends UsedPart {
  readonly written: Expression;
  /** The trace ends here without a place. */
  readonly isHidden?: boolean;
}

/** As the last step of a selector in an exact trace: the key of the element, not its value. */
export const itsKey = "\0key";

export interface ReferenceUse extends UsedPart {
  readonly reference: Reference;
}

export interface FileUse extends UsedPart {
  readonly read: FileRead;
  /** The function whose result the selector applies to, such as `yamldecode`. */
  readonly decoder?: string;
}

/** The place of a value among alternatives, as in `merge`, `try`, `coalesce` and `lookup`. */
export interface Precedence {
  /** It applies only where another value is absent, so it may be unchanged, and an override deleted. */
  readonly isFallback?: boolean | undefined;
  /** It takes precedence over a fallback. */
  readonly isOverride?: boolean | undefined;
}

interface UsedPart extends Precedence {
  /** It only chooses among values, as a key, a condition or a path does. False rules that out for all behind it. */
  readonly isChoice?: boolean | undefined;
  readonly selector: Selector;
  /** Set where the trace could not be narrowed: whether the subject is used at all, or only which `part` of it is. */
  readonly doubt?: "subject" | "part";
}

export function useOf(reference: Reference, selector: Selector = []): Use {
  return { reference, selector: after(reference.remaining, selector) };
}

/** Every step that follows more than was asked for must pass its uses through this. */
export function uncertainIf(isUncertain: boolean, uses: readonly Use[]): readonly Use[] {
  return isUncertain ? uses.map((use) => ({ ...use, doubt: "subject" })) : uses;
}

export function withPrecedence({ isFallback, isOverride }: Precedence, uses: readonly Use[]): readonly Use[] {
  if (!isFallback && !isOverride) return uses;
  return uses.map((use) => ({ ...use, ...(isFallback && { isFallback }), ...(isOverride && { isOverride }) }));
}

export function choosing(uses: readonly Use[], isChoice = true): readonly Use[] {
  return uses.map((use) => ({ ...use, isChoice: isChoice && use.isChoice !== false }));
}

/** Whether `selector` asks for less than the whole value. */
export function isPartial(selector: Selector): boolean {
  return selector.some((step) => step !== anyKey);
}

export function after(steps: readonly TraversalStep[], selector: Selector): Selector {
  return [...selectorOf(pathOf(steps)), ...selector];
}
