import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { connectionSettings } from "./connection-settings.js";

describe("connectionSettings", () => {
  it.each([
    {
      text: "postgres://u:p%20w@db.example.com:5433/states?sslmode=disable",
      env: {},
      want: { host: "db.example.com", port: 5433, user: "u", password: "p w", database: "states", ssl: false },
    },
    {
      text: "postgres://u@/states?host=/run/postgresql",
      env: {},
      want: { host: "/run/postgresql", port: 5432, user: "u", database: "states", ssl: false },
    },
    {
      text: "postgres://u@[::1]:5433/d",
      env: {},
      want: {
        host: "::1",
        port: 5433,
        user: "u",
        database: "d",
        ssl: { verifies: false },
      },
    },
    {
      text: "host=h dbname='my db' user=u password='it\\'s' sslmode=disable",
      env: {},
      want: { host: "h", port: 5432, user: "u", password: "it's", database: "my db", ssl: false },
    },
    {
      text: "",
      env: { PGHOST: "h", PGPORT: "1", PGUSER: "u", PGPASSWORD: "p", PGDATABASE: "d", PGSSLMODE: "verify-full" },
      want: {
        host: "h",
        port: 1,
        user: "u",
        password: "p",
        database: "d",
        ssl: { verifies: true },
      },
    },
  ])("$text $env", ({ text, env, want }) => {
    expect(connectionSettings(text, env)).toEqual([
      { password: expect.any(Function), ...want, env, parameters: {}, connectionTimeoutMillis: 30_000 },
    ]);
  });

  it.each([
    { mode: "prefer", want: [{ verifies: false }, false] },
    { mode: "allow", want: [false, { verifies: false }] },
  ])("tries both kinds of connection with sslmode=$mode", ({ mode, want }) => {
    expect(connectionSettings(`sslmode=${mode}`, {}).map(({ ssl }) => ssl)).toEqual(want);
  });

  it("rejects an unknown sslmode", () => {
    expect(() => connectionSettings("sslmode=required", {})).toThrow('unsupported sslmode "required"');
  });

  it.each([
    { text: String.raw`password=two\ words\\ user = u`, want: { password: "two words\\", user: "u" } },
    { text: String.raw`password=\'a'b dbname=''user=u`, want: { password: "'a'b", database: "u" } },
    {
      text: "search_path='a, b' options=-e role=r",
      want: { parameters: { options: "-e", search_path: "a, b", role: "r" } },
    },
    { text: "postgres://h/d?app.tenant=a+b&keepalives=1", want: { parameters: { "app.tenant": "a b" } } },
    { text: "database=d fallback_application_name=f", want: { database: "d", parameters: { application_name: "f" } } },
    {
      text: "sslinline=true sslcert=C sslkey=K sslrootcert=R",
      want: { ssl: { certificate: "C", key: "K", ca: "R", verifies: true } },
    },
  ])("honours $text", ({ text, want }) => {
    expect(connectionSettings(text, {})).toMatchObject([want]);
  });

  it.each([
    { text: "password=two hunter2", want: "not valid after 1 of its settings" },
    { text: "password= 'hunter2", want: "not valid after 0" },
    { text: "password=hunter2\\", want: "not valid after 0" },
    { text: "postgres://u:hunter2@a:1,b:2/d", want: "not a valid URL" },
    { text: "postgres://h/d?role=a%00user%00hunter2", want: "null character" },
    { text: "connect_timeout=soon", want: "connect_timeout must be a whole number" },
    { text: "target_session_attrs=standby", want: "this value of target_session_attrs" },
    { text: "sslkey='-----BEGIN hunter2'", want: "unless sslinline is true" },
    { text: "", env: { PGSERVICE: "production" }, want: "does not support PGSERVICE" },
  ])("refuses $text $env", ({ text, env = {}, want }) => {
    expect(() => connectionSettings(text, env)).toThrow(want);
    expect(() => connectionSettings(text, env)).not.toThrow("hunter2");
  });

  it("takes a missing password from the password file, or says where to put one", () => {
    const HOME = mkdtempSync(path.join(tmpdir(), "landform-pgpass-"));
    onTestFinished(() => rmSync(HOME, { recursive: true }));
    writeFileSync(path.join(HOME, ".pgpass"), "other:*:*:u:no\nh:5432:*:u:a\\:b\n", { mode: 0o600 });
    const passwordOf = (user: string) => connectionSettings(`host=h user=${user}`, { HOME })[0].password();
    expect(passwordOf("u")).toBe("a:b");
    expect(() => passwordOf("v")).toThrow('asks for the password of user "v", and none is set');
  });

  it("finds the user and the client certificate through the variables of Windows", () => {
    const USERPROFILE = mkdtempSync(path.join(tmpdir(), "landform-profile-"));
    onTestFinished(() => rmSync(USERPROFILE, { recursive: true }));
    mkdirSync(path.join(USERPROFILE, ".postgresql"));
    writeFileSync(path.join(USERPROFILE, ".postgresql", "postgresql.crt"), "certificate");
    expect(connectionSettings("host=h", { USERPROFILE, USERNAME: "u" })).toMatchObject([
      { user: "u", ssl: { certificate: "certificate" } },
    ]);
  });

  const file = import.meta.filename;
  const content = readFileSync(file, "utf8");

  it.each([
    {
      name: "verifies the server if there is a root certificate",
      env: { PGSSLROOTCERT: file },
      want: { ssl: { verifies: true, ca: content } },
    },
    {
      name: "presents a client certificate",
      env: { PGSSLCERT: file, PGSSLKEY: file },
      want: { ssl: { certificate: content, key: content } },
    },
    { name: "passes session options", env: { PGOPTIONS: "-c role=r" }, want: { parameters: { options: "-c role=r" } } },
  ])("$name", ({ env, want }) => {
    expect(connectionSettings("sslmode=require", env)).toMatchObject([want]);
  });
});
