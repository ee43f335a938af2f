import process from "node:process";
import { isProviderSourceError, parseProviderSource, parseVersion } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { packRelease, platformOf, type ReleaseRequest } from "@landform/installer";
import { type FlagValues, flag, parseFlags } from "../arguments/flags.js";
import type { Command, CommandContext } from "../command.js";
import { report } from "../views/report.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";

const flags = { platform: flag.list(), include: flag.list(), sign: flag.optionalString() };

export const providersPack: Command = {
  usage: {
    synopsis: "providers pack [options] <source> <version> <bundle> <target-dir>",
    summary: "Pack a JavaScript provider for mirrors and registries",
    description: [
      "Makes a release from a provider that is bundled into one JavaScript file: an archive for each platform, a manifest and checksums. The target directory can be used as a filesystem mirror.",
    ],
    options: [
      { flag: "-include=file", text: "Add a file, such as a licence, to each archive. Can be repeated." },
      {
        flag: "-platform=os_arch[=node]",
        text: "A platform to pack for; this one if none is given. With the path of a Node.js binary for that platform, the archive contains it and runs without Node.js installed. Can be repeated.",
      },
      { flag: "-sign=key", text: "Sign the checksums with this GnuPG key, as registries require." },
    ],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, providersPack.usage, parsed.error);
    const request = releaseRequest(context, parsed.flags, parsed.args);
    if ("severity" in request) return usageDiagnostic(context, providersPack.usage, request);
    const { value: files, diagnostics } = await packRelease(request);
    for (const file of files) context.terminal.out(`${file}\n`);
    return report(context, diagnostics) ? 1 : 0;
  },
};

function releaseRequest(
  { dialect, env }: CommandContext,
  values: FlagValues<typeof flags>,
  args: readonly string[],
): ReleaseRequest | Diagnostic {
  if (args.length !== 4)
    return error(
      "Invalid number of arguments",
      "Expected a provider source address, a version, a bundle and a target directory.",
    );
  const [source = "", versionText = "", bundle = "", directory = ""] = args;
  const provider = parseProviderSource(source, dialect.registryHost);
  if (isProviderSourceError(provider)) return error(provider.summary, provider.detail);
  const version = parseVersion(versionText);
  if (version === undefined)
    return error("Invalid provider version", `"${versionText}" is not a version such as 1.2.0.`);
  const platforms = parsePlatforms(values.platform.length > 0 ? values.platform : [platformOf(process)]);
  if ("severity" in platforms) return platforms;
  return { provider, version, bundle, directory, platforms, include: values.include, signingKey: values.sign, env };
}

function parsePlatforms(texts: readonly string[]): ReleaseRequest["platforms"] | Diagnostic {
  const platforms = new Map<string, string | undefined>();
  for (const text of texts) {
    const [, platform, runtime] = /^([a-z\d]+_[a-z\d]+)(?:=(.+))?$/.exec(text) ?? [];
    if (platform === undefined)
      return error(
        "Invalid target platform",
        `"${text}" is not a platform such as linux_amd64, or linux_amd64=path/to/node.`,
      );
    if (platform.startsWith("windows_"))
      return error("Unsupported target platform", "Packages start with a shell script, which Windows cannot run.");
    platforms.set(platform, runtime);
  }
  return platforms;
}

function error(summary: string, detail: string): Diagnostic {
  return { severity: "error", summary, detail };
}
