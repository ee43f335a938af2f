/** The answer to a question about a root. A caller has to handle `unknown`, which never means "no". */
export type Answer<Value, Part = undefined> =
  | { readonly kind: "known"; readonly value: Value }
  | {
      readonly kind: "unknown";
      /** Why the answer is not known, worded to follow "because". */
      readonly reason: string;
      /** The part of the answer that has been found. */
      readonly found: Part;
    };

export function known<Value>(value: Value): Answer<Value, never> {
  return { kind: "known", value };
}

export function unknown<Part>(reason: string, found: Part): Answer<never, Part> {
  return { kind: "unknown", reason, found };
}

/** What has been found, whether or not that is all. */
export function foundIn<Value, Part>(answer: Answer<Value, Part>): Value | Part {
  return answer.kind === "known" ? answer.value : answer.found;
}
