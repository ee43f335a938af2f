// A server is a file in "cloud" with a generated ID, so it can exist twice. The file "slow" delays the answer to its creation,
// and "stuck-NAME" fails the answer to its update. The cloud ignores the update of a disk.
import fs from "node:fs";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
const cloud = `${import.meta.dirname}/cloud`;
const server = defineResource({
  type: "box_server",
  schema: { id: attr.string({ computed: true, useStateForUnknown: true }), name: attr.string({ required: true }), tag: attr.string({ optional: true }) },
  async create({ planned }) {
    const id = `${planned.name}-${crypto.randomUUID()}`;
    fs.writeFileSync(`${cloud}/${id}`, planned.tag ?? "");
    if (fs.existsSync(`${cloud}/../slow`) && planned.tag !== "quick") await new Promise((end) => setTimeout(end, 300_000));
    return { ...planned, id };
  },
  read: ({ prior }) => ({ ...prior, tag: fs.readFileSync(`${cloud}/${prior.id}`, "utf8") || null }),
  import: ({ id }) => ({ id, name: id.split("-")[0] }),
  update({ planned }) {
    fs.writeFileSync(`${cloud}/${planned.id}`, planned.tag ?? "");
    if (fs.existsSync(`${cloud}/../stuck-${planned.name}`)) throw new Error("the server did not come up");
    return planned;
  },
  delete: ({ prior }) => fs.rmSync(`${cloud}/${prior.id}`),
});
const disk = defineResource({
  type: "box_disk",
  schema: { zone: attr.string({ required: true, onChange: "replace" }), size: attr.string({ required: true }) },
  create: ({ planned }) => (fs.writeFileSync(`${cloud}/disk`, planned.size), planned),
  read: ({ prior }) => ({ ...prior, size: fs.readFileSync(`${cloud}/disk`, "utf8") }),
  update: ({ planned }) => planned,
  delete: () => fs.rmSync(`${cloud}/disk`),
});
export default defineProvider({ name: "box", version: "1.0.0", schema: {}, resources: [server, disk] });
