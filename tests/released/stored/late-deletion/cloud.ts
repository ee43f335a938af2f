import { appendFileSync } from "node:fs";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
const note = (call: string) => appendFileSync("calls", `${call} `);
const topic = defineResource({
  type: "cloud_topic",
  schema: {
    name: attr.string({ required: true }),
    target: attr.string({ optional: true }),
    arn: attr.string({ computed: true, useStateForUnknown: true }),
  },
  create: ({ planned }) => ({ ...planned, arn: `arn:aws:sns:north:1:${planned.name}` }),
  read: ({ prior }) => prior,
  update: ({ planned }) => (note("update"), planned),
  delete: () => note("delete"),
});
export default defineProvider({ name: "cloud", version: "1.0.0", resources: [topic] });
