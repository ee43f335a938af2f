// The remote stores in which a pipeline keeps the state of a story.
import { createHash } from "node:crypto";
import path from "node:path";
import { Deployment, organization } from "../../support/deployment/deployment.mjs";
import { startHttpStateServer } from "../../support/http-state-server.ts";
import { backendBlock } from "../../support/servers/loopback.mjs";
import { startStandIn } from "../s3-requests/stand-in.mjs";

/**
 * @typedef {object} StoredState
 * @property {string} backend The block that names it.
 * @property {(text: string) => unknown} upload Store a state as another tool would.
 * @property {Record<string, string>} [env]
 * @property {string} [cliConfig]
 * @property {boolean} [hasHistory] A fresh checkout can read its earlier versions.
 */

/** Each starts a store, and resolves to a function that creates a `StoredState` of a given name. */
export const stores = {
  async http() {
    const { url, states } = await startHttpStateServer();
    return (name) => ({
      backend: backendBlock("http", { address: `${url}/${name}` }),
      upload: (text) => states.set(`/${name}`, text),
    });
  },
  s3: () => startBucket({ allowsSideObjects: true }),
  "s3-limited": () => startBucket({ allowsSideObjects: false }),
  async server({ program }) {
    const deployment = await Deployment.start({ withProxy: true, isDurable: false, program });
    const { host, token, directory } = deployment;
    return async (name) => {
      const attributes = { name, "execution-mode": "local" };
      const { id } = await deployment.api(`/organizations/${organization}/workspaces`, { attributes });
      const settings = `hostname = "${host}"\n    organization = "${organization}"\n    workspaces { name = "${name}" }`;
      return {
        backend: `terraform {\n  cloud {\n    ${settings}\n  }\n}\n`,
        upload: (text) => uploadState(deployment, id, text),
        env: { SSL_CERT_FILE: path.join(directory, "localhost.pem") },
        cliConfig: `credentials "${host}" { token = "${token}" }\n`,
        hasHistory: true,
      };
    };
  },
};

export async function uploadState(deployment, workspaceId, text) {
  const { serial } = JSON.parse(text);
  const attributes = { serial, md5: createHash("md5").update(text).digest("hex"), state: btoa(text) };
  await deployment.api(`/workspaces/${workspaceId}/actions/lock`, {});
  await deployment.api(`/workspaces/${workspaceId}/state-versions`, { attributes });
  await deployment.api(`/workspaces/${workspaceId}/actions/unlock`, {});
}

async function startBucket({ allowsSideObjects }) {
  const bucket = await startStandIn({});
  if (!allowsSideObjects) bucket.statusOf = (key) => (key.includes(".landform.") ? 403 : undefined);
  const settings = { bucket: "states", region: "us-east-1", use_path_style: true, use_lockfile: true };
  const offline = { skip_credentials_validation: true, skip_requesting_account_id: true };
  return (key) => ({
    backend: backendBlock("s3", { ...settings, ...offline, key }),
    upload: (text) => bucket.objects.set(key, Buffer.from(text)),
    env: {
      AWS_ENDPOINT_URL: bucket.url,
      AWS_ACCESS_KEY_ID: "test",
      AWS_SECRET_ACCESS_KEY: "test",
      AWS_EC2_METADATA_DISABLED: "true",
    },
  });
}
