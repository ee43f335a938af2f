import { mkdirSync } from "node:fs";
import path from "node:path";
import { asMap, asString, compareStrings, elementsOf, hasMark, type Value, withoutMarks } from "@landform/cty";
import { escapeLine, fileProblem, isRecord, type WithDiagnostics } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { formatJson, type Json, jsonEqual, valueJson } from "@landform/json-output";
import { openUnitCommands, type RenderedUnit, runInUnits, type UnitCommands } from "@landform/multi-root";
import { unitFileIn } from "@landform/project";
import { type FlagSet, type FlagValues, flag, parseFlags, writeInPlace } from "@landform/system";
import type { OptionHelp } from "../arguments/help.js";
import type { Command, CommandContext } from "../command.js";
import { refusesSecret } from "../views/refuse-secret.js";
import { report, reportError } from "../views/report.js";
import { usageError } from "../views/usage-error.js";
import { rootsCommand, rootsOptionsHere } from "./roots-command.js";

/** A command that only Terragrunt units have. */
interface UnitCommand<Flags extends FlagSet, T> {
  readonly name: string;
  readonly summary: string;
  readonly description: string;
  readonly options: readonly OptionHelp[];
  readonly flags: Flags;
  readonly run: (unit: UnitCommands) => Promise<WithDiagnostics<T | undefined>>;
  /** Show the results, by the units' directories. Resolves to the exit code. */
  readonly show: (
    results: ReadonlyMap<string, T>,
    flags: FlagValues<Flags>,
    context: CommandContext,
    isAll: boolean,
  ) => Promise<number>;
}

export const render = inOneOrAll({
  name: "render",
  summary: "Show the configuration of a Terragrunt unit, merged and evaluated",
  description: "Dependencies give their stored outputs, or else their mock_outputs.",
  options: [
    { flag: "-json", text: "Print each unit on one line, and include sensitive values." },
    { flag: "-write", text: "Write that line to terragrunt.rendered.json in the unit's directory." },
    { flag: "-out=FILE", text: "Like -write, with another file name." },
  ],
  flags: { json: flag.bool(), write: flag.bool(), out: flag.string() },
  run: (unit) => unit.render(),
  async show(results, { json, write, out }, context, isAll) {
    for (const [directory, unit] of results) {
      if (!write && out === "") {
        const findSecret = () =>
          jsonEqual(jsonOf(unit.config), jsonOf(unit.config, unit)) ? undefined : `the unit in ${directory}`;
        if (json && refusesSecret(context, findSecret)) return 1;
        const config = jsonOf(unit.config, json ? undefined : unit);
        const document = isAll && isRecord(config) ? { root: directory, ...config } : config;
        context.terminal.out(`${json ? formatJson(document) : formatJson(document, "indented")}\n`);
        continue;
      }
      const file = path.resolve(directory, out || "terragrunt.rendered.json");
      try {
        mkdirSync(path.dirname(file), { recursive: true });
        await writeInPlace(file, `${formatJson(jsonOf(unit.config))}\n`);
      } catch (error) {
        return reportError(context, "Failed to write file", `${file} cannot be written: ${fileProblem(error, file)}.`);
      }
    }
    return 0;
  },
});

export const backendBootstrap = inOneOrAll({
  name: "backend bootstrap",
  summary: "Create the bucket and the lock table of a Terragrunt unit",
  description: "Works for a remote_state of type s3 or gcs. An existing S3 bucket gets the settings that it lacks.",
  options: [],
  flags: {},
  run: (unit) => unit.bootstrap(),
  async show(results, _, { terminal }) {
    const changes = [...results.values()].flat();
    if (results.size > 0 && changes.length === 0) terminal.out("There is nothing to create.\n");
    for (const change of changes) terminal.out(`${escapeLine(change)}\n`);
    return 0;
  },
});

/** The command for the unit in the working directory, and the one with `-all`. */
function inOneOrAll<Flags extends FlagSet, T>(definition: UnitCommand<Flags, T>): Record<"one" | "all", Command> {
  const { name, summary, description, options, flags, show } = definition;
  const usage = { synopsis: `${name} [options]`, summary, description: [`${summary}. ${description}`], options };
  const one: Command = {
    usage,
    async run(outer, argv) {
      const context = { ...outer, printsDocument: true };
      const parsed = parseFlags(argv, flags);
      const misuse = parsed.error ?? (parsed.args.length > 0 ? "Too many arguments." : undefined);
      if (misuse !== undefined) return usageError(context, usage, misuse);
      const file = unitFileIn(".", {});
      if (file === undefined)
        return reportError(
          context,
          "No Terragrunt unit",
          "Run this in a directory with a terragrunt.hcl, or add -all.",
        );
      const [command = name] = name.split(" ");
      const { units, env, project } = await rootsOptionsHere(context, [], { command, args: [] });
      const { dialectChooser, program, cliConfig } = context;
      const runner = { env, project, program, cliConfig, dialect: dialects.tofu, askedDialect: dialectChooser.asked };
      const unit = await openUnitCommands(file, { ...units, ...runner });
      const { value, diagnostics } = await definition.run(unit);
      report(context, diagnostics, { sources: unit.sources() });
      return value === undefined ? 1 : show(new Map([[".", value]]), parsed.flags, context, false);
    },
  };
  const all = rootsCommand({
    synopsis: `${name} -all [options]`,
    summary: summary.replace("a Terragrunt unit", "every Terragrunt unit"),
    options,
    flags,
    mostArguments: 0,
    printsDocument: () => true,
    async run(job) {
      const results = await runInUnits(job.set, job.selection, job.run, definition.run);
      if (results === undefined) return 1;
      const done = new Map(
        [...results].flatMap(([root, value]) => (value === undefined ? [] : [[root, value] as const])),
      );
      return (await show(done, job.flags, job.context, true)) || Number(done.size < results.size);
    },
  });
  return { one, all };
}

/** What is unknown becomes null. With `hiding`, marked values and its secrets are left out. */
export function jsonOf(marked: Value, hiding?: Pick<RenderedUnit, "secrets">): Json {
  const hidden = "(sensitive value)";
  if (hiding && hasMark(marked, "sensitive")) return hidden;
  const { value } = withoutMarks(marked);
  if (value.kind !== "known") return null;
  switch (value.type.kind) {
    case "string":
      return (hiding?.secrets ?? []).reduce((text, secret) => text.replaceAll(secret, hidden), asString(value));
    case "list":
    case "set":
    case "tuple":
      return Array.from(elementsOf(value), ([, each]) => jsonOf(each, hiding));
    case "map":
    case "object": {
      const members = [...asMap(value)].sort(([a], [b]) => compareStrings(a, b));
      return Object.fromEntries(members.map(([key, each]) => [key, jsonOf(each, hiding)]));
    }
    default:
      return valueJson(value) ?? null;
  }
}
