// @module-tag long
import { describe, expect, it } from "vitest";
import { createSelfSigned } from "../../packages/plugins/provider-protocol/src/plugin/certificate.js";
import { haveTerraform, normalized, sandbox } from "../support/sandbox.js";
import { withoutExplanations } from "../support/without-explanations.js";
import { ourTerraform, type Program, realTerraform } from "./programs.js";
import { type ServerOptions, WinrmServer } from "./winrm-server.js";

const { certificate, key } = createSelfSigned(new Date());
const tls = { cert: certificate, key };
const apply = ["apply", "-auto-approve", "-no-color"];
const large = Array.from({ length: 20_000 }, (_, index) => index).join(" ");

const exec = (...lines: string[]) => `provisioner "remote-exec" { inline = ${JSON.stringify(lines)} }\n`;
const copy = (source: string, to: string) => `provisioner "file" {\nsource = "${source}"\ndestination = "${to}"\n}\n`;

interface Case {
  readonly server?: ServerOptions;
  readonly connection?: Readonly<Record<string, string | boolean>>;
  readonly steps?: string;
}

const completed = "Apply complete!";

describe("winrm connections", () => {
  it.skipIf(!haveTerraform).each<Case & { name: string; shows: string }>([
    { name: "output around a poll that times out", steps: exec("echo a", "idle", "echo ü <&>"), shows: "): ü <&>" },
    { name: "an exit code", steps: exec("exit 3"), shows: "exit status: 3" },
    { name: "files", steps: copy("large", "C:/a b/c") + copy("dir", "C:/d") + copy("dir/", "C:/e/"), shows: completed },
    { name: "cacert", server: { tls }, connection: { https: true, cacert: certificate }, shows: completed },
    {
      name: "NTLM and insecure",
      server: { tls, ntlm: true },
      connection: { https: true, insecure: true, use_ntlm: true, user: "CORP\\Administrator" },
      shows: completed,
    },
    { name: "a forbidden script path", connection: { script_path: "C:/Windows/Temp/a.cmd" }, shows: "cannot be in" },
  ])("match terraform: $name (needs terraform)", async (one) => {
    const [ours, theirs] = await Promise.all([provision(ourTerraform, one), provision(realTerraform, one)]);
    expect(withoutExplanations(ours)).toEqual(withoutExplanations(theirs));
    expect(ours.text).toContain(one.shows);
  });

  const timeout = "1s";
  it.each<Case & { error: string }>([
    { connection: { password: "wrong", timeout }, error: "timeout - last error: http response error: 401" },
    { connection: { use_ntlm: true, timeout }, error: "does not offer NTLM" },
    { server: { tls }, connection: { https: true, timeout }, error: "x509" },
    { connection: { cacert: "ca.pem" }, error: "cacert contains no PEM certificate" },
    { steps: exec("fault"), error: "http error 500: The service is shutting down." },
    { steps: copy("dir/a", "Z:/a"), error: "Upload failed: cannot write Z:/a: No such drive." },
  ])("report $error", async (one) => {
    const { code, text, shells } = await provision(ourTerraform, one);
    expect(text.replaceAll("\n", " ")).toContain(one.error);
    expect({ code, shells }).toEqual({ code: 1, shells: 0 });
  });

  it("terminate the command and delete its shell on an interrupt", async () => {
    const steps = exec("echo waiting", "hang");
    const { box, server } = await prepare({ steps, server: { ntlm: true }, connection: { use_ntlm: true } });
    const { stderr } = await box.run(apply, {
      onStart: (child) =>
        child.stdout?.on("data", (chunk: Buffer) => chunk.includes("): waiting") && child.kill("SIGINT")),
    });
    expect(stderr).toContain('.cmd": interrupted');
    expect([...server.commands, ...server.shells]).toEqual([]);
  });
});

async function prepare({ server: options, connection, steps = exec("echo hello") }: Case) {
  const server = new WinrmServer();
  const port = await server.listen(options);
  const settings = { type: "winrm", host: "localhost", port, password: "Password", timeout: "30s", ...connection };
  const lines = Object.entries(settings).map(([name, value]) => `${name} = ${JSON.stringify(value)}\n`);
  const config = `resource "terraform_data" "a" {\nconnection {\n${lines.join("")}}\n${steps}}\n`;
  return {
    server,
    box: sandbox({ "main.tf": config, large, "dir/a": "a", "dir/sub/empty": "", "dir/.DS_Store": "x" }),
  };
}

async function provision(program: Program, one: Case) {
  const { box, server } = await prepare(one);
  const { code, stdout, stderr } = await program(box.directory, apply);
  const stable = (text: string) =>
    text.replaceAll(/(Port: |terraform_)\d+/g, "$1N").replaceAll(/.*Still creating.*\n/g, "");
  const files = new Map(Array.from(server.files, ([name, content]) => [stable(name), content]));
  return { code, text: stable(normalized(stdout + stderr)), files, shells: server.shells.size };
}
