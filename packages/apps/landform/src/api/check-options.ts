import { parsePattern } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { isPlainObject, type OptionDeclaration, optionDeclarations } from "@landform/project";
import { errorDiagnostic } from "./error.js";
import type { InitSettings } from "./options.js";

/**
 * Reject unknown options and values of the wrong type. Ignoring a misspelled `targets` would destroy everything, and
 * `variables` without its `await` would apply the defaults.
 */
export function optionProblems(options: unknown, known: readonly string[]): readonly Diagnostic[] {
  const details = isRecord(options) && isPlainObject(options) ? problemsIn(options, known, "") : [notOptions(options)];
  return details.map((detail) => errorDiagnostic("Invalid option", detail));
}

function notOptions(value: unknown): string {
  const hint = value instanceof Promise ? " Is an await missing?" : "";
  return `The options must be a plain object, such as { signal }.${hint}`;
}

function problemsIn(options: object, known: readonly string[], prefix: string): readonly string[] {
  return Object.entries(options).flatMap(([name, value]: [string, unknown]) => {
    if (value === undefined) return [];
    const option = `"${prefix}${name}"`;
    if (!known.includes(name)) return [`There is no option ${option} here. The options are: ${known.join(", ")}.`];
    const rule = rules.get(name);
    if (rule !== undefined && !rule.accepts(value))
      return [
        `The option ${option} must be ${rule.expected}.${value instanceof Promise ? " Is an await missing?" : ""}`,
      ];
    if (name === "targets" && Array.isArray(value) && value.length === 0)
      return ['The option "targets" is empty. Leave it out to include every resource.'];
    if (name === "refresh" && value === false && onlyRefreshes(options))
      return ['"refresh: false" turns off the only thing that the mode "refresh-only" does. Remove one of the two.'];
    return name === "init" && isRecord(value) ? problemsIn(value, initKeys, "init.") : [];
  });
}

function onlyRefreshes(options: object): boolean {
  return Reflect.get(options, "mode") === "refresh-only" && Reflect.get(options, "invoke") === undefined;
}

const initKeys: readonly (keyof InitSettings)[] = [
  "upgrade",
  "backendConfig",
  "changedBackend",
  "readOnlyLockFile",
  "pluginDirectories",
];

interface Rule {
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

const isString = (value: unknown): boolean => typeof value === "string";
const isFunction = (value: unknown): boolean => typeof value === "function";
const isBoolean = (value: unknown): boolean => typeof value === "boolean";
const isFileContent = (value: unknown): boolean => isString(value) || ArrayBuffer.isView(value);

/** An object whose properties are its content, unlike an array, a map or a promise. */
function isRecord(value: unknown): value is object {
  return /^\[object (Object|Module)]$/.test(Object.prototype.toString.call(value));
}

function hasMethod(name: string): Rule["accepts"] {
  return (value) => typeof value === "object" && value !== null && isFunction(Reflect.get(value, name));
}

function oneOf(...choices: readonly string[]): Rule {
  const expected = `one of ${choices.map((choice) => `"${choice}"`).join(", ")}`;
  return { expected, accepts: (value) => typeof value === "string" && choices.includes(value) };
}

const boolean: Rule = { expected: "true or false", accepts: isBoolean };
const string: Rule = { expected: "a string", accepts: isString };
const strings: Rule = {
  expected: "an array of strings",
  accepts: (value) => Array.isArray(value) && value.every(isString),
};
const array: Rule = { expected: "an array", accepts: Array.isArray };

const limitMinimums: ReadonlyMap<string, number> = new Map([
  ["parallelism", 1],
  ["retries", 0],
  ["retryDelayMs", 0],
  ["timeoutMs", 0],
]);

function isLimit(limit: unknown): boolean {
  if (!isRecord(limit)) return false;
  const pattern: unknown = Reflect.get(limit, "pattern");
  if (typeof pattern !== "string" || parsePattern(pattern.includes(".") ? pattern : `${pattern}.*`) === undefined)
    return false;
  return Object.entries(limit).every(([name, value]: [string, unknown]) => {
    if (name === "pattern" || value === undefined) return true;
    const minimum = limitMinimums.get(name);
    return minimum !== undefined && typeof value === "number" && value >= minimum;
  });
}

function isVariableSource(source: unknown): boolean {
  return isString(source) || (isRecord(source) && ["name", "text"].every((key) => isString(Reflect.get(source, key))));
}

/** The rules for the declared options of a run, by their type. */
const typeRules: Readonly<Record<OptionDeclaration["type"], Rule>> = {
  boolean,
  setting: boolean,
  address: string,
  addresses: strings,
  mode: oneOf("normal", "destroy", "refresh-only"),
  count: { expected: "a positive integer", accepts: (value) => Number.isInteger(value) && Number(value) > 0 },
  limits: {
    expected:
      'an array such as [{ pattern: "aws_*", parallelism: 2 }], whose other members are retries, retryDelayMs and timeoutMs',
    accepts: (value) => Array.isArray(value) && value.every(isLimit),
  },
};

const table: readonly (readonly [names: readonly string[], Rule])[] = [
  ...optionDeclarations.map(({ name, type }) => [[name], typeRules[type]] as const),
  [
    ["force", "create", "write", "upgrade", "readOnly", "readOnlyLockFile", "withDependencies", "withDependents"],
    boolean,
  ],
  [["generateConfig", "showSensitive", "allowIncomplete"], boolean],
  [["id", "contains", "where"], string],
  [["addresses", "show"], strings],
  [["workspace", "testDirectory", "changedSince", "since"], string],
  [
    ["rootParallelism"],
    { expected: "a number, at least 1", accepts: (value) => typeof value === "number" && value >= 1 },
  ],
  [
    ["dialect"],
    {
      expected: "a string or a Dialect",
      accepts: (value) => isString(value) || (isRecord(value) && isString(Reflect.get(value, "version"))),
    },
  ],
  [["variableFiles"], { ...strings, accepts: (value) => Array.isArray(value) && value.every(isVariableSource) }],
  [["outputFormat"], oneOf("text", "json")],
  [["filter", "backendConfig", "pluginDirectories", "secrets", "secretVariables", "secretOutputs", "roots"], strings],
  [["names", "tags", "providerConfigs"], strings],
  [["policies"], array],
  [["variables", "env", "providers"], { expected: "an object with a property for each name", accepts: isRecord }],
  [
    ["files"],
    {
      expected: "an object with the text or the bytes of each file",
      accepts: (value) => isRecord(value) && Object.values(value).every(isFileContent),
    },
  ],
  [
    ["directory"],
    {
      expected: "a path or a file URL",
      accepts: (value) => isString(value) || (value instanceof URL && value.protocol === "file:"),
    },
  ],
  [["init"], { expected: "false or an object of settings", accepts: (value) => isBoolean(value) || isRecord(value) }],
  [["onEvent", "onOutput"], { expected: "a function", accepts: isFunction }],
  [
    ["review"],
    { expected: "a function or an array of functions", accepts: (value) => [value].flat().every(isFunction) },
  ],
  [["allowUnknownCreates"], boolean],
  [["signal", "drain"], { expected: "an AbortSignal", accepts: hasMethod("addEventListener") }],
  [["backend"], { expected: "a Backend, such as the result of memoryBackend()", accepts: hasMethod("open") }],
  [["lockTimeoutMs"], { expected: "a number, 0 or more", accepts: (value) => typeof value === "number" && value >= 0 }],
  [["changedBackend"], oneOf("copyStates", "forget")],
];

const rules: ReadonlyMap<string, Rule> = new Map(table.flatMap(([names, rule]) => names.map((name) => [name, rule])));
