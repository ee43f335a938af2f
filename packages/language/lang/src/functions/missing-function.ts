import { quoted } from "@landform/diagnostics";
import { dialectOfLanguage, isLaterThanKnown, toolOf } from "@landform/dialect";
import type { Dialect, MissingFunction } from "@landform/hcl";

/** Why there is no function `name`. Undefined if the usual message will do. */
export function explainMissingFunction(name: string, dialect: Dialect): MissingFunction | undefined {
  const release = dialectOfLanguage(dialect);
  const isBuiltInName = !name.replace(/^core::/, "").includes("::");
  if (isBuiltInName && isLaterThanKnown(release)) {
    const detail = `landform has no function named ${quoted(name)}, but ${release.productName} ${release.version} may. Check the spelling, or upgrade landform.`;
    return { summary: "Call to unknown function", detail, isRefusal: true };
  }
  if (!name.includes("::")) return undefined;
  return toolOf(dialect) !== "tofu" ? explainForTerraform(name) : explainForTofu(name);
}

function explainForTerraform(name: string): MissingFunction {
  const [namespace = "", provider = "", ...rest] = name.split("::");
  const summary = "Unknown provider function";
  if (namespace !== "provider") {
    const rule = "Write provider::NAME::FUNCTION.";
    return { summary, detail: `The function namespace ${quoted(namespace)} is not valid. ${rule}` };
  }
  if (rest.length === 0) {
    return { summary, detail: "A name is missing. Write provider::NAME::FUNCTION." };
  }
  const advice = `Check the spelling, and that required_providers in this module has an entry ${quoted(provider)}.`;
  return { summary, detail: `There is no function named ${quoted(name)}. ${advice}` };
}

function explainForTofu(name: string): MissingFunction {
  const [namespace, provider = "", ...rest] = name.split("::");
  if (namespace === "core") {
    const base = name.slice("core::".length);
    return {
      summary: "Call to unknown function",
      detail: `There is no builtin (core::) function named ${quoted(base)}.`,
    };
  }
  if (namespace !== "provider") {
    return {
      summary: "Unknown function namespace",
      detail: `${quoted(name)} has an unknown prefix. Use provider:: or core::.`,
    };
  }
  if (rest.length === 0 || rest.length > 2) {
    const form = "provider::NAME::FUNCTION or provider::NAME::ALIAS::FUNCTION";
    return {
      summary: "Unable to parse provider function",
      detail: `invalid provider function ${quoted(name)}: expected ${form}`,
    };
  }
  return {
    summary: "Unknown function provider",
    detail: `Add ${quoted(provider)} to required_providers in this module to call its functions.`,
  };
}
