import { certificate } from "./provider-registry.js";
import { sandbox } from "./sandbox.js";
import { TfeRuns } from "./tfe-runs.js";
import { TfeServer, token } from "./tfe-server.js";

/** A server with the workspace `app`, which has remote execution, and a directory whose `backend.tf` names it. */
export async function remoteWorkspace(type: "cloud" | "remote", onFinished: (clean: () => void) => void) {
  const server = await new TfeServer().start();
  onFinished(() => server.close());
  const settings = `hostname = "${server.host}"\norganization = "acme"\nworkspaces { name = "app" }`;
  const here = sandbox(
    {
      "backend.tf": `terraform {\n${type === "cloud" ? type : 'backend "remote"'} {\n${settings}\n}\n}\n`,
      "main.tf": 'resource "terraform_data" "a" {}\n',
    },
    onFinished,
  );
  const home = sandbox(
    { "cli.tfrc": `credentials "${server.host}" {\n  token = "${token}"\n}\n` },
    onFinished,
  ).directory;
  const env: Record<string, string> = {
    HOME: home,
    SSL_CERT_FILE: certificate,
    SSL_CERT_DIR: home,
    TF_CLI_CONFIG_FILE: `${home}/cli.tfrc`,
  };
  return { server, runs: new TfeRuns(server), workspace: server.add("app", { executionMode: "remote" }), here, env };
}
