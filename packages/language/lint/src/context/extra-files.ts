import { cleanPath } from "@landform/addrs";
import {
  blocksOf,
  type Environment,
  type ExtraFile,
  isHclConfiguration,
  type SourceFile,
  sourceFile,
} from "@landform/analysis";
import { memoize, type SourceRange } from "@landform/diagnostics";

/** The configuration files that a unit generates or copies beside the module. */
export const extraSources = memoize((environment: Environment): readonly SourceFile[] =>
  configurationOf(environment).map((file) => parsed(file, environment)),
);

/** The extra files that declare a variable or a local value. The others, such as a backend's, change no value. */
export function declaringFiles(environment: Environment): readonly ExtraFile[] {
  return configurationOf(environment).filter((file) => {
    const { body } = parsed(file, environment);
    return blocksOf(body, "variable", 1).length + blocksOf(body, "locals").length > 0;
  });
}

/** Where a user can edit the text at `range`. For a generated file, that is its `generate` block. */
export function writtenAt(range: SourceRange, environment: Environment): SourceRange {
  const addedBy = extraFileAt(range.filename, environment)?.addedBy;
  return addedBy?.kind === "generated" ? addedBy.block : range;
}

/** The extra file that source ranges place at `path`, where the disk does not have it. */
export function extraFileAt(path: string, environment: Environment): ExtraFile | undefined {
  return environment.extraFiles.find((file) => pathOf(file, environment) === path);
}

function configurationOf({ extraFiles }: Environment): readonly ExtraFile[] {
  return extraFiles.filter(({ name }) => isHclConfiguration(name));
}

function parsed(file: ExtraFile, environment: Environment): SourceFile {
  return sourceFile(pathOf(file, environment), file.content);
}

function pathOf({ name }: ExtraFile, { moduleDirectory }: Environment): string {
  return cleanPath(`${moduleDirectory}/${name}`);
}
