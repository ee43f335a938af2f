import { existsSync } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { type Diagnostic, fileProblem, hasErrors, limits, type SourceLookup } from "@landform/diagnostics";
import { formatConfig, formatSource, sourceLookup } from "@landform/hcl";
import { replaceFile } from "@landform/installer";
import { flag, isBelowRootsFile, parseFlags, readWithin } from "@landform/system";
import type { Command, CommandContext } from "../command.js";
import { report, reportError } from "../views/report.js";
import { unifiedDiff } from "../views/unified-diff.js";
import { usageError } from "../views/usage-error.js";

const flags = {
  list: flag.bool(true),
  write: flag.bool(true),
  diff: flag.bool(),
  check: flag.bool(),
  recursive: flag.bool(),
  hcl: flag.bool(),
  "exclude-dir": flag.list(),
  filter: flag.list(),
};
type Flags = ReturnType<typeof parseFlags<typeof flags>>["flags"];

const errorCode = 2;
const unformattedCode = 3;

export const fmt: Command = {
  usage: {
    synopsis: "fmt [options] [target...]",
    summary: "Reformat your configuration in the standard style",
    description: [
      "Rewrites configuration files (.tf, .tofu), variable files (.tfvars), test and query files, the files of a Terraform Stack that has a backend, landform.hcl and landform.roots.hcl in the standard style. A .policy.hcl or .policytest.hcl file is rewritten if you name it. Files in JSON syntax stay as they are.",
      'Each target is a directory or a file; the default is the current directory. "-" formats standard input and prints the result.',
    ],
    options: [
      { flag: "-list=false", text: "Do not list the files whose format differs." },
      { flag: "-write=false", text: "Do not change files." },
      { flag: "-diff", text: "Show a diff of the formatting changes." },
      { flag: "-check", text: "Change nothing; exit code 3 when a file is not formatted." },
      { flag: "-recursive", text: "Also format files in subdirectories." },
      { flag: "-hcl", text: "Format the .hcl files instead, such as Terragrunt's, also in subdirectories." },
      { flag: "-exclude-dir=NAME", text: "Skip the subdirectories of this name. Can be repeated." },
      {
        flag: "-filter=QUERY",
        text: 'Select files by their paths, as in "./prod/**" or "!./old/**". Can be repeated.',
      },
      { flag: "-no-color", text: "Disable coloured output." },
    ],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, fmt.usage, parsed.error);
    const targets = parsed.args.length === 0 ? ["."] : parsed.args;
    const { filter } = parsed.flags;
    const isSelected =
      filter.length === 0 ? () => true : (await import("../groups/terragrunt-syntax.js")).fileFilter(filter);
    if (typeof isSelected === "string") return reportError(context, "Invalid filter", isSelected);
    // `fmt . -check` fails at "-check". Terraform has rewritten the files by then, which nobody wants of a check.
    const lateOptions = targets.filter((target) => /^--?[a-z]/.test(target) && !existsSync(target));
    const job = new FormatJob(context, parsed.flags, isSelected);
    if (targets.length === 1 && targets[0] === "-") await job.formatInput();
    else for (const target of lateOptions.length > 0 ? lateOptions : targets) await job.formatTarget(target || ".");
    if (report(context, job.problems, { sources: job.sources })) return errorCode;
    if (!parsed.flags.check || job.unformatted === 0) return 0;
    return parsed.flags.hcl ? 1 : unformattedCode;
  },
};

const ownFiles = ["landform.hcl", "landform.roots.hcl"];
const stackFiles = /\.tf(?:component|deploy)\.hcl$/;
const policyFiles = /\.policy(?:test)?\.hcl$/;
const extensions = [".tf", ".tfvars", ".tftest.hcl", ".tfmock.hcl"];
const tofuExtensions = [...extensions, ".tofu", ".tofutest.hcl", ".tofumock.hcl"];

/** `fmt` loads no configuration, so any line of a variables file may belong to a sensitive variable. */
function hidingVariablesFiles(lookup: SourceLookup): SourceLookup {
  return {
    ...lookup,
    hasSecret: (file, first, last) => file.endsWith(".tfvars") || lookup.hasSecret?.(file, first, last) === true,
  };
}

/** One run of the command: what it found, and the texts that its diagnostics point into. */
class FormatJob {
  readonly problems: Diagnostic[] = [];
  unformatted = 0;
  readonly #context: CommandContext;
  readonly #flags: Flags;
  readonly #isSelected: (file: string) => boolean;
  readonly #texts = new Map<string, string>();
  readonly sources = hidingVariablesFiles(sourceLookup(this.#texts));

  constructor(context: CommandContext, flags: Flags, isSelected: (file: string) => boolean) {
    this.#context = context;
    this.#isSelected = isSelected;
    this.#flags = flags;
  }

  async formatInput(): Promise<void> {
    const result = this.#format(await this.#context.terminal.readAll(), "<stdin>");
    if (result === undefined) return;
    const { text, formatted } = result;
    const { terminal, dialect } = this.#context;
    if (formatted !== text) this.unformatted++;
    if (this.#flags.diff && formatted !== text) terminal.out(unifiedDiff(text, formatted, "<stdin>"));
    if (this.#flags.diff || this.#flags.check) return;
    terminal.out(formatted.endsWith("\n") ? formatted : formatSource(formatted, { dialect: dialect.name }));
  }

  async formatTarget(target: string): Promise<void> {
    const info = await stat(target).catch(() => undefined);
    if (info === undefined) {
      this.#problem(`No file or directory at ${target}`);
    } else if (info.isDirectory()) {
      await this.#formatDirectory(target);
    } else if (this.#isFormattable(target) || stackFiles.test(target) || policyFiles.test(target)) {
      await this.#formatFile(path.normalize(target));
    } else {
      this.#problem(
        `${this.#context.dialect.name} fmt formats only configuration, variable and test files, such as .tf, .tfvars and .tftest.hcl`,
      );
    }
  }

  #isFormattable(name: string): boolean {
    if (this.#flags.hcl) return name.endsWith(".hcl");
    if (ownFiles.includes(path.basename(name)) || name.endsWith(".tfquery.hcl")) return true;
    const own = this.#context.dialect.name === "tofu" ? tofuExtensions : extensions;
    return own.some((extension) => name.endsWith(extension));
  }

  async #formatDirectory(directory: string): Promise<void> {
    const entries = await readdir(directory, { withFileTypes: true }).catch(() => undefined);
    if (entries === undefined) {
      this.#problem(`Cannot read directory ${directory}`);
      return;
    }
    // Without a backend, a Terraform Stack belongs to HashiCorp's service, and its files to that tool.
    const isOwnStack =
      entries.some(({ name }) => stackFiles.test(name)) &&
      isBelowRootsFile(directory) &&
      (await import("../groups/all-roots.js")).hasStackBackend(directory);
    const isFormattable = (name: string): boolean => this.#isFormattable(name) || (isOwnStack && stackFiles.test(name));
    for (const entry of [...entries].sort((a, b) => (a.name < b.name ? -1 : 1))) {
      if (entry.name.startsWith(".") || entry.name.endsWith("~")) continue;
      const file = path.join(directory, entry.name);
      if (entry.isDirectory()) {
        const { recursive, hcl, "exclude-dir": excluded } = this.#flags;
        if ((recursive || hcl) && !excluded.includes(entry.name)) await this.#formatDirectory(file);
      } else if (isFormattable(entry.name) && this.#isSelected(file)) {
        await this.#formatFile(file);
      }
    }
  }

  async #formatFile(file: string): Promise<void> {
    const bytes = await readWithin(file, limits.sourceFileBytes).catch((error: unknown) => {
      this.#problem(`Failed to read file ${file}`, fileProblem(error));
    });
    const result = bytes && this.#format(bytes, file);
    if (result === undefined) return;
    const { text, formatted } = result;
    const { terminal } = this.#context;
    const { list, write, diff, check } = this.#flags;
    if (!list && !write && !diff && !check) terminal.out(formatted);
    if (formatted === text) return;
    this.unformatted++;
    if (list) terminal.out(`${file}\n`);
    if (diff) terminal.out(unifiedDiff(text, formatted, file));
    if (!write || check) return;
    await replaceFile(file, formatted).catch((error: unknown) => {
      this.#problem(`Failed to write ${file}`, fileProblem(error, file));
    });
  }

  /** The text as it is and as it should be; `undefined` when it has errors, which are noted. Bytes that are no UTF-8 are one. */
  #format(bytes: Uint8Array, filename: string): { readonly text: string; readonly formatted: string } | undefined {
    const { value: formatted, diagnostics } = formatConfig(bytes, filename, { onlySpacing: this.#flags.hcl });
    const text = Buffer.from(bytes).toString("utf8");
    if (!hasErrors(diagnostics)) return { text, formatted };
    this.#texts.set(filename, text);
    this.problems.push(...diagnostics);
    return undefined;
  }

  #problem(summary: string, detail = ""): void {
    this.problems.push({ severity: "error", summary, detail });
  }
}
