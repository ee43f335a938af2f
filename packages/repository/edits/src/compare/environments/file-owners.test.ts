import path from "node:path";
import { expect, it } from "vitest";
import { isExample, rootsOfFile } from "./file-owners.js";

it.each([
  { file: "backends/prod.hcl", roots: ["app", "prod-access"], want: ["app", "prod-access"] },
  { file: "backends/prod.hcl", roots: ["app", "prod-access"], hasKey: true, want: ["prod-access"] },
  { file: "backends/aws-prod.hcl", roots: ["aws/app", "aws/prod-access"], want: ["aws/app", "aws/prod-access"] },
  { file: "backend/prod.hcl", roots: ["apps/backend", "apps/prod-db"], want: ["apps/backend", "apps/prod-db"] },
  { file: "backends/prod.hcl", roots: ["envs/dev", "envs/prod"], want: ["envs/prod"] },
  { file: "backends/prod.hcl", roots: ["dev/app", "prod/app", "prod/db"], want: ["prod/app", "prod/db"] },
  { file: "backends/web_app-dev.hcl", roots: ["web-app", "db"], want: ["web-app"] },
  { file: "app/db.hcl", roots: ["app", "db"], want: ["app"] },
])("$file among $roots is for $want", ({ file, roots, hasKey = false, want }) => {
  const inRepository = (name) => `/repo/${name}`;
  expect(rootsOfFile(inRepository(file), roots.map(inRepository), !hasKey)).toEqual(want.map(inRepository));
});

it.each([
  { file: "example.tfvars", want: true },
  { file: "prod.sample.tfvars", want: true },
  { file: "backend_template.hcl", want: true },
  { file: "backend.hcl.tpl", want: true },
  { file: "Examples/prod.tfvars", want: true },
  { file: "tests/small.tfvars", want: true },
  { file: "mail-templates-prod.tfvars", want: false },
  { file: "mail-templates/prod.tfvars", want: false },
  { file: "sampler.tfvars", want: false },
  { file: "../vars/prod/sms-templates.tfvars", want: false },
])("$file is an example: $want", ({ file, want }) => {
  expect(isExample(path.resolve("/repo/sms-templates", file), "/repo/sms-templates")).toBe(want);
});
