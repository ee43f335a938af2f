import { formatAbsResourceInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { escapeLine, type TextStyle } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { type EngineEvent, formatIdentity, type ObjectId, type ResourceEvent } from "@landform/engine";
import { decisionText, waveText } from "@landform/json-output";
import type { Action } from "@landform/plan";
import { invocationProgress } from "./invocation-progress.js";

/** The line that reports an event, with its line break. Empty for events that are not shown. */
export function progressText(event: EngineEvent, dialect: Dialect, style: TextStyle): string {
  if (event.kind === "waveStart") return `${style.bold(escapeLine(waveText(event)))}\n`;
  if ("invocation" in event) return `${invocationProgress(event, style)}\n`;
  const line = progressLine(event, dialect);
  return line ? `${style.bold(line.subject)}${style.bold(printable(line.text, event, style.enabled))}\n` : "";
}

/** The line for a failed change, which Terraform does not print. Empty for other events. */
export function failureText(event: EngineEvent, style: TextStyle): string {
  if (event.kind !== "applyFailed") return "";
  const text = `${subjectOf(event)}${done(event.action)} errored after ${formatSeconds(event.elapsedMs)}`;
  return `${style.bold(style.red(text))}\n`;
}

const colorSequence = /(\u001b\[[\d;]*m)/;

/** Ids and output come from providers and programs. Only a provisioner's colours may reach the terminal. */
function printable(text: string, { kind }: ResourceEvent, isColored: boolean): string {
  if (kind !== "provisionOutput") return escapeLine(text);
  const parts = text.split(colorSequence);
  return parts.map((part, index) => (index % 2 === 0 ? escapeLine(part) : isColored ? part : "")).join("");
}

interface ProgressLine {
  readonly subject: string;
  readonly text: string;
}

const ephemeralNouns = {
  terraform: { open: "Opening", renew: "Renewal", close: "Closing" },
  tofu: { open: "Open", renew: "Renew", close: "Close" },
};

function progressLine(event: ResourceEvent, dialect: Dialect): ProgressLine | undefined {
  const subject = subjectOf(event);
  switch (event.kind) {
    case "refreshStart":
      return { subject, text: `Refreshing state...${idSuffix(event.id)}` };
    case "readStart":
      return { subject, text: "Reading..." };
    case "readDone":
      return { subject, text: `Read complete after ${formatSeconds(event.elapsedMs)}${idSuffix(event.id)}` };
    case "applyStart":
      return {
        subject,
        text: `${actionInProgress(event.action)}...${idSuffix(event.action === "create" ? undefined : event.id)}`,
      };
    case "applyProgress":
      return {
        subject,
        text: `Still ${actionInProgress(event.action).toLowerCase()}... [${idInside(event.id)}${elapsed(event.elapsedMs, dialect)} elapsed]`,
      };
    case "applyDone": {
      const id = event.action === "delete" ? "" : idSuffix(event.id);
      return { subject, text: `${done(event.action)} complete after ${formatSeconds(event.elapsedMs)}${id}` };
    }
    case "decided":
      return { subject, text: decisionText(event) };
    case "provisionStart":
      return { subject, text: `Provisioning with '${event.provisioner}'...` };
    case "provisionOutput":
      if (event.output === "") return { subject: "", text: "" };
      return { subject: subject.replace(/: $/, ` (${event.provisioner}): `), text: event.output ?? "" };
    case "ephemeralStart":
      return { subject, text: `${{ open: "Opening", renew: "Renewing", close: "Closing" }[event.action]}...` };
    case "ephemeralDeferred": {
      const isTofu = dialect.name === "tofu";
      return { subject, text: isTofu ? `Deferred due to ${event.reason}` : "Configuration unknown, deferring..." };
    }
    case "ephemeralProgress": {
      const verb = { open: "opening", renew: "renewing", close: "closing" }[event.action];
      return { subject, text: `Still ${verb}... [${elapsed(event.elapsedMs, dialect)} elapsed]` };
    }
    case "ephemeralDone": {
      const noun = ephemeralNouns[dialect.name][event.action];
      return { subject, text: `${noun} complete after ${formatSeconds(event.elapsedMs)}` };
    }
    case "importPrepare":
      return { subject, text: `Preparing import... [${importedBy(event)}]` };
    case "importStart":
      return { subject, text: `Importing... [${importedBy(event)}]` };
    case "importDone":
      return { subject, text: `Import complete [${importedBy(event)}]` };
    default:
      return undefined;
  }
}

function importedBy({ id, identity }: { readonly id: string; readonly identity?: Value }): string {
  return identity === undefined ? `id=${id}` : `identity=${formatIdentity(identity)}`;
}

/** A deposed object is named in the line that starts its change, but not in the one that completes it. */
function subjectOf(event: ResourceEvent): string {
  const deposed =
    event.kind !== "applyDone" && "deposedKey" in event && event.deposedKey !== undefined
      ? ` (deposed object ${event.deposedKey})`
      : "";
  return `${formatAbsResourceInstance(event.address)}${deposed}: `;
}

/** A replacement is reported as its two steps, so only the plain actions occur here. */
export function actionInProgress(action: Action): string {
  switch (action) {
    case "create":
      return "Creating";
    case "update":
      return "Modifying";
    case "delete":
      return "Destroying";
    case "read":
      return "Reading";
    default:
      return "Applying";
  }
}

function done(action: Action): string {
  switch (action) {
    case "create":
      return "Creation";
    case "update":
      return "Modifications";
    case "delete":
      return "Destruction";
    case "read":
      return "Read";
    default:
      return "Apply";
  }
}

const longestId = 80;

/** Long ids are shortened in the middle, because they only help the reader to recognize the object. */
function shortId(text: string): string {
  if (text.length <= longestId) return text;
  const half = Math.floor((longestId - 3) / 2);
  return `${text.slice(0, half)}...${text.slice(-half)}`;
}

function idSuffix(id: ObjectId | undefined): string {
  return id === undefined ? "" : ` [${id.key}=${shortId(id.value)}]`;
}

function idInside(id: ObjectId | undefined): string {
  return id === undefined ? "" : `${id.key}=${shortId(id.value)}, `;
}

/** Formats as `01m05s` if the dialect gives progress lines a fixed width. */
function elapsed(milliseconds: number, dialect: Dialect): string {
  if (!hasFeature(dialect, "fixedWidthElapsedTime")) return formatSeconds(milliseconds);
  const total = Math.round(milliseconds / 1000);
  const twoDigits = (count: number) => String(count).padStart(2, "0");
  return `${twoDigits(Math.floor(total / 60))}m${twoDigits(total % 60)}s`;
}

/** `1m30s`, in whole seconds as Go prints durations. */
export function formatSeconds(milliseconds: number): string {
  const total = Math.round(milliseconds / 1000);
  const hours = Math.floor(total / 3600);
  const minutes = Math.floor((total % 3600) / 60);
  const rest = total % 60;
  if (hours > 0) return `${hours}h${minutes}m${rest}s`;
  return minutes > 0 ? `${minutes}m${rest}s` : `${rest}s`;
}
