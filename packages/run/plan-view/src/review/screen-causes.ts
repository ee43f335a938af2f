import { type ChangeDocument, formatJson } from "@landform/json-output";
import { createLineScanner, isNamedSecret } from "@landform/lint/secrets";
import type { CauseStep } from "./cause-step.js";

const base64 = /[A-Za-z\d+/]{16}/;

/** The source line of an encoded value can spell out a secret that the full plan does not. Such a line is not quoted. */
export function screenCauses(causes: readonly CauseStep[], { after }: ChangeDocument): readonly CauseStep[] {
  return base64.test(formatJson(after ?? null)) ? causes.map(screenStep) : causes;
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
