import { existsSync } from "node:fs";
import path from "node:path";
import { dataDirectoryName } from "@landform/installer";
import { pinFiles } from "@landform/project";
import { ancestorsOf } from "@landform/system";
import { isLocalSource } from "../find/module-outline.js";
import { ChangeIndex } from "../reads/change-index.js";
import { OutsidePaths } from "../reads/outside-paths.js";
import { Reads } from "../reads/reads.js";
import { settingsFiles } from "../reads/root-reads.js";
import { addUnitReads } from "../reads/unit-reads.js";
import type { RootSource, UnitDefinition } from "../root-source.js";
import type { Picture } from "./picture.js";

interface Changes {
  readonly top: string;
  readonly files: readonly string[];
  readonly ignored: readonly string[];
  /** Whether any changed file is not a configuration file. */
  readonly hasOtherFiles: boolean;
}

/**
 * Returns a quick test for whether a root may read a changed or Git-ignored file, and so must be loaded. It is false if
 * no such file is among the root's modules, settings or version files, and its code names no outside path.
 */
export function mayReadChangedFileTest(
  { scanner, tree }: Pick<Picture, "scanner" | "tree">,
  changes: Changes,
): (root: RootSource) => boolean | Promise<boolean> {
  if (scanner === undefined) return () => true;
  const index = new ChangeIndex({ top: changes.top, files: [...changes.files, ...changes.ignored] }, [], tree);
  const outsidePaths = new OutsidePaths(changes.top, scanner);
  const pinsChanged = new Map<string, boolean>();
  const hasChangedPin = (directory: string): boolean => {
    const pins = () => ancestorsOf(directory).flatMap((above) => pinFiles.map((name) => path.join(above, name)));
    const answer = pinsChanged.get(directory) ?? pins().some((file) => index.hasChangeIn(file));
    pinsChanged.set(directory, answer);
    return answer;
  };
  const callsRemoteModule = (module: string): boolean =>
    scanner
      .scan(module)
      .outline()
      .calls.some(({ source = "" }) => !isLocalSource(source));

  const hasDataDirectory = ({ directory, env = {} }: RootSource["options"]): boolean =>
    existsSync(path.resolve(directory, dataDirectoryName(env)));

  const mayUnitRead = async (root: RootSource, unit: UnitDefinition): Promise<boolean> => {
    const reads = new Reads();
    const run = await addUnitReads(root, unit, reads);
    if (run === undefined || reads.isIncomplete || (changes.hasOtherFiles && reads.doubt !== undefined)) return true;
    const { options } = run;
    const directory = tree.follow(unit.directory).target;
    const modules = [...new Set([unit.directory, ...root.modules, ...reads.modules])];
    const paths = new Set([...modules, ...unit.paths, ...reads.paths, ...settingsFiles(root)]);
    if (index.readBy({ modules: new Set(), paths, mentions: reads.mentions }, []).length > 0) return true;
    if (hasChangedPin(path.dirname(directory)) || hasDataDirectory(options)) return true;
    return outsidePaths.mayBeReadByUnit(await unit.draft(), { options, modules });
  };

  return (root) => {
    if (root.whyNotLoaded || root.settings.reads?.length || root.settings.isAppStack) return true;
    if (root.unit) return mayUnitRead(root, root.unit);
    const directory = tree.follow(path.resolve(root.options.directory)).target;
    if ([directory, ...root.modules, ...settingsFiles(root)].some((each) => index.hasChangeIn(each))) return true;
    if (hasChangedPin(path.dirname(directory)) || outsidePaths.mayBeReadBy(root)) return true;
    if (![path.resolve(root.options.directory), ...root.modules].some(callsRemoteModule)) return false;
    // The root calls a remote module. Load it if modules are installed, or if a non-configuration file has changed,
    // which that module could read.
    return changes.hasOtherFiles || hasDataDirectory(root.options);
  };
}
