import path from "node:path";
import type { ExtraFile, GivenValue, SourceFile } from "@landform/analysis";
import { containsMark, dynamicUnknown, isWhollyKnown, type Value, withMark } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { type ProcessEnvironment, withSlashes } from "@landform/system";
import {
  type ExtraArguments,
  escapeInterpolations,
  inputText,
  originalInTemplate,
  type Placement,
  partlyKnownInput,
  type UnitDraft,
  UnitReader,
  unknownVariable,
} from "@landform/terragrunt";
import { type FileReader, namesIn, rangeWithCanonicalPath, undefinedOnError } from "../file-reader.js";
import { extraFilesOf, unknownFile } from "../units/extra-files.js";
import { argumentsOf } from "../units/unit-arguments.js";
import { localModuleOf } from "../units/unit-file.js";
import {
  autoLoadedVariableFiles,
  combineSources,
  fileSource,
  textValue,
  type ValueSource,
  valuesFromObject,
  valuesFromTfVarVariables,
  valueWithoutRange,
} from "./given-values.js";
import { type Run, variableFile } from "./run.js";

/** A reader that evaluates units as a plan would. */
export function createUnitReaderForPlan(
  files: FileReader,
  env: ProcessEnvironment,
  { hidesEnvironment = false } = {},
): UnitReader {
  return new UnitReader({
    hidesEnvironment,
    env,
    dialect: dialects.tofu,
    command: "plan",
    args: [],
    readFile: (file) => files.read(file),
  });
}

/** The run of a Terragrunt unit. With a `placement`, its files are read from the template. */
export function createRunForUnit(name: string, drafted: UnitDraft, placement?: Placement): Run {
  const placed = placement ? withTemplatePaths(drafted, placement) : drafted;
  const unit = { ...placed, extraArguments: placed.extraArguments.filter(({ commands }) => commands.includes("plan")) };
  const { directory, source } = unit;
  const local = localModuleOf(source);
  const module = local ?? directory;
  const given = unit.extraArguments.flatMap((block) => variableArguments(block, unit));
  const locations = (file: string): readonly string[] => possibleOriginalPaths(file, unit, module);
  return {
    name,
    module,
    directory,
    filesRead: [...unit.filesRead, ...given.flatMap((each) => ("file" in each ? locations(each.file) : []))],
    definition: { kind: "unit", draft: placed, directory: drafted.directory },
    describe(context) {
      const { files, env } = context;
      const extraFiles = extraFilesOf(unit, module, context);
      const variableFiles: SourceFile[] = [];
      const fromFile = (file: string): ValueSource => {
        const found = readWorkingCopyFile(file, locations(file), extraFiles, module, files);
        if (found !== undefined) variableFiles.push(found);
        return found ? fileSource(found) : { values: [], isOpen: true };
      };
      const inputs = new Map([...unit.inputs].map(([variable, value]) => [variable, inputAsVariableValue(value)]));
      const names = new Set([...namesIn(module, files), ...extraFiles.map((file) => file.name)]);
      const sources = [
        valuesFromObject(inputs, unit.inputExpressions, files, unit.hasUnknownInputs),
        valuesForUnknownPlaceholder(extraFiles),
        valuesFromTfVarVariables(env),
        ...unit.extraArguments.map((block) =>
          valuesFromTfVarVariables(block.env, rangeWithCanonicalPath(block.range, files)),
        ),
        ...autoLoadedVariableFiles([...names]).map(fromFile),
        ...given.map(
          (each): ValueSource =>
            "file" in each
              ? fromFile(each.file)
              : { values: [[each.name, textValue(each.text, rangeWithCanonicalPath(each.block.range, files))]] },
        ),
        { values: [], isOpen: unit.hasUnknownArguments },
      ];
      return {
        name,
        definedBy: "unit",
        moduleDirectory: files.spell(module),
        directory: files.spell(drafted.directory),
        ...(placement && { template: files.spell(directory) }),
        ...(source && { workingDirectory: withSlashes(source.workingDirectory) }),
        workspace: unit.extraArguments.findLast((block) => block.env.TF_WORKSPACE)?.env.TF_WORKSPACE,
        variableFiles,
        ...combineSources(sources),
        callsGetEnv: unit.environmentVariables.length > 0,
        extraFiles,
        mayHaveOtherFiles: local === undefined || unit.generatesUnknownFiles,
      };
    },
  };
}

function withTemplatePaths(unit: UnitDraft, placement: Placement): UnitDraft {
  const located = (file: string): string =>
    path.isAbsolute(file) ? originalInTemplate(placement, path.resolve(file)) : file;
  return {
    ...unit,
    directory: placement.template,
    filesRead: [...new Set([...placement.filesRead, ...unit.filesRead])],
    // The stack file of another repository may add inputs with an autoinclude block.
    hasUnknownArguments: unit.hasUnknownArguments || placement.isElsewhere,
    extraArguments: unit.extraArguments.map((block) => ({
      ...block,
      requiredFiles: block.requiredFiles.map(located),
      optionalFiles: block.optionalFiles.map(located),
    })),
  };
}

/**
 * The value that a unit's input gives its variable, and how it is passed: as a `TF_VAR_` variable, unless it is null.
 */
function inputAsVariableValue(value: Value): Pick<GivenValue, "value" | "passedAs"> {
  if (value.kind === "null") return { value };
  if (isWhollyKnown(value)) {
    const text = inputText(value);
    return { value, passedAs: { text, hclText: text && escapeInterpolations(text) } };
  }
  const known = partlyKnownInput(value);
  return {
    value: containsMark(value, "sensitive") ? withMark(known, "sensitive") : known,
    passedAs: { text: undefined },
  };
}

type VariableArgument =
  { readonly file: string } | { readonly name: string; readonly text: string; readonly block: ExtraArguments };

/** The `-var` and `-var-file` options of a block, in order. Its other arguments do not matter here, valid or not. */
function variableArguments(block: ExtraArguments, unit: UnitDraft): readonly VariableArgument[] {
  const words = argumentsOf(unit, block);
  return words.flatMap((word, index): readonly VariableArgument[] => {
    const [, flag, value = words[index + 1] ?? ""] = /^--?(var|var-file)(?:=(.*))?$/s.exec(word) ?? [];
    if (flag !== "var") return flag === undefined ? [] : [{ file: value }];
    const equals = value.indexOf("=");
    return equals < 0 ? [] : [{ name: value.slice(0, equals), text: value.slice(equals + 1), block }];
  });
}

/** The files that a path in the working copy may have been copied from, highest precedence first. */
function possibleOriginalPaths(file: string, { directory }: UnitDraft, module: string): readonly string[] {
  return [path.resolve(directory, file), path.resolve(module, file)];
}

function readWorkingCopyFile(
  file: string,
  locations: readonly string[],
  extraFiles: readonly ExtraFile[],
  module: string,
  files: FileReader,
): SourceFile | undefined {
  const extra = extraFiles.find(({ name }) => name === path.normalize(file));
  if (extra?.addedBy.kind === "generated") return variableFile(path.join(module, extra.name), extra.content, files);
  for (const location of locations) {
    const content = undefinedOnError(() => files.read(location));
    if (content !== undefined) return variableFile(location, content, files);
  }
  return undefined;
}

function valuesForUnknownPlaceholder(extraFiles: readonly ExtraFile[]): ValueSource {
  const isDeclared = extraFiles.some(({ name }) => name === unknownFile);
  return { values: isDeclared ? [[unknownVariable, valueWithoutRange(dynamicUnknown)]] : [] };
}
