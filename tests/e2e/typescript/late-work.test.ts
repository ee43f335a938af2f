import { createServer } from "node:http";
import { afterAll, beforeAll, expect, it } from "vitest";
import { librarySandbox, runProgram } from "../../support/library-program.js";
import { sandbox } from "../../support/sandbox.js";

const server = createServer((request, response) => {
  if (request.url === "/big") response.end(Buffer.alloc(5e6));
  else if (request.url !== "/slow") response.end("{}");
  else response.write("a", () => setTimeout(() => response.end("b"), 300));
});
beforeAll(() => new Promise<void>((done) => server.listen(0, "127.0.0.1", done)));
afterAll(() => server.close().closeAllConnections());

const main = `terraform {\n required_providers {\n demo = { source = "test/demo" }\n }\n}\nresource "demo_thing" "a" {}`;
const source = ({ create = "", remove = "", plan = "" }) => `
import http from "node:http"; import net from "node:net";
import { defineProvider, defineResource } from "landform/provider-sdk";
const port = ${Object(server.address()).port}, url = "http://127.0.0.1:" + port;
const fail = () => { throw new Error("down"); };
const demo = defineProvider({ name: "demo", version: "1.0.0", configure: ({ error }) => ({ error }), resources: [defineResource({
  type: "demo_thing", schema: {},
  plan(c) { ${plan} },
  async create(c) { ${create}; return {}; },
  async delete(c) { ${remove} },
})] });`;
const project = (hooks) =>
  sandbox({
    "package.json": '{ "type": "module", "landform": { "providers": { "test/demo": "./provider.ts" } } }',
    "provider.ts": `${source(hooks)} export default demo;`,
    "main.tf": main,
  });

async function run(box, command) {
  const { code, stdout, stderr } = await box.run([command, "-auto-approve", "-no-color"]);
  return [code, ...((stdout + stderr).match(/^(?:Error|Warning): .*/gm) ?? [])];
}

it.each([
  ['setTimeout(() => c.error("No", ""), 200)', "No"],
  ['setTimeout(() => c.client.error("No", ""), 200)', "No"],
  ['c.client.error("No", "")', "No"],
  ["setTimeout(fail, 200)", "Unhandled error in provider"],
  ['setTimeout(() => Promise.reject(new Error("No")), 1200)', "Unhandled error in provider"],
  ['const body = (await fetch(url + "/slow")).text().then(() => c.error("No", ""))', "No"],
  [
    'await new Promise((done) => http.get(url + "/slow", (body) => done(body.resume().on("end", () => c.error("No", "")))))',
    "No",
  ],
  ['net.connect(port, "127.0.0.1").once("data", () => c.error("No", "")).write("GET / HTTP/1.0\\r\\n\\r\\n")', "No"],
])("fails a create, and keeps the object of a delete, for %s", async (code, summary) => {
  const box = project({ create: code, remove: code });
  expect(await run(box, "apply")).toEqual([1, `Error: ${summary}`]);
  expect(await run(box, "destroy")).toEqual([1, `Error: ${summary}`]);
  expect(JSON.parse(box.read("terraform.tfstate")).resources).toHaveLength(1);
});

it.each([
  [{ create: 'setTimeout(() => c.warning("Hm", ""), 200)' }, [0, "Warning: Hm"]],
  [{ create: "setTimeout(() => c.keep({}), 200)" }, [1, "Error: Provider call came too late"]],
  [{ create: 'setTimeout(() => c.private.set("a", 1), 200)' }, [1, "Error: Provider call came too late"]],
  [
    { plan: 'new Promise((done) => setTimeout(done, 200)).then(() => c.requireReplace("a"))' },
    [1, "Error: Provider call came too late"],
  ],
  [{ create: "setTimeout(fail, 60000)" }, [0, "Warning: Provider left work unfinished"]],
  [{ create: 'process.once("beforeExit", fail)' }, [0, "Warning: Provider left work unfinished"]],
  [{ create: 'process.on("exit", fail)' }, [1, "Error: Exit listener failed"]],
])("reports %j", async (hooks, want) => {
  expect(await run(project(hooks), "apply")).toEqual(want);
});

it("is quiet about idle connections, intervals and time limits", async () => {
  const code = `setInterval(() => {}, 50); setTimeout(fail, 60000).unref(); clearTimeout(setTimeout(fail, 60000));
    const controller = new AbortController(); setTimeout(() => controller.abort(), 60000);
    const limits = [new Promise((_, no) => setTimeout(() => no(new Error("late")), 60000)), new Promise((done) => setTimeout(done, 60000))];
    await Promise.race([fetch(url), ...limits]); await fetch(url + "/big");
    await new Promise((done) => http.get(url, (body) => body.resume().on("end", done)))`;
  const box = project({ create: code, remove: code });
  expect([await run(box, "apply"), await run(box, "destroy")]).toEqual([[0], [0]]);
});

it("reports the late error of a provider object, and leaves the host's timers as they were", async () => {
  const program = `${source({ create: 'setTimeout(() => c.error("No", ""), 200)' })}
    import { open } from "landform";
    const before = setTimeout;
    const project = await open({ directory: ".", providers: { "test/demo": demo } });
    await project.apply().catch((error) => console.log(error.diagnostics[0].summary, before === setTimeout));`;
  expect(await runProgram(librarySandbox({ "main.tf": main }), program)).toEqual(["No true"]);
});

it("fails if a program's exit listener throws, and runs the others", async () => {
  const box = sandbox({
    "main.tf.ts":
      'process.on("exit", () => { throw new Error("no owner"); });\nprocess.on("exit", () => console.error("next"));',
  });
  const { code, stderr } = await box.run(["plan", "-no-color"]);
  expect([code, stderr]).toEqual([
    1,
    expect.stringMatching(/Exit listener failed.*main\.tf\.ts line 1.*no owner.*next/s),
  ]);
});
