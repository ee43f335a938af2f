import { compareVersions, parseConstraints, parseVersion, satisfies } from "@landform/addrs";
import {
  argumentError,
  asString,
  bool,
  boolValue,
  type CtyFunction,
  convert,
  dynamic,
  type FunctionError,
  friendlyName,
  intValue,
  isConversionError,
  isWhollyKnown,
  number,
  string,
  stringValue,
  type Type,
  unknownValue,
  type Value,
  valuesEqual,
  valueToJson,
  withoutMarksDeep,
} from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import {
  type Dialect,
  didYouMean,
  type Expression,
  type FunctionCallExpression,
  type FunctionTable,
  functionCallsIn,
  type MissingFunction,
  walkExpressions,
} from "@landform/hcl";
import { compilePattern, firstMatch, functionTable } from "@landform/lang";
import { problem } from "./decode.js";
import { getResources } from "./get-resources.js";
import { KeyIndex, plainElements, shortestIndexed } from "./key-index.js";
import { narrowLoop, narrowLoopName } from "./loop-joins.js";

/** The first release with policies. They mean the same whichever release the configuration is written for. */
export const dialect: Dialect = "terraform-1.17";

const standard = functionTable({ dialect, baseDirectory: ".", now: Date.now });

/** Those of Terraform's functions that the policy language has. None reads a file. */
const standardNames =
  `abs alltrue anytrue can ceil chomp chunklist coalescelist compact concat contains csvdecode distinct
  element endswith flatten floor format formatdate formatlist indent issensitive join jsondecode jsonencode keys length log
  lower max merge min nonsensitive one parseint pow range regex regexall reverse sensitive setintersection setproduct
  setsubtract setunion slice sort split startswith strrev substr timeadd timecmp timestamp title tolist toset trim trimprefix
  trimspace trimsuffix try upper values yamldecode yamlencode zipmap`.split(/\s+/);

const notVersion = 'this is not a version such as "1.2.3"';

const ownFunctions: Readonly<Record<string, CtyFunction>> = {
  contains_substring: ofTwoTexts(bool, (text, part) => boolValue(text.includes(part))),
  regex_match: ofTwoTexts(bool, (text, source) => {
    const pattern = compilePattern(source);
    if (!("regexp" in pattern)) return argumentError(1, "this is not a valid regular expression");
    return boolValue(firstMatch(pattern, text) !== undefined);
  }),
  semvercmp: ofTwoTexts(number, (first, second) => {
    const [a, b] = [parseVersion(first), parseVersion(second)];
    if (a === undefined || b === undefined) return argumentError(a === undefined ? 0 : 1, notVersion);
    return intValue(Math.sign(compareVersions(a, b)));
  }),
  semverconstraint: ofTwoTexts(bool, (text, constraint) => {
    const [version, constraints] = [parseVersion(text), parseConstraints(constraint)];
    if (version === undefined) return argumentError(0, notVersion);
    if (constraints === undefined) return argumentError(1, 'this is not a constraint such as ">= 1.2.0"');
    return boolValue(satisfies(version, constraints));
  }),
  type: textOfAny((value) =>
    value.kind === "unknown" && value.type === dynamic ? undefined : friendlyName(value.type),
  ),
  // The text of an unknown value is unknown too: a placeholder could decide a condition.
  valuetostring: textOfAny(valueText),
};

const functions = new Map<string, () => CtyFunction | undefined>([
  ...standardNames.map((name) => [`core::${name}`, () => standard.get(name)] as const),
  ...Object.entries(ownFunctions).map(([name, fn]) => [`core::${name}`, () => fn] as const),
  ["core::contains", () => indexedContains],
  ["core::getresources", () => getResources(undefined)],
  [narrowLoopName, () => narrowLoop],
]);

export function policyFunctions(getresources: CtyFunction): FunctionTable {
  return {
    get: (name) => (name === "core::getresources" ? getresources : functions.get(name)?.()),
    names: () => functions.keys(),
    explainMissing,
  };
}

/** A misspelled function on one side of a conditional is an error only if that side is taken: published policies have some. */
export function checkCall(call: FunctionCallExpression, whole: Expression, diags: DiagnosticSink): void {
  const { name, nameRange, args, expandLast } = call;
  const fn = functions.get(name)?.();
  if (fn === undefined) {
    const { summary, detail } = explainMissing(name);
    if (isUnsupported(name) || !isConditional(call, whole)) diags.add(problem(summary, detail, nameRange));
    return;
  }
  const { variadic, parameters } = fn;
  if (expandLast || args.length === parameters.length || (variadic !== undefined && args.length > parameters.length))
    return;
  const detail = `${name} takes ${variadic === undefined ? "" : "at least "}${parameters.length}, but this call has ${args.length}.`;
  diags.add(problem("Wrong number of function arguments", detail, nameRange));
}

function isConditional(call: FunctionCallExpression, whole: Expression): boolean {
  const sides: Expression[] = [];
  walkExpressions(whole, (inner) => {
    if (inner.kind === "conditional") sides.push(inner.whenTrue, inner.whenFalse);
  });
  return sides.some((side) => functionCallsIn(side).includes(call));
}

function isUnsupported(name: string): boolean {
  return name === "core::gethttprequest" || name === "core::getdatasource" || name.startsWith("plugin::");
}

/** As a refusal, which `core::try` does not hide. */
function explainMissing(name: string): MissingFunction {
  if (isUnsupported(name)) {
    const detail = `Landform does not have ${name}. Pass the data as an input, or write this policy in TypeScript.`;
    return { summary: "Policy function is not supported", detail, isRefusal: true };
  }
  const hint = functions.has(`core::${name}`) ? ` Write core::${name}.` : didYouMean(name, [...functions.keys()]);
  const detail = `The policy language has no function "${name}".${hint}`;
  return { summary: "Call to unknown function", detail, isRefusal: true };
}

/** A primitive as it is, and anything else as JSON. `undefined` if a part is unknown. */
export function valueText(marked: Value): string | undefined {
  const { value } = withoutMarksDeep(marked);
  if (value.kind === "null") return "(null)";
  if (!isWhollyKnown(value)) return undefined;
  const text = convert(value, string);
  if (!isConversionError(text)) return asString(text);
  const json = valueToJson(value, value.type);
  return typeof json === "string" ? JSON.stringify(JSON.parse(json), undefined, 2) : "(not available)";
}

function ofTwoTexts(returns: Type, call: (first: string, second: string) => Value | FunctionError): CtyFunction {
  return {
    description: "",
    parameters: ["first", "second"].map((name) => ({ name, type: string })),
    returnType: () => returns,
    call(args) {
      const [first = "", second = ""] = args.map(asString);
      return call(first, second);
    },
  };
}

function textOfAny(textOf: (value: Value) => string | undefined): CtyFunction {
  return {
    description: "",
    parameters: [{ name: "value", type: dynamic, allowNull: true, allowUnknown: true, allowDynamic: true }],
    returnType: () => string,
    call([value]) {
      const text = value === undefined ? undefined : textOf(value);
      return text === undefined ? unknownValue(string) : stringValue(text);
    },
  };
}

const listIndexes = new WeakMap<Value, KeyIndex>();
const plainContains = standard.get("contains");

/** Policies look for each object's ID in one long list, which they collect from other objects. */
const indexedContains: CtyFunction | undefined = plainContains && {
  ...plainContains,
  call(args, type) {
    const [list, wanted] = args;
    const elements = plainElements(list) ?? [];
    if (list === undefined || wanted?.kind !== "known" || elements.length < shortestIndexed) {
      return plainContains.call(args, type);
    }
    const index = listIndexes.getOrInsertComputed(list, () => new KeyIndex(elements.map((element) => [element])));
    if (index.has(wanted)) return boolValue(true);
    const found = index.select([wanted], (position) => valuesEqual(wanted, elements[position] ?? wanted));
    if (found !== undefined) return boolValue(found.length > 0);
    return wanted.type === string ? unknownValue(bool) : plainContains.call(args, type);
  },
};
