import { parseExactly } from "@landform/state/exact-numbers";
import { z } from "zod";
import { RequestError } from "../errors.js";
import { type StateSummary, summarizeState } from "./state-summary.js";

const output = z.object({ value: z.unknown(), type: z.unknown().optional(), sensitive: z.boolean().default(false) });

/** An encrypted state has only a serial and a lineage. */
const stateFile = z.object({
  serial: z.number().int().nonnegative(),
  lineage: z.string().default(""),
  encrypted_data: z.string().optional(),
  outputs: z.record(z.string(), output).nullish(),
  resources: z.array(z.object({ mode: z.string(), instances: z.array(z.unknown()).nullish() })).nullish(),
});

export type StateOutput = z.infer<typeof output>;

/** What the server needs to know about a state. It stores the bytes unchanged. */
export interface StateFacts {
  readonly serial: number;
  readonly lineage: string;
  readonly isEncrypted: boolean;
  /** An encrypted state counts as one object, so that its workspace is not taken for empty. */
  readonly resourceCount: number;
  readonly summary: StateSummary;
}

export function inspectState(content: Buffer): StateFacts {
  const document = parseJson(content);
  const { data } = stateFile.safeParse(document);
  if (data === undefined)
    throw new RequestError(422, "This is not a state file. Upload the JSON that `state pull` prints.");
  const { serial, lineage, resources } = data;
  const isEncrypted = data.encrypted_data !== undefined;
  const objects = (resources ?? []).flatMap(({ mode, instances }) => (mode === "managed" ? (instances ?? []) : []));
  return {
    serial,
    lineage,
    isEncrypted,
    resourceCount: isEncrypted ? 1 : objects.length,
    summary: summarizeState(document),
  };
}

/** Of a state that `inspectState` has accepted. Format the values with `formatExactly`. */
export function outputsOfState(content: Buffer): Readonly<Record<string, StateOutput>> {
  return stateFile.pick({ outputs: true }).parse(parseExactly(content.toString())).outputs ?? {};
}

/** The tool whose registry a state's providers come from, if they come from either. */
export function toolOfState(writerExcerpt: string | null | undefined): "terraform" | "tofu" | undefined {
  const comesFrom = (host: string): boolean => writerExcerpt?.includes(`provider[\\"${host}/`) ?? false;
  if (comesFrom("registry.opentofu.org")) return "tofu";
  return comesFrom("registry.terraform.io") ? "terraform" : undefined;
}

/** False if the state certainly says nothing of an interrupted apply. This is faster than parsing it. */
export function carriesJournal(content: Buffer): boolean {
  return content.includes('"landform_journal"') || content.includes('"landform_records"');
}

/** Edits the text, because parsing would round large numbers. An encrypted state cannot be edited, and keeps its serial. */
export function withSerial(content: Buffer, serial: number): Buffer {
  if (inspectState(content).isEncrypted) return content;
  const edited = Buffer.from(content.toString().replace(/("serial"\s*:\s*)\d+/, `$1${serial}`));
  if (inspectState(edited).serial === serial) return edited;
  throw new RequestError(422, "The serial of this state cannot be changed. Download it, and use `state push -force`.");
}

/** The parser's message would quote the text, which may be secret. */
export function parseJson(content: Buffer): unknown {
  try {
    return JSON.parse(content.toString());
  } catch {
    return undefined;
  }
}
