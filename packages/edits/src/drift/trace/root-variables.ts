import { readdirSync } from "node:fs";
import path from "node:path";
import { blocksOf } from "@landform/analysis";
import { isAutoVariablesFile, type VariableConfig } from "@landform/config";
import { objectValue, type Value } from "@landform/cty";
import type { UnsavedContents } from "@landform/project/watch";
import { rootsFileName } from "@landform/repository";
import type { UnitFileSyntax } from "@landform/terragrunt";
import { namedFiles, type Planned } from "../../proof/planned.js";
import { isEmpty, partAt } from "../values/parts.js";
import { setTo, under, type Wish } from "../values/wish.js";
import { followArgument } from "./follow-body.js";
import { constants } from "./follow-text.js";
import { realPath } from "./own-code.js";
import { followInputs, rootsFileVariables, unitFrame } from "./settings-frames.js";
import { evaluated, type Site, siteIn, stop, together, type Way, type Ways } from "./site.js";

export interface RootSetting {
  readonly planned: Planned;
  readonly unit: UnitFileSyntax | undefined;
  readonly unsaved: UnsavedContents;
  /** Those of `settingFiles` that Git ignores, by their real paths. */
  readonly ignored: ReadonlySet<string>;
}

/**
 * Follow a wish to where the variable is set. Further ways set it for this environment alone, and change its default.
 * A part of a shared value is not overridden, since that would copy all the rest. A variable is never newly set in a
 * file that Git ignores, since other checkouts would lack it.
 */
export function followRootVariable(
  setting: RootSetting,
  variable: VariableConfig,
  wish: Wish,
  current: Value,
  from: Site,
): Ways {
  const { plan } = setting.planned;
  const { name, range } = variable;
  if (plan.origin.inputs?.get(name)?.source === "caller") return stop("reference", range, "the output of another root");
  const isSet = plan.variableSources?.has(name) === true;
  const whereSet = isSet ? followSource(setting, variable, wish, from) : [];
  if (whereSet.some((way) => way.kind === "stop" && (way.reason === "given" || way.reason === "secret")))
    return whereSet;
  const isWhole = wish.path.length === 0 && wish.kind !== "add";
  const isCommitted = (way: Way): boolean =>
    way.kind === "stop" || !way.edits.some(({ file }) => setting.ignored.has(file));
  const own = !isSet || isWhole ? setInEnvironment(setting, name, wish, current, from).filter(isCommitted) : [];
  const block = blocksOf(from.code.parsed(range.filename)?.body, "variable", 1).find(
    ({ labels }) => labels[0] === name,
  );
  if (isSet) return [...whereSet, ...own];
  const inDefault = block && followArgument(block.body, "default", wish, siteIn(constants, from));
  return [...own, ...(inDefault ?? stop("program", range))];
}

function followSource(
  { planned, unit, unsaved }: RootSetting,
  { name, range }: VariableConfig,
  wish: Wish,
  from: Site,
): Ways {
  const { plan, project, rootsDirectory } = planned;
  const source = plan.variableSources?.get(name);
  const given = stop("given", range, name);
  if (source?.kind === "environment" && unit) {
    const inInputs = followInputs(unit, under([name], wish), from);
    return inInputs.length > 0 ? inInputs : given;
  }
  if (source?.kind !== "file") return given;
  const body = from.code.parsed(source.filename)?.body;
  if (body) return followArgument(body, name, wish, siteIn(constants, from));
  if (rootsDirectory === undefined || !source.filename.includes(rootsFileName)) return given;
  return rootsFileVariables(rootsDirectory, project, unsaved, from).flatMap(({ expression, site }) =>
    partAt(evaluated(expression, site), [name]) ? from.follow(expression, under([name], wish), site) : [],
  );
}

/** Add the variable to the unit's inputs, to the last variable file that Git does not ignore, or to the root's `variables`. */
function setInEnvironment(
  { planned, unit, unsaved, ignored }: RootSetting,
  name: string,
  wish: Wish,
  current: Value,
  from: Site,
): Ways {
  const { project, rootsDirectory } = planned;
  const startsFromDefault = !isEmpty(current) && (wish.path.length > 0 || wish.kind === "add");
  const wishes = [...(startsFromDefault ? [setTo(current)] : []), wish].map((each) => under([name], each));
  const unitBody = unit && from.code.parsed(unit.path)?.body;
  if (unit && unitBody) {
    const site = siteIn(unitFrame(unit), from);
    return together(wishes.map((each) => followArgument(unitBody, "inputs", each, site, objectValue({}))));
  }
  const [listed] = rootsDirectory === undefined ? [] : rootsFileVariables(rootsDirectory, project, unsaved, from);
  const inRootsFile = listed ? together(wishes.map((each) => from.follow(listed.expression, each, listed.site))) : [];
  const file = variableFiles(planned).find((each) => !ignored.has(realPath(each) ?? each));
  const body = file === undefined ? undefined : from.code.parsed(file)?.body;
  return [...(body ? followArgument(body, name, wish, siteIn(constants, from), current) : []), ...inRootsFile];
}

/** The files in which a variable may be newly set. */
export function settingFiles(planned: Planned): readonly string[] {
  const { unitFile, rootsDirectory } = planned;
  if (unitFile !== undefined) return [unitFile];
  const rootsFile = rootsDirectory === undefined ? [] : [path.resolve(rootsDirectory, rootsFileName)];
  return [...variableFiles(planned), ...rootsFile];
}

/** The best for a new variable first: the named files from the last, `terraform.tfvars`, and the other automatic ones. */
function variableFiles(planned: Planned): readonly string[] {
  const { directory } = planned.project;
  const names = readdirSync(directory).sort();
  const usual = names.filter((each) => /^terraform\.tfvars(?:\.json)?$/.test(each));
  const automatic = [...usual, ...names.filter(isAutoVariablesFile).toReversed()];
  return [...namedFiles(planned).toReversed(), ...automatic.map((name) => path.join(directory, name))];
}
