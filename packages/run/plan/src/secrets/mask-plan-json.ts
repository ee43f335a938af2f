import { createSecretMasker } from "./secret-masker.js";
import { minDigits } from "./value-texts.js";

const changeValues = "(before|after|before_identity|after_identity|importing|generated_config)";
const values = String.raw`(planned_values|prior_state\.values)`;

/** Matches the paths in a JSON plan below which strings and numbers are values. Array elements are `#`. */
const valuePath = new RegExp(
  `^(${[
    String.raw`variables\.[^.]*\.value`,
    String.raw`(resource_changes\.#|resource_drift\.#|deferred_changes\.#\.resource_change)\.change\.${changeValues}`,
    String.raw`output_changes\.[^.]*\.${changeValues}`,
    String.raw`action_invocations\.#\.config_values`,
    String.raw`${values}\.outputs\.[^.]*\.value`,
    String.raw`${values}\.root_module(\.child_modules\.#)*\.resources\.#\.(values|identity)`,
    String.raw`configuration\..*\.(constant_value|variables\.[^.]*\.default)`,
    String.raw`checks\.#\.instances\.#\.problems`,
  ].join("|")})(\\.|$)`,
);

const tokens = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[[\]{}]|-?\d[\d.e+-]*/gi;

/**
 * Replace the values of a JSON plan that contain one of `secrets`. Placeholders are numbered, so that a change stays a
 * change, and a number becomes a negative number. The text is edited in place, because parsing it would round large numbers.
 */
export function maskPlanJson(text: string, secrets: readonly string[]): string {
  if (secrets.length === 0) return text;
  const { hasSecret } = createSecretMasker(secrets);
  const numbers = new Map<string, number>();
  const numberOf = (token: string): number => {
    if (!numbers.has(token)) numbers.set(token, numbers.size + 1);
    return numbers.get(token) ?? 0;
  };
  const path: string[] = [];
  // A plan repeats each value of the state four times.
  const searched = new Map<string, boolean>();
  const isSecret = (token: string): boolean => {
    const isFound = searched.get(token) ?? hasSecret(token.startsWith('"') ? JSON.parse(token) : token);
    searched.set(token, isFound);
    return isFound && valuePath.test(path.join("."));
  };
  let [masked, copied] = ["", 0];
  for (const { 0: token, 1: literal, 2: colon, index } of text.matchAll(tokens)) {
    if (token === "[" || token === "{") path.push("#");
    else if (token === "]" || token === "}") path.pop();
    else if (literal !== undefined && colon !== undefined) path[path.length - 1] = literal.slice(1, -1);
    else if ((literal !== undefined || token.length >= minDigits) && isSecret(token)) {
      const placeholder = literal === undefined ? `-${numberOf(token)}` : `"(sensitive value ${numberOf(token)})"`;
      masked += text.slice(copied, index) + placeholder;
      copied = index + token.length;
    }
  }
  return masked + text.slice(copied);
}
