import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:http";
import http2 from "node:http2";
import net from "node:net";
import { afterAll, beforeAll, expect, it } from "vitest";
import { librarySandbox, runProgram } from "../../support/library-program.js";
import { sandbox } from "../../support/sandbox.js";

const server = createServer((request, response) => {
  if (request.url === "/big") response.end(Buffer.alloc(5e6));
  else if (request.url !== "/slow") response.end("{}");
  else response.write("a", () => setTimeout(() => response.end("b"), 300));
});
const ignore = () => {};
const h2 = http2.createServer((request, response) => {
  if (request.url === "/late") setTimeout(() => response.end("a"), 300);
  else if (request.url === "/slow") response.write("a", () => setTimeout(() => response.end("b"), 300));
  else if (request.url === "/endless") response.write("a");
  else response.end(Buffer.alloc(request.url === "/big" ? 5e6 : 1));
});
/** Both answer "a", and then "b" if asked for "two". */
const tcp = net.createServer((socket) =>
  socket.on("error", ignore).on("data", (data) => {
    socket.write("a");
    if (String(data) === "two") setTimeout(() => socket.write("b"), 300);
  }),
);
const udp = createSocket("udp4").on("message", (data, { port }) => {
  setTimeout(() => udp.send("a", port, "127.0.0.1"), 200);
  if (String(data) === "two") setTimeout(() => udp.send("b", port, "127.0.0.1"), 400);
});
beforeAll(async () => {
  const servers = [...[server, h2, tcp].map((each) => each.listen(0, "127.0.0.1")), udp.bind(0, "127.0.0.1")];
  await Promise.all(servers.map((each) => once(each, "listening")));
});
afterAll(() => {
  server.closeAllConnections();
  for (const each of [server, h2, tcp, udp]) each.close();
});
const portOf = (each) => each.address().port;

const main = `terraform {\n required_providers {\n demo = { source = "test/demo" }\n }\n}\nresource "demo_thing" "a" {}`;
const source = ({
  create = "",
  remove = "",
  plan = "",
  configure = "",
  validate = "",
  read = "",
  data = "",
  top = "",
}) => `
import http from "node:http"; import net from "node:net"; import http2 from "node:http2"; import dgram from "node:dgram";
import { once } from "node:events"; import client from "client";
import { defineDataSource, defineProvider, defineResource } from "landform/provider-sdk";
const port = ${Object(server.address()).port}, url = "http://127.0.0.1:" + port;
const fail = () => { throw new Error("down"); };
const failOnB = (data) => { if (String(data).includes("b")) fail(); };
let session, pooled, datagrams;
const request = (path) => (session ??= http2.connect("http://127.0.0.1:${portOf(h2)}")).request({ ":path": path });
const connect = () => net.connect(${portOf(tcp)}, "127.0.0.1");
const send = (socket, text, sent) => (socket.send(text, ${portOf(udp)}, "127.0.0.1", sent), socket);
${top};
const demo = defineProvider({ name: "demo", version: "1.0.0",
  async configure(c) { ${configure}; return { error: c.error }; },
  dataSources: [defineDataSource({ type: "demo_fact", schema: {}, async read(c) { ${data}; return {}; } })],
  resources: [defineResource({
  type: "demo_thing", schema: {},
  validate(c) { ${validate} },
  async read(c) { ${read}; return {}; },
  plan(c) { ${plan} },
  async create(c) { ${create}; return {}; },
  async delete(c) { ${remove} },
})] });`;
const project = (hooks) =>
  sandbox({
    "node_modules/client/index.js": `exports.keepUp = () => {
      setTimeout(() => {}, 50 * 60000); setInterval(() => setTimeout(() => {}, 100), 20); };
      exports.limit = (ms, limit = new AbortController()) => setTimeout(() => limit.abort(), ms);
      exports.limits = () => [new Promise((_, no) => setTimeout(() => no(new Error("late")), 60000)), new Promise((done) => setTimeout(done, 60000))];
      exports.idle = () => setTimeout(() => console.log("remove idle client"), 10000);
      exports.beat = () => setTimeout(exports.beat, 50);`,
    "package.json": '{ "type": "module", "landform": { "providers": { "test/demo": "./provider.ts" } } }',
    "provider.ts": `${source(hooks)} export default demo;`,
    "main.tf": `${main}\ndata "demo_fact" "a" {}`,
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
  ...[
    'request("/late").on("response", fail)',
    'await once(request("/slow").on("data", failOnB), "response")',
    'send(dgram.createSocket("udp4"), "one", fail)',
    'send(dgram.createSocket("udp4").once("message", fail), "one")',
    'const s = send(dgram.createSocket("udp4"), "two").on("message", (data) => data == "b" && fail(s.close()))',
    'const s = connect().on("close", () => {}).on("data", (data) => data == "b" && fail(s.end())); s.write("two")',
    'const s = connect().on("data", (data) => data == "b" && fail(s.end())); s.write("two"); await once(s, "data")',
    "const vm = { destroy: fail }; setTimeout(() => vm.destroy(), 1100)",
    "const end = Date.now() + 300, step = () => (Date.now() > end ? fail() : setImmediate(step)); step()",
    "let n = 0; const poll = setInterval(() => ++n === 3 && fail(clearInterval(poll)), 100)",
  ].map((code) => [code, "Unhandled error in provider"]),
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
  [{ create: "setInterval(fail, 60000)" }, [0, "Warning: Provider left work unfinished"]],
  [{ create: 'request("/endless").on("data", failOnB)' }, [0, "Warning: Provider left work unfinished"]],
  ...["configure", "validate", "plan", "data"].map((hook) => [
    { [hook]: "setTimeout(() => setTimeout(fail, 300), 600)" },
    [1, "Error: Unhandled error in provider"],
  ]),
  [{ data: 'request("/endless").on("data", failOnB)' }, [0, "Warning: Provider left work unfinished"]],
  ...["top", "configure", "plan", "data"].flatMap((hook) =>
    ["setInterval(fail, 60000)", "setTimeout(fail, 60000)"].map((code) => [
      { [hook]: code },
      [0, "Warning: Provider left work unfinished"],
    ]),
  ),
  ...["top", "configure"].flatMap((hook) =>
    ["client.keepUp()", "client.beat()"].map((code) => [
      { [hook]: code },
      [0, "Warning: Provider left work unfinished"],
    ]),
  ),
  [{ configure: "const beat = () => setTimeout(beat, 50); beat()" }, [0, "Warning: Provider left work unfinished"]],
  [{ create: 'process.once("beforeExit", fail)' }, [0, "Warning: Provider left work unfinished"]],
  [{ create: 'process.on("exit", fail)' }, [1, "Error: Exit listener failed"]],
])("reports %j", async (hooks, want) => {
  expect(await run(project(hooks), "apply")).toEqual(want);
});

it("fails a plan for the timeout of a read", async () => {
  const box = project({ read: "setTimeout(fail, 600)" });
  expect([await run(box, "apply"), await run(box, "apply")]).toEqual([[0], [1, "Error: Unhandled error in provider"]]);
});

it("is quiet about the time limits of packages, and unreferenced timers, in the hooks that change nothing", async () => {
  const code = `setTimeout(fail, 50 * 60000).unref(); setInterval(() => setTimeout(() => {}, 100), 20).unref();
    clearInterval(setInterval(fail, 50));
    client.limit(2000);
    const s = connect().on("data", () => {}); s.write("one"); await once(s, "data")`;
  const configure = `${code}; const beat = () => setTimeout(beat, 50).unref(); beat(); request("/endless").resume()`;
  expect(await run(project({ top: configure, configure, data: code }), "apply")).toEqual([0]);
});

it("is quiet about connections that are kept for later hooks", async () => {
  const code = `await once(request("/").resume(), "end"); await once(request("/big"), "response");
    pooled ??= connect().on("data", () => {}).on("close", () => (pooled = undefined));
    pooled.write("one"); await once(pooled, "data");
    await once(send((datagrams ??= dgram.createSocket("udp4").on("message", () => {})), "one"), "message");
    send(dgram.createSocket("udp4"), "one"); client.idle()`;
  const box = project({ create: code, remove: code });
  expect([await run(box, "apply"), await run(box, "destroy")]).toEqual([[0], [0]]);
});

it("is quiet about idle connections, unreferenced timers and the time limits of packages", async () => {
  const code = `setInterval(() => {}, 50).unref(); setTimeout(fail, 60000).unref(); clearTimeout(setTimeout(fail, 60000));
    client.limit(60000); await fetch(url, { signal: AbortSignal.timeout(60000) });
    await Promise.race([fetch(url), ...client.limits()]); await fetch(url + "/big");
    await new Promise((done) => http.get(url, (body) => body.resume().on("end", done)))`;
  const box = project({ create: code, remove: code });
  expect([await run(box, "apply"), await run(box, "destroy")]).toEqual([[0], [0]]);
});

it("reports the late error of a provider object, and leaves the host's timers as they were", async () => {
  const program = `${source({ create: 'setTimeout(() => c.error("No", ""), 200)' }).replace('import client from "client";', "")}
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
