import { type Diagnostic, quoted } from "@landform/diagnostics";
import type { UserFiles } from "@landform/typescript";
import { isKnownType, type PlanToCheck } from "../plan-to-check.js";
import { currentSite, type Site } from "./sites.js";

/** The names that one call of a check compares with the types of changes. */
export class SoughtTypes {
  readonly #planned: ReadonlySet<unknown>;
  readonly #files: UserFiles;
  readonly #sought = new Map<string, Site>();
  readonly #searched = new WeakSet<object>();

  constructor(planned: ReadonlySet<string>, files: UserFiles) {
    this.#planned = planned;
    this.#files = files;
  }

  noteComparison(value: unknown, other: unknown): void {
    if (this.#planned.has(value) && typeof other === "string" && !this.#sought.has(other))
      this.#sought.set(other, currentSite(this.#files));
  }

  /** `collection` is a list, a set, a map or an object. */
  noteSearch(collection: unknown, key: unknown): void {
    if (!this.#planned.has(key) || typeof collection !== "object" || collection === null) return;
    if (this.#searched.has(collection)) return;
    this.#searched.add(collection);
    const isKeyed = collection instanceof Map || collection instanceof Set;
    const names = Array.isArray(collection) ? collection : isKeyed ? collection.keys() : Object.keys(collection);
    for (const name of names) this.noteComparison(key, name);
  }

  /** A warning for each type that its provider does not have. It is no error, because another version may have it. */
  problems(subject: PlanToCheck): readonly Diagnostic[] {
    const planned = [...this.#planned].map(String);
    const names = [...this.#sought.keys()].filter((name) => /^[a-z\d]+(?:_[a-z\d]+)+$/.test(name));
    const real = names.filter((name) => this.#planned.has(name) || isKnownType(subject, name));
    return names.flatMap((name): readonly Diagnostic[] => {
      if (real.includes(name) || !planned.some((type) => firstWord(type) === firstWord(name))) return [];
      const isAlike = (type: string): boolean =>
        firstWord(type) === firstWord(name) && lastWord(type) === lastWord(name);
      const meant = real.some(isAlike) ? [] : planned.filter(isAlike).map((type) => quoted(type));
      const guess = meant.length > 0 ? ` Did you mean ${meant.join(" or ")}?` : "";
      const detail = `A policy looks for the type ${quoted(name)}, which no provider of the plan has.${guess} If another version of the provider has it, match it with a regular expression.`;
      const range = this.#sought.get(name)?.range;
      return [{ severity: "warning", summary: "Unknown type in a policy", detail, ...(range && { subject: range }) }];
    });
  }
}

function firstWord(type: string): string {
  return type.replace(/_.*/, "");
}

function lastWord(type: string): string {
  return type.replace(/.*_/, "").replace(/s$/, "");
}
