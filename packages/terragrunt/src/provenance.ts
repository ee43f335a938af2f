import { dynamicUnknown, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList, type SourceRange } from "@landform/diagnostics";
import { type Expression, evaluate, functionCallsIn, type Traversal, traversalsIn } from "@landform/hcl";
import type { BlockSyntax, ConfigFile } from "./config-file.js";
import { membersOf } from "./section.js";
import type { Provenance, Traced } from "./unit.js";
import type { UnitScope } from "./unit-scope.js";

const readsFile = /^(?:file|templatefile|read_|sops_)/;

/** What an input or a block of an evaluated unit is made from. */
export function provenanceOf(scope: UnitScope, traced: Traced, byValue: boolean): Provenance {
  const tracer = new Tracer(scope, byValue);
  for (const file of tracer.files) {
    if ("input" in traced) tracer.member(file.top.attributes.get("inputs")?.expression, traced.input, file);
    else if (traced.block.filename === file.path) tracer.blockAt(traced.block, file);
  }
  return tracer.result();
}

class Tracer {
  readonly files: readonly ConfigFile[];
  readonly #scope: UnitScope;
  readonly #byValue: boolean;
  readonly #code = new Set<SourceRange>();
  readonly #values: Value[] = [];
  #readsFiles = false;

  constructor(scope: UnitScope, byValue: boolean) {
    this.files = [...scope.includes.map(({ file }) => file), scope.file];
    this.#scope = scope;
    this.#byValue = byValue;
  }

  result(): Provenance {
    const { dependencies, evaluation } = this.#scope;
    const own = this.files.map(({ path }) => path);
    // A configuration that is read can have dependencies of its own.
    const others = this.#readsFiles ? dependencies.filter(({ range }) => !own.includes(range.filename)) : [];
    const values = [...this.#values, ...others.map((each) => evaluation.outputsOf(each, undefined))];
    return { code: [...this.#code], values, ...(this.#readsFiles && { filesBesides: own }) };
  }

  /** Trace the member `name` of an object, and as little of the others as its syntax allows. */
  member(object: Expression | undefined, name: string, file: ConfigFile): void {
    if (object === undefined) return;
    if (object.kind === "call" && object.name === "merge") {
      for (const each of object.args) this.member(each, name, file);
    } else if (object.kind === "object" && object.items.every(({ key }) => key.literalName !== undefined)) {
      for (const { key, value } of object.items) if (key.literalName === name) this.#trace(value, file);
    } else if (membersOf(this.#evaluate(object, file))?.has(name) !== false) this.#trace(object, file);
  }

  blockAt({ start }: SourceRange, file: ConfigFile): void {
    for (const block of blocksBelow(file.top)) if (block.range.start.byte === start.byte) this.#traceAll(block, file);
    for (const { nameRange, expression } of file.top.attributes.values())
      if (nameRange.start.byte === start.byte) this.#trace(expression, file);
  }

  #traceAll({ attributes }: BlockSyntax, file: ConfigFile): void {
    for (const { expression } of attributes.values()) this.#trace(expression, file);
  }

  #trace(expression: Expression | undefined, file: ConfigFile): void {
    if (expression === undefined || this.#code.has(expression.range)) return;
    this.#code.add(expression.range);
    this.#readsFiles ||= functionCallsIn(expression).some(({ name }) => readsFile.test(name));
    for (const traversal of traversalsIn(expression)) {
      const value = this.#evaluate({ kind: "traversal", traversal, range: traversal.range }, file);
      const isDecided = this.#byValue && isWhollyKnown(value);
      if (isDecided || traversal.root === "dependency") this.#values.push(value);
      if (!isDecided) this.#follow(traversal, file);
    }
  }

  #follow({ root, steps }: Traversal, from: ConfigFile): void {
    const names = steps.map((step) => (step.kind === "attribute" ? step.name : undefined));
    if (root === "local") this.#locals(from, names[0]);
    else if (root === "values") this.#readsFiles = true;
    else if (root === "include") this.#included(names);
    else {
      const argument = root === "feature" ? "default" : "config_path";
      for (const file of this.files)
        for (const { type, label, attributes } of file.top.blocks)
          if (type === root && label === (names[0] ?? label)) this.#trace(attributes.get(argument)?.expression, file);
    }
  }

  #included(names: readonly (string | undefined)[]): void {
    for (const { label, file } of this.#scope.includes) {
      if (label !== "" && label !== (names[0] ?? label)) continue;
      const [part, name] = label === "" ? names : names.slice(1);
      if (part === "locals" || part === undefined) this.#locals(file, part && name);
      if (part === "locals") continue;
      for (const block of [file.top, ...blocksBelow(file.top)]) this.#traceAll(block, file);
      for (const each of this.#scope.dependencies.filter(({ range }) => range.filename === file.path))
        this.#values.push(this.#scope.evaluation.outputsOf(each, undefined));
    }
  }

  /** All of them if there is no `name`. */
  #locals(file: ConfigFile, name: string | undefined): void {
    for (const [each, { expression }] of file.locals) if (each === (name ?? each)) this.#trace(expression, file);
  }

  #evaluate(expression: Expression, file: ConfigFile): Value {
    const diags = new DiagnosticList();
    const value = evaluate(expression, this.#scope.scopeOf(file), diags);
    return diags.hasErrors ? dynamicUnknown : value;
  }
}

function blocksBelow({ blocks }: BlockSyntax): readonly BlockSyntax[] {
  return blocks.flatMap((block) => [block, ...blocksBelow(block)]);
}
