// @module-tag long
// Generated inputs, compared with Terraform. LANDFORM_CASES and LANDFORM_SEED choose the cases.
import { chmodSync } from "node:fs";
import type { RequestListener } from "node:http";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { describe, it } from "vitest";
import { tarOf, zipOf } from "../../../support/archives.js";
import { haveTerraform } from "../../../support/sandbox.js";
import { compareWithTerraform, hclString, installModules, refused, serve } from "./compare.js";
import * as generate from "./generators.js";

/** A registry of modules that all have the published versions. A package records the path that it was requested at. */
const moduleRegistry: RequestListener = ({ url = "", headers }, response) => {
  const versions = generate.publishedVersions.map((version) => ({ version }));
  if (url.endsWith("/versions")) {
    response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify({ modules: [{ versions }] }));
  } else if (url.endsWith("/download")) {
    response.writeHead(204, { "X-Terraform-Get": `http://${headers.host}${url}.zip` }).end();
  } else response.end(zipOf([{ name: "modules/iam-role/request", content: url }]));
};

/** Stands in for Git, and records the repository and the revision that it is asked for. */
const recordingGit = `#!/bin/sh
case $1 in
  clone) while [ "$1" != -- ]; do shift; done; mkdir -p "$3/modules/iam-role"; echo "$2" > "$3/modules/iam-role/url" ;;
  checkout) echo "$2" > modules/iam-role/ref ;;
esac
`;

describe.skipIf(!haveTerraform)("generated input gives the same result as in Terraform (needs terraform)", () => {
  it("module sources", async () => {
    const host = await serve(moduleRegistry);
    await compareWithTerraform(host, generate.moduleSource, (sources, tool) => {
      const programs = path.join(tool.box.directory, "bin");
      tool.box.write({ "bin/git": recordingGit, "local/main.tf": "" });
      chmodSync(path.join(programs, "git"), 0o755);
      const calls = sources.map((source) => ({ source }));
      return installModules(calls, tool, { PATH: `${programs}${path.delimiter}${process.env.PATH}` });
    });
  });

  it("subdirectories", async () => {
    const body = zipOf(generate.directoryNames.map((name) => ({ name: `repo-1.0/modules/${name}/` })));
    const host = await serve((_, response) => response.end(body));
    await compareWithTerraform(host, generate.subdirectory, (paths, tool) => {
      const calls = paths.map((inside) => ({ source: `http://${host}/m.zip//${inside}` }));
      return installModules(calls, tool);
    });
  });

  it("archive URLs", async () => {
    // Terraform sorts and re-escapes a query, and landform sends it as written, so parameters are compared by value.
    const host = await serve(({ url = "", headers }, response) => {
      const [target = "", query] = url.split("?");
      const parameters = new URLSearchParams(query);
      parameters.sort();
      const content = JSON.stringify([decodeURIComponent(target), [...parameters], headers.authorization]);
      if (target === "/echo.zip") response.end(zipOf([{ name: "request", content: parameters.get("content") ?? "" }]));
      else if (!parameters.has("terraform-get")) response.end(zipOf([{ name: "request", content }]));
      else
        response
          .writeHead(200, { "X-Terraform-Get": `http://${host}/echo.zip?${new URLSearchParams({ content })}` })
          .end();
    });
    await compareWithTerraform(host, generate.archiveUrl, (urls, tool) => {
      const calls = urls.map((url) => ({ source: url.replace("HOST", host) }));
      return installModules(calls, tool);
    });
  });

  it("archive entries", async () => {
    const bodies = new Map<string, Buffer>();
    const host = await serve(({ url = "" }, response) => response.end(bodies.get(url)));
    await compareWithTerraform(host, generate.archive, (archives, tool) => {
      const calls = archives.map(({ format, entries }, index) => {
        const isTar = format === "gnu" || format === "pax";
        const name = `/${index}.${isTar ? "tar.gz" : "zip"}`;
        bodies.set(name, isTar ? gzipSync(tarOf(entries, format)) : zipOf(entries, { flagsUtf8: format !== "zip" }));
        return { source: `http://${host}${name}` };
      });
      return installModules(calls, tool);
    });
  });

  it("version constraints of modules", async () => {
    await compareWithTerraform(await serve(moduleRegistry), generate.versionConstraint, (constraints, tool) => {
      const calls = constraints.map((version) => ({ source: "acme/vpc/aws", version }));
      return installModules(calls, tool);
    });
  });

  it("version constraints of providers", async () => {
    const chosen = new Map<string, string>();
    const versions = generate.publishedVersions.map((version) => ({ version, protocols: ["5.0"] }));
    const host = await serve(({ url = "" }, response) => {
      const [, , , type = "", version = ""] = url.split("/");
      if (version !== "versions") chosen.set(type, version);
      response.writeHead(version === "versions" ? 200 : 404, { "Content-Type": "application/json" });
      response.end(JSON.stringify({ versions }));
    });
    await compareWithTerraform(host, generate.validConstraint, async (constraints, { box, run }) => {
      const lines = constraints.map((text, index) => `p${index} = { source = "acme/p${index}", version = "${text}" }`);
      box.write({ "main.tf": `terraform {\nrequired_providers {\n${lines.join("\n")}\n}\n}\n` });
      chosen.clear();
      await run(["init", "-no-color"]);
      return constraints.map((_, index) => chosen.get(`p${index}`) ?? refused);
    });
  });

  it("object keys of states", async () => {
    // Each case has a bucket of its own, in which every object exists.
    const requested = new Map<string, string>();
    const state = JSON.stringify({ version: 4, terraform_version: "1.5.7", serial: 1, lineage: "l", outputs: {} });
    const host = await serve(({ url = "" }, response) => {
      const [, bucket = "", key = ""] = /^\/([^/?]*)\/?([^?]*)/.exec(url) ?? [];
      if (key !== "") requested.set(bucket, decodeURIComponent(key));
      const body = key === "" ? "<ListBucketResult></ListBucketResult>" : state;
      response.writeHead(200, { "Content-Length": body.length }).end(body);
    });
    const settings = `region = "us-east-1", endpoints = { s3 = "http://${host}" }, use_path_style = true,
      skip_credentials_validation = true, skip_requesting_account_id = true, skip_metadata_api_check = true`;
    await compareWithTerraform(host, generate.objectKey, async (keys, { box, run }) => {
      // The keys are unknown during validation, so an invalid one fails only its own instance.
      box.write({
        "main.tf": `data "terraform_remote_state" "s" {
          for_each = { ${keys.map((key, index) => `bucket${index} = ${hclString(key)}`).join(", ")} }
          backend = "s3"
          config = { bucket = each.key, key = each.value, ${settings} }
        }`,
      });
      requested.clear();
      await run(["plan", "-no-color"]);
      return keys.map((_, index) => requested.get(`bucket${index}`) ?? refused);
    });
  });

  it("object keys of modules", async () => {
    const host = await serve(({ url = "" }, response) => {
      const body = zipOf([{ name: "request", content: decodeURIComponent(url.replace(/\?.*/, "")) }]);
      response.writeHead(200, { "Content-Length": body.length }).end(body);
    });
    // Terraform removes dot segments from the key of a module, and landform sends them (docs/reference/known-differences.md).
    const plainKey = generate.objectKey.filter((key) => !/(^|\/)\.\.?\//.test(key));
    await compareWithTerraform(host, plainKey, (keys, tool) => {
      const escaped = keys.map((key) =>
        key.replaceAll(/[%#?]/g, encodeURIComponent).replaceAll(/\/+/g, "/").replace(/^\//, ""),
      );
      const query = "aws_access_key_id=test&aws_access_key_secret=test";
      const calls = escaped.map((key) => ({ source: `s3::http://${host}/bucket/${key}.zip?${query}` }));
      return installModules(calls, tool);
    });
  });
});
