import { isBuiltin } from "node:module";
import path from "node:path";
import { type Diagnostic, isRecord, messageOf, type Severity } from "@landform/diagnostics";
import { requiredNodeMajor } from "@landform/system";
import type { BuildFailure, Message, Plugin } from "esbuild-wasm";

export interface BundleRequest {
  /** The source text of the main module. */
  readonly main: string;
  /** Where its imports are resolved. */
  readonly directory: string;
  /** Finds the file for an import of `landform/...`. */
  readonly resolveOwnEntry: (specifier: string) => string;
  /** The ES module to write. */
  readonly output: string;
}

/**
 * A provider runs on the Node of its user, who may not use landform. The message goes to stdout, because Terraform shows
 * only the first line of that when a provider does not start.
 */
const nodeCheck = `if (Number.parseInt(process.versions.node, 10) < ${requiredNodeMajor}) {
  console.log("This provider needs Node ${requiredNodeMajor} or newer, but this is Node " + process.versions.node + ".");
  process.exit(1);
}`;

/** Loads Node's modules after `nodeCheck`. An import of a name that an old Node lacks would fail before it. */
const lateBuiltins: Plugin = {
  name: "late-builtins",
  setup(build) {
    build.onResolve({ filter: /^[^.]+$/ }, ({ path: name, kind }) =>
      kind === "import-statement" && isBuiltin(name) ? { path: name, namespace: "builtin" } : undefined,
    );
    build.onLoad({ filter: /./, namespace: "builtin" }, ({ path: name }) => ({
      contents: `module.exports = process.getBuiltinModule(${JSON.stringify(name)});`,
    }));
  },
};

/** What bundled CommonJS packages expect. As globals, they cannot collide with the bundle's own names. */
const commonJsGlobals = `globalThis.require = (await import("node:module")).createRequire(import.meta.url);
globalThis.__filename = import.meta.filename;
globalThis.__dirname = import.meta.dirname;`;

/** Bundle TypeScript or JavaScript, with the packages that it imports, into one file. */
export async function bundleProgram({
  main,
  directory,
  resolveOwnEntry,
  output,
}: BundleRequest): Promise<readonly Diagnostic[]> {
  const esbuild = await import("esbuild-wasm");
  const ownEntries: Plugin = {
    name: "landform",
    setup: (build) => build.onResolve({ filter: /^landform($|\/)/ }, (args) => ({ path: resolveOwnEntry(args.path) })),
  };
  try {
    const { warnings } = await esbuild.build({
      stdin: { contents: main, resolveDir: path.resolve(directory) },
      outfile: output,
      bundle: true,
      platform: "node",
      format: "esm",
      // An old Node must parse the file to get to the check.
      target: "node20.19",
      banner: { js: `${nodeCheck}\n${commonJsGlobals}` },
      // Also drops the comments with source paths, so that a release does not depend on where it was built.
      minifyWhitespace: true,
      plugins: [ownEntries, lateBuiltins],
      logLevel: "silent",
    });
    return warnings.map((message) => buildProblem("warning", message));
  } catch (error) {
    const errors = isBuildFailure(error) ? error.errors : [{ text: messageOf(error), location: null }];
    return errors.map((message) => buildProblem("error", message));
  } finally {
    await esbuild.stop();
  }
}

function isBuildFailure(error: unknown): error is BuildFailure {
  return isRecord(error) && Array.isArray(error.errors) && error.errors.length > 0;
}

function buildProblem(severity: Severity, { text, location }: Pick<Message, "text" | "location">): Diagnostic {
  const summary = severity === "error" ? "Failed to build the provider" : "Suspicious code in the provider";
  return { severity, summary, detail: location === null ? text : `${location.file}:${location.line}: ${text}` };
}
