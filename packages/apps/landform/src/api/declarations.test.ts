// @module-tag long
import { declarationsOf } from "landform";
import { component, known, module, output, resource, variable } from "landform/config";
import { expect, it } from "vitest";

function bucket(name, args = {}) {
  return component(name, () => {
    const { id, arn } = resource("aws_s3_bucket", "this", { bucket: name, encrypted: args.key ? true : undefined });
    const policy = JSON.stringify({ Resource: [arn, `${arn}/*`] });
    resource("aws_s3_bucket_policy", "read", { bucket: id, policy, note: `For ${id}`, name: `${id}` });
  });
}

it("gives what a component declares, without its provider", async () => {
  const declared = await declarationsOf(() => bucket("logs", { key: resource("aws_kms_key", "main", {}).arn }));
  expect(declared).toEqual({
    resource: {
      aws_kms_key: { main: {} },
      aws_s3_bucket: { logs_this: { bucket: "logs", encrypted: true } },
      aws_s3_bucket_policy: {
        logs_read: {
          bucket: "${aws_s3_bucket.logs_this.id}",
          policy: '{"Resource":["${aws_s3_bucket.logs_this.arn}","${aws_s3_bucket.logs_this.arn}/*"]}',
          note: "For ${aws_s3_bucket.logs_this.id}",
          name: "${aws_s3_bucket.logs_this.id}",
        },
      },
    },
  });
});

it("takes variables, and needs no module", async () => {
  const program = () => {
    module("net", { source: "acme/network/aws" });
    output("stage", known(variable("stage")));
  };
  const declared = await declarationsOf(program, { variables: { stage: "prod" } });
  expect(declared).toMatchObject({ module: { net: {} }, output: { stage: { value: "prod" } } });
  await expect(declarationsOf(program)).rejects.toThrow("known needs the value of var.stage");
});

it("throws what the component throws", async () => {
  await expect(declarationsOf(() => [bucket("a"), bucket("a")])).rejects.toThrow("already declared");
});
