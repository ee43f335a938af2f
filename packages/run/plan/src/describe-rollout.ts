import { formatConfigResource, parseAbsResourceInstance } from "@landform/addrs";
import { formatCount } from "@landform/diagnostics";
import type { Rollout, Wave } from "./rollout.js";

/** What a plan says about a rollout. No phrase has a full stop. */
export interface RolloutDescription {
  /** `Rollout of aws_instance.node: 3 waves, 1 member at a time` */
  readonly title: string;
  /** The waves, the checks, what is gone meanwhile, and what waits for the last wave. */
  readonly lines: readonly string[];
}

/** If there are more than `mostWaves`, one line counts those in the middle. Members that are not sound are at the ends. */
export function describeRollout(rollout: Rollout, mostWaves: number): RolloutDescription {
  const { label, size, waves, checks, afterLastWave, goneDuringWaves } = rollout;
  return {
    title: `Rollout of ${label}: ${counted(waves.length, "wave")}, ${counted(size, "member")} at a time`,
    lines: [
      ...waveLines(waves, mostWaves),
      ...(checks.length === 0 ? [] : [`Checked between waves and at the end: ${objectList(checks)}`]),
      ...(goneDuringWaves.length === 0
        ? []
        : [`Destroyed first, and gone during the waves: ${objectList(goneDuringWaves)}`]),
      ...(afterLastWave.length === 0 ? [] : [`Only after the last wave: ${objectList(afterLastWave)}`]),
    ],
  };
}

/** A shorter description as one paragraph, for reviews and logs. */
export function rolloutNote(rollout: Rollout): string {
  const { title, lines } = describeRollout(rollout, 12);
  return `${[title, ...lines].join(". ")}.`;
}

const lastWaves = 2;

function waveLines(waves: readonly Wave[], mostWaves: number): readonly string[] {
  const line = (wave: Wave, index: number): string => `Wave ${formatCount(index + 1)}: ${memberList(wave)}`;
  if (waves.length <= mostWaves) return waves.map(line);
  const [start, end] = [mostWaves - lastWaves - 1, waves.length - lastWaves];
  const members = waves.slice(start, end).reduce((sum, wave) => sum + wave.members.length, 0);
  return [
    ...waves.slice(0, start).map(line),
    `Waves ${formatCount(start + 1)} to ${formatCount(end)}: ${counted(members, "member")}`,
    ...waves.slice(end).map((wave, index) => line(wave, end + index)),
  ];
}

const mostMembers = 5;

function memberList({ members }: Wave): string {
  const names = members.map(({ address, standing }) => (standing === "sound" ? address : `${address} (${standing})`));
  if (names.length <= mostMembers) return names.join(", ");
  return `${names[0]}, ${names.at(-1)} and ${formatCount(names.length - 2)} more`;
}

const mostInstances = 3;
const mostEntries = 20;

/** A block with many instances is one entry, so that it does not crowd out the others. */
function objectList(addresses: readonly string[]): string {
  const entries = [...Map.groupBy(addresses, blockOf)].flatMap(([block, instances]) =>
    instances.length <= mostInstances ? instances : [`${counted(instances.length, "instance")} of ${block}`],
  );
  const rest = entries.length > mostEntries ? ` and ${formatCount(entries.length - mostEntries)} more` : "";
  return `${entries.slice(0, mostEntries).join(", ")}${rest}`;
}

function blockOf(text: string): string {
  const address = parseAbsResourceInstance(text);
  if (address === undefined) return text;
  return formatConfigResource({ module: address.module.map(({ name }) => name), resource: address.resource });
}

function counted(count: number, noun: string): string {
  return `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;
}
