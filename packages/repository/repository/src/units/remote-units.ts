// A unit with a remote source may run a module of this same repository, and add files that refer to its declarations.
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { decodeText, withSlashes } from "@landform/system";
import type { UnitDraft } from "@landform/terragrunt";
import { type FileReader, namesIn, undefinedOnError } from "../file-reader.js";
import { localModuleOf } from "./unit-file.js";

/** Whether a unit may refer to a local value, such as `local.tags`, of the module in an absolute directory. */
export type RemoteUseTest = (module: string, address: string) => boolean;

/** Only the units without a local source count. Their files are read at the first question. */
export function createRemoteUseTest(units: readonly UnitDraft[], files: FileReader): RemoteUseTest {
  const remote = units.filter(({ source }) => localModuleOf(source) === undefined);
  let mentioned: ReadonlySet<string> | undefined;
  return (module, address) => {
    mentioned ??= new Set(remote.flatMap((unit) => addedTexts(unit, files)).flatMap((text) => text.match(local) ?? []));
    return mentioned.has(address) || remote.some((unit) => unit.generatesUnknownFiles && mayRun(unit, module));
  };
}

const local = /\blocal\.[\p{ID_Continue}-]+/gu;

/** The texts of the files that a unit generates, and of its own configuration files. */
function addedTexts({ directory, generated }: UnitDraft, files: FileReader): readonly string[] {
  const own = namesIn(directory, files)
    .filter(isConfigurationFile)
    .flatMap((name) => undefinedOnError(() => decodeText(files.read(path.join(directory, name)))) ?? []);
  return [...own, ...generated.map(({ text }) => text)];
}

function mayRun({ source }: UnitDraft, module: string): boolean {
  const subdirectory = path.posix.join("/", source?.subdirectory ?? "", "/");
  return `${withSlashes(module)}/`.endsWith(subdirectory);
}
