import { stripVTControlCharacters } from "node:util";

/** The openings of paragraphs that each tool words in its own way: first Terraform's and OpenTofu's, then landform's. */
const openings = [
  /\w+ has compared your real|The plan found nothing to/,
  /\w+ has checked that the real|Every object is as the state/,
  /Either you have not created|The state has no objects that/,
  /This is a refresh-only plan|Applying this refresh-only plan/,
  /\w+ detected the following changes made/,
  /Unless you have made equivalent/,
  /You can apply this plan to/,
  /Note: You didn't use the -out|Note: This plan was not saved/,
  /To perform exactly these actions|To apply it, run:/,
  /\w+ has generated configuration|The generated configuration is in/,
  /# Please review these resources|# Check these blocks/,
  /Success! The configuration is valid, but/,
  /You may now begin working|Run "\w+ plan" to see what/,
  /If you ever set or change modules/,
  /The directory has no \w+ configuration|There are no \.tf files here/,
  /\w+ has created a lock file/,
  /\w+ has made some changes to the provider|The providers in \S+ have changed/,
  /(?:Partner and community p|P)roviders are signed by|Some providers are signed with/,
  /Successfully configured the backend/,
  /Review the changes in \.terraform|Commit \.terraform\.lock\.hcl/,
  /Success! \w+ has validated the lock|Success! The lock file is up/,
  /The resources that were imported|The objects above are now/,
  /You're now on a new, empty|It has its own state, so/,
  /You can create this workspace|Create it with "workspace new"/,
  /This is a partial plan, parts|Some changes are deferred/,
  /As a result of the above problems|Fix these problems: until then/,
  /The provider for \w+ produced an inconsistent result/,
  /For more help on using this|For the options of this command/,
  /The \w+ configuration must be valid before|Fix them and run/,
];

/** The same for single lines, after which the output continues. */
const lines = [
  /\w+ left (?:the following|some) resources in state|Objects created by \S+ still exist/,
  /\w+ encountered an error destroying|The cleanup after \S+ failed/,
];

/** Phrases that end a line whose beginning is compared. */
const endings = [
  /(?<=^- Obtained \S+ checksums for \w+; ).*/,
  /(?<=- \S+: )(?:the cached package for|\S+ \S+ in \S+ has none of).*/,
  /(?<=^Error: )(?:an object with \d+ attributes is required|the object has \d+ attributes).*/,
  /(?<=<skipped message="[^"]*">).*/,
];

/** Where the program names itself in prose. Under its own name, landform does not use that of the other tool. */
const ownName =
  /(?:Terraform|OpenTofu|landform)(?= (?:has been successfully|initialized in|encountered an error while|has updated the lock|has already created|will now operate|can copy|state has been|state.* to reflect|without -compact-warnings|has no command named|CLI$))|(?<=built in to )\w+/gm;

/** Only landform says when a change may prove needless. */
const conditionLine = /^ {2}# \(only if .*\)\n/gm;

/** Only landform says where a failed apply has stopped, in text or in the JSON log. */
const standingLines =
  /\n(?:\S*\[1m)?(?:Destroyed and not created again: |Both the old and the new object exist: |The apply has stopped\. ).*\n|^\{.*"type":"(?:not_recreated|exist_twice|apply_stopped)".*\n?/gm;

export function withoutStanding(output: string): string {
  return output.replaceAll(standingLines, "");
}

const anyOf = (patterns: readonly RegExp[]) => `(?:${patterns.map(({ source }) => source).join("|")})`;
const opening = new RegExp(`^${anyOf(openings)}`);
const singleLine = new RegExp(`^${anyOf(lines)}`);
const ending = new RegExp(anyOf(endings));
const nonEscapes = /(\u001b\[[0-9;]*m)|./g;
const jsonString = /"(?:[^"\\\n]|\\.)*"/g;

/** Remove advice for people from a command's output, whether it is text or a JSON log. Headlines and data stay. */
export function withoutAdvice(output: string): string {
  const kept: string[] = [];
  let part: "other" | "advice" | "gap" | "list" = "other";
  // Colour codes in removed lines still apply to the text after them.
  let escapes = "";
  for (const line of withoutStanding(output).replaceAll(ownName, "TOOL").replaceAll(conditionLine, "").split("\n")) {
    const visible = stripVTControlCharacters(line).replace(/^│ ?/, "");
    if (opening.test(visible)) part = "advice";
    else if (singleLine.test(visible)) part = "list";
    else if (visible === "") part = part === "other" ? "other" : "gap";
    else if (part === "gap" || visible.startsWith("╵") || (part === "list" && /^\s+- /.test(visible))) part = "other";
    if (part !== "other") {
      escapes += line.replaceAll(nonEscapes, "$1");
      continue;
    }
    kept.push(escapes + (line.startsWith('{"') ? line.replaceAll(jsonString, inJsonString) : line.replace(ending, "")));
    escapes = "";
  }
  return kept.join("\n");
}

function inJsonString(literal: string): string {
  return JSON.stringify(withoutAdvice(String(JSON.parse(literal))));
}
