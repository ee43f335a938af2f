import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { openProject, variablesOption } from "@landform/project";
import { mergeEnvironments } from "@landform/system";
import { Call } from "./call.js";
import { memoryFiles } from "./memory-files.js";
import type { OpenOptions } from "./options.js";

/** Blocks in JSON syntax, by their type and labels: `resource.aws_s3_bucket.logs.bucket`. A reference is `"${...}"`. */
export interface Declarations {
  readonly [name: string]: Declarations;
}

export type DeclarationOptions = Pick<OpenOptions, "env" | "variables">;

/**
 * Run a function that uses `landform/config`, or the program in a directory, and give what it declares. For unit tests: this needs no
 * provider, module or state, and validates no arguments. Throws a `LandformError` if the function fails.
 *
 * @example
 * const { resource } = await declarationsOf(() => service("api", 8080));
 * assert.equal(resource.random_password.api_token.length, 24);
 */
export function declarationsOf(
  program: NonNullable<OpenOptions["program"]> | string | URL,
  options: DeclarationOptions = {},
): Promise<Declarations> {
  const directory =
    program instanceof URL
      ? path.resolve(fileURLToPath(program))
      : path.resolve(typeof program === "string" ? program : ".");
  return Call.run({ directory }, Object(options), ["env", "variables"], async (call) => {
    const isDirectory = typeof program === "string" || program instanceof URL;
    if (!isDirectory && typeof program !== "function")
      call.fail("Invalid argument", "declarationsOf takes a function, or the directory of a root module.");
    const diags = new DiagnosticList();
    const variables = [variablesOption(options.variables ?? {}, diags)];
    call.check(diags.items);
    const env = mergeEnvironments(process.env, options.env ?? {});
    const inline = typeof program === "function" && { files: memoryFiles(directory, {}).files, program };
    const opened = await openProject({ dialect: dialects.tofu, directory, ...inline, variables, env });
    const { program: result, invalidReferences = [] } = opened.value.root.module;
    call.sources = opened.value.lookup;
    // The other errors of loading, such as a module that is not installed, leave the declarations whole.
    call.check(result === undefined ? opened.diagnostics : invalidReferences);
    if (result === undefined) call.fail("Invalid argument", `There are no *.tf.ts files in ${directory}.`);
    return Object(result?.declarations());
  });
}
