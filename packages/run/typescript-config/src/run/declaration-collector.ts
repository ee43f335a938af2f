import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { checkLocalPrefix } from "@landform/config";
import { type Loader, type Operations, realPathOf } from "@landform/typescript-loader";
import { type ComponentIndex, type ComponentRename, movesOfComponent } from "../api/component-moves.js";
import { addressInComponent, pathInComponent } from "../api/components.js";
import { computeFunction } from "../api/function-names.js";
import {
  type CallingLine,
  type Collector,
  type Computation,
  type Facts,
  type Json,
  type OuterCode,
  refuse,
  shared,
} from "../api/shared.js";
import { functionName } from "../guard/rule-table.js";
import { callerIn, callingLines, isSameLine, passingLines } from "./callers.js";
import { Checks, scopedNames } from "./checks.js";
import { computationsSelectedBy } from "./original-results.js";
import type {
  BundleSource,
  ComponentSource,
  Declaration,
  DeferredCall,
  MovedComponent,
  Program,
  ProgramLine,
  ProgramWarning,
} from "./program.js";
import { hasRequirements, mergeRequirements } from "./provider-requirements.js";

/** The present value of `code`, given what the program has declared so far. Throws if there is none. */
export type FindKnown = (code: string, declarations: readonly Declaration[]) => unknown;

interface Surroundings {
  readonly directory: string;
  readonly loader: Loader;
  readonly operations: Operations;
  readonly findKnown: FindKnown;
  readonly onRead: ((file: string) => void) | undefined;
}

export interface Problem extends ProgramLine {
  readonly detail: string;
}

/** Gathers what one run of a module's program declares. */
export class DeclarationCollector implements Collector {
  readonly directory: string;
  readonly facts = new Map<string, Facts>();
  readonly references = new Map<string, object>();
  readonly componentResults = new WeakMap<object, readonly string[]>();
  readonly components: ComponentIndex = { calls: [], prefixOfResult: new WeakMap() };
  readonly warnings: ProgramWarning[] = [];
  /** The file that is being loaded. */
  entry = "";
  outer: OuterCode | undefined;
  readonly #surroundings: Surroundings;
  readonly #declarations: Declaration[] = [];
  readonly #allowed: string[] = [];
  readonly #computations: DeferredCall[] = [];
  readonly #substitutes = new Map<string, () => string>();
  readonly #checks = new Checks<ProgramLine>();
  readonly #unique = new Map<string, Declaration>();
  /** The addresses that components have written as text, and the path that each would have inside of its component. */
  readonly #addresses: { readonly place: ProgramLine; readonly address: string; readonly inner: string }[] = [];
  readonly #componentSources: ComponentSource[] = [];
  readonly #renames: (ComponentRename & { readonly place: ProgramLine })[] = [];
  readonly #movedComponents: MovedComponent[] = [];
  readonly #bundles: BundleSource[] = [];
  readonly #relativeNames = new Map<string, string>();
  readonly #endChecks: { readonly place: ProgramLine; readonly findProblem: () => string | undefined }[] = [];
  /** The name of the template whose function is running for the second time, which must leave no trace. */
  #repeating: string | undefined;
  #isFinished = false;
  #knownAt: ProgramLine | undefined;
  #fixedPlace: ProgramLine | undefined;
  #knownVariables: readonly string[] = [];
  #lastId = 0;

  constructor(surroundings: Surroundings) {
    this.directory = surroundings.directory;
    this.#surroundings = surroundings;
  }

  declare(blockPath: readonly string[], body: Json, isRepeatable = false): void {
    if (this.#isFinished)
      throw new Error(`${blockPath.join(".")} is declared after the program has ended. Await whatever declares it.`);
    if (this.#repeating !== undefined) {
      if (blockPath[0] !== "resource" && blockPath[0] !== "module") return;
      refuse(
        `The function of ${this.#repeating} cannot declare a ${blockPath[0]} for each element. Use for_each, or known(...) and a loop.`,
      );
    }
    const checksBefore = this.#checks.complete.size;
    const lines = this.callingLines();
    const component = shared.scopes.getStore()?.component;
    const callers = passingLines(lines, component).map((line) => this.#placeOf(line));
    const bundles = this.#bundlesIn(body);
    const declaration = {
      path: blockPath,
      body,
      isRepeatable,
      checksBefore,
      ...(this.#fixedPlace ?? this.#placeOf(lines[0])),
      ...(bundles.length > 0 && { bundles }),
      ...(callers.length > 0 && { callers }),
      ...(component && { components: component.keys }),
      ...(this.#knownVariables.length > 0 && { knownVariables: this.#knownVariables }),
    };
    if (!isRepeatable) this.#checkUnique(declaration);
    const first = hasRequirements(declaration) ? this.#declarations.find(hasRequirements) : undefined;
    if (first === undefined) this.#declarations.push(declaration);
    else this.#declarations.splice(this.#declarations.indexOf(first), 1, ...mergeRequirements(first, declaration));
  }

  callingLines(): readonly CallingLine[] {
    const all = [
      ...callingLines(this.#surroundings.loader.files),
      ...(shared.scopes.getStore()?.component?.lines ?? []),
    ];
    return all.filter((line, index) => all.findIndex((each) => isSameLine(each, line)) === index);
  }

  noteBundle(entry: string, digests: readonly string[]): void {
    this.#bundles.push({ entry: path.relative(this.directory, entry).replaceAll(path.sep, "/"), digests });
  }

  #bundlesIn(body: Json): readonly BundleSource[] {
    if (this.#bundles.length === 0) return [];
    const text = JSON.stringify(body);
    return this.#bundles.filter(({ digests }) => digests.some((digest) => text.includes(digest)));
  }

  noteRead(file: string): void {
    this.#surroundings.onRead?.(file);
  }

  noteAddress(address: string): void {
    const inner = pathInComponent(address);
    if (inner !== undefined && this.#repeating === undefined)
      this.#addresses.push({ place: this.place(), address, inner });
  }

  noteSource(written: string): void {
    const scoped = addressInComponent(written);
    if (scoped !== written && this.#repeating === undefined)
      this.#componentSources.push({ written, scoped, ...this.place() });
  }

  moveComponent(rename: ComponentRename): void {
    if (this.#isFinished) throw new Error("moved is called after the program has ended. Await whatever calls it.");
    if (this.#repeating === undefined) this.#renames.push({ ...rename, place: this.place() });
  }

  get size(): number {
    return this.#declarations.length;
  }

  allow(source: string): void {
    this.#allowed.push(source);
  }

  nextId(): number {
    return ++this.#lastId;
  }

  verify(code: string): void {
    if (this.#repeating === undefined) this.#checks.add(code, () => this.place());
  }

  bind(names: readonly string[], wrap: (code: string) => string): void {
    if (this.#repeating === undefined) this.#checks.bind(names, wrap);
  }

  defer(computation: Computation): string {
    const inputs = computation.inputs.map((input) => this.#substituted(input));
    const code = `${computeFunction}(${this.#computations.length}, [${inputs.join(", ")}])`;
    this.#computations.push({ ...computation, ...this.place(), inputs, code });
    return code;
  }

  substituteForJavaScript(code: string, exact: () => string): void {
    this.#substitutes.set(code, exact);
  }

  isComputed(code: string): boolean {
    if ([...this.#substitutes.keys()].some((each) => code.includes(each))) return true;
    return computationsSelectedBy(code, this.#computations).some((id) => this.#computations[id]?.isCompute);
  }

  template<Result extends Json>(name: string, build: () => Result): Result {
    const [firstId, firstComputation] = [this.#lastId, this.#computations.length];
    const result = build();
    if (this.#repeating !== undefined) return result;
    const [lastId, computations] = [this.#lastId, this.#computations.splice(firstComputation)];
    this.#lastId = firstId;
    this.#repeating = name;
    try {
      if (isDeepStrictEqual(build(), result)) return result;
    } finally {
      this.#repeating = undefined;
      this.#lastId = lastId;
      this.#computations.splice(firstComputation, Number.POSITIVE_INFINITY, ...computations);
    }
    return refuse(
      `The function of ${name} gives another result each time, but one call serves for all elements. In place of a counter, use its second parameter, or use known(...) and a loop.`,
    );
  }

  checkAtEnd(findProblem: () => string | undefined): void {
    if (this.#repeating === undefined) this.#endChecks.push({ place: this.place(), findProblem });
  }

  known(code: string): unknown {
    this.#knownAt ??= this.place();
    this.#knownVariables = [
      ...new Set([...this.#knownVariables, ...(code.match(/(?<=\bvar\.)[\p{ID_Continue}-]+/gu) ?? [])]),
    ];
    try {
      return this.#surroundings.findKnown(code, this.#declarations);
    } catch (error) {
      this.fail(error);
      throw error;
    }
  }

  call<Result>(callee: (...args: never[]) => Result, args: readonly unknown[]): Result;
  call(callee: unknown, args: readonly unknown[]): unknown {
    return this.#surroundings.operations.callee(callee, undefined, functionName(callee))(...args);
  }

  fromThisLine(): <Result>(action: () => Result) => Result {
    const place = this.place();
    return (action) => {
      this.#fixedPlace = place;
      try {
        return action();
      } finally {
        this.#fixedPlace = undefined;
      }
    };
  }

  callerDirectory(): string {
    if (this.#fixedPlace !== undefined)
      return path.dirname(realPathOf(path.join(this.directory, this.#fixedPlace.file)));
    return path.dirname(callerIn(this.#surroundings.loader.files)?.realPath ?? this.entry);
  }

  waitFor(promise: Promise<void>): void {
    this.#surroundings.loader.waitFor(promise);
  }

  share<Result>(action: () => Promise<Result>): Promise<Result> {
    return this.#surroundings.loader.share(() => shared.scopes.run(undefined, action));
  }

  warn(summary: string, detail: string): void {
    this.warnings.push({ summary, detail, ...this.place() });
  }

  warnOfOmission(summary: string, detail: string): void {
    this.warnings.push({ summary, detail, isOmission: true, ...this.place() });
  }

  fail(error: unknown): void {
    this.#surroundings.loader.fail(error);
  }

  /** The line that is running. */
  place(): ProgramLine {
    return this.#fixedPlace ?? this.#placeOf(callerIn(this.#surroundings.loader.files));
  }

  #placeOf(caller: CallingLine | undefined): ProgramLine {
    const name = caller?.file.name ?? this.entry;
    const file = this.#relativeNames.get(name) ?? path.relative(this.directory, name).replaceAll(path.sep, "/");
    this.#relativeNames.set(name, file);
    return { file, line: caller?.line ?? 1 };
  }

  /** The first mistake that shows only when the whole program has run. */
  finish(): Problem | undefined {
    this.#isFinished = true;
    this.#declareComponentMoves();
    this.#keepUnusedComputations();
    this.#warnOfOuterAddresses();
    for (const { place, findProblem } of this.#endChecks) {
      const detail = findProblem();
      if (detail !== undefined) return { ...place, detail };
    }
    const detail =
      "This line asks about each or count, but no block with for_each or count follows. Use compute inside of that block.";
    return this.#checks.unbound && { ...this.#checks.unbound, detail };
  }

  /** The checks become local values, which the engine evaluates like any other. */
  result(): Program {
    const checks = Array.from(this.#checks.complete, ([code, place], index): Declaration => {
      return {
        path: ["locals", `${checkLocalPrefix}${index + 1}`],
        body: `\${${code}}`,
        isRepeatable: false,
        checksBefore: index,
        ...place,
      };
    });
    const declarations = [...this.#declarations, ...checks];
    return {
      declarations,
      allowed: this.#allowed,
      computations: this.#computations,
      componentSources: this.#componentSources,
      movedComponents: this.#movedComponents,
      knownAt: this.#knownAt,
    };
  }

  #declareComponentMoves(): void {
    for (const rename of this.#renames) {
      const { to, place } = rename;
      const moves = movesOfComponent(rename, this.#renames, this.components);
      for (const body of moves)
        this.#declarations.push({ path: ["moved"], body, isRepeatable: true, checksBefore: 0, ...place });
      this.#movedComponents.push({ sources: moves.map(({ from }) => from), ...place });
      const detail = `No component "${to.slice(0, -1)}" declares a resource or a module. Correct "to", or remove this call of moved.`;
      if (moves.length === 0) this.#endChecks.push({ place, findProblem: () => detail });
    }
  }

  #warnOfOuterAddresses(): void {
    for (const { place, address, inner } of this.#addresses) {
      if (!this.#unique.has(inner)) continue;
      const detail = `An address in text is never relative to a component, so "${address}" is not the object of that name that this component declares. For that one, use the result of its declaration.`;
      this.warnings.push({ summary: "Address names an object outside of the component", detail, ...place });
    }
  }

  #substituted(input: string): string {
    let code = input;
    // A later one may contain an earlier one.
    for (const [each, exact] of [...this.#substitutes].reverse()) code = code.replaceAll(each, () => exact());
    return code;
  }

  #keepUnusedComputations(): void {
    const mustRun = ({ isCompute, mayThrow }: Computation): boolean => isCompute === true || mayThrow === true;
    if (!this.#computations.some(mustRun)) return;
    const text = JSON.stringify([this.#declarations.map(({ body }) => body), [...this.#checks.complete.keys()]]);
    const used = new Set(
      Array.from(text.matchAll(new RegExp(`${computeFunction}\\((\\d+), `, "g")), ([, id]) => Number(id)),
    );
    for (const [id, computation] of this.#computations.entries()) {
      if (!mustRun(computation) || used.has(id)) continue;
      const { code, file, line } = computation;
      const detail = `The result of this ${computation.isCompute ? "compute" : "call"} is not used, so it has no instance or element to run for. Use the result, or remove the call.`;
      if (scopedNames(code).size > 0) this.#endChecks.push({ place: { file, line }, findProblem: () => detail });
      else this.#checks.add(code, () => ({ file, line }));
      // A function that only validates returns nothing.
      this.#computations[id] = { ...computation, run: async (values) => (await computation.run(values)) ?? null };
    }
  }

  #checkUnique(declaration: Declaration): void {
    const key = declaration.path.join(".");
    const first = this.#unique.get(key);
    if (first !== undefined) {
      throw new Error(
        `${key} is already declared at ${first.file}:${first.line}. Give each object its own name, or declare it inside of component(key, ...).`,
      );
    }
    this.#unique.set(key, declaration);
  }
}
