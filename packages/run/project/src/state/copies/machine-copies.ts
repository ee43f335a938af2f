import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { statePlace } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import type { SideObjects } from "@landform/state";
import type { ProcessEnvironment } from "@landform/system";
import type { BackendSettings } from "../../backend/record-of-release.js";
import type { Project } from "../../project.js";
import { type CopyFiles, copiesDirectory, privateCopyFiles } from "./copy-files.js";
import { type CopyObjects, copiesIn, withoutStateDigest } from "./copy-names.js";
import { deleteCopies, findCopies, readHead, readSnapshot } from "./copy-objects.js";
import { hasExpired } from "./copy-retention.js";

/** Where this machine keeps the copies of the state with this lineage. Undefined if it has no suitable folder. */
export type MachineCopies = (lineage: string) => CopyFiles | undefined;

/**
 * The copies of a remote state are files `STATE.copy-*` in one folder of the user. STATE is a digest of the state's
 * place, workspace and lineage, so every checkout of that state finds them, and no other state does.
 */
export function machineCopies(project: Project, { type, config }: BackendSettings, workspace: string): MachineCopies {
  return (lineage) => {
    const folder = copyFolders(project.env).find((each) => !isInCheckout(each, project));
    if (folder === undefined) return undefined;
    const place = statePlace({ ...project, type: type.name, config, workspace });
    const digest = createHash("sha256").update(JSON.stringify([place, workspace, lineage]));
    return privateCopyFiles(folder, `${digest.digest("hex").slice(0, 32)}.`);
  };
}

/** For a state that is missing or damaged: the lineage under which this machine has kept its newest copy. */
export async function lineageOfCopies(copies: MachineCopies, env: ProcessEnvironment): Promise<string | undefined> {
  const all: { readonly files: SideObjects; readonly copy: CopyObjects }[] = [];
  for (const folder of copyFolders(env)) {
    const listed = await privateCopyFiles(folder, "").list();
    const byState = Map.groupBy(listed.kind === "done" ? listed.value : [], (file) => file.split(".")[0]);
    for (const [digest, names] of byState) {
      const files = privateCopyFiles(folder, `${digest}.`);
      all.push(...copiesIn(names.map(withoutStateDigest)).map((copy) => ({ files, copy })));
    }
  }
  for (const { files, copy } of all.sort((a, b) => (b.copy.label?.time ?? 0) - (a.copy.label?.time ?? 0))) {
    const lineage = await lineageIn(files, copy);
    const own = lineage === undefined ? undefined : await findCopies(copies(lineage));
    if (own?.kind === "done" && own.value.some(({ id }) => id === copy.id)) return lineage;
  }
  return undefined;
}

/** A state begins with its lineage, also when it is encrypted. */
async function lineageIn(files: SideObjects, copy: CopyObjects): Promise<string | undefined> {
  const head = await readHead(files, copy);
  const snapshot = head.kind === "done" && head.value ? await readSnapshot(files, copy, head.value) : undefined;
  const start = snapshot?.kind === "done" ? new TextDecoder().decode(snapshot.value.subarray(0, 512)) : "";
  return /"lineage"\s*:\s*"([^"]*)"/.exec(start)?.[1];
}

/** Delete the copies of a state that has been deleted or migrated. */
export async function deleteMachineCopies(files: SideObjects): Promise<readonly Diagnostic[]> {
  const found = await findCopies(files);
  const deleted = found.kind === "done" ? await deleteCopies(files, found.value) : found;
  if (deleted.kind === "done") return [];
  const detail = `${deleted.message}. They may hold secrets, so delete them by hand.`;
  return [{ severity: "warning", summary: "Copies of the state may remain", detail }];
}

/**
 * Delete the expired copies of all remote states, and of the local one in `stateFile`. A file that cannot be deleted is
 * left to a later run.
 */
export async function deleteExpiredCopies(env: ProcessEnvironment, stateFile?: string): Promise<void> {
  for (const folder of [...copyFolders(env), ...(stateFile === undefined ? [] : [copiesDirectory(stateFile)])]) {
    const files = privateCopyFiles(folder, "");
    const listed = await files.list();
    for (const file of listed.kind === "done" ? listed.value : [])
      if (copiesIn([withoutStateDigest(file)]).some(hasExpired)) await files.delete(file);
  }
}

/** The folders that may hold copies, the preferred one first. None is a cache, because pipelines share those. */
function copyFolders(env: ProcessEnvironment): readonly string[] {
  return [env.XDG_STATE_HOME, usualStateHome(env)].flatMap((base) =>
    base !== undefined && path.isAbsolute(base) ? path.join(base, "landform", "state-copies-v1") : [],
  );
}

function usualStateHome(env: ProcessEnvironment): string | undefined {
  if (process.platform === "win32") return env.LOCALAPPDATA;
  const below = process.platform === "darwin" ? "Library/Application Support" : ".local/state";
  return env.HOME && path.join(env.HOME, below);
}

/** A home directory does not count as a checkout, even if Git tracks its dotfiles or it holds the configuration. */
function isInCheckout(folder: string, { directory, env }: Project): boolean {
  const root = path.resolve(directory);
  const checkout = repositoryOf(root) ?? root;
  const homes = [env.HOME, env.USERPROFILE].flatMap((home) => (home ? path.resolve(home) : []));
  return !homes.includes(checkout) && folder.startsWith(checkout + path.sep);
}

function repositoryOf(directory: string): string | undefined {
  if (existsSync(path.join(directory, ".git"))) return directory;
  const parent = path.dirname(directory);
  return parent === directory ? undefined : repositoryOf(parent);
}
