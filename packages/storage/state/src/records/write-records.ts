import { compareStrings } from "@landform/cty";
import type { StateRecords } from "./state-records.js";

/** The top-level member of a state file. Terraform and OpenTofu ignore it when reading, and drop it when writing. */
export const recordsMember = "landform_records";
export const recordsVersion = 1;

/** The value of that member as JSON. Equal records give equal text, in whatever order they were added. */
export function formatRecords(records: StateRecords): string {
  const objects = [...records]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([address, own]) => {
      const texts = own.map((record) => JSON.stringify(record.kind === "unknown" ? record.json : record));
      return `${JSON.stringify(address)}:[${texts.sort(compareStrings).join(",")}]`;
    });
  return `{"version":${recordsVersion},"objects":{${objects.join(",")}}}`;
}
