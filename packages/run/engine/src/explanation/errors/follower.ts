// Follows a part of a value back through the module instances of a walk, to where it is written.
import type { Reference } from "@landform/addrs";
import { inputOf } from "@landform/config";
import {
  asString,
  deepMarksOf,
  dynamicUnknown,
  isSecret,
  type Marks,
  objectValue,
  type Type,
  type Value,
} from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { languageOf } from "@landform/dialect";
import {
  type Expression,
  type FunctionTable,
  GeneratedRange,
  type Scope,
  type TemplateExpression,
  traversalsIn,
} from "@landform/hcl";
import { isRemote } from "../../evaluate/deprecation.js";
import type { LiveModule } from "../../evaluate/live-module.js";
import type { Scopes } from "../../evaluate/module-scope.js";
import { partAt } from "../../evaluate/part-at.js";
import { type InstanceData, noInstanceData } from "../../evaluate/repetition.js";
import { anyKey, existence, keyOf, type Selector, stepOf } from "../../evaluate/selector.js";
import type { OperationContext } from "../../operation.js";
import type { DataTree } from "../data-files/data-tree.js";
import { treeOfCsv, treeOfText } from "../data-files/parse-tree.js";
import { type Evaluation, moduleEvaluation, nestedEvaluation } from "../evaluation.js";
import { elementsAt, outcomeOf, sizeOf } from "../evaluations.js";
import { usesIn } from "../find-uses.js";
import { TraceBudget } from "../trace-budget.js";
import { tracedFunctions } from "../traced-functions.js";
import { type FileUse, itsKey, type WrittenUse } from "../use.js";
import type { UseContext } from "../use-context.js";
import { isOwnFile, ownDataFile } from "./own-files.js";
import { type RootInputs, rootVariableSources } from "./root-variables.js";
import {
  keySource,
  lineOf,
  nameless,
  partOf,
  partsOf,
  pathTo,
  type Source,
  select,
  sourceAt,
  treeOfExpression,
  type Way,
} from "./source.js";

/** Where an expression is evaluated. */
export interface Site {
  readonly module: LiveModule;
  readonly scopes: Scopes;
  readonly data: InstanceData;
  /** That of the block around the expression. */
  readonly forEach?: Expression | undefined;
  /** The module instance in which the error occurred. */
  readonly failing: LiveModule;
}

/** An expression, and the name of the argument or local value that it is. */
export interface Named {
  readonly expression: Expression;
  readonly name?: string;
}

export class Follower {
  readonly budget = new TraceBudget({ perPlan: 200_000, perTrace: 2000 });
  readonly context: OperationContext;
  readonly inputs: RootInputs | undefined;
  readonly #functions: FunctionTable;
  readonly #trees = new Map<string, DataTree>();
  readonly #ownFiles = new Map<string, boolean>();

  constructor(context: OperationContext, inputs: RootInputs | undefined) {
    this.context = context;
    this.inputs = inputs;
    const { dialect, directories, functionAccess } = context;
    const options = { dialect: languageOf(dialect), baseDirectory: directories.root, pureOnly: true };
    this.#functions = tracedFunctions({ ...options, ...functionAccess });
  }

  /** The names of `scope`, without its provider functions and its recorder. */
  readonly evaluationIn: (scope: Scope) => Evaluation = memoize((parent: Scope) =>
    moduleEvaluation({ functions: this.#functions, recorder: false, parent }, this.budget),
  );

  /** Whether the user wrote `expression`. What the failing module itself says is not its caller's mistake. */
  isOwn({ range: { filename } }: Pick<Expression, "range">, { module, failing }: Site): boolean {
    if (isRemote(module) || (module === failing && module.parent !== undefined)) return false;
    return this.#ownFiles.getOrInsertComputed(filename, () => isOwnFile(filename, this.context));
  }

  contextAt({ module, scopes, data: { eachKey: key, eachValue: value, countIndex, keyMarks } }: Site): UseContext {
    const names = new Map<string, Value>();
    if (key && value) names.set("each", keyMarks ? dynamicUnknown : objectValue({ key, value }));
    if (countIndex) names.set("count", objectValue({ index: countIndex }));
    const outer = this.evaluationIn(scopes.in(module));
    return { evaluations: [names.size === 0 ? outer : nestedEvaluation(outer, names)], bindings: new Map() };
  }

  follow(named: Named, selector: Selector, site: Site, way: Way, given?: UseContext): readonly Source[] {
    const { expression } = named;
    const isOwn = this.isOwn(expression, site);
    const context: UseContext = given ?? { ...this.contextAt(site), exact: isOwn ? "own" : "foreign" };
    const stop = lineOf(partAt(expression, selector).expression.range);
    const inner = isOwn && !way.isDoubtful ? { ...way, trail: [...way.trail, stop] } : way;
    return usesIn(expression, selector, context).flatMap((use) => {
      if (use.isChoice || use.selector.at(-1) === existence) return [];
      this.budget.step();
      const next = use.doubt ? { ...inner, isDoubtful: true } : inner;
      if ("written" in use) return use.isHidden ? nameless(next) : writtenSources(use, named, next);
      return "read" in use ? this.#file(use, site, next) : this.#reference(use.reference, use.selector, site, next);
    });
  }

  #file({ read, decoder, selector }: FileUse, { module }: Site, way: Way): readonly Source[] {
    // A template moves lines, and the text of a file is no data.
    if (read.kind !== "file" || read.text === undefined || read.template !== undefined || !decoder)
      return nameless(way);
    const filename = ownDataFile(read.path, module, this.context);
    const tree = this.#trees.getOrInsertComputed(read.text, decoder === "csvdecode" ? treeOfCsv : treeOfText);
    if (filename === undefined || tree.kind === "lines") return nameless(way);
    return select(sourceAt(tree, { ...way, place: { filename, line: 1 }, path: [] }), selector);
  }

  #reference({ subject }: Reference, selector: Selector, site: Site, way: Way): readonly Source[] {
    const { module } = site;
    switch (subject.kind) {
      case "local": {
        const { name } = subject;
        const expression = module.node.module.locals.get(name)?.expression;
        const [part, next] = upToSecret(module.value("local", name), selector, way);
        return expression ? this.follow({ expression, name }, part, outside(site), next) : nameless(way);
      }
      case "variable": {
        const type = module.node.module.variables.get(subject.name)?.type;
        if (type === undefined || drops(type, selector)) return nameless({ trail: [] });
        return this.variable(subject.name, module.value("variable", subject.name), selector, site, way);
      }
      case "each":
        return this.#each(subject.attribute === "key" ? [itsKey] : selector, site, way);
      case "moduleCall":
        return this.#output(subject.name, selector, site, way);
      case "moduleCallInstance":
      case "moduleCallOutput": {
        const steps = [subject.key, "output" in subject ? subject.output : undefined];
        return this.#output(subject.name, [...steps.filter((step) => step !== undefined), ...selector], site, way);
      }
      case "count":
      case "path":
        return [];
      default:
        return nameless(way);
    }
  }

  #each(selector: Selector, site: Site, way: Way): readonly Source[] {
    const { forEach: expression, data, module, scopes } = site;
    if (expression === undefined || data.eachKey?.kind !== "known" || data.keyMarks) return nameless(way);
    const key = asString(data.eachKey);
    const collection = outcomeOf(expression, this.evaluationIn(scopes.in(module)));
    if (typeof collection === "string") return nameless(way);
    const follow = (part: Selector) => this.follow({ expression, name: "for_each" }, part, outside(site), way);
    if (collection.type.kind !== "set") return follow([key, ...selector]);
    // A set has lost the positions, so the element is found by its text.
    const all = follow([]);
    const equal = all.flatMap((source) => elementsEqualTo(key, source));
    return equal.length > 0 ? equal : all.map((source) => ({ ...source, isDoubtful: true }));
  }

  #output(callName: string, selector: Selector, site: Site, way: Way): readonly Source[] {
    const call = site.module.call(callName);
    const isRepeated = call?.repetition.kind === "count" || call?.repetition.kind === "forEach";
    const [name, ...rest] = selector.slice(isRepeated ? 1 : 0);
    const module = call?.instances.get(isRepeated ? keyOf(selector[0]) : undefined);
    if (module === undefined || typeof name !== "string" || this.context.test?.isOverridden(module.node))
      return nameless(way);
    const expression = module.node.module.outputs.get(name)?.expression;
    const [part, next] = upToSecret(module.value("output", name), rest, way);
    return expression ? this.follow({ expression, name }, part, outside({ ...site, module }), next) : nameless(way);
  }

  /** The sources of a part of the variable `name`, which has or was given `value`. */
  variable(name: string, value: Value | undefined, wanted: Selector, site: Site, outer: Way): readonly Source[] {
    const { node } = site.module;
    const variable = node.module.variables.get(name);
    if (variable === undefined) return nameless(outer);
    const isDeclaredSecret = variable.sensitive || variable.ephemeral;
    const [selector, way] = isDeclaredSecret ? asSecret(wanted, 0, outer) : upToSecret(value, wanted, outer);
    const caller = callerOf(site);
    if (caller === undefined || node.call === undefined) return rootVariableSources(variable, selector, way, this);
    if (caller.module.node.module.stackComponents !== undefined) return nameless(way);
    const expression = inputOf(node, name);
    if (expression !== undefined) return this.follow({ expression, name }, selector, caller, way);
    if (!this.isOwn(node.call, caller)) return [];
    const isDefault = this.isOwn(variable, site) && variable.default?.kind === "known";
    return [{ ...way, kind: "unset", place: lineOf(node.call.range), name, isDefault }];
  }
}

/** The same module instance, outside any repeated block. */
export function outside(site: Site): Site {
  return { ...site, data: noInstanceData, forEach: undefined };
}

/** Where the arguments of the module instance are evaluated. */
export function callerOf(site: Site): Site | undefined {
  const { parent, callData, node } = site.module;
  return parent && { ...site, module: parent, data: callData, forEach: node.call?.forEach };
}

function writtenSources({ written, selector }: WrittenUse, { expression, name }: Named, way: Way): readonly Source[] {
  const { range } = written;
  // A program has computed this value, from whatever it had.
  if (range instanceof GeneratedRange && range.inputs !== undefined) return nameless(way);
  // Nothing inside a secret may be followed, so one that is put together here is only passed on.
  if (way.isSecret && written.kind !== "template" && traversalsIn(written).length > 0) return nameless(way);
  if (written.kind === "template" && isOnlyGlue(written)) return [];
  const inner = name === undefined ? undefined : pathTo(expression, written);
  const path = name === undefined || inner === undefined ? undefined : [name, ...inner];
  return select(sourceAt(treeOfExpression(written), { ...way, place: lineOf(range), path }), selector);
}

/** Whether a template only joins other values, as with hyphens. */
function isOnlyGlue({ parts }: TemplateExpression): boolean {
  const texts = parts.flatMap((part) => (part.kind === "literal" ? String(stepOf(part.value)) : []));
  return texts.length < parts.length && texts.every((text) => text === "" || text === "-");
}

function elementsEqualTo(text: string, source: Source): readonly Source[] {
  if (source.kind !== "written" || source.isSecret) return [];
  if (source.tree?.kind !== "map") return [source, ...partsOf(source)].filter(({ tree }) => tree?.text === text);
  const part = partOf(source, text);
  return part ? keySource(part) : [];
}

/** Whether the conversion to `type` leaves out the selected attribute. Then no value that a caller writes can help. */
function drops(type: Type | undefined, [step, ...rest]: Selector): boolean {
  if (type === undefined || step === undefined || step === itsKey) return false;
  if (type.kind !== "object") return "element" in type && drops(type.element, rest);
  return typeof step === "string" && (!type.attributes.has(step) || drops(type.attributes.get(step), rest));
}

/** The keys of a secret are secret too. And a set has other positions than the list that was written. */
function upToSecret(value: Value | undefined, selector: Selector, way: Way): readonly [Selector, Way] {
  const isHidden = (marks: Marks) => isSecret(marks) || marks.has("ephemeral");
  let part = value;
  for (let at = 0; part !== undefined; at++) {
    const step = selector[at];
    const isLast = step === undefined || step === anyKey || part.type.kind === "set";
    if (isHidden(isLast ? deepMarksOf(part) : part.marks)) return asSecret(selector, at, way);
    if (part.type.kind === "set" && step !== undefined)
      return [selector.with(at, anyKey), step === anyKey ? way : { ...way, isDoubtful: true }];
    if (isLast || sizeOf(part) === undefined) break;
    part = elementsAt(part, step)[0]?.[1];
  }
  return [selector, way];
}

function asSecret(selector: Selector, length: number, way: Way): readonly [Selector, Way] {
  return [selector.slice(0, length), { ...way, isSecret: true, ...(length < selector.length && { isDoubtful: true }) }];
}
