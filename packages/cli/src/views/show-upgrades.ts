import { escapeLine } from "@landform/diagnostics";
import type { AvailableUpgrade, HoldingConstraint, UpgradeListing } from "@landform/edits/releases";
import { formatDocument } from "@landform/json-output";

/** What `upgrade` prints without names. With `namesRoots`, the table has a column for the root. */
export function upgradesText({ upgrades, checked, isComplete }: UpgradeListing, namesRoots: boolean): string {
  if (upgrades.length === 0) {
    if (!isComplete) return "";
    return checked === 0 ? "No module or provider here has releases.\n" : "Every module and provider is up to date.\n";
  }
  const rows = [["Root", "Name", "Present", "Allowed", "Newest", "Held back by"], ...upgrades.flatMap(rowsOf)];
  return table(rows.map((row) => row.slice(namesRoots ? 0 : 1).map((cell) => escapeLine(cell))));
}

export function upgradesDocument({ upgrades, isComplete }: UpgradeListing): string {
  return formatDocument({
    format_version: "1.0",
    complete: isComplete,
    upgrades: upgrades.map(({ root, kind, name, address, present = null, allowed = null, newest, heldBy }) => ({
      root,
      kind,
      name,
      address,
      present,
      allowed,
      newest,
      held_by: heldBy.map(({ constraint, file, line, download = null }) => ({ constraint, file, line, download })),
    })),
  });
}

/** Each further constraint gets a row of its own. */
function rowsOf({ root, name, present = "-", allowed = "none", newest, heldBy }: AvailableUpgrade): string[][] {
  const [first = "", ...others] = heldBy.map(constraintText);
  return [[root, name, present, allowed, newest, first], ...others.map((text) => ["", "", "", "", "", text])];
}

function constraintText({ constraint, file, line, download }: HoldingConstraint): string {
  const owner = download === "source" ? "the source" : download;
  return `"${constraint}" at ${file}:${line}${owner === undefined ? "" : ` of ${owner}`}`;
}

function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const line = (row: readonly string[]) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  ");
  return rows.map((row) => `${line(row).trimEnd()}\n`).join("");
}
