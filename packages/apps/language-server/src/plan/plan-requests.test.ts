import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { describe, expect, it, vi } from "vitest";
import {
  CodeActionRequest,
  CodeLensRequest,
  ExecuteCommandRequest,
  PublishDiagnosticsNotification,
  ShowMessageNotification,
} from "vscode-languageserver";
import { openEditor, type TestEditor } from "../testdata/open-editor.js";

const main = `variable "size" { default = "small" }

resource "terraform_data" "same" {}

resource "terraform_data" "disk" {
  count            = 2
  triggers_replace = var.size
}

module "a" { source = "./child" }
module "b" { source = "./child" }
`;

const stored = (name: string, keys: readonly (number | undefined)[], trigger: string | null) => ({
  mode: "managed",
  type: "terraform_data",
  name,
  provider: 'provider["terraform.io/builtin/terraform"]',
  instances: keys.map((key) => ({
    index_key: key,
    schema_version: 0,
    attributes: { id: "x", input: null, output: null, triggers_replace: trigger && { value: trigger, type: "string" } },
  })),
});

const files = {
  "main.tf": main,
  "large.tfvars": 'size = "large"\n',
  "child/main.tf": 'resource "terraform_data" "inner" {}\n',
  ".terraform/modules/modules.json": JSON.stringify({
    Modules: ["a", "b"].map((Key) => ({ Key, Source: "./child", Dir: "child" })),
  }),
  "terraform.tfstate": JSON.stringify({
    version: 4,
    terraform_version: "1.11.4",
    serial: 1,
    lineage: "one",
    resources: [stored("same", [undefined], null), stored("disk", [0, 1], "small")],
  }),
};

function command({ connection, uri }: TestEditor, name: string, ...more: string[]): Promise<unknown> {
  return connection.sendRequest(ExecuteCommandRequest.type, { command: name, arguments: [uri("main.tf"), ...more] });
}

/** Each as `LINE: TITLE`, with lines from 1. */
async function lenses({ connection, uri }: TestEditor, name: string): Promise<readonly string[]> {
  const found = await connection.sendRequest(CodeLensRequest.type, { textDocument: { uri: uri(name) } });
  return (found ?? []).map(({ range, command }) => `${range.start.line + 1}: ${command?.title}`);
}

/** Returns a function that waits for the next status other than "planning". */
function statuses({ connection }: TestEditor): () => Promise<string | undefined> {
  const texts: string[] = [];
  connection.onNotification("landform/plan", ({ state, text }: { state: string; text: string }) => {
    if (state !== "planning") texts.push(`${state}: ${text}`);
  });
  return () => vi.waitUntil(() => texts.shift(), { timeout: 20_000, interval: 10 });
}

describe("the plan in the editor", () => {
  it("says what happens to each block, after each save, until it is stopped", async () => {
    const editor = await openEditor(files);
    const next = statuses(editor);
    const save = (text: string) => writeFile(path.join(editor.folder, "main.tf"), text);
    expect(await lenses(editor, "main.tf")).toEqual([]);

    await command(editor, "landform.plan.start");
    expect(await next()).toBe("planned: Plan: 2 to add, 0 to change, 0 to destroy");
    expect(await lenses(editor, "child/main.tf")).toEqual([
      "1: 2 will be created",
      "1: Plan: 2 to add, 0 to change, 0 to destroy",
    ]);

    const edited = main.replace("small", "large").replace('"same" {}', '"same" { input = 1 }');
    await save(edited);
    expect(await next()).toBe("planned: Plan: 4 to add, 1 to change, 2 to destroy");
    await editor.type("main.tf", `# Not saved.\n${edited}`);
    expect(await lenses(editor, "main.tf")).toEqual([
      "4: 1 will be updated: input",
      "6: 2 will be replaced: triggers_replace",
      "11: 1 will be created",
      "12: 1 will be created",
      "1: Plan: 4 to add, 1 to change, 2 to destroy",
    ]);

    const broken = main.replace("var.size", "var.nothing");
    await editor.type("main.tf", broken);
    await save(broken);
    expect(await next()).toBe("failed: Plan failed: Reference to undeclared input variable");
    expect(await lenses(editor, "main.tf")).toContain("7: Error: Reference to undeclared input variable");

    await command(editor, "landform.plan.stop");
    expect(await next()).toBe("stopped: ");
    expect(await lenses(editor, "main.tf")).toEqual([]);
    expect(await readFile(path.join(editor.folder, "terraform.tfstate"), "utf8")).toBe(files["terraform.tfstate"]);
  });

  it("marks the line that gave a bad value, while that line stays as it was planned", async () => {
    const yaml = "web:\n  size: 1\ndb:\n  sise: 2\n";
    const editor = await openEditor({
      "main.tf":
        'module "a" {\n source = "./child"\n for_each = yamldecode(file("${path.module}/disks.yaml"))\n disk = each.value\n}\n',
      "disks.yaml": yaml,
      "child/main.tf": 'variable "disk" {}\nresource "terraform_data" "inner" { input = var.disk.size }\n',
      ".terraform/modules/modules.json": files[".terraform/modules/modules.json"],
    });
    let markers: unknown;
    editor.connection.onNotification(PublishDiagnosticsNotification.type, ({ uri, diagnostics }) => {
      if (uri === editor.uri("disks.yaml")) markers = diagnostics;
    });
    const shows = (wanted) => vi.waitFor(() => expect(markers).toMatchObject(wanted), { timeout: 20_000 });
    const marker = {
      range: { start: { line: 3, character: 2 }, end: { line: 3, character: 9 } },
      message: expect.stringMatching(/^Unsupported attribute.*db.sise, where "size" is expected$/s),
      relatedInformation: [{ location: { uri: editor.uri("child/main.tf"), range: { start: { line: 1 } } } }],
    };
    await command(editor, "landform.plan.start");
    await shows([marker]);
    await editor.type("disks.yaml", `# Not saved.\n${yaml}`);
    await shows([]);
    await editor.type("disks.yaml", yaml);
    await shows([marker]);
    await command(editor, "landform.plan.stop");
    await shows([]);
  });

  it("starts from a code action, with the chosen variables files", async () => {
    const editor = await openEditor(files, { variableFiles: ["large.tfvars"] });
    const next = statuses(editor);
    const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
    const actions = await editor.connection.sendRequest(CodeActionRequest.type, {
      textDocument: { uri: editor.uri("main.tf") },
      range,
      context: { diagnostics: [], only: ["source.plan"] },
    });
    expect(actions).toMatchObject([
      { command: { command: "landform.plan.start", arguments: [editor.uri("main.tf")] } },
    ]);
    await command(editor, "landform.plan.start");
    expect(await next()).toBe("planned: Plan: 4 to add, 0 to change, 2 to destroy");
    expect(await lenses(editor, "main.tf")).toContain("3: No changes");
  });

  it.each([
    { more: [], count: 1 },
    { more: ["quiet"], count: 0 },
  ])("names a missing variable, in $count message with the arguments $more", async ({ more, count }) => {
    const editor = await openEditor({ "main.tf": '\nvariable "size" {}\n' });
    const next = statuses(editor);
    const messages: string[] = [];
    editor.connection.onNotification(ShowMessageNotification.type, ({ message }) => void messages.push(message));
    await command(editor, "landform.plan.start", ...more);
    await next();
    await command(editor, "landform.plan.refresh");
    await next();
    const problem = 'No value for required variable "size"';
    expect(await lenses(editor, "main.tf")).toEqual([`2: Error: ${problem}`, `1: Plan failed: ${problem}`]);
    expect(messages).toEqual(Array(count).fill(`Plan failed: ${problem}`));
  });

  it("plans the followed unit, and another after the choice has changed", async () => {
    const unit = (size: number) => `terraform {\n  source = "../../app"\n}\ninputs = { size = ${size} }\n`;
    const text = 'variable "size" { type = number }\nresource "terraform_data" "a" {\n  count = var.size\n}\n';
    const editor = await openEditor(
      {
        "app/main.tf": text,
        "live/dev/terragrunt.hcl": unit(1),
        "live/prod/terragrunt.hcl": unit(3),
        "live/bad/terragrunt.hcl": unit(-1),
      },
      { environment: "dev" },
    );
    const choose = (environment: string) =>
      editor.connection.sendNotification("workspace/didChangeConfiguration", {
        settings: { landform: { environment } },
      });
    const next = statuses(editor);
    await editor.connection.sendRequest(ExecuteCommandRequest.type, {
      command: "landform.plan.start",
      arguments: [editor.uri("app/main.tf")],
    });
    expect(await next()).toBe("planned: Plan: 1 to add, 0 to change, 0 to destroy");
    await choose("live/prod");
    expect(await next()).toBe("planned: Plan: 3 to add, 0 to change, 0 to destroy");
    expect(await lenses(editor, "app/main.tf")).toContain("2: 3 will be created");
    await choose("bad");
    expect(await next()).toBe("failed: Plan failed: Invalid count argument");
    expect(await lenses(editor, "app/main.tf")).toContain("3: Error: Invalid count argument");
  });

  it("is refused in a folder that is not trusted", async () => {
    const editor = await openEditor(files, { trusted: false });
    await expect(command(editor, "landform.plan.start")).rejects.toThrow("Trust this folder first.");
  });
});
