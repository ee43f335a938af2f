import { createHash } from "node:crypto";
import { readdirSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { fileProblem } from "@landform/diagnostics";
import { readParts } from "@landform/system";
import { locate, pathAdvice } from "./asset-path.js";
import { encodeConstant, encodeExpression } from "./encode.js";
import { failFunction } from "./function-names.js";
import { placeholderFor } from "./placeholder.js";
import { checkArity, collector } from "./shared.js";

/** A file for a provider to read, with hashes that make a change of its content a change of the plan. */
export interface Asset {
  /** The file's name. For one of `assets`, its path below the directory, with forward slashes. */
  readonly name: string;
  /** For arguments such as `source` and `filename`. It is relative, and so the same on every machine. */
  readonly path: string;
  readonly md5: string;
  readonly sha256: string;
  readonly base64sha256: string;
}

export interface BundleOptions {
  /** Packages that the function's runtime provides. The default is `["@aws-sdk/*"]`. */
  readonly external?: readonly string[];
  /** Further files, directories and packages. A path is relative to the file that calls `bundle`. */
  readonly include?: readonly (string | URL)[];
  /** Make one small file with the esbuild that the project has installed. Packages in `include` stay whole beside it. */
  readonly minify?: boolean;
  /** Packages whose native code the function does not need, so that it gets no warning. `true` has no effect. */
  readonly selfContained?: true | readonly string[];
  /** The processor of the function, against which native code is checked. Without it, the code has to run on one of the two. */
  readonly architecture?: "x86_64" | "arm64";
}

/** A file, relative to the file that calls this. */
export function asset(file: string | URL, ...extra: never[]): Asset {
  checkArity("asset", extra);
  const found = locate(file);
  collector().noteRead(found);
  return assetOf(found, path.basename(found));
}

/**
 * The files below a directory, sorted by name, without `.env`, `.env.*` and `.git`. The directory is relative to the file
 * that calls this.
 */
export function assets(directory: string | URL, ...extra: never[]): readonly Asset[] {
  checkArity("assets", extra);
  const base = locate(directory);
  return filesBelow(base, [])
    .sort()
    .map((name) => assetOf(path.join(base, name), name));
}

/** Files and directories that hold secrets. Other hidden ones, such as `.well-known`, are often meant to be published. */
const privateName = /^\.(?:env(?:\.|$)|git$)/;

/** Relative, with forward slashes. Links are followed. `above` has the real paths of the directories that have led here. */
function filesBelow(directory: string, above: readonly string[]): string[] {
  collector().noteRead(directory);
  const real = reading(directory, () => realpathSync(directory));
  if (above.includes(real))
    throw new Error(
      `${directory} is a link to a directory that contains it, so its files have no end. Remove the link.`,
    );
  return reading(directory, () => readdirSync(directory)).flatMap((name) => {
    if (privateName.test(name)) return [];
    const file = path.join(directory, name);
    const stats = reading(file, () => statSync(file));
    if (stats.isDirectory()) return filesBelow(file, [...above, real]).map((each) => `${name}/${each}`);
    collector().noteRead(file);
    return stats.isFile() ? name : [];
  });
}

/** A ZIP archive with a function's files and packages. Its `index.mjs`, or `index.js` for CommonJS, has the exports of `entry`. Equal code gives equal bytes. */
export async function bundle(entry: string | URL, options: BundleOptions = {}, ...extra: never[]): Promise<Asset> {
  checkArity("bundle", extra);
  const { external = ["@aws-sdk/*"], include = [], selfContained = [], architecture, minify, ...unknown } = options;
  const [name] = Object.keys(unknown);
  if (name !== undefined)
    throw new Error(
      `bundle has no option "${name}". Its options are "architecture", "external", "include", "minify" and "selfContained".`,
    );
  if (architecture !== undefined && architecture !== "x86_64" && architecture !== "arm64")
    throw new Error('The option "architecture" of bundle must be "x86_64" or "arm64".');
  const request = {
    entry: locate(entry),
    external: textsOf(external, "external"),
    include: textsOf(include, "include"),
    base: path.resolve(collector().callerDirectory()),
    minify: encodeConstant(minify ?? false, 'The option "minify" of bundle') === true,
  };
  const settled = selfContained === true ? [] : textsOf(selfContained, "selfContained");
  const atCall = collector().fromThisLine();
  const directory = path.resolve(collector().directory, ".terraform", "assets");
  const { bundleFunction } = await import("./bundle/bundle-function.js");
  const program = collector();
  const built = await program.share(() => bundleFunction(request, directory, (file) => program.noteRead(file)));
  const fitsOne = architecture === undefined && built.foreign.arm64.length === 0;
  const checked = architecture ?? "x86_64";
  const foreign = fitsOne ? [] : built.foreign[checked].filter((each) => !settled.includes(each));
  const detail = `${foreign.join(", ")} cannot run on Linux with ${checked}. Install the packages for it, as with npm install --os=linux --cpu=${checked === "arm64" ? checked : "x64"}. If the function does not need the native code, pass { selfContained: ${JSON.stringify(foreign)} }.`;
  if (foreign.length > 0) atCall(() => collector().warn("Bundle has native code for another platform", detail));
  const archive = assetOf(path.join(directory, built.name), built.name);
  program.noteBundle(request.entry, [archive.name, archive.md5, archive.sha256, archive.base64sha256]);
  return archive;
}

function textsOf(list: readonly (string | URL)[], option: string): readonly string[] {
  if (!Array.isArray(list)) throw new Error(`The option "${option}" of bundle must be an array of strings.`);
  return list.map((each) =>
    each instanceof URL ? locate(each) : String(encodeConstant(each, `The option "${option}" of bundle`)),
  );
}

function assetOf(file: string, name: string): Asset {
  const hashes = { md5: createHash("md5"), sha256: createHash("sha256") };
  const add = (part: Uint8Array): void => {
    hashes.md5.update(part);
    hashes.sha256.update(part);
  };
  reading(file, (found) => readParts(found, add));
  const sha256 = hashes.sha256.digest();
  const relative = path.relative(collector().directory, file).replaceAll(path.sep, "/");
  if (relative !== relative.normalize() && !isSameFile(file, path.resolve(collector().directory, relative.normalize())))
    throw new Error(
      `The engine's strings are in Unicode NFC, so they cannot name ${relative}. Rename the file to that form.`,
    );
  return {
    name,
    path: checkedPath(relative, sha256.toString("hex")),
    md5: hashes.md5.digest("hex"),
    sha256: sha256.toString("hex"),
    base64sha256: sha256.toString("base64"),
  };
}

/** The engine evaluates it again just before a provider or a provisioner gets it, and stops if the file has changed. */
function checkedPath(relative: string, sha256: string): string {
  const directory = placeholderFor("path.module");
  const problem = `The asset ${relative} has changed or is gone since the program has hashed it. Plan again. If a step of the apply makes the file, give its path as a string.`;
  const current = `try(filesha256(${encodeExpression(`${directory}/${relative}`)}), "")`;
  const check = `(${current} == "${sha256}" ? "" : ${failFunction}(${encodeExpression(problem)}))`;
  collector().facts.set(check, { kind: "string", isNonNull: true });
  return `${directory}${placeholderFor(check)}/${relative}`;
}

function isSameFile(file: string, other: string): boolean {
  return statSync(file, { bigint: true }).ino === statSync(other, { bigint: true, throwIfNoEntry: false })?.ino;
}

function reading<T>(file: string, read: (file: string) => T): T {
  try {
    return read(file);
  } catch (error) {
    throw new Error(
      `${fileProblem(error, file)}. An asset's path is relative to the file that names it. ${pathAdvice}`,
    );
  }
}
