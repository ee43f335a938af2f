import { abridge, escapeLine, formatCount } from "@landform/diagnostics";
import { commandOf, type Dialect, hasFeature, shellWord } from "@landform/dialect";
import {
  type AdoptedObject,
  type Adoption,
  importSuggestionLines,
  type OpenCreations,
  type WrittenCode,
} from "@landform/edits/adopt";

/** What `adopt` prints for people. */
export function adoptionText(adoption: Adoption, dialect: Dialect): string {
  const { objects, skipped, creations, written } = adoption;
  const paragraphs = [
    table(objects.map((each) => [each.address ?? each.type, each.name, each.id === each.name ? "" : (each.id ?? "")])),
    section(
      "Left out:",
      skipped.map(({ type, address = type, name, reason }) => `${address} ${name}: ${reason}`),
    ),
    [...passedOverLines(adoption), ...ownedLines(adoption)],
    unlistedLines(adoption),
    ...(written ? writtenParagraphs(objects, written, dialect) : []),
    ...(creations ? [...creationParagraphs(creations, dialect), closingLines(adoption, creations)] : []),
    written || creations ? [] : [foundLine(adoption)],
  ];
  return paragraphs
    .filter(({ length }) => length > 0)
    .map((lines) => lines.map((line) => `${escapeLine(line)}\n`).join(""))
    .join("\n");
}

function foundLine({ objects, managed, skipped, passedOver, owned = [], unlisted, failedTypes }: Adoption): string {
  const others = managed === 0 ? "" : ` ${count(managed, "object is", "objects are")} managed already.`;
  if (objects.length === 0) {
    if (skipped.length + passedOver.length + owned.length > 0)
      return `Every unmanaged object that was found is left out.${others}`;
    const isComplete = unlisted.length + failedTypes.length === 0;
    return `${isComplete ? "Found nothing to adopt" : "The lists that could be read have nothing to adopt"}.${others}`;
  }
  return `Found ${count(objects.length, "object", "objects")} that no state manages.${others} To write the code, add -write.`;
}

/** Accounts for every creation. */
function closingLines({ objects, skipped, written }: Adoption, creations: OpenCreations): readonly string[] {
  const { matches, unchecked, file } = creations;
  const counts = [
    [objects.length, "exists", "exist"],
    [matches.length, "may exist", "may exist"],
    [skipped.length, "was left out", "were left out"],
    [unchecked.length, "was not looked up", "were not looked up"],
    [creations.new, "was not found", "were not found"],
  ] as const;
  const total = counts.reduce((sum, [number]) => sum + number, 0);
  if (total === 0) return ["The plan creates nothing."];
  const parts = counts.flatMap(([number, one, many]) => (number > 0 ? count(number, one, many) : []));
  const needsReview = written?.files.some((name) => name.endsWith(".review"));
  const isOpen = needsReview || matches.length + skipped.length + unchecked.length > 0;
  return [
    `Of ${count(total, "object", "objects")} that the plan would create, ${parts.join(", ")}.`,
    ...(isOpen ? ["An apply creates every object that has no import, even if it exists."] : []),
    ...(objects.length > 0 && !written ? ["To write the import blocks, add -write."] : []),
    ...(file ? [`The matches are in ${file}. Check them, and remove ".review" from its name.`] : []),
  ];
}

function creationParagraphs(
  { matches, unchecked, file }: OpenCreations,
  dialect: Dialect,
): readonly (readonly string[])[] {
  const hasBlocks = hasFeature(dialect, "importBlocks");
  const offers = matches.flatMap((match) =>
    importSuggestionLines(match, ({ id = "", block }) =>
      hasBlocks ? block.trimEnd().split("\n") : [importCommand(match.address, id, dialect)],
    ),
  );
  const step = hasBlocks ? "paste its block into a .tf file, or add -write to get them in a file" : "run its command";
  const heading = `These objects look like ones that the plan would create${file ? "" : `. Before you apply, check each and ${step}`}:`;
  const reasons = Array.from(
    Map.groupBy(unchecked, ({ reason }) => reason),
    ([reason, group]) =>
      section(
        `Not looked up, because ${reason}:`,
        abridge(
          group.map(({ address }) => address),
          20,
        ),
      ),
  );
  return [offers.length > 0 ? [heading] : [], ...offers, ...reasons];
}

function importCommand(address: string, id: string, dialect: Dialect): string {
  return `${commandOf(dialect)} import ${shellWord(address)} ${shellWord(id)}`;
}

function passedOverLines({ passedOver }: Adoption): readonly string[] {
  if (passedOver.length === 0) return [];
  const counts = passedOver.map(({ type, count: number, more }) => `${formatCount(number)}${more ? "+" : ""} ${type}`);
  return [
    `Left out, because they are data, such as files, or a cloud service has created them (to adopt them, name the type in full): ${counts.join(", ")}.`,
  ];
}

function ownedLines({ owned }: Adoption): readonly string[] {
  if (owned === undefined) return [];
  const counts = owned.map(({ owner, count: number }) => `${formatCount(number)} by ${owner}`);
  return [`Left out as owned by another program (name an ID, or add -take-from=OWNER): ${counts.join(", ")}.`];
}

function unlistedLines({ unlisted }: Adoption): readonly string[] {
  if (unlisted.length === 0) return [];
  const lines = Array.from(
    Map.groupBy(unlisted, ({ needs }) => needs.join(" and ")),
    ([needs, group]) => {
      const types = abridge(
        group.map(({ type }) => type),
        20,
      ).join(", ");
      return needs === "" ? types : `${types} (only by ${needs})`;
    },
  );
  return section("The provider cannot list these types. Name their objects as TYPE=ID, or in import blocks:", lines);
}

function writtenParagraphs(
  objects: readonly AdoptedObject[],
  { files, variables, plan, importCommands }: WrittenCode,
  dialect: Dialect,
): readonly (readonly string[])[] {
  const changing = objects.filter(({ changes = [] }) => changes.length > 0);
  const commands = importCommands.map(({ address, id }) => importCommand(address, id, dialect));
  const verdict =
    changing.length === 0
      ? "Every adopted object is imported unchanged."
      : `${formatCount(objects.length - changing.length)} of ${formatCount(objects.length)} adopted objects are imported unchanged.`;
  return [
    files.length > 0 ? [`Wrote ${files.join(" and ")}.`] : [],
    section(
      "Set these variables before you plan:",
      table(variables.map(({ name, description }) => [name, description])),
    ),
    section(
      "The generated code lacks the content below. An apply leaves it as it is, but you must add it before these objects can be created again:",
      table(objects.flatMap(({ address = "", lacks }) => (lacks ? [[address, lacks.join(", ")]] : []))),
    ),
    section(
      "The Terraform release that this configuration follows has no import blocks. Import the objects with:",
      commands,
    ),
    section(
      "These objects would still change:",
      table(changing.map(({ address = "", changes = [] }) => [address, changes.join(", ")])),
    ),
    [
      `Plan: ${plan.import} to import, ${plan.add} to add, ${plan.change} to change, ${plan.destroy} to destroy.`,
      verdict,
      `The objects are not in the state yet. Review the new code, and ${commands.length === 0 ? "then plan and apply it" : "run the import commands above before you apply"}.`,
    ],
  ];
}

function section(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
}

/** One long cell does not widen its column for all rows. */
const widestColumn = 60;

function table(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) =>
    rows.reduce((widest, { [column]: cell = "" }) => Math.max(widest, cell.length > widestColumn ? 0 : cell.length), 0),
  );
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}

function count(number: number, one: string, many: string): string {
  return `${formatCount(number)} ${number === 1 ? one : many}`;
}
