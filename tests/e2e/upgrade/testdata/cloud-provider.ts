import process from "node:process";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { serveProvider } from "@landform/provider-sdk/serve";

// Release 2 has another default for `tier`, and no argument `legacy`.
const isOld = process.env.RELEASE?.startsWith("1.") === true;

const disk = defineResource({
  type: "cloud_disk",
  schema: {
    name: attr.string({ required: true, onChange: "replace" }),
    tier: attr.string({ default: isOld ? "standard" : "fast", onChange: "replace" }),
    ...(isOld && { legacy: attr.string({ optional: true }) }),
  },
  create: ({ planned }) => planned,
  read: ({ prior }) => prior,
  update: ({ planned }) => planned,
  delete() {},
});

void serveProvider(defineProvider({ name: "cloud", resources: [disk] }));
