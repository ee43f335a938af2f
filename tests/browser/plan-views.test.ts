// @module-tag long
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { type Diagnostic, plain } from "@landform/diagnostics";
import { type ReviewedPlan, renderHtml, renderMarkdown, renderSummary } from "@landform/plan-view/review";
import { defineAction, defineProvider } from "@landform/provider-sdk";
import { type LandformPlan, memoryBackend, open } from "landform";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { haveBrowser, useBrowser } from "../support/browser.js";
import { sandbox } from "../support/sandbox.js";

const hostile = '</script><img src=x onerror="document.title=1"> ``` @someone \u001b[2J\u202e';
const files = {
  "main.tf": `variable "round" {}
variable "hostile" {}
variable "secret" { sensitive = true }
resource "terraform_data" "base" {
  triggers_replace = var.round
}
resource "terraform_data" "user" {
  count = 3
  input = terraform_data.base.id
}
resource "terraform_data" "gone" {
  for_each = toset(var.round == 1 ? [var.hostile] : [])
  input    = "\${var.hostile}\\n- item"
}
resource "terraform_data" "secret" {
  input            = { password = var.secret }
  triggers_replace = { (var.secret) = "literal-secret-\${var.secret}" }
}
module "app" {
  source = "./app"
  count  = 2
  round  = var.round
}
output "token" {
  value     = var.secret
  sensitive = true
}
`,
  "app/main.tf": `variable "round" {}
resource "terraform_data" "config" {
  input = { policy = jsonencode({ Effect = "Allow", Round = var.round }), script = "first\\n- item\\n\${var.round}" }
}
`,
};
const finding: Diagnostic = {
  severity: "error",
  summary: "Do not replace the base",
  detail: hostile,
  address: "terraform_data.base",
  subject: { filename: "main.tf", start: { line: 4, column: 1, byte: 0 }, end: { line: 4, column: 2, byte: 1 } },
};
const options = { findings: [finding], notes: ["Must wait for a second round."] };

let plan: LandformPlan;
beforeAll(async () => {
  const project = await open({ files, backend: memoryBackend() });
  await project.apply(await project.plan({ variables: { round: 1, hostile, secret: "hunter1" } }));
  plan = await project.plan({ variables: { round: 2, hostile, secret: "hunter2" } });
  await project.close();
});

/** A plan that deletes `count` objects, each of its own block. */
function deletions(name: string, count: number, value = "x"): ReviewedPlan {
  const resource_changes = Array.from({ length: count }, (_, index) => ({
    address: `thing.n${index}`,
    mode: "managed" as const,
    type: "thing",
    name: `n${index}`,
    provider_name: "example.com/a/thing",
    change: { actions: ["delete" as const], before: { value }, after: null },
  }));
  const versions = { format_version: "1.2", terraform_version: "1.11.4", timestamp: "", errored: false };
  const document = { ...versions, planned_values: { root_module: {} }, resource_changes };
  const lookups = { schemaOf: () => undefined, causesOf: () => [], outputCausesOf: () => [] };
  return { name, notes: [], findings: [], details: { document, dialect: "tofu", mode: "normal", ...lookups } };
}
const severalPlans = [
  deletions("network", 1),
  deletions("dns", 0),
  { name: "app", notes: options.notes, findings: [] },
];

describe("every view", () => {
  it.each(["summaryText", "markdown", "html"] as const)("%s has no secret or control character", async (view) => {
    const text = await plan[view](options);
    expect(text).toContain("terraform_data.secret");
    for (const absent of ["hunter", "literal-secret", "\u001b", "\u202e"]) expect(text).not.toContain(absent);
  });

  it("masks copies of a secret in other objects and in outputs", async () => {
    const copies = `variable "round" {}
variable "secret" { sensitive = true }
resource "terraform_data" "stable" { input = sensitive("hunter<&>stable") }
resource "terraform_data" "rotated" { input = { password = "\${var.secret}-\${var.round}" } }
resource "terraform_data" "url" { input = "db://app:\${terraform_data.stable.output}@host/\${var.round}" }
resource "terraform_data" "json" { input = jsonencode([terraform_data.stable.output, var.round]) }
output "copy" { value = terraform_data.rotated.output }
`;
    const project = await open({ files: { "main.tf": copies }, backend: memoryBackend() });
    await project.apply(await project.plan({ variables: { round: 1, secret: "hunter1" } }));
    const second = await project.plan({ variables: { round: 2, secret: "hunter2" } });
    await project.close();
    for (const text of [await second.markdown(), await second.html()]) {
      expect(text).not.toContain("hunter");
      expect(text).toContain("Some values are hidden because");
    }
  });
});

describe("the summary", () => {
  it("has destructive changes first, with their causes", async () => {
    expect(await plan.summaryText(options)).toMatchInlineSnapshot(`
      "
      Plan: 2 to add, 5 to change, 3 to destroy.
      Note: Some values are hidden because they come from the secret in
      terraform_data.secret.input.
      Note: Must wait for a second round.

      Destroy (1)
        - terraform_data.gone["</script><img src=x onerror=\\"document.title=1\\"> \`\`\` @someone \\u001b[2J\\u202e"]
            its key is not in for_each
              main.tf:12  for_each = toset(var.round == 1 ? [var.hostile] : [])

      Replace (2)
      -/+ terraform_data.base: triggers_replace 1 → 2
            triggers_replace can't be changed in place
              main.tf:5  triggers_replace = var.round
            causes 3 more changes:
                ~ 3 instances of terraform_data.user: input (known after apply)
      -/+ terraform_data.secret: triggers_replace (sensitive value)
            triggers_replace can't be changed in place
              main.tf:17

      Update (2)
        main.tf:1  variable "round"
          ~ 2 instances of module.app.terraform_data.config: input.policy.Round 1 → 2, input.script line 3 1 → 2

      Also: 1 output change.

      Error: Do not replace the base
          terraform_data.base at main.tf:4
          </script><img src=x onerror="document.title=1"> \`\`\` @someone
          \\x1b[2J\\u202e
      "
    `);
  });

  it("counts actions in its heading, and says when a plan only invokes one", async () => {
    const notify = defineAction({ type: "demo_notify", schema: {}, invoke() {} });
    const project = await open({
      dialect: "terraform-1.15",
      files: { "main.tf": 'action "demo_notify" "team" {}' },
      providers: { demo: defineProvider({ name: "demo", version: "1.0.0", actions: [notify] }) },
      backend: memoryBackend(),
    });
    const invoking = await project.plan({ invoke: "action.demo_notify.team" });
    await project.close();
    expect(await invoking.summaryText()).toBe(`
Plan: 0 to add, 0 to change, 0 to destroy, 1 to invoke.
Note: This plan only invokes action.demo_notify.team.

Invoke (1)
  > action.demo_notify.team
`);
  });

  it("names several plans and adds them up", () => {
    expect(renderSummary(severalPlans, { style: plain, width: 78 })).toMatchInlineSnapshot(`
      "
      network: 0 to add, 0 to change, 1 to destroy.

      Destroy (1)
        - thing.n0

      app: Not planned.
      Note: Must wait for a second round.

      3 plans: 0 to add, 0 to change, 1 to destroy. 1 not planned. No changes in 1 root.
      "
    `);
  });
});

describe("Markdown", () => {
  it("has hostile text only as code", async () => {
    const outsideCode = (await plan.markdown(options))
      .replaceAll(/^(`{3,})diff\n.*?\n\1$/gms, "")
      .replaceAll(/<code>[^<]*<\/code>/g, "")
      .replaceAll(/(`+)(?!`).*?(?<!`)\1(?!`)/g, "")
      .replaceAll(/<\/?(?:details|summary)>/g, "");
    expect(outsideCode).toContain("Do not replace the base");
    expect(outsideCode).not.toMatch(/[<@`]/);
  });

  it("colours the lines that change, and not a value's own dashes", async () => {
    const lines = (await plan.markdown()).split("\n").map((line) => line.replaceAll(/ +/g, " "));
    expect(lines).toEqual(expect.arrayContaining([" - item", "- 1", "+ 2", "! triggers_replace = 1 -> 2"]));
    expect(lines).not.toContain("- item");
  });

  it.each([
    { count: 1000, value: "x", note: /length:\*\* \d+ diffs \(destroy: \d+\)/ },
    { count: 10_000, value: "x", note: /length:\*\* [\d,]+ lines of the summary and 10,000 diffs/ },
    { count: 1, value: "x".repeat(70_000), note: /x\[69,\d+ characters left out\]x+" -> null/ },
    { count: 1, value: "x\n".repeat(10_000), note: /\(shortened\)\n- +value .* \(10,000 lines\)\n/ },
    { count: 100, value: "`".repeat(500), note: /length:\*\* \d+ diffs/ },
  ])("fits $count changes in a comment and says what it left out", ({ count, value, note }) => {
    const text = renderMarkdown([deletions("", count, value)]);
    expect(text.length).toBeLessThan(65_000);
    expect(text).toMatch(note);
  });
});

describe.skipIf(!haveBrowser)("the HTML page (needs Chromium)", () => {
  const newTab = useBrowser();

  /** Open a page from a file, as its readers do. */
  async function show(hash = "", html?: string) {
    const directory = mkdtempSync(path.join(tmpdir(), "landform-page-"));
    const file = path.join(directory, "plan.html");
    writeFileSync(file, html ?? (await plan.html(options)));
    const tab = await newTab();
    onTestFinished(async () => {
      await tab.page.close();
      rmSync(directory, { recursive: true });
    });
    await tab.page.goto(pathToFileURL(file).href + hash);
    return tab;
  }

  it("shows hostile values as text, and makes no request", async () => {
    const { page, texts, requests, errors } = await show();
    expect(await texts("h2 code")).toEqual([expect.stringContaining("</script><img src=x")]);
    await page.keyboard.type("jjjjjjjjj");
    expect(await texts("img")).toEqual([]);
    expect(requests).toHaveLength(1);
    expect(errors).toEqual([]);
  });

  it("shows a change's findings, values, causes and reach", async () => {
    const { texts } = await show("#replace/terraform_data.base");
    expect(await texts("main .finding strong")).toEqual([finding.summary]);
    expect(await texts("tbody tr:first-child > *")).toEqual(["triggers_replaceforces replacement", "1", "2"]);
    expect(await texts(".source")).toContain("triggers_replace = var.round");
    expect(await texts(".node title")).toEqual(["terraform_data.base: replace 1", "terraform_data.user: update 3"]);
  });

  it("groups the changes of a component, and filters by it", async () => {
    const box = sandbox({
      "main.tf.ts": `import { component, resource } from "landform/config";
        const thing = (name) => resource("terraform_data", name, {});
        component("api", () => [component("db", () => thing("disk")), thing("y"), thing("z")]);
        component("api_v2", () => thing("a"));
        thing("api_key");`,
    });
    await box.run(["plan", "-out=saved"]);
    const { page, texts, errors } = await show("", (await box.run(["show", "-html", "saved"])).stdout);
    expect(await texts("#entries > * > code")).toEqual([
      "component.api",
      "terraform_data.api_y",
      "terraform_data.api_z",
      "component.api > component.api_db",
      "terraform_data.api_db_disk",
      "Outside of components",
      "terraform_data.api_key",
      "component.api_v2",
      "terraform_data.api_v2_a",
    ]);
    await page.selectOption("#component", "component.api");
    expect(await texts("#count")).toEqual(["3 of 5"]);
    expect(errors).toEqual([]);
  });

  it("hides unknown values of a new object until asked", async () => {
    const { page, texts } = await show("#replace/terraform_data.base");
    expect(await texts(".after.placeholder")).toEqual([]);
    expect(await texts("#all-rows")).toEqual([expect.stringMatching(/^Show .*\d known after apply$/)]);
    await page.keyboard.press("u");
    expect(await texts(".after.placeholder")).toContain("(known after apply)");
  });

  it("compares inside JSON and by line", async () => {
    const { texts } = await show(`#update/${encodeURIComponent("module.app[1].terraform_data.config")}`);
    expect(await texts(".changed th")).toEqual(["input.policy(JSON).Round", "input.script", "output"]);
    expect(await texts(".line:not(.no-op)")).toEqual(["1", "2"]);
  });

  it("works with the keyboard", async () => {
    const { page, texts } = await show();
    for (const key of ["/", ..."allow", "ArrowDown", "Enter"]) await page.keyboard.press(key);
    expect(await texts("#count, h2 code")).toEqual(["2 of 9", "module.app[1].terraform_data.config"]);
    for (const key of ["Escape", "End"]) await page.keyboard.press(key);
    expect(await texts("#count, h2 code")).toEqual(["9 of 9", "output.token"]);
  });

  it("filters by action, module and type, and a link clears the filters", async () => {
    const { page, texts } = await show();
    await page.locator("#kinds .update").click();
    expect(await texts("#count")).toEqual(["5 of 9"]);
    await page.locator("#module").selectOption("module.app");
    expect(await texts("#count")).toEqual(["2 of 9"]);
    await page.locator("#type").selectOption("output");
    expect(await texts("main")).toEqual(["No change matches the filters."]);
    await page.locator("#notices a").first().click();
    await expect.poll(() => texts("#count, h2 code")).toEqual(["9 of 9", "terraform_data.base"]);
  });

  it("follows the colour scheme", async () => {
    const { page } = await show();
    const backgroundIn = async (colorScheme: "dark" | "light") => {
      await page.emulateMedia({ colorScheme });
      return page.evaluate("getComputedStyle(document.body).backgroundColor");
    };
    expect([await backgroundIn("dark"), await backgroundIn("light")]).toEqual([
      "rgb(18, 22, 28)",
      "rgb(255, 255, 255)",
    ]);
  });

  it("lists 10,000 changes of several plans with few elements", async () => {
    const { page, texts } = await show("", renderHtml([deletions("big", 10_000), ...severalPlans]));
    for (const key of ["End", "k"]) await page.keyboard.press(key);
    expect(await texts('[aria-selected="true"] code')).toEqual(["thing.n9999"]);
    expect(await page.locator(".entry").count()).toBeLessThan(50);
    expect(await texts("#notices p")).toContain("app Not planned. Must wait for a second round.");
    await page.locator("#plan").selectOption("1");
    expect(await texts("#count")).toEqual(["1 of 10,001"]);
  });
});
