import { stripVTControlCharacters } from "node:util";
import { withoutAdvice } from "./without-advice.js";

/**
 * Remove the explanation from every diagnostic in `output`, so that it can be compared with another tool's. Severity,
 * summary, range and source snippet stay. Strings may hold plain or framed text, JSON, a JSON log or JUnit XML. In
 * arrays and plain objects, every string is treated that way, and the `detail` beside a `summary` is dropped.
 */
export function withoutExplanations(output: string): string;
export function withoutExplanations(output: unknown): unknown;
export function withoutExplanations(output: unknown): unknown {
  if (typeof output === "string") {
    // Only landform's `init` has a dialect to explain.
    const text = output
      .replace(/^Using the dialect .*\n/m, "")
      .replaceAll(jsonInputs, "")
      .replaceAll(inputsParagraph, "");
    return withoutParagraphs(withoutAdvice(text.replaceAll(jsonDetail, '"detail":""').replaceAll(slowLock, "")));
  }
  if (Array.isArray(output)) return output.map(withoutExplanations);
  if (typeof output !== "object" || output === null || Object.getPrototypeOf(output) !== Object.prototype)
    return output;
  const entries = Object.entries(output).filter(
    ([key]) => !["detail", "landform_inputs"].includes(key) || !("summary" in output),
  );
  return Object.fromEntries(entries.map(([key, value]) => [key, withoutExplanations(value)]));
}

const jsonDetail = /"detail": ?"(?:[^"\\]|\\.)*"/g;
/** Only landform says where a value comes from. The lists in its groups hold strings and flat objects. */
const jsonInputs = /,\s*"landform_inputs": ?\[(?:"(?:[^"\\]|\\.)*"|[^"[\]]|\[(?:"(?:[^"\\]|\\.)*"|[^"[\]])*\])*\]/g;
const edge = String.raw`(?:\S*│\S* )?`;
const inputsParagraph = new RegExp(
  String.raw`^${edge}\n(?:${edge}(?:It (?:also )?fails in .*\.\n|(?:In .*, the|The) value (?:comes|is made) from:\n(?:${edge} {2}\S.*\n)+))+`,
  "gm",
);
/** Either tool prints this only when the machine is busy. */
const slowLock = /(?:Acquiring|Releasing) state lock\. This may take a few moments\.\.\.\n/g;
const heading = /^(?:Error|Warning): /;
const location = /^ {2}(?:with|on) \S/;

/** The text under these summaries is an `error_message` from the configuration, so it is compared. */
const quotesAuthor = /^\w+: (?:.*(?:condition|assertion) failed|Module output value precondition failed)$/;

/** Nothing marks the end of a diagnostic without a frame, so it ends at the first line of ordinary output. */
const ordinaryOutput = new RegExp(
  [
    /^(?:\$ |\{|─|\]\]>|\(and \w+ more similar)/,
    /^[a-z]+(?: \S+)*: \d+$/, // A command and its exit status in a transcript.
    /^(?:Success|Failure|(?:Apply|Destroy) complete|Import successful)!/,
    /^(?:No changes\.|Plan: |Planning failed\.|Outputs:|Changes to Outputs:|Initializing |Do you (?:really )?want )/,
    /^\w+ (?:used the selected providers|will perform the following|has been successfully|has created a lock)/,
    /^\S+: (?:Creating|Modifying|Destroying|Reading|Refreshing state|Importing|Preparing import)\b/,
    /^(?: {2}run ".*"|\S+\.(?:tf|tofu)test\.\w+)\.\.\. /,
  ]
    .map(({ source }) => source)
    .join("|"),
);

function withoutParagraphs(text: string): string {
  const kept: string[] = [];
  let part: "other" | "summary" | "gap" | "location" | "explanation" = "other";
  for (const line of text.split("\n")) {
    const visible = stripVTControlCharacters(line);
    const content = visible.replace(/^│ ?/, "");
    const isFramed = content !== visible;
    if (heading.test(content)) part = quotesAuthor.test(content) ? "other" : "summary";
    else if (/^[╷╵]/.test(visible) || (!isFramed && ordinaryOutput.test(content))) part = "other";
    else if (part === "gap" && content !== "") part = location.test(content) ? "location" : "explanation";
    else if (part === "summary" && content === "") part = "gap";
    else if (part === "location" && content === "") part = "explanation";
    if (part !== "gap" && part !== "explanation") kept.push(line);
  }
  return kept.join("\n");
}
