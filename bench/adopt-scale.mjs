// Measures `adopt` with `write` for some objects and for ten times as many, each in a process of its own, with a provider in memory.
// A tenth of the objects is managed already. Usage: node bench/adopt-scale.mjs [OBJECTS=500]
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { open } from "landform";
import { attr, defineProvider, defineResource, types } from "landform/provider-sdk";

const [size = "500", role] = process.argv.slice(2);

function cloud(count) {
  const id = attr.string({ computed: true, useStateForUnknown: true });
  const text = attr.string({ optional: true });
  const resource = (type, schema, length, make) => {
    const all = new Map(Array.from({ length }, (_, index) => make(index)).map((each) => [each.id, each]));
    return defineResource({
      type,
      schema: { id, name: text, tags: attr.map(types.string, { optional: true }), ...schema },
      identity: { attributes: { id: "required" } },
      create: ({ planned }) => ({ ...planned, id: planned.name }),
      import: (request) => all.get(request.identity?.id ?? request.id),
      list: { find: () => Array.from(all.values(), (state) => ({ displayName: state.name, state })) },
    });
  };
  const tier = attr.string({ optional: true, computed: true, default: "standard" });
  const server = (index) => ({
    id: `srv-${index}`,
    name: "server",
    tags: { team: "shop" },
    tier: "standard",
    network_id: `net-${index % (count / 10)}`,
    policy: JSON.stringify({ Allow: [`srv-${Math.floor(index / 2)}/*`] }),
    password: `secret-${index}-x`,
  });
  const password = attr.string({ optional: true, sensitive: true });
  const resources = [
    resource("cloud_network", {}, count / 10, (index) => ({ id: `net-${index}`, name: `net-${index}` })),
    resource("cloud_server", { tier, network_id: text, policy: text, password }, count * 0.9, server),
  ];
  return defineProvider({ name: "cloud", version: "1.0.0", resources });
}

async function measure(count) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-bench-"));
  try {
    const settings = 'terraform {\n  required_providers {\n    cloud = { source = "example/cloud" }\n  }\n}\n';
    const networks = `resource "cloud_network" "all" {\n  count = ${count / 10}\n  name = "net-\${count.index}"\n}\n`;
    writeFileSync(path.join(directory, "main.tf"), settings + networks);
    const project = await open({ directory, providers: { "example/cloud": cloud(count) } });
    await project.apply();
    const before = process.cpuUsage();
    const { written } = await project.adopt(["cloud_*"], { write: true });
    const { user, system } = process.cpuUsage(before);
    await project.close();
    return {
      ...written.plan,
      seconds: (user + system) / 1e6,
      megabytes: Math.round(process.resourceUsage().maxRSS / 1024),
    };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

if (role === "child") console.log(JSON.stringify(await measure(Number(size))));
else {
  const inChild = (count) =>
    JSON.parse(execFileSync(process.execPath, [fileURLToPath(import.meta.url), count, "child"]));
  const [small, large] = [size, `${size}0`].map(inChild);
  console.table({ small, large });
  const ratio = (name) => (large[name] / small[name]).toFixed(1);
  console.log(
    `Ten times the objects take ${ratio("seconds")} times the CPU time and ${ratio("megabytes")} times the memory.`,
  );
}
