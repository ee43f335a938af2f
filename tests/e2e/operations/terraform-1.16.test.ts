// @module-tag long
import { readFileSync, writeFileSync } from "node:fs";
import { attr, defineAction, defineEphemeral, defineProvider } from "@landform/provider-sdk";
import { describe, expect, it } from "vitest";
import { inFolder } from "../../conformance/project-steps.js";
import { runInProcess } from "../../run-tofu.js";
import { sandbox } from "../../support/sandbox.js";

const say = defineAction({
  type: "demo_say",
  schema: { text: attr.string({ required: true }) },
  invoke: ({ config, progress }) => progress(`said ${config.text}, in ${config.text.length} letters`),
});
const token = defineEphemeral({
  type: "demo_token",
  schema: { value: attr.string({ computed: true }) },
  open: () => ({ value: "hunter2-token" }),
});
const signIn = defineAction({
  type: "demo_sign_in",
  schema: { token: attr.string({ optional: true, writeOnly: true }) },
  invoke: ({ config, progress }) => progress(`using ${config.token}`),
});
const fail = defineAction({
  type: "demo_fail",
  schema: {},
  invoke: () => {
    throw new Error("out of order");
  },
});
const demo = defineProvider({
  name: "demo",
  version: "1.0.0",
  actions: [say, signIn, fail],
  ephemeralResources: [token],
});

async function run(command: string, code = 0): Promise<string> {
  const result = await runInProcess(["terraform-1.16", ...command.split(" ")], {}, [demo]);
  expect(result.code, result.stderr).toBe(code);
  return result.stdout + result.stderr;
}

const data = (body: string) => `resource "terraform_data" "r" {\n${body}\n}\n`;
const state = () => readFileSync("terraform.tfstate", "utf8");

/** Apply `before`, then save a plan for `after` as `p`, and call `check`. */
function planned(before: string, after: string, options: string, check: (actions: unknown) => Promise<void>) {
  return inFolder({ "main.tf": before }, async () => {
    await run("init");
    await run("apply -auto-approve");
    writeFileSync("main.tf", after);
    await run(`plan -out=p ${options}`.trim());
    await check(JSON.parse(await run("show -json p")).resource_changes?.[0].change.actions.join());
  });
}

describe("destroy = false", () => {
  const kept = (body = "", lifecycle = "") => data(`${body}\nlifecycle {\ndestroy = false\n${lifecycle}\n}`);
  const replaced =
    ' # terraform_data.r must be replaced, but the existing object will not be destroyed\n # (destroy = false is set in the configuration)\n +/. resource "terraform_data" "r" {';

  it.each([
    { after: kept(), options: "-destroy", want: "forget" },
    { after: kept("count = 0"), options: "", want: "forget" },
    { after: kept("triggers_replace = 1"), options: "", want: "create,forget" },
    {
      after: kept("", "create_before_destroy = true\nprevent_destroy = true"),
      options: "-replace=terraform_data.r",
      want: "create,forget",
    },
  ])("$want: $after $options", ({ after, options, want }) =>
    planned(kept(), after, options, async (actions) => {
      const { id } = JSON.parse(state()).resources[0].instances[0].attributes;
      expect(actions).toBe(want);
      expect(await run("show p")).toContain(want === "forget" ? "will no longer be managed" : replaced);
      expect(await run("apply p")).toContain("0 destroyed");
      expect(state()).not.toContain(id);
    }),
  );

  it("logs a replacement that forgets first as a replacement", () =>
    planned(kept(), kept("triggers_replace = 1"), "", async () => {
      const { stdout } = await runInProcess(["terraform-1.17", "plan", "-json"], {});
      expect(stdout).toContain("terraform_data.r: Plan to replace");
    }));

  it("ends with the resource block", () => planned(kept(), "", "", async (actions) => expect(actions).toBe("delete")));
});

describe("store", () => {
  const stored = (body: string) =>
    `variable "v" {\nephemeral = true\nsensitive = true\ndefault = "first"\n}\n${data(`store {\ninput = var.v\n${body}\n}`)}`;

  it.each([
    ["", "", "first", "no-op", "output first"],
    ["", "", "hush", "update", "output hush"],
    ["version = 1", "version = 1", "hush", "no-op", "output first"],
    ["version = 1", "version = 2\nsensitive = true", "hush", "update", "sensitive_output hush"],
    ["version = 1", "version = 1\nsensitive = true", "hush", "update", "sensitive_output first"],
    ["version = 1", "version = timestamp()", "hush", "update", "output hush"],
    ["", 'sensitive = timestamp() != ""', "hush", "update", "sensitive_output hush"],
    ["", "replace = true", "first", "update", "output first"],
    ["sensitive = true", "sensitive = true\nreplace = true", "hush", "delete,create", "sensitive_output hush"],
  ])("from %j to %j with the input %s: %s", (before, after, input, action, want) =>
    planned(stored(before), stored(after), `-var=v=${input}`, async (actions) => {
      expect(actions).toBe(action);
      expect((await run("show -json p")) + (await run(`apply -json -var=v=${input} p`))).not.toContain("hush");
      const { store } = JSON.parse(state()).resources[0].instances[0].attributes;
      const set = ["input", "output", "sensitive_output"].filter((name) => store[name] !== null);
      expect(set.map((name) => `${name} ${store[name].value}`)).toEqual([want]);
      expect(/first|hush/.test(await run("show"))).toBe(want.startsWith("output"));
    }),
  );

  it("keeps a value of another type if a partly unknown version turns out unchanged", () =>
    planned(
      stored("version = [true]"),
      data('store {\ninput = []\nversion = [timestamp() != ""]\n}'),
      "-refresh=false",
      async () => {
        await run("apply p");
        expect(state()).toContain("first");
      },
    ));

  it.each([
    [stored("output = 1"), '"output" attribute is read-only'],
    [
      `${stored("sensitive = true")}output "o" { value = terraform_data.r.store.sensitive_output }`,
      "Output refers to sensitive values",
    ],
  ])("rejects %j", (text, want) =>
    inFolder({ "main.tf": text }, async () => expect(await run("plan", 1)).toContain(want)),
  );
});

it.each(["-destroy", "-invoke=action.demo_say.a -target=terraform_data.r"])(
  "saves and hides the caller's secret with %s",
  (options) => {
    const text = `action "demo_say" "a" {\nconfig { text = caller.store.sensitive_output }\n}\n${data('store {\ninput = "hu5h"\nsensitive = true\n}\nlifecycle {\naction_trigger {\nevents = [after_destroy]\nactions = [action.demo_say.a]\n}\n}')}`;
    return planned(text, text, options, async () => {
      expect(await run("show p")).toContain("text = (sensitive value)");
      expect(await run("apply p")).toContain("said (sensitive value), in 4 letters");
    });
  },
);

it("counts the actions that failed with on_failure = continue", () => {
  const trigger = "events = [after_create]\nactions = [action.demo_fail.a]\non_failure = continue";
  const text = `action "demo_fail" "a" {}\n${data(`lifecycle {\naction_trigger {\n${trigger}\n}\n}`)}`;
  return inFolder({ "main.tf": text }, async () => {
    await run("init");
    expect(await run("apply -auto-approve")).toContain("0 destroyed. Actions: 1 invoked, 1 failed.");
    const log = await run("apply -auto-approve -json -replace=terraform_data.r");
    expect(log).toContain("1 destroyed. Actions: 1 invoked, 1 failed.");
    expect(log).toContain('"action_invocation":1,"action_fail":1,"operation":"apply"');
  });
});

it("hides an ephemeral resource's value in an action's progress", () => {
  const text =
    'ephemeral "demo_token" "t" {}\naction "demo_sign_in" "a" {\nconfig { token = ephemeral.demo_token.t.value }\n}';
  return inFolder({ "main.tf": text }, async () => {
    await run("init");
    expect(await run("apply -auto-approve -invoke=action.demo_sign_in.a")).toContain("using (sensitive value)");
  });
});

const withModule = {
  "main.tf": `${data("")}module "m" {\nsource = "./m"\ncount = 2\nv = count.index\ndepends_on = [terraform_data.r]\n}`,
  "m/main.tf": `variable "v" {}\n${data("input = var.v")}`,
};

it("draws Mermaid flowcharts", () =>
  inFolder(withModule, async () => {
    await run("init");
    expect(await run("graph -format=mermaid")).toBe(
      'flowchart LR\n  n0["terraform_data.r"]\n  subgraph m1["module.m"]\n    n1["terraform_data.r"]\n  end\n  n1 --> n0\n',
    );
    expect(await run("graph -format=mermaid -type=plan")).toContain(
      '["provider[#34;terraform.io/builtin/terraform#34;]"]',
    );
    expect(await run("graph -format=dot")).toBe(await run("graph"));
    expect(await run("graph -format=svg", 1)).toContain("Unsupported graph format");
    writeFileSync("main.tf", "locals {\na = local.b\nb = local.a\n}");
    expect(await run("graph -format=mermaid -type=plan -draw-cycles")).toContain("linkStyle 0,1 stroke:red");
  }));

it.each([
  ["-scope=module.m[1]", "var.v", 0, "1\n"],
  ["-scope=module.m[1] -plan", "terraform_data.r.input", 0, "1\n"],
  ["-scope=module.m[0]", "module.m", 1, "Reference to undeclared module"],
  ["-scope=module.m", "1", 1, "module.m does not exist"],
  ["-scope=m", "1", 1, "not the address of a module instance"],
])("console %s: %s", async (options, input, want, text) => {
  const box = sandbox(withModule);
  await box.run(["get"]);
  const { code, stdout, stderr } = await box.run(["-dialect=terraform-1.16", "console", ...options.split(" ")], {
    input,
  });
  expect({ code, output: stdout + stderr }).toEqual({
    code: want,
    output: want === 0 ? text : expect.stringContaining(text),
  });
});

it("prints documents for state show and workspace list", () =>
  inFolder(
    {
      "main.tf": data(
        "input = [contains([1, null], null), contains([1], null), merge(true ? null : { a = 1 }, { b = 2 })]",
      ),
    },
    async () => {
      await run("workspace new other");
      await run("apply -auto-approve");
      const frame = { format_version: "1.0", diagnostics: [] };
      expect(JSON.parse(await run("workspace list -json"))).toEqual({
        ...frame,
        workspaces: [{ name: "default" }, { name: "other", is_current: true }],
      });
      expect(JSON.parse(await run("state show -json terraform_data.r"))).toMatchObject({
        ...frame,
        resource: { address: "terraform_data.r", values: { output: [true, false, { b: 2 }] } },
      });
      expect(JSON.parse(await run("state show -json terraform_data.none", 1))).toMatchObject({
        resource: null,
        diagnostics: [{ summary: "No instance found for the given address" }],
      });
    },
  ));
