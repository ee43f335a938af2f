// @module-tag long
import { cpSync } from "node:fs";
import path from "node:path";
import { expect, inject, it } from "vitest";
import { sandbox } from "../support/sandbox.js";
import { traceOf } from "./compare-runs.js";

const fixtures = inject("fixtures");

const thing = (label: string) => `resource "raw_thing" "a" {
  name  = "one"
  token = "hush"
  part { label = "${label}" }
}`;

it.skipIf(fixtures === "")(
  "why hides write-only arguments and does not trace computed attributes (needs Go)",
  async () => {
    const providers = sandbox({}).directory;
    cpSync(path.join(fixtures, "raw"), path.join(providers, "terraform-provider-raw"));
    const { text } = await traceOf("landform", providers, [
      { configuration: thing("x"), command: "apply -auto-approve" },
      { configuration: thing("y"), command: "why raw_thing.a", breaks: "plan-replace-token" },
    ]);
    expect(text.slice(text.indexOf("raw_thing.a must")).trimEnd()).toBe(`raw_thing.a must be replaced:
  - token can't be changed in place
        main.tf:8
  - part[0].label changes
        main.tf:9  label = "y"`);
  },
);
