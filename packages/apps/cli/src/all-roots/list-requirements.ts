// `modules -all` and `providers -all`. Each line starts with its root, so that a search for a source finds the roots.
import { compareStrings } from "@landform/cty";
import { formatJson, type Json } from "@landform/json-output";
import { flag } from "@landform/system";
import type { CommandContext } from "../command.js";
import { declaredModules, moduleEntries, modulesText } from "../operations/list-modules.js";
import { providersFlags, showProviders } from "../operations/list-providers.js";
import { inEachRoot } from "./in-each-root.js";
import { rootsCommand } from "./roots-command.js";

export const modules = rootsCommand({
  synopsis: "modules -all [options]",
  summary: "Show the modules that every root calls, with their installed versions",
  options: [{ flag: "-json", text: "Print one JSON document." }],
  flags: { json: flag.bool() },
  mostArguments: 0,
  printsDocument: () => true,
  async run(job) {
    const roots: { readonly path: string; readonly modules: Json }[] = [];
    const code = await inEachRoot(job, async (context, { name }) => {
      const declared = await declaredModules(context);
      if (declared === undefined) return 1;
      if (job.flags.json) roots.push({ path: name, modules: moduleEntries(declared) });
      else withoutEmptyLines(context).terminal.out(modulesText(declared));
      return 0;
    });
    roots.sort((a, b) => compareStrings(a.path, b.path));
    // An empty list after an error would read as "no modules".
    if (job.flags.json && (code === 0 || roots.length > 0))
      job.context.terminal.out(`${formatJson({ format_version: "1.0", roots })}\n`);
    return code;
  },
});

export const providers = rootsCommand({
  synopsis: "providers -all [options]",
  summary: "Show the providers that the configuration and the state of every root require",
  options: [],
  flags: providersFlags,
  mostArguments: 0,
  printsDocument: () => true,
  run: (job) => inEachRoot(job, (context) => showProviders(withoutEmptyLines(context), job.flags["test-directory"])),
});

function withoutEmptyLines(context: CommandContext): CommandContext {
  const { terminal } = context;
  return { ...context, terminal: { ...terminal, out: (text) => terminal.out(text.replaceAll(/^\n/gm, "")) } };
}
