import { parseDuration } from "@landform/diagnostics/go-time";

/**
 * Command-line flags with the rules of Go's `flag` package, which people's scripts rely on: one or two dashes,
 * `-name=value` or `-name value`, booleans only with `=`, and the first argument that is not a flag ends them.
 */
export interface FlagSpec<T> {
  readonly takesValue: boolean;
  readonly initial: T;
  /** The new value after one more occurrence with `text`; `undefined` if the text is not acceptable. */
  accept(current: T, text: string): T | undefined;
  /** An invalid boolean value has its own error message. */
  readonly boolean: boolean;
}

export type FlagSet = Readonly<Record<string, FlagSpec<unknown>>>;
export type FlagValues<Flags extends FlagSet> = {
  readonly [Name in keyof Flags]: Flags[Name] extends FlagSpec<infer T> ? T : never;
};

export interface ParsedFlags<Flags extends FlagSet> {
  readonly flags: FlagValues<Flags>;
  /** Names of the flags that were written, for "only if given" rules. */
  readonly given: ReadonlySet<string>;
  /** Names of the flags whose value is not their default. */
  readonly used: readonly string[];
  readonly args: readonly string[];
  /** The first error, worded as in Go's package. */
  readonly error?: string;
  /** The name of the flag that `error` is about. Unlike `error`, it has no value that could be secret. */
  readonly refused?: string;
  /** `-h` or `-help` was among the flags. */
  readonly help: boolean;
}

export const flag = {
  bool: (initial = false): FlagSpec<boolean> => ({
    takesValue: false,
    initial,
    accept: (_, text) => parseBool(text),
    boolean: true,
  }),
  /** Undefined when absent. */
  optionalBool: (): FlagSpec<boolean | undefined> => ({
    takesValue: false,
    initial: undefined,
    accept: (_, text) => parseBool(text),
    boolean: true,
  }),
  string: (initial = ""): FlagSpec<string> => ({
    takesValue: true,
    initial,
    accept: (_, text) => text,
    boolean: false,
  }),
  /** Undefined when absent or empty: scripts pass `-state="$UNSET"`. */
  optionalString: (): FlagSpec<string | undefined> => ({
    takesValue: true,
    initial: undefined,
    accept: (_, text) => text,
    boolean: false,
  }),
  integer: (initial: number): FlagSpec<number> => ({
    takesValue: true,
    initial,
    accept: (_, text) => parseInteger(text),
    boolean: false,
  }),
  /** In milliseconds. */
  duration: (initialMs = 0): FlagSpec<number> => ({
    takesValue: true,
    initial: initialMs,
    accept: (_, text) => parseDurationMs(text),
    boolean: false,
  }),
  list: (): FlagSpec<readonly string[]> => ({
    takesValue: true,
    initial: [],
    accept: (current, text) => [...current, text],
    boolean: false,
  }),
};

/** Values of several flags in the order written, as `-var` and `-var-file` need: later ones win over earlier. */
export interface OrderedFlag {
  readonly name: string;
  readonly value: string;
}

export function parseFlags<Flags extends FlagSet>(
  argv: readonly string[],
  specs: Flags,
  onFlag?: (flag: OrderedFlag) => void,
): ParsedFlags<Flags> {
  const values: Record<string, unknown> = {};
  for (const [name, spec] of Object.entries(specs)) values[name] = spec.initial;
  const given = new Set<string>();
  let help = false;
  let at = 0;
  const result = (error?: string, refused?: string): ParsedFlags<Flags> => ({
    // Every name of `specs` was set above, by its own spec.
    flags: values as FlagValues<Flags>,
    given,
    used: [...given].filter((name) => values[name] !== specs[name]?.initial),
    args: argv.slice(at),
    help,
    ...(error === undefined ? {} : { error }),
    ...(refused === undefined ? {} : { refused }),
  });
  while (at < argv.length) {
    const argument = argv[at] ?? "";
    if (argument.length < 2 || !argument.startsWith("-")) break;
    at++;
    if (argument === "--") break;
    const parsed = splitFlag(argument);
    if (parsed === undefined) return result(`bad flag syntax: ${argument}`);
    const spec = Object.hasOwn(specs, parsed.name) ? specs[parsed.name] : undefined;
    if (spec === undefined) {
      if (parsed.name !== "help" && parsed.name !== "h")
        return result(`flag provided but not defined: -${parsed.name}`, parsed.name);
      help = true;
      continue;
    }
    let text = parsed.value;
    if (text === undefined && spec.takesValue) {
      text = argv[at];
      if (text === undefined) return result(`flag needs an argument: -${parsed.name}`, parsed.name);
      at++;
    }
    const next: unknown = spec.accept(values[parsed.name], text ?? "true");
    if (next === undefined) return result(refusal(spec, parsed.name, text ?? ""), parsed.name);
    values[parsed.name] = next === "" && spec.initial === undefined ? undefined : next;
    given.add(parsed.name);
    onFlag?.({ name: parsed.name, value: text ?? "true" });
  }
  return result();
}

/** Remove the flags in `names`, each of which takes a value, from any position before `--`. */
export function takeFlags(
  argv: readonly string[],
  names: readonly string[],
): { readonly taken: readonly OrderedFlag[]; readonly rest: readonly string[] } {
  const taken: OrderedFlag[] = [];
  const rest: string[] = [];
  let at = 0;
  for (; at < argv.length && argv[at] !== "--"; at++) {
    const argument = argv[at] ?? "";
    const parsed = argument.startsWith("-") ? splitFlag(argument) : undefined;
    const value = parsed !== undefined && names.includes(parsed.name) ? (parsed.value ?? argv[++at]) : undefined;
    if (parsed === undefined || value === undefined) rest.push(argument);
    else taken.push({ name: parsed.name, value });
  }
  return { taken, rest: [...rest, ...argv.slice(at)] };
}

function refusal(spec: FlagSpec<unknown>, name: string, text: string): string {
  return spec.boolean
    ? `invalid boolean value ${JSON.stringify(text)} for -${name}: parse error`
    : `invalid value ${JSON.stringify(text)} for flag -${name}: parse error`;
}

function splitFlag(argument: string): { readonly name: string; readonly value: string | undefined } | undefined {
  const body = argument.slice(argument.startsWith("--") ? 2 : 1);
  if (body === "" || body.startsWith("-") || body.startsWith("=")) return undefined;
  const equals = body.indexOf("=");
  return equals < 0 ? { name: body, value: undefined } : { name: body.slice(0, equals), value: body.slice(equals + 1) };
}

const boolWords: ReadonlyMap<string, boolean> = new Map([
  ...["1", "t", "T", "TRUE", "true", "True"].map((word): [string, boolean] => [word, true]),
  ...["0", "f", "F", "FALSE", "false", "False"].map((word): [string, boolean] => [word, false]),
]);

/** Parse a boolean by Go's rules. */
export function parseBool(text: string): boolean | undefined {
  return boolWords.get(text);
}

function parseInteger(text: string): number | undefined {
  if (!/^[+-]?(?:0x[0-9a-fA-F]+|0o?[0-7]+|0b[01]+|\d+)$/.test(text)) return undefined;
  const negative = text.startsWith("-");
  const digits = text.replace(/^[+-]/, "").replace(/^0(?=[0-7]+$)/, "0o");
  const value = Number(digits);
  return Number.isSafeInteger(value) ? (negative ? -value : value) : undefined;
}

/** A Go duration such as `1h30m` or `500ms`, in milliseconds; a bare `0` needs no unit. */
export function parseDurationMs(text: string): number | undefined {
  const nanoseconds = parseDuration(text);
  return typeof nanoseconds === "string" ? undefined : Number(nanoseconds) / 1e6;
}
