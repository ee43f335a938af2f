// The functions of an inline program were loaded by Node, without checks. The inspector reveals where such a function is
// from and which variables it has captured, which is enough to compile a checked copy from its source text.
import { randomUUID } from "node:crypto";
import { type Runtime, Session } from "node:inspector";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { types } from "node:util";

export interface Closure {
  /** `undefined` for Node's own functions, and for code that is in no file. */
  readonly file: string | undefined;
  readonly isBuiltIn: boolean;
  /** Those of the captured variables whose names appear in its source text, with their present values. */
  readonly variables: ReadonlyMap<string, unknown>;
}

export function closureOf(callee: object): Closure {
  const text = Function.prototype.toString.call(callee);
  if (text.endsWith("[native code] }")) return { file: undefined, isBuiltIn: true, variables: new Map() };
  const inspector = new Inspector();
  try {
    const { scriptId, variables } = inspect(callee, inspector);
    const url = inspector.urlOf(scriptId);
    const file = url.startsWith("file:") ? fileURLToPath(url) : path.isAbsolute(url) ? url : undefined;
    return { file, isBuiltIn: url.startsWith("node:"), variables: variables() };
  } finally {
    inspector.close();
  }
}

/** Unlike `closureOf`, this does not look up the file, which is slow. */
export function scopeOf(callee: object): { readonly scriptId: unknown; readonly variables: Closure["variables"] } {
  const inspector = new Inspector();
  try {
    const { scriptId, variables } = inspect(callee, inspector);
    return { scriptId, variables: variables() };
  } finally {
    inspector.close();
  }
}

/** Keeps the cost constant for a function that uses a large table or a client. */
const maxCaptured = 500;

/** Objects and functions, each with the present values of those of its fields or variables that are primitives. */
export type Captured = ReadonlyMap<object, ReadonlyMap<string, unknown>>;

/** What `owner` and its function `callee` can reach through variables, fields, and the other functions of that file. */
export function capturedValues(owner: object, callee: object): Captured {
  const inspector = new Inspector();
  try {
    const file = inspect(callee, inspector).scriptId;
    const captured = new Map<object, ReadonlyMap<string, unknown>>();
    const reached = new Set([callee, owner]);
    for (const each of reached) {
      if (captured.size >= maxCaptured) break;
      const found = typeof each === "function" ? inspect(each, inspector) : undefined;
      if (found !== undefined && found.scriptId !== file) continue;
      const members = [...(found?.variables() ?? fieldsOf(each, file, inspector))];
      captured.set(each, new Map(members.filter(([, value]) => Object(value) !== value)));
      for (const [, value] of members) if (Object(value) === value) reached.add(Object(value));
    }
    return captured;
  } finally {
    inspector.close();
  }
}

type Member = readonly [string, unknown];

/** Of a plain object, or of an instance of a class of `file`, whose private fields and methods count too. */
function fieldsOf(value: object, file: unknown, inspector: Inspector): readonly Member[] {
  if (types.isProxy(value)) return [];
  const membersOf = (object: object): readonly Member[] =>
    Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(([name, member]) =>
      "value" in member ? [[name, member.value]] : [],
    );
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === null || prototype === Object.prototype) return membersOf(value);
  if (typeof prototype.constructor !== "function" || inspect(prototype.constructor, inspector).scriptId !== file)
    return [];
  return [...membersOf(value), ...membersOf(prototype), ...hiddenMembers(value, "privateProperties", inspector)];
}

type HiddenKind = "internalProperties" | "privateProperties";

/** The private fields of `value`, or its internal slots, such as `[[Handler]]`. */
export function hiddenMembersOf(value: object, kind: HiddenKind): Readonly<Record<string, unknown>> {
  const inspector = new Inspector();
  try {
    return Object.fromEntries(hiddenMembers(value, kind, inspector));
  } finally {
    inspector.close();
  }
}

function hiddenMembers(value: object, kind: HiddenKind, inspector: Inspector): readonly Member[] {
  const members: readonly Runtime.PropertyDescriptor[] =
    Reflect.get(inspector.properties(inspector.remote(value)), kind) ?? [];
  return members.map((each) => [each.name, inspector.local(each.value)]);
}

function inspect(
  callee: object,
  inspector: Inspector,
): { readonly scriptId: unknown; readonly variables: () => Closure["variables"] } {
  const slots = inspector.properties(inspector.remote(callee)).internalProperties ?? [];
  const slot = (name: string): Runtime.RemoteObject | undefined => slots.find((each) => each.name === name)?.value;
  const variables = (): Closure["variables"] => {
    const words = new Set(Function.prototype.toString.call(callee).match(/[\p{ID_Start}$_][\p{ID_Continue}$]*/gu));
    const found = new Map<string, unknown>();
    for (const { value: scope } of inspector.properties(slot("[[Scopes]]")).result) {
      if (scope?.objectId === undefined || scope.description === "Global") continue;
      for (const { name, value } of inspector.properties(scope).result)
        if (words.has(name) && !found.has(name)) found.set(name, inspector.local(value));
    }
    return found;
  };
  return { scriptId: slot("[[FunctionLocation]]")?.value?.scriptId, variables };
}

/** Script numbers are never reused in a process. */
const urls = new Map<string, string>();

/** A session with the inspector of this thread, which answers at once and opens no port. */
class Inspector {
  readonly #session = new Session();
  /** The global through which values cross between the program and the inspector. */
  readonly #slot = `landform-${randomUUID()}`;

  constructor() {
    this.#session.connect();
  }

  remote(value: unknown): Runtime.RemoteObject {
    Reflect.set(globalThis, this.#slot, { value });
    const expression = `globalThis["${this.#slot}"].value`;
    return this.#post<Runtime.EvaluateReturnType>("Runtime.evaluate", { expression }).result;
  }

  local(remote: Runtime.RemoteObject | undefined): unknown {
    const { objectId, value, unserializableValue } = remote ?? {};
    const box: { value?: unknown } = {};
    this.#post("Runtime.callFunctionOn", {
      objectId: this.remote(box).objectId,
      functionDeclaration: "function (value) { this.value = value; }",
      arguments: [{ objectId, value, unserializableValue }],
    });
    return box.value;
  }

  properties(remote: Runtime.RemoteObject | undefined): Runtime.GetPropertiesReturnType {
    const objectId = remote?.objectId;
    return objectId === undefined
      ? { result: [] }
      : this.#post("Runtime.getProperties", { objectId, ownProperties: true });
  }

  urlOf(scriptId: unknown): string {
    if (!urls.has(String(scriptId))) {
      this.#session.on("Debugger.scriptParsed", ({ params }) => urls.set(params.scriptId, params.url));
      this.#post("Debugger.enable", {});
      this.#post("Debugger.disable", {});
    }
    return urls.get(String(scriptId)) ?? "";
  }

  close(): void {
    Reflect.deleteProperty(globalThis, this.#slot);
    this.#session.disconnect();
  }

  #post<Result>(method: string, params: object): Result {
    let answer: { readonly error: Error | null; readonly result: unknown } | undefined;
    this.#session.post(method, params, (error, result) => {
      answer = { error, result };
    });
    if (answer === undefined || answer.error !== null)
      throw answer?.error ?? new Error("The inspector did not answer.");
    return Object(answer.result);
  }
}
