import fs from "node:fs";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
const server = defineResource({
  type: "box_server",
  schema: { id: attr.string({ computed: true, useStateForUnknown: true }), name: attr.string({ required: true, onChange: "replace" }) },
  create({ planned }) {
    const id = "server-" + crypto.randomUUID();
    fs.writeFileSync("/srv/infra/cloud/" + id, "");
    if (fs.existsSync("/srv/infra/crash")) process.kill(process.pid, "SIGKILL");
    return { ...planned, id };
  },
  read: ({ prior }) => prior,
  delete: ({ prior }) => fs.rmSync("/srv/infra/cloud/" + prior.id),
});
const disk = defineResource({
  type: "box_disk",
  schema: { zone: attr.string({ required: true, onChange: "replace" }), size: attr.string({ required: true }) },
  create: ({ planned }) => (fs.writeFileSync("/srv/infra/cloud/disk", planned.size), planned),
  read: ({ prior }) => ({ ...prior, size: fs.readFileSync("/srv/infra/cloud/disk", "utf8") }),
  update: ({ planned }) => planned,
  delete: () => fs.rmSync("/srv/infra/cloud/disk"),
});
export default defineProvider({ name: "box", version: "1.0.0", schema: {}, resources: [server, disk] });
