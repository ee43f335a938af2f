// An object that can exist twice, for tests of interrupted creates. Those of `time_sleep` need no attention.

const source = `import { setTimeout } from "node:timers/promises";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";

const server = defineResource({
  type: "slow_server",
  schema: { id: attr.string({ computed: true, useStateForUnknown: true }) },
  create: ({ signal }) => setTimeout(60_000, { id: "i-1" }, { signal }),
  read: ({ prior }) => prior,
  delete() {},
});
export default defineProvider({ name: "slow", version: "1.0.0", schema: {}, resources: [server] });
`;

/** The files that give the root in `directory` the type `slow_server`, whose create lasts until it is interrupted. */
export function slowProvider(directory = "."): Record<string, string> {
  const manifest = { landform: { providers: { "hashicorp/slow": "./slow.ts" } } };
  return { [`${directory}/package.json`]: JSON.stringify(manifest), [`${directory}/slow.ts`]: source };
}
