import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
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
      want: { host: "::1", port: 5433, user: "u", database: "d", ssl: { rejectUnauthorized: false } },
    },
    {
      text: "host=h dbname='my db' user=u password='it\\'s' sslmode=disable",
      env: {},
      want: { host: "h", port: 5432, user: "u", password: "it's", database: "my db", ssl: false },
    },
    {
      text: "",
      env: { PGHOST: "h", PGPORT: "1", PGUSER: "u", PGPASSWORD: "p", PGDATABASE: "d", PGSSLMODE: "verify-full" },
      want: { host: "h", port: 1, user: "u", password: "p", database: "d", ssl: { rejectUnauthorized: true } },
    },
  ])("$text $env", ({ text, env, want }) => {
    expect(connectionSettings(text, env)).toEqual([{ ...want, connectionTimeoutMillis: 30_000 }]);
  });

  it.each([
    { mode: "prefer", want: [{ rejectUnauthorized: false }, false] },
    { mode: "allow", want: [false, { rejectUnauthorized: false }] },
  ])("tries both kinds of connection with sslmode=$mode", ({ mode, want }) => {
    expect(connectionSettings(`sslmode=${mode}`, {}).map(({ ssl }) => ssl)).toEqual(want);
  });

  it("rejects an unknown sslmode", () => {
    expect(() => connectionSettings("sslmode=required", {})).toThrow('unsupported sslmode "required"');
  });

  const file = import.meta.filename;
  const content = readFileSync(file, "utf8");

  it.each([
    {
      name: "verifies the server if there is a root certificate",
      env: { PGSSLROOTCERT: file },
      want: { ssl: { rejectUnauthorized: true, ca: content } },
    },
    {
      name: "presents a client certificate",
      env: { PGSSLCERT: file, PGSSLKEY: file },
      want: { ssl: { cert: content, key: content } },
    },
    { name: "passes session options", env: { PGOPTIONS: "-c role=r" }, want: { options: "-c role=r" } },
  ])("$name", ({ env, want }) => {
    expect(connectionSettings("sslmode=require", env)).toMatchObject([want]);
  });
});
