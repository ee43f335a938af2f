import path from "node:path";
import { splitRootAddress } from "@landform/addrs";
import { abridge, type Diagnostic, quoted } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { fetchedPackage } from "@landform/multi-root";
import { openRepository, repositoryTop } from "@landform/repository";
import type { Picture } from "@landform/repository/picture";
import { matchesRoot, pathOf, RootNaming } from "@landform/repository/roots";
import { type AddressHome, findRootWithAddress, findSourceUses, findUses, isSource } from "@landform/repository/uses";
import { flag, parseFlags } from "@landform/system";
import type { Command } from "../command.js";
import { report } from "../views/report.js";
import { usageError } from "../views/usage-error.js";
import { sourceUsesText, usesDocument, usesText } from "../views/uses.js";

export const uses: Command = {
  usage: {
    synopsis: "uses [options] ADDRESS|SOURCE",
    summary: "List what uses a value, a provider or a module",
    description: [
      "Lists the blocks that use the value at an address, in all root modules of the repository. It follows locals, modules, remote states, Terragrunt's dependencies and input blocks. It needs no init or credentials, and writes nothing.",
      "The address is a resource, module.NAME, component.KEY, var.NAME, local.NAME or output.NAME, with any keys and attributes after it. Write ROOT:ADDRESS for another root than the current directory. In a called module, it stands for all calls.",
      "With the source of a provider or a module, such as hashicorp/aws or ./modules/app, it lists the roots that use it, and their versions.",
    ],
    options: [{ flag: "-json", text: "Print a JSON document." }],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, { json: flag.bool() });
    if (parsed.error !== undefined) return usageError(context, uses.usage, parsed.error);
    const [text, ...extra] = parsed.args;
    if (text === undefined || extra.length > 0)
      return usageError(context, uses.usage, "The uses command expects one address or source, after the options.");
    const naming = new RootNaming(repositoryTop("."), ".");
    const { asked } = context.dialectChooser;
    const env = { ...(context.environment?.commonEnv ?? context.env), ...(asked && { LANDFORM_DIALECT: asked }) };
    const repository = openRepository({ directory: naming.base, env, evaluator: "full" });
    // Without its input blocks and environments, the answer would leave out users.
    const { errors, sources } = await repository.rootsFileErrors();
    if (report(context, errors, { sources })) return 1;
    const { root, address } = splitRootAddress(text);
    // The colon of a URL starts no address.
    const asksForSource = isSource(address) || /::|:\/\//.test(root ?? "");
    const including = path.resolve(asksForSource ? "." : (root ?? "."));
    const picture = await repository.pictureOfRoots({
      including,
      fetchedSource: async (source) => fetchedPackage(source),
    });
    const view = { naming, rootCount: picture.roots.size };
    const fail = (problem: Diagnostic): number => Number(report(context, [problem]));
    const { json } = parsed.flags;
    if (asksForSource) {
      const found = await findSourceUses(picture, text, naming.directory);
      if ("severity" in found) return fail(found);
      context.terminal.out(json ? usesDocument({ source: text }, found, view) : sourceUsesText(text, found, view));
      return 0;
    }
    const instance = context.environment?.instance;
    const named = homeNamed(root ?? (instance === undefined ? "." : `.@${instance}`), picture, naming);
    const searchesRoots = "severity" in named && root === undefined && picture.roots.size > 0;
    const home = searchesRoots ? await homeOfAddress(address, picture, naming) : named;
    if ("severity" in home) return fail(home);
    const found = await findUses(picture, home, address);
    if ("severity" in found) return fail(found);
    const subject = searchesRoots ? `${naming.shown(home.name)}:${address}` : text;
    context.terminal.out(
      json ? usesDocument({ root: home.name, address }, found, view) : usesText(subject, found, view),
    );
    return 0;
  },
};

type NamedHome = AddressHome & { readonly name: string };

/** For a working directory without a configuration: the environments of the only root that has the address. */
async function homeOfAddress(address: string, picture: Picture, naming: RootNaming): Promise<NamedHome | Diagnostic> {
  const name = await findRootWithAddress(picture, address, naming);
  if (typeof name !== "string") return name;
  return { name, roots: [...picture.roots.values()].filter((root) => pathOf(root) === name).map((root) => root.name) };
}

/** The roots or the module that a name means: as a path from the working directory, or else from the top. */
function homeNamed(typed: string, { roots }: Picture, naming: RootNaming): NamedHome | Diagnostic {
  const own = naming.inFile(typed.startsWith("@") ? `.${typed}` : typed);
  for (const name of typed === "." ? [own] : [own, typed]) {
    const matching = [...roots.values()].filter((root) => matchesRoot(root, name));
    if (matching.length > 0) return { name, roots: matching.map((root) => root.name) };
    const module = path.resolve(naming.base, name);
    if ([...roots.values()].some(({ modules }) => modules.includes(module))) return { name, module };
  }
  const known = Array.from(roots.keys(), naming.shown);
  const list =
    known.length === 0 ? " The repository has none." : ` The roots are ${abridge(known.map(quoted), 10).join(", ")}.`;
  const detail =
    typed === "."
      ? `The current directory has no configuration.${list}`
      : `${quoted(typed)} matches no root.${didYouMean(typed, known) || list}`;
  return { severity: "error", summary: "Root not found", detail };
}
