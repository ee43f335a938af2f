import { formatCount } from "@landform/diagnostics";
import { type Rollout, rolloutNote, type WaveEvent } from "@landform/plan";
import { rolloutDocument } from "../rollout-document.js";
import type { LogLine } from "./log-line.js";

/** The message lists the waves, because it is all that the client of a remote run shows. */
export function plannedRolloutLine(rollout: Rollout): LogLine {
  const fields = { type: "planned_rollout", rollout: rolloutDocument(rollout) };
  return { level: "info", message: rolloutNote(rollout), fields };
}

export function waveLine(event: WaveEvent): LogLine {
  const { label, number, count, members } = event;
  return {
    level: "info",
    message: waveText(event),
    fields: { type: "wave_start", wave: { label, number, count, members } },
  };
}

const mostNamed = 5;

/** `Rollout of aws_instance.node: wave 2 of 3: aws_instance.node[1]` */
export function waveText({ label, number, count, members }: WaveEvent): string {
  const rest = members.length > mostNamed ? ` and ${formatCount(members.length - mostNamed)} more` : "";
  const names = members.slice(0, mostNamed).join(", ");
  return `Rollout of ${label}: wave ${formatCount(number)} of ${formatCount(count)}: ${names}${rest}`;
}
