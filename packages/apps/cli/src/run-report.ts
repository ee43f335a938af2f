import { mkdirSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, fileProblem } from "@landform/diagnostics";
import type { RootStatus, UsedErrorRule } from "@landform/multi-root";
import { writeInPlace } from "@landform/system";
import { hasTrait } from "./command-traits.js";

/** One root in Terragrunt's report. The names of the members are those of its columns. */
interface ReportRow {
  readonly Name: string;
  readonly Started: string;
  readonly Ended: string;
  readonly Result: "succeeded" | "failed" | "early exit" | "excluded";
  readonly Reason?: "run error" | "exclude block" | "ancestor error" | "error ignored" | "retry succeeded";
  readonly Cause?: string;
  readonly Cmd: string;
  readonly Args?: readonly string[];
}

const columns = ["Name", "Started", "Ended", "Result", "Reason", "Cause", "Ref", "Cmd", "Args"] as const;

interface Progress {
  readonly status: RootStatus;
  readonly cause: string | undefined;
  readonly started: Date | undefined;
  readonly ended: Date;
}

export const reportFormats: readonly string[] = ["csv", "json"];

/** Collects what has become of each root, for `-report-file`. */
export class RunReport {
  readonly #command: string;
  readonly #args: readonly string[];
  readonly #roots = new Map<string, Progress>();
  readonly #failures = new Map<string, string>();
  readonly #errorRules = new Map<string, UsedErrorRule>();

  /** `commandLine` is the command and its arguments. Variables may be secret, so their values are left out. */
  constructor([command = "", ...args]: readonly string[]) {
    this.#command = command;
    const setsValue = (index: number): boolean => /^-(?:var|backend-config)$/.test(args[index - 1] ?? "");
    this.#args = args.map((word, index) =>
      word.replace(setsValue(index) ? /^([^=]*=).*/s : /^(-(?:var|backend-config)=[^=]*=).*/s, "$1(hidden)"),
    );
  }

  note(root: string, status: RootStatus, cause?: string): void {
    const now = new Date();
    const started = this.#roots.get(root)?.started ?? (status === "started" ? now : undefined);
    this.#roots.set(root, { status, cause, started, ended: now });
  }

  /** Record the rule that has retried or ignored an error. The last one is reported, if the root succeeds. */
  noteErrorRule(root: string, rule: UsedErrorRule): void {
    this.#errorRules.set(root, rule);
  }

  fail(root: string, cause: string): void {
    if (this.#failures.has(root)) return;
    this.#failures.set(root, cause);
    this.note(root, "started");
  }

  /** Without a format, the file's extension chooses it. */
  async write(file: string, format: string): Promise<readonly Diagnostic[]> {
    const rows = [...this.#roots].map(([root, progress]) => this.#row(root, progress));
    const isJson = format === "" ? file.endsWith(".json") : format === "json";
    try {
      mkdirSync(path.dirname(file), { recursive: true });
      await writeInPlace(file, isJson ? `${JSON.stringify(rows, undefined, 2)}\n` : csvText(rows));
      return [];
    } catch (error) {
      const detail = `${file} cannot be written: ${fileProblem(error, file)}.`;
      return [{ severity: "error", summary: "Failed to write the report", detail }];
    }
  }

  #row(root: string, progress: Progress): ReportRow {
    const { ended, started = ended } = progress;
    return {
      Name: reportedName(root),
      Started: started.toISOString(),
      Ended: ended.toISOString(),
      ...this.#result(root, progress),
      Cmd: this.#command,
      ...(this.#args.length > 0 && { Args: this.#args }),
    };
  }

  #result(root: string, { status, cause }: Progress): Pick<ReportRow, "Result" | "Reason" | "Cause"> {
    const failure = this.#failures.get(root);
    if (failure !== undefined) return { Result: "failed", Reason: "run error", Cause: failure };
    if (status === "excluded") return { Result: "excluded", Reason: "exclude block" };
    const isApplying = hasTrait(this.#command, "applies");
    if (status === "done" || (status === "planned" && !isApplying)) {
      const rule = this.#errorRules.get(root);
      if (rule === undefined) return { Result: "succeeded" };
      const reason = rule.kind === "ignore" ? "error ignored" : "retry succeeded";
      return { Result: "succeeded", Reason: reason, Cause: rule.name };
    }
    if (cause === undefined) return { Result: "early exit" };
    return { Result: "early exit", Reason: "ancestor error", Cause: path.posix.basename(cause) };
  }
}

/** Terragrunt names the unit in the working directory by that directory's name, and one outside by its absolute path. */
function reportedName(root: string): string {
  if (root === ".") return path.basename(path.resolve());
  return /^\.\.(?:\/|$)/.test(root) ? path.resolve(root) : root;
}

function csvText(rows: readonly ReportRow[]): string {
  const withoutFraction = (time: string): string => time.replace(/\.\d+Z$/, "Z");
  const lines = rows.map((row) => {
    const times = { Started: withoutFraction(row.Started), Ended: withoutFraction(row.Ended) };
    const cells = { ...row, ...times, Ref: "", Args: row.Args?.join("|") };
    return columns.map((column) => cells[column] ?? "");
  });
  const quoted = (cell: string): string => (/[",\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return [columns, ...lines].map((cells) => `${cells.map(quoted).join(",")}\n`).join("");
}
