import { expect, it } from "vitest";
import { instanceIn, object, resource, storedNotation } from "../../../../../tests/support/instance-to-apply.js";
import { terraform, tofu } from "../testing/engine-fixture.js";
import { storedData } from "./stored-data.js";

it.each([
  ["Terraform stores the marks of the schema", terraform, "name=a:sensitive password=p:sensitive"],
  ["OpenTofu stores only those of the arguments", tofu, "name=a:sensitive password=p"],
])("%s", async (_, dialect, want) => {
  const { instance, diags } = await instanceIn(resource(), { dialect });
  const result = object("name=a:sensitive password=p:sensitive");
  const stored = storedData(instance, result, object("name=a:sensitive"), diags);
  expect(storedNotation(stored)).toBe(want);
  expect(stored).toMatchObject({ dependencies: [], createBeforeDestroy: false, private: { length: 0 } });
});
