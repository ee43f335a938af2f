import {
  argumentError,
  asString,
  type CtyFunction,
  callFunction,
  elementsOf,
  type FunctionError,
  functionRefusal,
  hasMark,
  type Value,
  withoutMarksDeep,
} from "@landform/cty";
import type { FunctionTable, MissingFunction } from "@landform/hcl";
import { type FunctionOptions, functionTable } from "@landform/lang";
import { isLaterThanSupported } from "./check-release.js";
import { withCallReplaced } from "./observed-function.js";
import { hasTofuFunctions, type Series } from "./pinned-release.js";

/** Terragrunt has the HCL library of this release. Before 1.2, it has the functions of Terraform 0.15 and a few of its own. */
export const languageRelease = "terraform-1.12";

/** The functions of that release that Terragrunt lacks before 1.2. */
export const laterFunctions = /^(?:core::.*|convert|ephemeralasnull|issensitive|plantimestamp|templatestring)$/;

/** The functions that Terragrunt 1.2 has gained from OpenTofu 1.13. */
export const tofuFunctions =
  /^(?:assume\w+|base64gunzip|cidrcontains|ephemeralasnull|issensitive|templatestring|urldecode)$/;

/** The functions of OpenTofu 1.13 that Terragrunt 1.2 lacks. */
const omittedFunctions = /^(?:core::.*|convert|plantimestamp)$/;

/** Functions that Terragrunt adds to those of Terraform 0.15. They are not available inside templates. */
const addedFunctions = /^(?:endswith|startswith|strcontains|timecmp)$/;

/** Returns the error that Terragrunt's older version of a function gives for these arguments, if any. */
type Check = (args: readonly Value[]) => FunctionError | undefined;

/**
 * A check for a null argument. Terragrunt does not fail on one: the result is unknown, and reaches the module as an
 * empty string.
 */
const nullAt =
  (index: number): Check =>
  ({ [index]: given }) =>
    given?.kind === "null" && given.type.kind === "dynamic"
      ? functionRefusal("Terragrunt gives no usable result for null. Test for null before the call")
      : undefined;

const withoutLeadingZeros: Check = ([prefix]) =>
  /(?:^|\.)0\d+(?=[./])/.test(textOf(prefix)) ? argumentError(0, "remove the leading zeros of the address") : undefined;

const checks: Readonly<Record<string, Check>> = {
  cidrhost: withoutLeadingZeros,
  cidrsubnet: withoutLeadingZeros,
  cidrsubnets: withoutLeadingZeros,
  cidrnetmask: (args) =>
    textOf(args[0]).includes(":")
      ? functionRefusal("only IPv4 has netmasks. Use the length of the prefix")
      : withoutLeadingZeros(args),
  contains: nullAt(1),
  nonsensitive: ([given]) =>
    given === undefined || given.kind === "unknown" || hasMark(given, "sensitive")
      ? undefined
      : argumentError(0, "this value is not sensitive, so remove the call"),
  sum: ([list]) =>
    firstOf(list)?.type.kind === "string" ? argumentError(0, "convert the strings with tonumber()") : undefined,
  ...Object.fromEntries(["bool", "list", "map", "number", "set", "string"].map((type) => [`to${type}`, nullAt(0)])),
};

/** Lets the caller replace or wrap a built-in function. */
type Adapt = (name: string, found: CtyFunction) => CtyFunction;

/**
 * The functions that Terragrunt takes from Terraform or OpenTofu, in the release that `seriesFor` gives for a call. A call
 * fails exactly where it fails in Terragrunt, so that `try` gives the same result. `adapt` also applies inside templates.
 */
export function builtInFunctions(
  options: Omit<FunctionOptions, "dialect">,
  seriesFor: (name: string) => Series | undefined,
  adapt: Adapt,
): FunctionTable {
  const without = (table: FunctionTable, ...missing: readonly RegExp[]): FunctionTable => {
    const isMissing = (name: string): boolean => missing.some((pattern) => pattern.test(name));
    return {
      names: () => [...table.names()].filter((name) => !isMissing(name)),
      get(name) {
        const found = isMissing(name) ? undefined : table.get(name);
        return found && adapt(name, hasTofuFunctions(seriesFor(name)) ? found : withOlderCheck(name, found));
      },
      explainMissing: (name) => explainMissing(name, seriesFor(name)),
    };
  };
  const ofTerraform = functionTable({
    ...options,
    dialect: languageRelease,
    inTemplates: (table) => without(table, laterFunctions, addedFunctions),
  });
  const older = without(ofTerraform, laterFunctions);
  const inTemplates = (table: FunctionTable) => without(table, omittedFunctions);
  const newer = without(functionTable({ ...options, dialect: "tofu-1.13", inTemplates }), omittedFunctions);
  return {
    ...older,
    get(name) {
      if (name === "base64gzip_compat") return ofTerraform.get("base64gzip");
      return (hasTofuFunctions(seriesFor(name)) ? newer : older).get(name);
    },
  };
}

function explainMissing(name: string, series: Series | undefined): MissingFunction | undefined {
  const summary = "Call to unknown function";
  if (series !== undefined && isLaterThanSupported(series)) {
    const detail = `landform has no function named "${name}", but Terragrunt ${series.join(".")} may. Check the spelling, or run this unit with Terragrunt.`;
    return { summary, detail, isRefusal: true };
  }
  if (hasTofuFunctions(series) || !tofuFunctions.test(name)) return undefined;
  return { summary, detail: `"${name}" needs a pin or a terragrunt_version_constraint of Terragrunt 1.2 or later.` };
}

function withOlderCheck(name: string, found: CtyFunction): CtyFunction {
  const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
  return check ? withCallReplaced(found, (args) => check(args) ?? callFunction(found, args)) : found;
}

function textOf(marked: Value | undefined): string {
  const value = marked && withoutMarksDeep(marked).value;
  return value?.kind === "known" && value.type.kind === "string" ? asString(value) : "";
}

function firstOf(marked: Value | undefined): Value | undefined {
  const value = marked && withoutMarksDeep(marked).value;
  const isSequence = value?.kind === "known" && ["list", "set", "tuple"].includes(value.type.kind);
  return isSequence ? [...elementsOf(value)][0]?.[1] : undefined;
}
