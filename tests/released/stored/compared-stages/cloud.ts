import { existsSync, rmSync, writeFileSync } from "node:fs";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
const file = (name: string) => new URL(name, import.meta.url);
const topic = defineResource({
  type: "cloud_topic",
  schema: {
    name: attr.string({ required: true, onChange: "replace" }),
    file: attr.string({ required: true, onChange: "replace" }),
    id: attr.string({ computed: true, useStateForUnknown: true }),
  },
  create: ({ planned }) => (writeFileSync(file(planned.file), ""), { ...planned, id: planned.name }),
  read: ({ prior }) => prior,
  update: ({ planned }) => planned,
  delete: ({ prior }) => {
    if (existsSync(file("stuck"))) throw new Error("the topic is stuck");
    rmSync(file(prior.file), { force: true });
  },
});
export default defineProvider({ name: "cloud", version: "1.0.0", schema: { region: attr.string({ optional: true }) }, resources: [topic] });
