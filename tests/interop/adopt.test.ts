// @module-tag long

import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { haveTerraform, landform, sandbox } from "../support/sandbox.js";
import { haveVault, startVault } from "../support/servers/vault.mjs";
import { providerMirror } from "./real-services.js";

const haveProvider = existsSync(path.join(providerMirror, "registry.terraform.io/hashicorp/vault"));

const main = `terraform {
  required_version = "~> 1.11.0"
  required_providers {
    vault = { source = "hashicorp/vault", version = "~> 5.0" }
  }
}
`;

const policy = 'path "shop/*" {\n  capabilities = ["read", "list"]\n}\n';

/** For each object: what `adopt` is told, where Vault has it, and the settings that are sent there. */
const objects = [
  ["vault_mount=shop", "sys/mounts/shop", { type: "kv", description: "The shop", options: { version: "1" } }],
  ["vault_mount=transit", "sys/mounts/transit", { type: "transit", config: { max_lease_ttl: 7200 } }],
  ["vault_policy=readers", "sys/policies/acl/readers", { policy }],
  [
    "vault_auth_backend=machines",
    "sys/auth/machines",
    { type: "approle", description: "Machines", config: { default_lease_ttl: "1h", max_lease_ttl: "2h" } },
  ],
  [
    "vault_approle_auth_backend_role=auth/machines/role/web",
    "auth/machines/role/web",
    { token_policies: ["readers"], token_ttl: 600, secret_id_num_uses: 3, role_id: "web-role" },
  ],
  ["vault_kv_secret=shop/database", "shop/database", { password: "hush-4711" }],
];

/** The provider sends an unset list as one empty string, and an unset map as null. */
const isEmpty = (value) => ["null", "{}", '[""]'].includes(JSON.stringify(value));

async function vaultServer() {
  const { env, close } = await startVault();
  onTestFinished(close);
  const ask = async (route, body) => {
    const request = {
      headers: { "x-vault-token": env.VAULT_TOKEN },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    };
    const response = await fetch(`${env.VAULT_ADDR}/v1/${route}`, request);
    expect(response.ok, route).toBe(true);
    return body ? undefined : (await response.json()).data;
  };
  const settings = () =>
    Promise.all(
      objects.map(async ([, route]) => {
        const { accessor: _, uuid: __, ...chosen } = await ask(route);
        return JSON.parse(JSON.stringify(chosen, (_key, value) => (isEmpty(value) ? undefined : value)));
      }),
    );
  return { env, ask, settings };
}

describe.skipIf(!haveVault || !haveProvider || !haveTerraform)(
  "adopt with Vault (needs vault, terraform and the Vault provider in LANDFORM_TEST_MIRROR)",
  () => {
    it("writes code that Terraform imports, and that makes the same objects in another server", async () => {
      const [first, second] = await Promise.all([vaultServer(), vaultServer()]);
      for (const [, route, body] of objects) await first.ask(route, body);
      const box = sandbox({ "main.tf": main, ".git/HEAD": "" });
      const run = async (program, server, ...argv) => {
        const { code, stdout, stderr } = await box.run(argv, { program, env: { ...server.env, HOME: box.directory } });
        expect(code, stdout + stderr).toBe(0);
        return stdout;
      };
      await run("terraform", first, "init", `-plugin-dir=${providerMirror}`);
      const output = await run(landform, first, "adopt", "-write", ...objects.map(([asked]) => asked));
      expect(output).toMatchInlineSnapshot(`
        "vault_approle_auth_backend_role.web  auth/machines/role/web
        vault_auth_backend.machines          machines
        vault_kv_secret.shop_database        shop/database
        vault_mount.shop                     shop
        vault_mount.transit                  transit
        vault_policy.readers                 readers

        Wrote adopted.tf and adopted_imports.tf.

        Set these variables before you plan:
          shop_database_data_json  The data_json of vault_kv_secret.shop_database

        The generated code lacks the content below. An apply leaves it as it is, but you must add it before these objects can be created again:
          vault_kv_secret.shop_database  data_json

        Plan: 6 to import, 0 to add, 0 to change, 0 to destroy.
        Every adopted object is imported unchanged.
        The objects are not in the state yet. Review the new code, and then plan and apply it.
        "
      `);
      expect(box.read("adopted.tf")).toMatchInlineSnapshot(`
        "variable "shop_database_data_json" {
          description = "The data_json of vault_kv_secret.shop_database"
          type        = string
          sensitive   = true
        }

        resource "vault_approle_auth_backend_role" "web" {
          role_name          = "web"
          backend            = vault_auth_backend.machines.path
          role_id            = "web-role"
          secret_id_num_uses = 3
          token_policies     = [vault_policy.readers.name]
          token_ttl          = 600
        }

        resource "vault_auth_backend" "machines" {
          type        = "approle"
          description = "Machines"
          path        = "machines"

          tune {
            default_lease_ttl = "1h"
            max_lease_ttl     = "2h"
            token_type        = "default-service"
          }
        }

        resource "vault_kv_secret" "shop_database" {
          data_json = var.shop_database_data_json
          path      = "shop/database"

          lifecycle {
            ignore_changes = [data_json]
          }
        }

        resource "vault_mount" "shop" {
          path           = "shop"
          type           = "kv"
          description    = "The shop"
          force_no_cache = false
          options        = { version = "1" }
          seal_wrap      = false
        }

        resource "vault_mount" "transit" {
          path                  = "transit"
          type                  = "transit"
          force_no_cache        = false
          max_lease_ttl_seconds = 7200
          seal_wrap             = false
        }

        resource "vault_policy" "readers" {
          name   = "readers"
          policy = <<EOT
        path "shop/*" {
          capabilities = ["read", "list"]
        }
        EOT
        }
        "
      `);
      await run(landform, first, "lint");
      await run("terraform", first, "fmt", "-check");

      const secret = JSON.stringify({ password: "hush-4711" });
      const variable = `-var=${/^variable "(\w+)"/.exec(box.read("adopted.tf"))[1]}=${secret}`;
      const verdict = /^Plan: .*/m;
      expect(verdict.exec(await run("terraform", first, "plan", "-no-color", variable))[0]).toBe(
        verdict.exec(output)[0],
      );
      const again = JSON.parse(
        await run(landform, first, "adopt", "-json", variable, "vault_policy=readers", "vault_token"),
      );
      expect(again).toMatchInlineSnapshot(`
        {
          "failed_types": [],
          "format_version": "1.0",
          "managed": 1,
          "objects": [],
          "passed_over": [],
          "skipped": [
            {
              "name": "readers",
              "reason": "it is vault_policy.readers already",
              "type": "vault_policy",
            },
          ],
          "unlisted": [
            {
              "needs": [],
              "type": "vault_token",
            },
          ],
        }
      `);

      rmSync(path.join(box.directory, "adopted_imports.tf"));
      // The secret names its mount only as a part of its path.
      await run("terraform", second, "apply", "-auto-approve", "-target=vault_mount.shop", variable);
      await run("terraform", second, "apply", "-auto-approve", variable);
      expect(await second.settings()).toEqual(await first.settings());
    });
  },
);
