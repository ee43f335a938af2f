import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { onTestFinished } from "vitest";
import { openRepository, type Repository } from "../../environments/open-repository.js";
import type { Picture } from "../../picture/picture.js";
import { findUses, type Use } from "../find-uses.js";

type Files = Readonly<Record<string, string>>;

interface TestRepository {
  readonly directory: string;
  readonly repository: Repository;
  readonly picture: Picture;
}

/** A repository that lasts as long as the test. Its directory `.fetched`, if it has one, is every unit's remote source. */
export async function repositoryOf(files: Files): Promise<TestRepository> {
  const directory = realpathSync.native(mkdtempSync(path.join(tmpdir(), "repository-")));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  const isFetched = Object.keys(files).some((name) => name.startsWith(".fetched/"));
  const fetchedSource = async () => (isFetched ? path.join(directory, ".fetched") : undefined);
  const repository = openRepository({ directory, env: {} });
  return { directory, repository, picture: await repository.pictureOfRoots({ fetchedSource }) };
}

/** A block that takes `value`. Results call it `name`. */
export const taking = (name: string, value: string): string => `resource "t" "${name}" { a = ${value} }\n`;

/** Each block that uses `[ROOT:]ADDRESS`, as in `a, net:output.id?`, where `?` marks a doubt. Or else the error's detail. */
export async function usersIn(picture: Picture, subject: string): Promise<string> {
  const [address = "", root = "."] = subject.split(":").reverse();
  const found = await findUses(picture, { roots: [root] }, address);
  return "severity" in found ? found.detail : [...new Set(found.uses.map(formatUse))].sort().join(", ");
}

function formatUse({ root, address, doubt }: Use): string {
  return `${root === "." ? "" : `${root}:`}${address.replace(/\bt\./, "")}${doubt ? "?" : ""}`;
}
