// @module-tag long

import { cpSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { removeDirectory } from "../support/directories.mjs";
import { haveTerraform } from "../support/sandbox.js";
import { withoutExplanations } from "../support/without-explanations.js";
import { type Step, type Trace, traceOf } from "./compare-runs.js";

const fixtures = inject("fixtures");

const thing = `resource "raw_thing" "a" {
  name   = "one"
  value  = "v"
  secret = "s"
  token  = "t"
  part {
    label = "x"
  }
  port {
    number = 80
  }
}
`;
const data = 'data "raw_echo" "d" {\n  text = "hi"\n}\noutput "o" {\n  value = data.raw_echo.d.result\n}\n';
const ephemeral = `ephemeral "raw_token" "e" {\n  text = "hi"\n}\n${thing.replace('"t"', "ephemeral.raw_token.e.result")}`;
const call = 'output "o" {\n  value = provider::raw::shout("hi")\n}\n';
const importing = `${thing}import {\n  to = raw_thing.a\n  id = "one"\n}\n`;
const meta = `terraform {\n  provider_meta "raw" {\n    module = "m"\n  }\n}\n${thing}`;

const apply = "apply -auto-approve";
const create = (breaks: string): readonly Step[] => [{ configuration: thing, command: apply, breaks }];
/** The state that both programs leave in the case "creating". */
let created = "";
const afterCreating = (step: Step): Step => ({ configuration: thing, state: () => created, ...step });
const again = (breaks: string, command = apply): readonly Step[] => [afterCreating({ command, breaks })];
const change = (configuration: string, breaks = ""): readonly Step[] => [
  afterCreating({ configuration, command: apply, breaks }),
];
const once = (configuration: string, breaks: string): readonly Step[] => [{ configuration, command: apply, breaks }];
const inTofu = (step: Step): Step => ({ ...step, command: `-dialect=tofu ${step.command}` });

/** The rule that is broken, and while doing what. */
const cases: Readonly<Record<string, readonly Step[]>> = {
  ...table("creating", create, [
    "",
    "plan-other-value",
    "plan-other-secret",
    "plan-unknown-value",
    "plan-name-gone",
    "plan-write-only",
    "plan-no-parts",
    "plan-unknown-parts",
    "plan-null-parts",
    "plan-null-ports",
    "plan-null",
    "plan-wrong-type",
    "plan-deferred",
    "apply-other-value",
    "apply-other-secret",
    "apply-value-gone",
    "apply-unknown",
    "apply-unknown-part",
    "apply-no-parts",
    "apply-other-port",
    "apply-write-only",
    "apply-null",
    "apply-wrong-type",
    "apply-missing",
    "error-PlanResourceChange",
    "error-ApplyResourceChange",
    "warning-ApplyResourceChange",
    "error-ConfigureProvider",
    "fail-ApplyResourceChange",
    "fail-GetProviderSchema",
    "print-PlanResourceChange",
    "legacy,plan-other-value",
    "legacy,apply-other-value",
    "start-noise",
    "start-version",
  ]),
  ...table("applying again", again, [
    "",
    "read-drift",
    "read-unknown",
    "read-write-only",
    "read-wrong-type",
    "read-deferred",
    "upgrade-wrong-type",
    "upgrade-write-only",
    "plan-replace-token",
    "error-ReadResource",
  ]),
  ...table("destroying", (breaks) => again(breaks, "destroy -auto-approve"), [
    "",
    "destroy-plan-not-null",
    "destroy-not-null",
    "no-plan-destroy",
    "error-ApplyResourceChange",
  ]),
  ...table("reading", (breaks) => once(data, breaks), ["", "data-null", "data-unknown", "data-wrong-type"]),
  ...table("opening", (breaks) => once(ephemeral, breaks), ["", "ephemeral-null", "ephemeral-other-value"]),
  ...table("calling", (breaks) => once(call, breaks), ["function-error", "function-wrong-type", "fail-CallFunction"]),
  ...table("importing", (breaks) => once(importing, breaks), ["", "import-none"]),
  "importing several objects over a managed one": [
    {
      configuration: 'resource "raw_thing" "a-1" {}\nresource "raw_thing" "a" { depends_on = [raw_thing.a-1] }\n',
      command: "import raw_thing.a-1 other",
    },
    { command: "import raw_thing.a one", breaks: "import-two" },
  ],
  "counting repeated warnings": [
    { configuration: thing, command: "plan", breaks: "warning-ValidateResourceConfig" },
    { command: apply, breaks: "warning-ValidateResourceConfig" },
  ],
  "validating the provider": once(`provider "raw" { prefix = "p" }\n${thing}`, "error-ValidateProviderConfig"),
  "referring to a deprecated attribute": [
    { configuration: `${thing}output "o" { value = raw_thing.a.old }`, command: "validate" },
  ],
  "moving to another type without the capability": [
    { configuration: 'resource "terraform_data" "a" {}', command: "import terraform_data.a x" },
    {
      configuration: `${thing}moved {\n  from = terraform_data.a\n  to = raw_thing.a\n}\n`,
      command: "plan",
      breaks: "no-move",
    },
  ],
  replacing: change(thing.replace('"one"', '"two"')),
  updating: change(thing.replace('"v"', '"w"')),
  "telling the module": [...once(meta, ""), { command: "destroy -auto-approve" }],
};

/** Only landform adds this note, and only in these cases. */
const lostObjectNote = /A new object for raw_thing\.a may have been created[\s\S]*?hand\.\n/;
const losingObject = [
  "apply-null",
  "apply-missing",
  "apply-wrong-type",
  "apply-write-only",
  "fail-ApplyResourceChange",
].map((rule) => `creating: ${rule}`);

/** Terraform does not say which deletion failed, nor for which object an answer could not be decoded. */
const objectNote = /This error is about (?:raw_thing\.a|data\.raw_echo\.d)\.\n/;
const namingObject = [
  "destroying: error-ApplyResourceChange",
  "creating: plan-wrong-type",
  "applying again: read-wrong-type",
  "applying again: upgrade-wrong-type",
  "reading: data-wrong-type",
];

function table(
  doing: string,
  steps: (breaks: string) => readonly Step[],
  rules: readonly string[],
): Readonly<Record<string, readonly Step[]>> {
  return Object.fromEntries(rules.map((rule) => [rule === "" ? doing : `${doing}: ${rule}`, steps(rule)]));
}

/** Both programs run the same configuration with a provider that breaks a rule: they say, ask and keep the same. */
describe.skipIf(fixtures === "" || !haveTerraform)("a provider that breaks rules (needs Go and terraform)", () => {
  const providers = mkdtempSync(path.join(tmpdir(), "landform-raw-"));
  beforeAll(async () => {
    cpSync(path.join(fixtures, "raw"), path.join(providers, "terraform-provider-raw"));
    const { state } = await traceOf("landform", providers, create(""));
    created = JSON.stringify({ ...state, lineage: "created", serial: 1 });
  });
  afterAll(() => removeDirectory(providers));

  it("dying during a create names the object that may exist", async () => {
    const { text } = await traceOf("landform", providers, once(thing, "exit-ApplyResourceChange"));
    expect(text).toContain("A new object for raw_thing.a may have been created");
  });

  it("names every object that may exist, even if errors are consolidated", async () => {
    const configuration = 'resource "raw_thing" "a" {\n  count = 2\n  name = "one"\n}\n';
    const step = { configuration, command: `${apply} -consolidate-errors`, breaks: "fail-ApplyResourceChange" };
    const { text } = await traceOf("landform", providers, [inTofu(step)]);
    expect(text.match(/(?<=^ {2}- )\S+/gm)).toEqual(["raw_thing.a[0]", "raw_thing.a[1]"]);
  });

  it.each([
    { breaks: "apply-write-only", steps: create, stored: { status: "tainted" } },
    { breaks: "read-write-only", steps: again, stored: {} },
  ])("$breaks: the dialect tofu keeps the object without the value", async ({ breaks, steps, stored }) => {
    const { text, state } = await traceOf("landform", providers, steps(breaks).map(inTofu));
    expect(text).toContain("Error: Invalid provider response");
    expect(text).not.toContain("told");
    expect(state).toMatchObject({ resources: [{ instances: [{ ...stored, attributes: { token: null } }] }] });
  });

  it("a failed deletion leaves arguments sensitive in the dialect tofu", async () => {
    const steps = [
      ...once(thing.replace('"v"', 'sensitive("hush")'), ""),
      ...once("", "error-ApplyResourceChange"),
      { command: "plan" },
    ];
    const { text } = await traceOf("landform", providers, steps.map(inTofu));
    expect(text.slice(text.indexOf("plan: 0"))).toMatch(/- value += \(sensitive value\)/);
  });

  it.each([
    { name: "removed", configuration: "", stored: [{ attributes: { id: "one" } }] },
    {
      name: "deposed",
      configuration: thing.replace('"one"', '"two"\n  lifecycle { create_before_destroy = true }'),
      stored: [{ attributes: { id: "two" } }, { attributes: { id: "one" } }],
    },
  ])("a $name object that is upgraded to null stays in the state", async ({ configuration, stored }) => {
    const steps = [
      afterCreating({ configuration, command: "plan -out=saved" }),
      { command: "apply saved", breaks: "upgrade-null" },
    ];
    const { text, state } = await traceOf("landform", providers, steps);
    expect(text).toContain("Error: Invalid resource state upgrade");
    expect(state).toMatchObject({ resources: [{ instances: stored }] });
  });

  it.each(["error-UpgradeResourceState", "fail-ReadResource", "exit-ReadResource"])(
    "%s names an object without a block",
    async (breaks) => {
      const { text } = await traceOf("landform", providers, change("", breaks));
      expect(text).toContain("This error is about raw_thing.a.");
    },
  );

  it("importing an object of another type is refused", async () => {
    const { text } = await traceOf("landform", providers, once(importing, "import-other-resource"));
    expect(text).toContain("Error: Provider produced invalid object");
  });

  it("importing several objects with an import block is refused", async () => {
    const { text } = await traceOf("landform", providers, once(importing, "import-two"));
    expect(text).toContain("Error: Multiple import states not supported");
  });

  it("importing several objects stores them all", async () => {
    const steps = [{ configuration: thing, command: "import raw_thing.a one", breaks: "import-two" }];
    const [ours, theirs] = await Promise.all([
      traceOf("landform", providers, steps),
      traceOf("terraform", providers, steps),
    ]);
    expect(ours.state).toMatchObject({ resources: [{ name: "a" }, { name: "a-1" }] });
    // Terraform reads the objects in parallel.
    const unordered = (trace: Trace) => ({ ...trace, text: withoutExplanations(trace.text).split("\n").sort() });
    expect(unordered(ours)).toEqual(unordered(theirs));
  });

  for (const [name, steps] of Object.entries(cases))
    it(name, async () => {
      const [ours, theirs] = await Promise.all([
        traceOf("landform", providers, steps),
        traceOf("terraform", providers, steps),
      ]);
      expect(lostObjectNote.test(ours.text)).toBe(losingObject.includes(name));
      expect(objectNote.test(ours.text)).toBe(namingObject.includes(name));
      expect(withoutExplanations(ours)).toEqual(withoutExplanations(theirs));
    });
});
