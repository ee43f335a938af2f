import { existsSync } from "node:fs";
import path from "node:path";
import { dynamicUnknown, emptyObjectValue, objectValue, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { valueOfInstances } from "./expansion.js";
import { stackFileName } from "./language.js";
import { mergeDeep, mergeShallow } from "./merge-configs.js";
import {
  areArgumentsKnown,
  flagIn,
  membersOf,
  reportNotKnown,
  type Section,
  textIn,
  textsIn,
  unitError,
} from "./section.js";
import { type StackUnit, unitsOfStack } from "./stack-blocks.js";
import type { Mocks, UnitDependency } from "./unit.js";
import type { UnitScope } from "./unit-scope.js";

/** The units that a path in a `dependency` or `dependencies` block means: one, or all those of a stack. */
export function dependenciesAt(given: string, range: SourceRange, scope: UnitScope): readonly UnitDependency[] {
  const paths = stackAt(given, scope)?.map(({ directory }) => directory) ?? [given];
  return paths.map((each) => ({ file: scope.configFileAt(each), range }));
}

/**
 * The outputs of the instance `key` of a `dependency` block, whose units it adds to `scope`. Undefined if it reads no
 * outputs and has no mocks.
 */
export function dependencyOutputs(section: Section, scope: UnitScope, key: string | undefined): Value | undefined {
  const { diags, command, outputsOf } = scope.evaluation;
  const { range } = section;
  const given = textIn(section, "config_path");
  const isEnabled = flagIn(section, "enabled") !== false;
  if (!areArgumentsKnown(section, "config_path", "enabled", "skip_outputs"))
    reportNotKnown("A dependency", range, diags);
  else if (!given && isEnabled)
    diags.add(unitError("Missing required argument", 'A "dependency" block needs "config_path".', range));
  const mocks = mocksOf(section, command);
  const onlyMocks = (allowed: Mocks | undefined) => allowed && outputsOf({ file: undefined, range }, allowed, key);
  const constants = section.values.get("mock_outputs");
  // A disabled block has its mocks in every command.
  if (!isEnabled) return onlyMocks(constants && { fill: () => constants });
  if (!given) return dynamicUnknown;
  scope.dependencies.push(...dependenciesAt(given, range, scope));
  if (flagIn(section, "skip_outputs")) return onlyMocks(mocks);
  const units = stackAt(given, scope);
  if (units === undefined) return outputsOf({ file: scope.configFileAt(given), range }, mocks, key);
  const found = units.flatMap(({ name, key: unitKey, directory }) => {
    if (name === undefined) return [];
    const request = { file: scope.configFileAt(directory), range, isInStack: true };
    const ofBlock = mocks && mocksOfMember(name, mocks);
    const outputs = outputsOf(
      request,
      ofBlock && unitKey !== undefined ? mocksOfMember(unitKey, ofBlock) : ofBlock,
      key,
    );
    return membersOf(outputs)?.size === 0 ? [] : [{ name, instance: [unitKey, outputs] as const }];
  });
  const byName = [...Map.groupBy(found, ({ name }) => name)].map(
    ([name, group]) => [name, valueOfInstances(group.map(({ instance }) => instance))] as const,
  );
  return objectValue(new Map(byName));
}

/** The units of the stack at a path. Undefined if there is no stack, or there is a unit. */
export function stackAt(given: string, scope: UnitScope): readonly StackUnit[] | undefined {
  const named = scope.configFileAt(given);
  const file = path.join(path.dirname(named), stackFileName);
  if ((named !== file && existsSync(named)) || !existsSync(file)) return undefined;
  const stack = scope.open(file);
  return stack && unitsOfStack(stack);
}

/** The mocks of a stack are an object with a member for each unit, and those of an expanded unit have one for each key. */
function mocksOfMember(name: string, mocks: Mocks): Mocks {
  const ofStack = (stored: Value): Value =>
    membersOf(stored)?.size === 0 ? emptyObjectValue : objectValue(new Map([[name, stored]]));
  return { ...mocks, fill: (stored) => membersOf(mocks.fill(ofStack(stored)))?.get(name) ?? stored };
}

function mocksOf(section: Section, command: string): Mocks | undefined {
  const mocks = section.values.get("mock_outputs");
  const commands = textsIn(section, "mock_outputs_allowed_terraform_commands");
  const isAllowed = commands.length === 0 || commands.includes(command) || command === "render";
  if (mocks === undefined || !isAllowed) return undefined;
  const strategy =
    textIn(section, "mock_outputs_merge_strategy_with_state") ??
    (flagIn(section, "mock_outputs_merge_with_state") ? "shallow" : "no_merge");
  return {
    reachApply: commands.length === 0 || commands.includes("apply"),
    fill(stored) {
      if (membersOf(stored)?.size === 0) return mocks;
      if (strategy === "no_merge") return stored;
      return strategy === "shallow" ? mergeShallow(mocks, stored) : mergeDeep(mocks, stored, false);
    },
  };
}
