// The two pools of token workers in server-chaos.mjs, and the search for one pool's data in what the other's workers get.
import fs from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { unzipSync } from "fflate";
import { organization } from "./deployment.mjs";

/** A pool's name is part of the names, files, variables and states of its workspaces. */
const names = ["pool-alpha", "pool-omega"];

export async function createPools(deployment) {
  const pools = [];
  for (const name of names) {
    const { id } = await deployment.api(`/organizations/${organization}/agent-pools`, { attributes: { name } });
    const { attributes } = await deployment.api(`/agent-pools/${id}/authentication-tokens`, { attributes: {} });
    pools.push(new Pool(id, name, attributes.token, path.join(deployment.directory, "workers", id)));
  }
  return pools;
}

class Pool {
  /** The IDs of its workspaces and runs, and its name. */
  own = new Set();
  /** All such words that its workers have received, stored or logged. */
  seen = new Set();
  inspectedBytes = 0;

  constructor(id, name, token, directory) {
    Object.assign(this, { id, name, token, directory });
    this.own.add(name).add(id);
  }

  async createWorkspace(deployment, index, files) {
    const name = `${this.name}-${index}`;
    const archive = deployment.pack({ ...files, "own.tf": `output "owner" { value = "${name}" }` });
    const workspace = await deployment.createWorkspace(name, archive, {
      "execution-mode": "agent",
      "agent-pool-id": this.id,
    });
    const attributes = { key: "PASSWORD", value: `secret of ${name}`, category: "env", sensitive: true };
    await deployment.api(`/workspaces/${workspace.id}/vars`, { attributes });
    this.own.add(workspace.id);
    return { ...workspace, pool: this };
  }

  /** The binary replies are frames: two lengths, a header and a body. */
  inspectReply(content, type) {
    if (type !== "application/octet-stream") return this.inspect(content);
    for (let rest = content; rest.length > 0;) {
      const bodyStart = 8 + rest.readUInt32BE(0);
      const end = bodyStart + rest.readUInt32BE(4);
      this.inspect(rest.subarray(8, bodyStart));
      this.inspect(rest.subarray(bodyStart, end));
      rest = rest.subarray(end);
    }
  }

  /** Jobs delete their files at any moment. */
  inspectFiles() {
    try {
      for (const entry of fs.readdirSync(this.directory, { recursive: true, withFileTypes: true }))
        if (entry.isFile()) this.inspect(fs.readFileSync(path.join(entry.parentPath, entry.name)));
    } catch (error) {
      if (error.code !== "ENOENT") throw error;
    }
  }

  /** Uploads are compressed with gzip, and plans with zip. */
  inspect(bytes) {
    const start = bytes.toString("latin1", 0, 4);
    if (start.startsWith("\x1f\x8b")) return this.inspect(gunzipSync(bytes));
    if (start === "PK\x03\x04") return Object.values(unzipSync(bytes)).map((file) => this.inspect(Buffer.from(file)));
    this.inspectedBytes += bytes.length;
    for (const [word] of bytes.toString("latin1").matchAll(/(?:ws|run|apool)-\w{16}|pool-(?:alpha|omega)/g))
      this.seen.add(word);
  }

  /** How many words of `owner` this pool's workers have seen. */
  countSeen(owner) {
    return [...owner.own].filter((word) => this.seen.has(word)).length;
  }
}
