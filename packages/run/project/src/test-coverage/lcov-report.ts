import { type Coverage, countParts, linesOf, partsBy } from "./coverage.js";

/** The coverage as an LCOV trace file. `nameOf` gives the path by which the reader of the report knows a file. */
export function lcovReport(coverage: Coverage, nameOf: (file: string) => string): string {
  const records = Array.from(
    partsBy(coverage.parts, ({ range }) => range.filename),
    ([file, ofFile]) => {
      const lines = linesOf(ofFile);
      const branches = countParts(ofFile);
      return [
        "TN:",
        // The format cannot escape a line break.
        `SF:${nameOf(file).replaceAll(/[\r\n]/g, "?")}`,
        ...lines.flatMap(({ line, isReached, parts }) =>
          parts.map((part, index) => `BRDA:${line},0,${index},${isReached ? Number(part.isReached) : "-"}`),
        ),
        `BRF:${branches.total}`,
        `BRH:${branches.reached}`,
        ...lines.map(({ line, isReached }) => `DA:${line},${Number(isReached)}`),
        `LF:${lines.length}`,
        `LH:${countParts(lines).reached}`,
        "end_of_record\n",
      ].join("\n");
    },
  );
  return records.join("");
}
