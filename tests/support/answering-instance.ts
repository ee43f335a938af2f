// An instance of `test_thing` whose provider gives prepared answers, for testing one read without a plan around it.
import { parseAbsResourceInstance } from "@landform/addrs";
import {
  asMap,
  formatPath,
  objectValue,
  string,
  stringValue,
  type Value,
  withMark,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { dialects } from "@landform/dialect";
import { parseConfig } from "@landform/hcl";
import { attribute, blockOf, objectOf } from "../../packages/language/schema/src/testing.js";
import { resourceInstance } from "./resource-instance.js";

const thingSchema = blockOf({
  arn: attribute("computed"),
  id: attribute("computed"),
  name: attribute("optional"),
  token: attribute("optional writeOnly"),
});

export const testProvider = { hostname: "registry.terraform.io", namespace: "hashicorp", type: "test" };

/** The attributes that are not given are null. */
export const thing = (attributes) => objectOf(thingSchema, attributes);

export const identitySchema = (version: number) => ({
  version,
  attributes: new Map([["key", { type: string, requiredForImport: true }]]),
});

export const identityOf = (key: string | Value) =>
  objectValue({ key: typeof key === "string" ? stringValue(key) : key });

export const failure = { severity: "error", summary: "Access denied", detail: "" };
export const caution = { severity: "warning", summary: "Old API", detail: "" };

/** A gate that an interrupt has closed. */
export const closedGate = { pass: async () => undefined };

export function withSensitive(object: Value, name: string): Value {
  const members = asMap(object);
  return objectValue(new Map(members).set(name, withMark(members.get(name), "sensitive")));
}

/** The marked places of a value, such as `.name sensitive` and `.arn concealed`. */
export function marksIn(value: Value): string[] {
  const { paths } = withoutMarksDeepWithPaths(value);
  return paths.map(({ path, marks }) => `${formatPath(path)} ${marks.has("sensitive") ? "sensitive" : "concealed"}`);
}

/**
 * `answers` has a response, or a function from the request to one, for each method that may be called. `requests` gets the
 * last request of each. Further options replace members of the instance's block.
 */
export function answeringInstance(answers, options = {}) {
  const {
    name = "test_thing.a",
    schema = thingSchema,
    version = 0,
    capabilities = {},
    alias,
    config,
    ...rest
  } = options;
  const requests = {};
  const methods = Object.entries(answers).map(([method, answer]) => [
    method,
    async (request) => {
      requests[method] = request;
      return { diagnostics: [], ...(typeof answer === "function" ? answer(request) : answer) };
    },
  ]);
  const block = {
    provider: {
      address: { module: [], provider: testProvider, ...(alias && { alias }) },
      provider: Object.fromEntries(methods),
      schemas: { capabilities },
    },
    dialect: dialects["terraform-1.15"],
    root: { module: { providerMetas: new Map() }, children: new Map() },
    ...rest,
  };
  const declaration = { ...parseAbsResourceInstance(name).resource, body: parseConfig("", "main.tf").value, ...config };
  return { ...resourceInstance({ name, config: declaration }, { version, block: schema }, block), requests };
}
