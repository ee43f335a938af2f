import type { CtyFunction } from "@landform/cty";
import { toolOf, withoutLowerBound } from "@landform/dialect";
import type { FunctionTable } from "@landform/hcl";
import { withDamagedArguments } from "./damaged-arguments.js";
import { planTimestampFunction } from "./datetime.js";
import type { FunctionContext, FunctionOptions } from "./function-context.js";
import {
  type FunctionEntry,
  sharedFunctions,
  tofuFunctions,
  upcomingFunctions,
  upcomingTofuFunctions,
} from "./function-list.js";
import { typeFunction } from "./lazy.js";
import { explainMissingFunction } from "./missing-function.js";

const coreNamespace = "core::";

/**
 * Every built-in function, each also under its name in the namespace `core`. Functions are made when they are first
 * asked for; keep the table for as long as the options stay the same.
 */
export function functionTable(options: FunctionOptions): FunctionTable {
  const { dialect } = options;
  const lists = functionLists(options);
  const ownRelease = withoutLowerBound(dialect);
  const madeForDialect = new Map<string, CtyFunction>();
  const madeForOwnRelease = new Map<string, CtyFunction>();
  const table: FunctionTable = {
    get(name, ofCaller) {
      const followed = ofCaller === ownRelease ? ownRelease : dialect;
      const made = followed === dialect ? madeForDialect : madeForOwnRelease;
      const baseName = name.startsWith(coreNamespace) ? name.slice(coreNamespace.length) : name;
      const known = made.get(baseName);
      if (known !== undefined) return known;
      const entry = lists.findLast((list) => Object.hasOwn(list, baseName))?.[baseName];
      if (entry === undefined) return undefined;
      const listed = typeof entry === "function" ? entry({ ...context, dialect: followed }) : entry;
      const plain = withDamagedArguments(baseName, listed);
      const advise = options.advice?.get(baseName);
      const fn = advise === undefined ? plain : { ...plain, advise };
      made.set(baseName, fn);
      return fn;
    },
    *names() {
      const names = new Set(lists.flatMap((list) => Object.keys(list)));
      yield* names;
      for (const name of names) yield coreNamespace + name;
    },
    explainMissing: (name) => explainMissingFunction(name, dialect),
  };
  const context: FunctionContext = { ...options, functions: options.inTemplates?.(table) ?? table };
  return table;
}

type FunctionList = Readonly<Record<string, FunctionEntry>>;

/** A later list overrides an earlier one. */
function functionLists({ dialect, isConsole, planTimestamp }: FunctionOptions): readonly FunctionList[] {
  const isTofu = toolOf(dialect) === "tofu";
  return [
    sharedFunctions,
    isTofu ? tofuFunctions : {},
    isConsole === true ? { type: typeFunction } : {},
    { plantimestamp: planTimestampFunction(planTimestamp) },
    upcomingFunctions,
    isTofu ? upcomingTofuFunctions : {},
  ];
}
