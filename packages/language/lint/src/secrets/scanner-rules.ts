// Runs secretlint's rules on a text. Its own runner is asynchronous and made for files, and the rules need little of it.

import { rules } from "@secretlint/secretlint-rule-preset-recommend";

/** The part of secretlint's interface for rules that scanning a text needs. */
interface Rule {
  readonly meta: { readonly type: string };
  create(context: RuleContext, options: object): { file?(source: { content: string; ext: string }): unknown };
}

interface RuleContext {
  createTranslator(): () => string;
  report(): void;
}

/** Use only the scanning rules. The preset's other rule lets a comment in the text turn the scanner off. */
const scanners = rules.filter((rule: Rule) => rule.meta.type === "scanner");

let isFound = false;

const context: RuleContext = {
  createTranslator: () => () => "",
  report() {
    isFound = true;
  },
};

/** Setting a rule up costs more than running it on a short text, so that is done once. */
const handlers = scanners.map((rule: Rule) => rule.create(context, {}));

/** Whether one of the rules finds a credential in `text`. */
export function matchesScannerRule(text: string): boolean {
  isFound = false;
  return handlers.some((handler) => {
    handler.file?.({ content: text, ext: "" });
    return isFound;
  });
}
