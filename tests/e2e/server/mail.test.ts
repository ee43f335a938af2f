// @module-tag long
import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { SMTPServer } from "smtp-server";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { createCertificate } from "../../../packages/apps/server/src/dev/certificate.js";
import { sendMail } from "../../../packages/apps/server/src/worker/send-mail.js";
import { removeDirectory } from "../../support/directories.mjs";
import { asOwnUser, RunServer, resource, until, withoutPostgres } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const password = "password-of-the-mailbox";
const { certificate, key } = createCertificate("127.0.0.1");

/** It refuses a recipient whose name is a status, such as `550@example.test`, with that status. */
async function startMailServer(options = {}) {
  const messages: { to: string[]; isEncrypted: boolean; content: string }[] = [];
  const smtp = new SMTPServer({
    cert: certificate,
    key,
    disableReverseLookup: true,
    onAuth: (given, _session, done) =>
      given.password === password ? done(null, { user: given.username }) : done(new Error("Wrong password")),
    onRcptTo({ address }, _session, done) {
      const responseCode = Number.parseInt(address, 10);
      done(responseCode ? Object.assign(new Error("Refused"), { responseCode }) : undefined);
    },
    async onData(stream, { envelope, secure }, done) {
      const content = (await text(stream)).replaceAll("=\r\n", "");
      messages.push({ to: envelope.rcptTo.map(({ address }) => address), isEncrypted: secure, content });
      done();
    },
    ...options,
  });
  // A client that distrusts the certificate hangs up.
  smtp.on("error", () => undefined);
  await once(smtp.listen(0, "127.0.0.1"), "listening");
  return { messages, port: smtp.server.address().port, close: () => smtp.close() };
}

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(path.join(tmpdir(), "landform-mail-"));
  writeFileSync(path.join(directory, "ca.pem"), certificate);
});
afterAll(() => removeDirectory(directory));

const plainOnly = { disabledCommands: ["STARTTLS"], allowInsecureAuth: true };

it.each([
  { name: "STARTTLS", want: "sent to 1 of 1", isFinal: true },
  { name: "TLS from the start", smtp: { secure: true }, own: { tls: "implicit" }, want: "sent to 1", isFinal: true },
  { name: "an unknown certificate", isTrusted: false, want: "does not trust", isFinal: false },
  {
    name: "a relay with its own certificate",
    isTrusted: false,
    own: { tls: "offered" },
    want: "sent to",
    isFinal: true,
  },
  { name: "a password without TLS", smtp: plainOnly, want: "did not start TLS", isFinal: true },
  { name: "a wrong password", own: { password: "wrong" }, want: "password (status 535)", isFinal: true },
  { name: "a full mailbox", to: ["452@example.test"], want: "(status 452)", isFinal: false },
  { name: "one unknown recipient", to: ["550@example.test", "a@example.test"], want: "sent to 1 of 2", isFinal: true },
  { name: "a list as one address", to: ["a@example.test\r\nBcc: b@example.test"], want: "no recipient", isFinal: true },
])(
  "reports the attempt with $name",
  async ({ smtp, own, to = ["a@example.test"], isTrusted = true, want, isFinal }) => {
    const { port, messages, close } = await startMailServer(smtp);
    onTestFinished(close);
    if (isTrusted) vi.stubEnv("SSL_CERT_FILE", path.join(directory, "ca.pem"));
    onTestFinished(() => void vi.unstubAllEnvs());
    const settings = { host: "127.0.0.1", port, tls: "required", user: "u", password, from: "l@example.test", ...own };
    const attempt = await sendMail(settings, to, JSON.stringify({ version: 1, subject: "a", text: "b" }));
    expect(attempt).toEqual({ result: expect.stringContaining(want), isFinal });
    expect(messages).toHaveLength(want.startsWith("sent") ? 1 : 0);
  },
);

it("greets with a domain, and repeats a message only for a deferred recipient", async () => {
  const greetings: string[] = [];
  const full = new Set(["b@example.test"]);
  const { port, messages, close } = await startMailServer({
    authOptional: true,
    onRcptTo({ address }, { hostNameAppearsAs }, done) {
      greetings.push(hostNameAppearsAs);
      done(full.delete(address) ? Object.assign(new Error("Later"), { responseCode: 451 }) : undefined);
    },
  });
  onTestFinished(close);
  const settings = { host: "127.0.0.1", port, tls: "offered", user: "", password: "", from: "L <l@example.test>" };
  const send = (remaining?) =>
    sendMail(
      settings,
      ["a@example.test", "b@example.test"],
      JSON.stringify({ version: 1, subject: "a", text: "b" }),
      remaining,
    );
  const first = await send();
  expect(first).toEqual({
    result: "sent to 1 of 2 recipients, and 1 deferred",
    isFinal: false,
    deferred: ["b@example.test"],
  });
  expect(await send(first.deferred)).toEqual({ result: "sent to 1 of 1 remaining recipients", isFinal: true });
  expect(messages.map(({ to }) => to)).toEqual([["a@example.test"], ["b@example.test"]]);
  expect(greetings[0]).toMatch(/^[\w-]+(\.[\w-]+)+$/);
});

describe.skipIf(!havePostgres)(`notifications by e-mail (${withoutPostgres})`, () => {
  it("report an apply, and a check that fails in a drift check", async () => {
    const { port, messages, close } = await startMailServer();
    onTestFinished(close);
    const flags = [`-smtp-url=smtp://landform@127.0.0.1:${port}`, "-smtp-from=Landform <landform@example.test>"];
    const server = new RunServer([...flags, asOwnUser, "-pass-env=LANDFORM_*"], {
      LANDFORM_SMTP_PASSWORD: password,
    });
    await server.start();
    onTestFinished(() => server.remove());
    const workspace = await server.workspace();
    const settings = {
      name: "mail",
      "destination-type": "email",
      "email-addresses": ["ops@example.test"],
      triggers: ["run:completed", "assessment:check_failure"],
    };
    const route = `/api/v2/workspaces/${workspace.id}/notification-configurations`;
    const { json } = await server.send("POST", route, { token: server.token, body: resource(settings) });
    expect(json.meta?.warnings).toBeUndefined();

    const main = `resource "terraform_data" "a" {
      input = 1
      provisioner "local-exec" { command = "echo password: $(printenv LANDFORM_SMTP_PASSWORD || echo none)" }
    }
    check "capacity" {
      assert {
        condition     = terraform_data.a.input > 1
        error_message = "Too small."
      }
    }`;
    const run = await server.apply(workspace, main, { message: "First\r\nBcc: other@example.test" });
    expect(await server.log(run, "apply")).toContain("password: none");
    await until(() => messages.length === 1);
    await server.api("POST", `/workspaces/${workspace.id}/actions/check-drift`);
    await until(() => messages.length === 2);

    expect(messages).toMatchObject(Array(2).fill({ to: ["ops@example.test"], isEncrypted: true }));
    const [applied, failed] = messages.map(({ content }) => content);
    expect(applied).toContain("From: Landform <landform@example.test>");
    expect(applied).toContain(`Subject: default/${workspace.name}: Run applied`);
    expect(applied).toContain(`${server.url}/app/default/${workspace.name}/runs/${run}`);
    expect(failed).toMatch(/Subject: \S+ Checks failed.*check\.capacity/s);
    const { attributes } = await server.api("GET", `/notification-configurations/${json.data.id}`);
    expect(attributes["last-delivery"]).toContain("sent to 1 of 1");
    expect(server.sql("SELECT value FROM settings") + server.output).not.toContain(password);
  });
});
