import path from "node:path";
import type { Environment } from "@landform/analysis";
import { conceal, dynamicUnknown } from "@landform/cty";
import { namesIn, rangeWithCanonicalPath, undefinedOnError } from "../file-reader.js";
import type { RootSettings } from "../root.js";
import {
  autoLoadedVariableFiles,
  combineSources,
  fileSource,
  valuesFromObject,
  valuesFromTfVarVariables,
} from "./given-values.js";
import { type Run, variableFile } from "./run.js";

export interface PlainRoot extends Pick<Environment, "name" | "definedBy"> {
  readonly module: string;
  readonly settings: RootSettings;
  /** The roots file that gives the settings, and the root's name there. */
  readonly listed?: { readonly file: string; readonly name: string } | undefined;
}

/** The run of a root that is no Terragrunt unit. */
export function createRunForRoot({ name, definedBy, module, settings, listed }: PlainRoot): Run {
  const named = settings.variableFiles.map((file) => path.resolve(module, file));
  return {
    name,
    module,
    directory: module,
    filesRead: [...named, ...(settings.filesRead ?? []), ...(listed ? [listed.file] : [])],
    definition: { kind: "root", settings },
    describe({ files, env }) {
      const names = settings.deployment ? [] : namesIn(module, files);
      const automatic = autoLoadedVariableFiles(names).map((each) => path.join(module, each));
      const read = [...automatic, ...named].map((file) => {
        const content = undefinedOnError(() => files.read(file));
        return content && variableFile(file, content, files);
      });
      // A variable file that is missing from this checkout, such as one with secrets, could set any variable.
      const fromFiles = read.map((file) => (file ? fileSource(file) : { values: [], isOpen: true }));
      const own = new Map([...(settings.variables ?? [])].map(([variable, value]) => [variable, { value }]));
      for (const [variable, { value }] of own)
        if (settings.sensitiveVariables?.has(variable))
          own.set(variable, { value: conceal(value, `the secret in var.${variable}`) });
      const wired = settings.inputs.map(
        ({ variable, range }) =>
          [
            variable,
            { value: dynamicUnknown, nameRange: undefined, range: rangeWithCanonicalPath(range, files) },
          ] as const,
      );
      const fromSettings = valuesFromObject(own, settings.variableExpressions ?? [], files);
      return {
        name,
        definedBy,
        moduleDirectory: files.spell(module),
        directory: files.spell(module),
        ...(listed && { root: { base: files.spell(path.dirname(listed.file)), name: listed.name } }),
        workspace: settings.workspace,
        variableFiles: read.filter((file) => file !== undefined),
        ...combineSources([valuesFromTfVarVariables(env), ...fromFiles, fromSettings, { values: wired }]),
        extraFiles: [],
        mayHaveOtherFiles: false,
      };
    },
  };
}
