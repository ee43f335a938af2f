import { impliedProvider } from "@landform/addrs";
import { expect, it } from "vitest";
import { recordOf } from "../../../../../../tests/support/journal-notation.js";
import { stateWith } from "../../../../../../tests/support/marks-notation.js";
import { describeObjects, pendingObject } from "./pending-objects.js";

const secret = "s3cr3t-1";

it.each([
  ["it is marked", { id: "web-1", sensitive: ["id"] }, false],
  ["it is a secret argument", { id: secret, name: secret, sensitive: ["name"] }, false],
  ["it contains one", { id: `db/${secret}`, login: [{ key: secret }], sensitive: ["login.0.key"] }, false],
  ["it contains a secret number", { id: "a/48151623", pin: 48151623, sensitive: ["pin"] }, false],
  ["the secret has any type", { id: secret, input: { value: { key: secret } }, sensitive: ["input.key"] }, false],
  ["it is concealed", { id: "web-1", concealed: ["id"] }, false],
  ["it contains another root's secret", { id: `${secret}-1`, prefix: secret, concealed: ["prefix"] }, false],
  ["it is beside another root's secret", { id: "web-1", key: secret, concealed: ["key"] }, true],
  ["it is beside a secret", { id: "web-1", tags: { name: "web-1", key: secret }, sensitive: ["tags.key"] }, true],
  ["the secret is null", { id: "web-1", tags: { name: "web-1", key: null }, sensitive: ["tags.key"] }, true],
  ["the secret is a plain word", { id: "postgres/1", user: "postgres", sensitive: ["user"] }, true],
  ["it has an ordinary part of a map", { id: "eu-1/db", data: { at: "eu-1", key: secret }, sensitive: ["data"] }, true],
])("the ID of a pending object, if %s", (_, attributes, isShown) => {
  const object = stateWith({ a: attributes }).resources.get("test_a.a").instances.get(undefined).current;
  const { id, importBlock } = pendingObject({ record: { ...recordOf("a=1"), object } });
  expect([id, importBlock !== undefined]).toEqual([isShown ? attributes.id : undefined, isShown]);
});

it("advises an import only for an object that can exist twice", () => {
  const pending = (name, conflict) => {
    const provider = { config: { module: [], provider: impliedProvider(name, "registry.terraform.io") } };
    return pendingObject({ record: { ...recordOf(`${name}_id.a=1`), provider }, conflict });
  };
  expect(describeObjects([pending("aws"), pending("random"), pending("time", "time_id.a")])).toEqual([
    expect.stringContaining("Import those"),
    '  import {\n    to = aws_id.a\n    id = "1"\n  }',
    expect.stringMatching(/-adopt":\n {2}- random_id\.a$/),
    expect.stringMatching(/:\n {2}- time_id\.a \(id "1"\): the state has another object there$/),
  ]);
});
