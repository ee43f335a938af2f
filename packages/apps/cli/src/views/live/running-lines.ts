import { type AbsResourceInstance, formatModuleInstance, formatResourceInstance } from "@landform/addrs";
import { escapeLine, formatCount, groupBy } from "@landform/diagnostics";
import { type RunningCall, timedLine } from "./operation-progress.js";
import { shortened } from "./text-width.js";

/** The group in which the view lists an object, and its name there. The group is empty at the top of a root. */
function placeOf({ module, resource, key }: AbsResourceInstance): { readonly group: string; readonly name: string } {
  return { group: formatModuleInstance(module), name: formatResourceInstance(resource, key) };
}

/** `text` after the name of its root, if the run has several. */
export function inRootText(root: string | undefined, text: string): string {
  return escapeLine(root === undefined ? text : `[${root}] ${text}`.trimEnd());
}

/** The oldest calls that fit in `room`, below a heading for each root and group. */
export function runningLines(
  calls: readonly RunningCall[],
  room: { readonly rows: number; readonly columns: number },
  now: number,
): readonly string[] {
  const rows = calls.slice(0, Math.max(0, room.rows)).map(({ root, address, verb, since }) => {
    const { group, name } = placeOf(address);
    const start = timedLine(now - since, `${verb} `);
    return {
      heading: inRootText(root, group),
      text: `${start}${shortened(escapeLine(name), room.columns - start.length)}`,
    };
  });
  for (let count = rows.length; count > 0; count--) {
    const groups = groupBy(rows.slice(0, count), ({ heading }) => heading);
    // Sorting keeps a root's groups together, and puts the objects without a heading first.
    const lines = [...groups.keys()]
      .sort()
      .flatMap((heading) => [
        ...(heading === "" ? [] : [`  ${shortened(heading, room.columns - 2)}`]),
        ...(groups.get(heading) ?? []).map(({ text }) => text),
      ]);
    if (count < calls.length) lines.push(`  and ${formatCount(calls.length - count)} more`);
    if (lines.length <= room.rows) return lines;
  }
  return [];
}
