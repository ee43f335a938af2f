// A provider whose objects are the files of CLOUD_DIRECTORY, so that a script can change them behind its back.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { serveProvider } from "@landform/provider-sdk/serve";

const fileOf = (name: string): string => path.join(process.env.CLOUD_DIRECTORY ?? ".", name);

function store<Item extends { readonly name: string }>({ planned }: { readonly planned: Item }): Item {
  writeFileSync(fileOf(planned.name), JSON.stringify(planned));
  return planned;
}

const item = defineResource({
  type: "cloud_item",
  schema: {
    name: attr.string({ required: true, onChange: "replace" }),
    zone: attr.string({ optional: true, onChange: "replace" }),
    size: attr.number({ optional: true }),
  },
  create: store,
  update: store,
  read: ({ prior }) =>
    existsSync(fileOf(prior.name)) ? JSON.parse(readFileSync(fileOf(prior.name), "utf8")) : undefined,
  delete: ({ prior }) => rmSync(fileOf(prior.name), { force: true }),
  import: ({ id }) => ({ name: id }),
});

void serveProvider(defineProvider({ name: "cloud", resources: [item] }), "example.com/test/cloud");
