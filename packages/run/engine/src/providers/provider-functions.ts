import { formatAbsProviderConfig, formatProvider } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import {
  type CtyFunction,
  dynamic,
  dynamicUnknown,
  encodeMsgpack,
  type FunctionError,
  functionError,
  isWhollyKnown,
  unknownValue,
  type Value,
} from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { FunctionTable, MissingFunction } from "@landform/hcl";
import type { CallFunctionResponse, FunctionSignature, FunctionsResponse } from "@landform/provider-protocol";
import { type CalledFunction, functionConfig } from "./function-config.js";
import { programFunctions } from "./program-functions.js";
import type { ProviderLookup } from "./provider-for.js";
import type { ConfiguredProvider, ProviderInstances } from "./provider-instances.js";
import type { Schemas } from "./schemas.js";

export interface ProviderFunctionsInput extends ProviderLookup {
  readonly providers: ProviderInstances;
  readonly schemas: Schemas;
  readonly isValidation: boolean;
}

type Answer = Value | FunctionError;
type Calls = Map<string, () => Promise<void>>;

/**
 * The functions that providers have. Evaluation can't wait for an answer: a call without one gives an unknown value,
 * and `settle` evaluates again when the answers are there. An answer holds for the whole walk.
 */
export class ProviderFunctions {
  readonly #input: ProviderFunctionsInput;
  readonly #answers = new Map<string, Answer>();
  /** What configured providers list, by the address of the configuration. */
  readonly #listed = new Map<string, FunctionsResponse | undefined>();
  /** Calls without an answer; made for the first, as nearly no work has one. */
  #pending: Calls | undefined;

  constructor(input: ProviderFunctionsInput) {
    this.#input = input;
  }

  /** What expressions of a module can call; none when it declares no providers and has no program. */
  tableFor(module: ModuleNode): FunctionTable | undefined {
    const { requiredProviders, program, directory } = module.module;
    if (requiredProviders.size === 0 && program === undefined) return undefined;
    const ofProgram =
      program &&
      programFunctions(program, (args, ask) => this.#answer(`${directory} ${args.map(keyOf).join(" ")}`, ask));
    return {
      get: (name) => ofProgram?.get(name) ?? this.#find(name, module),
      names: () => [],
      explainMissing: (name) => this.#explain(name, module),
    };
  }

  /** What `work` comes to when every function that it calls has answered. `work` may be done several times. */
  settle<T>(work: () => T | Promise<T>): T | Promise<T> {
    const before = this.#swapPending(undefined);
    const result = work();
    const calls = this.#swapPending(before);
    // Asynchronous work resolves its own provider function calls.
    if (calls === undefined || result instanceof Promise) return result;
    return Promise.all(Array.from(calls.values(), (call) => call())).then(() => this.settle(work));
  }

  #swapPending(other: Calls | undefined): Calls | undefined {
    const pending = this.#pending;
    this.#pending = other;
    return pending;
  }

  #find(name: string, module: ModuleNode): CtyFunction | undefined {
    const called = parseName(name, module);
    if (called === undefined) return undefined;
    const schemas = this.#input.schemas.get(called.provider);
    if (schemas === undefined && this.#input.isValidation) return anyFunction;
    const signature = schemas?.functions.get(called.name);
    const address = functionConfig(called, module, this.#input);
    const configured = address && this.#input.providers.retain(address);
    if (signature !== undefined) return this.#callable(called, signature, configured);
    if (!hasFeature(this.#input.dialect, "configuredProviderFunctions")) return undefined;
    // A provider may have more functions once it is configured.
    if (this.#input.isValidation) return anyFunction;
    return configured && this.#findConfigured(called, configured);
  }

  /** The list of functions is fetched like an answer: until it is there, any call is accepted and its result unknown. */
  #findConfigured(called: CalledFunction, configured: ConfiguredProvider): CtyFunction | undefined {
    const key = formatAbsProviderConfig(configured.address);
    if (!this.#listed.has(key)) {
      this.#pending ??= new Map();
      this.#pending.set(key, async () => void this.#listed.set(key, await configured.provider.functions?.()));
      return anyFunction;
    }
    const listed = this.#listed.get(key);
    const problem = listed?.diagnostics.find(({ severity }) => severity === "error");
    if (problem !== undefined)
      return { ...anyFunction, call: () => functionError(`${problem.summary}: ${problem.detail}`) };
    const signature = listed?.functions.get(called.name);
    return signature && this.#callable(called, signature, configured);
  }

  #callable(called: CalledFunction, signature: FunctionSignature, configured?: ConfiguredProvider): CtyFunction {
    const owner =
      configured === undefined ? formatProvider(called.provider) : formatAbsProviderConfig(configured.address);
    const { returnType, ...rest } = signature;
    return {
      ...rest,
      returnType: () => returnType,
      call: (args) => {
        if (hidesUnknowns(args, signature)) return unknownValue(returnType);
        const key = `${owner} ${called.name} ${args.map(keyOf).join(" ")}`;
        return this.#answer(key, () => this.#ask(called, args, configured)) ?? unknownValue(returnType);
      },
    };
  }

  /** `undefined` until `settle` has awaited `ask`. */
  #answer(key: string, ask: () => Promise<Answer>): Answer | undefined {
    const known = this.#answers.get(key);
    if (known !== undefined) return known;
    this.#pending ??= new Map();
    this.#pending.set(key, async () => void this.#answers.set(key, await ask()));
    return undefined;
  }

  async #ask(
    { provider: address, name }: CalledFunction,
    args: readonly Value[],
    configured?: ConfiguredProvider,
  ): Promise<Answer> {
    const provider = configured?.provider ?? (await this.#input.providers.any(address));
    if (provider === undefined) return functionError(`provider ${quoted(formatProvider(address))} is not available`);
    return answerOf(await provider.callFunction({ name, args }));
  }

  #explain(name: string, module: ModuleNode): MissingFunction | undefined {
    const called = parseName(name, module);
    if (called === undefined) return undefined;
    if (this.#input.dialect.name === "terraform") {
      const detail = `The function ${quoted(called.name)} is not available from the provider ${quoted(called.localName)}.`;
      return { summary: "Unknown provider function", detail };
    }
    const detail = `Function ${quoted(name)} was not registered by provider`;
    return { summary: "Function not found in provider", detail };
  }
}

/** A provider is promised not to get values with anything unknown in them, unless it says that it can deal with them. */
function hidesUnknowns(args: readonly Value[], { parameters, variadic }: FunctionSignature): boolean {
  return args.some((arg, index) => !isWhollyKnown(arg) && (parameters[index] ?? variadic)?.allowUnknown !== true);
}

/** `provider::NAME::FUNCTION` or `provider::NAME::ALIAS::FUNCTION`, where the module declares the provider. */
function parseName(text: string, { module: { requiredProviders } }: ModuleNode): CalledFunction | undefined {
  if (!text.startsWith("provider::")) return undefined;
  const [, localName = "", ...rest] = text.split("::");
  const name = rest.at(-1);
  const declared = requiredProviders.get(localName);
  if (declared === undefined || name === undefined || rest.length > 2) return undefined;
  const alias = rest.at(-2);
  return { provider: declared.source, localName, name, ...(alias !== undefined && { alias }) };
}

function keyOf(arg: Value): string {
  const encoded = encodeMsgpack(arg, dynamic);
  return encoded instanceof Uint8Array ? Buffer.from(encoded).toString("base64") : encoded.message;
}

function answerOf({ result, error }: CallFunctionResponse): Answer {
  if (error === undefined) return result ?? dynamicUnknown;
  const { message, argumentIndex } = error;
  return { kind: "functionError", message, ...(argumentIndex !== undefined && { argumentIndex }) };
}

/** Stands for a function that is not known yet. */
const anyFunction: CtyFunction = {
  description: "",
  parameters: [],
  variadic: { name: "arguments", type: dynamic, allowNull: true, allowUnknown: true, allowDynamic: true },
  returnType: () => dynamic,
  call: () => dynamicUnknown,
};
