// On a Node that is too old, an import of the library throws an error that names both versions. Node parses and links
// all modules before it runs the first, so the library must get that far there.
import path from "node:path";
import { build, type Plugin } from "rolldown";

/** The oldest Node that an earlier release ran on. Newer syntax, such as `using`, is compiled for it. */
export const librarySyntax = "node20.19";

const checkFile = "check-node.js";
const leadingImports = /^(?:import .*;\n)*/;
const namedBuiltinImport = /^import (?:([\w$]+), )?\{ (.*) \} from "([^".:]+|node:[^"]+)";$/gm;
/** The TypeScript loader replaces functions of these while users' code runs, and only a named import follows that. */
const patchedModules = /^(node:)?(child_process|os|process|worker_threads)$/;

/** Write the check into the library's folder. It is bundled alone, so that it runs before any shared chunk. */
export async function writeNodeCheck(library: string): Promise<void> {
  await build({
    input: path.join(import.meta.dirname, "library", checkFile),
    platform: "neutral",
    experimental: { attachDebugInfo: "none" },
    output: { file: path.join(library, checkFile), format: "esm", comments: false },
  });
}

/** A plugin for Rolldown. Each entry imports the check first. */
export const libraryNodeCheck: Plugin = {
  name: "library-node-check",
  renderChunk(code, { fileName, isEntry }) {
    const check = `import "./${"../".repeat(fileName.split("/").length - 1)}${checkFile}";\n`;
    return (isEntry ? check : "") + code.replace(leadingImports, withNamespaceImports);
  },
};

/** A named import of something that Node lacks fails while linking. A member of a namespace is only undefined. */
function withNamespaceImports(imports: string): string {
  return imports.replace(
    namedBuiltinImport,
    (statement, defaultName: string | undefined, names: string, specifier: string, offset: number) => {
      if (patchedModules.test(specifier)) return statement;
      const members = [
        ...(defaultName === undefined ? [] : [`default: ${defaultName}`]),
        names.replaceAll(" as ", ": "),
      ];
      return `import * as builtin$${offset} from "${specifier}";\nconst { ${members.join(", ")} } = builtin$${offset};`;
    },
  );
}
