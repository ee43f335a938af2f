import { type ChangeDocument, isJsonArray, isJsonObject, type Json } from "@landform/json-output";
import { createLineScanner, isNamedSecret } from "@landform/lint/secrets";
import type { CauseStep } from "./cause-step.js";

const base64 = /[A-Za-z\d+/]{16}/;

/** The source line of an encoded value can spell out a secret that the full plan does not. Such a line is not quoted. */
export function screenCauses(causes: readonly CauseStep[], { after }: ChangeDocument): readonly CauseStep[] {
  return mayHoldBase64(after ?? null) ? causes.map(screenStep) : causes;
}

function mayHoldBase64(value: Json): boolean {
  if (typeof value === "string") return base64.test(value);
  if (isJsonArray(value)) return value.some(mayHoldBase64);
  return isJsonObject(value) && (Object.keys(value).some(mayHoldBase64) || Object.values(value).some(mayHoldBase64));
}

function screenStep(step: CauseStep): CauseStep {
  const isSource = step.location !== undefined && !step.isSetting;
  return {
    ...step,
    ...(isSource && quotesSecret(step.text) && { text: "" }),
    ...(step.steps && { steps: step.steps.map(screenStep) }),
  };
}

/** A quoted line can be cut before the closing quote. */
const namedStrings = /(?:([\w-]+)"? *[=:] *)?"((?:[^"\\]|\\.)*)"?/g;

function quotesSecret(source: string): boolean {
  return [...source.matchAll(namedStrings)].some(([, name = "", literal = ""]) => {
    const lines = literal.replaceAll('\\"', '"').split("\\n");
    return isNamedSecret(literal, name) || [...lines.keys()].some(createLineScanner(lines));
  });
}
