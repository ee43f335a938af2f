// @module-tag long
import { open, type ProjectEvent } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const main = `
  resource "terraform_data" "network" { input = "a value" }
  resource "terraform_data" "cluster" { input = terraform_data.network.output }`;
const chain = ["terraform_data.network", "terraform_data.cluster"];
const chainText =
  /ran +waited\n(.*\(configure\)\n)*.*terraform_data.network \(create\)\n.*terraform_data.cluster \(create\)\n.*in all\n/;

function timingsIn(log: string) {
  const lines = log.trim().split("\n");
  return lines.map((line) => JSON.parse(line)).flatMap((line) => (line.type === "timings" ? line.timings : []));
}

it("ends the output of plans and applies, as text and as JSON", async () => {
  const box = sandbox({ "main.tf": main });
  const run = async (command: string) => {
    const { code, stdout, stderr } = await box.run(command.split(" "));
    expect(code, stderr).toBe(0);
    return stdout;
  };
  expect(await run("plan -out=saved")).not.toContain("Timings");
  const [, report] = (await run("apply -no-color -timings saved")).split("Apply complete!");
  expect(report).toMatch(chainText);
  expect(report).not.toContain("a value");
  expect(await run("plan -no-color -timings")).toMatch(
    /reads +sum +median\n +2 .* terraform_data\n.*in all\n\nUp to 10 reads/,
  );

  const [planned, destroyed] = timingsIn(await run("destroy -auto-approve -json -timings"));
  expect(planned).toMatchObject({ operation: "plan", reads: [{ type: "terraform_data", count: 2 }] });
  expect(destroyed.chain.slice(-2)).toMatchObject(chain.toReversed().map((address) => ({ address, action: "delete" })));
});

it("counts each read once, under the limit that was in effect", async () => {
  const box = sandbox({ "main.tf": main, "landform.hcl": "read_parallelism = 25" });
  await box.run(["apply", "-auto-approve"]);
  const limits = { "-refresh=true": 25, "-parallelism=1": 1, "-parallelism=40": 40, "-rounds": 10 };
  for (const [option, limit] of Object.entries(limits)) {
    const { stdout } = await box.run(["plan", "-json", "-timings", option]);
    expect(timingsIn(stdout), option).toMatchObject([{ reads: [{ count: 2 }], bound: { limit } }]);
  }
});

it("orders the apply of a saved plan by the takes rules that the plan has", async () => {
  const bulk = 'resource "terraform_data" "bulk" { count = 6 }';
  const box = sandbox({ "main.tf": `${bulk}\n${main}` });
  const applySaved = async () => {
    await box.run(["plan", "-out=saved"]);
    const { stdout } = await box.run(["apply", "-no-color", "-parallelism=1", "saved"]);
    await box.run(["destroy", "-auto-approve"]);
    return Array.from(stdout.matchAll(/^(\S+): Creating/gm), ([, address]) => address);
  };
  expect((await applySaved()).at(-1)).toBe("terraform_data.cluster");
  box.write({ "landform.hcl": 'lifecycle "terraform_data.cluster" { takes = "9m" }' });
  const order = await applySaved();
  expect(order).toHaveLength(8);
  expect(order.slice(0, 4).filter((address) => !address.includes("bulk"))).toEqual(chain);
});

it("follows the errors of a failed apply", async () => {
  const failing = 'resource "terraform_data" "a" {\n provisioner "local-exec" { command = "exit 1" }\n}';
  const { code, stdout } = await sandbox({ "main.tf": failing }).run(["apply", "-auto-approve", "-timings"]);
  expect(code).toBe(1);
  expect(stdout).toMatch(/The apply has stopped.*terraform_data.a \(create\)/s);
});

it("gives one report for all roots of -all", async () => {
  const box = sandbox({ "a/main.tf": main, "b/main.tf": main });
  const applied = await box.run(["apply", "-all", "-auto-approve", "-no-color", "-timings"]);
  const [, report = ""] = applied.stdout.split("Apply complete!");
  expect(report.match(/Timings:/g)).toHaveLength(1);
  for (const root of ["a", "b"])
    expect(report).toMatch(new RegExp(`\\[${root}\\] .*terraform_data.cluster \\(create\\)`));
  const planned = await box.run(["plan", "-all", "-json", "-timings"]);
  const roots = JSON.parse(planned.stdout).timings.map(({ root, reads }) => `${root} ${reads[0].count}`);
  expect(roots.sort()).toEqual(["a 2", "b 2"]);
});

it("is an event of the library, and ends its output", async () => {
  const events: ProjectEvent[] = [];
  let output = "";
  const project = await open({
    files: { "main.tf": main },
    onEvent: (event) => events.push(event),
    onOutput: (text) => {
      output += text;
    },
  });
  onTestFinished(() => project.close());
  await project.apply({ timings: true });
  const operations = events.flatMap((event) => (event.kind === "timings" ? event.timings.operation : []));
  expect(operations).toEqual(["plan", "apply"]);
  expect(output.split("Apply complete!")[1]).toMatch(chainText);
});

it.each(["plan -watch -timings", "drift -timings"])("is refused by %s", async (command) => {
  const { code, stderr } = await sandbox({ "main.tf": main }).run(command.split(" "));
  expect([code, stderr]).toEqual([1, expect.stringContaining("Cannot use -timings")]);
});
