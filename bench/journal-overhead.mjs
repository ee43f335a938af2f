// Measures what the remote journal costs: an apply of changes that take one second each, through a proxy that adds
// latency, with the journal and without. `http` carries it in snapshots, `consul` in side objects.
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { runLandform, servers } from "../tests/kit/backends.mjs";

const { values: options } = parseArgs({
  options: {
    backend: { type: "string", multiple: true, default: ["http", "consul"] },
    objects: { type: "string", default: "200" },
    "latency-ms": { type: "string", default: "30" },
  },
});

async function startProxy(target) {
  const proxy = createServer(async (incoming, outgoing) => {
    await setTimeout(Number(options["latency-ms"]));
    const forwarded = request(
      target + incoming.url,
      { method: incoming.method, headers: incoming.headers },
      (answer) => {
        answer.pipe(outgoing.writeHead(answer.statusCode, answer.headers));
      },
    );
    incoming.pipe(forwarded).on("error", () => outgoing.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return proxy;
}

async function applySeconds(backend, journal) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-overhead-"));
  const resource = `resource "time_sleep" "s" {\n  count = ${options.objects}\n  create_duration = "1s"\n}\n`;
  writeFileSync(path.join(directory, "main.tf"), backend.block(journal) + resource);
  const env = { LANDFORM_REMOTE_JOURNAL: journal };
  await runLandform(["init"], directory, env);
  const started = performance.now();
  await runLandform(["apply", "-auto-approve"], directory, env);
  const seconds = (performance.now() - started) / 1000;
  rmSync(directory, { recursive: true });
  return seconds;
}

for (const name of options.backend) {
  const server = await servers[name]();
  const proxy = await startProxy(server.url);
  try {
    const backend = server.at(`http://127.0.0.1:${proxy.address().port}`);
    const without = await applySeconds(backend, "off");
    const journaled = await applySeconds(backend, "auto");
    const percent = (100 * (journaled / without - 1)).toFixed(1);
    console.log(
      `${name}: ${without.toFixed(2)} s without the remote journal, ${journaled.toFixed(2)} s with it (${percent} %)`,
    );
  } finally {
    proxy.close().closeAllConnections();
    server.close();
  }
}
