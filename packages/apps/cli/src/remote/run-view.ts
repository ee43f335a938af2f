import type { CheckOutcome, RunEvent, RunRequest, Wait } from "@landform/backends/remote-runs";
import { unreachable } from "@landform/diagnostics";
import { renderPlan, rule } from "@landform/plan-view";
import type { RemoteRuns } from "@landform/project";
import type { CommandContext } from "../command.js";
import { showsText } from "../views/output-mode.js";
import { report } from "../views/report.js";
import { loggedLine, logLineText, parseLogLine } from "./structured-log.js";
import { terminalText } from "./terminal-text.js";

type RedactedPlan = NonNullable<ReturnType<RemoteRuns["decodeRedactedPlan"]>>;

/** Shows a remote run as text or as a JSON log. All text from the server passes through here. */
export class RunView {
  readonly #context: CommandContext;
  readonly #runs: RemoteRuns;
  /** A log has set a colour, which may last beyond its line. */
  #isColored = false;

  constructor(context: CommandContext, runs: RemoteRuns) {
    this.#context = context;
    this.#runs = runs;
  }

  readonly onEvent = (event: RunEvent): void => {
    if (event.kind === "logLine") this.#showLogLine(event.text, event.phase);
    else this.#showProgress(event);
  };

  /** A message of our own, which may quote the server. */
  say(text: string, paint = (each: string) => each): void {
    const safe = terminalText(text, false);
    this.#context.jsonLog?.message(safe.trim());
    this.#write(`${paint(safe)}\n`);
  }

  showPlan({ document, ...schemas }: RedactedPlan, mode: RunRequest["mode"]): void {
    const { terminal, dialect } = this.#context;
    const { style, width } = terminal;
    this.#write(
      terminalText(
        renderPlan(document, { ...schemas, style, width, mode, dialect: dialect.name, command: dialect.command }),
        style.enabled,
      ),
    );
  }

  /** Call before anything else is written to the terminal. */
  resetColors(): void {
    if (this.#isColored) this.#context.terminal.out("\x1b[0m");
    this.#isColored = false;
  }

  #write(text: string): void {
    this.resetColors();
    if (showsText(this.#context)) this.#context.terminal.out(text);
  }

  #showLogLine(text: string, phase: "plan" | "apply"): void {
    const context = this.#context;
    const line = parseLogLine(text, this.#runs);
    if (line === undefined) {
      this.#showPlainLog(text);
      return;
    }
    // Our log has begun with its own.
    if (line.fields.type !== "version") context.jsonLog?.line(loggedLine(line, context, this.#runs));
    this.#write(logLineText(line, phase, context, this.#runs));
  }

  #showPlainLog(text: string): void {
    const { jsonLog, terminal } = this.#context;
    if (text.trim() !== "") jsonLog?.message(terminalText(text, false));
    if (!showsText(this.#context)) return;
    const safe = terminalText(text, terminal.style.enabled);
    this.#isColored ||= safe.includes("\x1b");
    terminal.out(`${safe}\n`);
  }

  #showProgress(event: Exclude<RunEvent, { kind: "logLine" }>): void {
    const { style } = this.#context.terminal;
    switch (event.kind) {
      case "started":
        this.say(`To view this run in a browser, visit:\n${event.url}\n`, style.yellow);
        break;
      case "warning":
        report(this.#context, [{ severity: "warning", summary: event.text, detail: "" }]);
        break;
      case "waiting": {
        const seconds = Math.floor(event.elapsedMs / 30_000) * 30;
        this.say(`Waiting for ${waitText(event.wait)}...${seconds > 0 ? ` (${seconds}s elapsed)` : ""}`);
        break;
      }
      case "costEstimate":
        this.#showHeading("Cost Estimation");
        this.say(event.summary);
        break;
      case "policyCheck":
        this.#showHeading(event.title);
        this.#showPlainLog(event.output.trimEnd());
        break;
      case "taskStage":
        this.#showHeading(event.title);
        for (const outcome of event.outcomes) this.#showOutcome(outcome);
        break;
      case "answeredElsewhere":
        this.say(
          `The run was ${event.question === "apply" ? "approved" : "overridden"} in a browser or through the API.\n`,
          style.yellow,
        );
        break;
      case "overridden":
        this.say("The failed check was overridden.", style.yellow);
        break;
      case "stopped":
        this.say(
          event.outcome === "left" ? "The remote run continues." : `The remote run was ${event.outcome}.`,
          style.red,
        );
        break;
      default:
        unreachable(event);
    }
  }

  #showHeading(title: string): void {
    const { terminal } = this.#context;
    this.#write(`\n${rule(terminal)}\n\n`);
    this.say(`${title}:\n`, terminal.style.bold);
  }

  #showOutcome({ name, status, enforcement, details }: CheckOutcome): void {
    const { green, yellow, red } = this.#context.terminal.style;
    const hasPassed = status === "passed";
    const paint = hasPassed ? green : enforcement === "advisory" ? yellow : red;
    this.say(`${name}: ${status}${hasPassed || enforcement === "" ? "" : ` (${enforcement})`}`, paint);
    for (const detail of details) this.say(`  ${detail}`);
  }
}

function waitText(wait: Wait): string {
  switch (wait.kind) {
    case "start":
      return `the ${wait.phase} to start`;
    case "lock":
      return "the workspace to be unlocked";
    case "workers":
      return wait.reason.replace(/^Waiting for |\.$/g, "");
    case "confirmation":
      return "the run to be confirmed";
    case "checks":
      return "the run's checks";
    case "workspace":
      if (wait.heldRunId) return `a person to approve or discard the earlier run ${wait.heldRunId}`;
      return `${wait.count} earlier ${wait.count === 1 ? "run" : "runs"} of this workspace`;
    case "organization":
      return `${wait.count} queued ${wait.count === 1 ? "run" : "runs"} of the organization`;
  }
}
