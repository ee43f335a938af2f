import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import type { Call } from "./stand-in.js";

/** Where `.ci/install-tools` has put GitHub's published descriptions and the libraries that check against them. */
const directory = process.env.LANDFORM_GITHUB_DESCRIPTIONS;

export const haveGitHubDescriptions = directory !== undefined;

export function loadGitHubDescriptions() {
  const require = createRequire(path.join(directory, "package.json"));
  const read = (file: string) => JSON.parse(readFileSync(path.join(directory, "node_modules/@octokit", file), "utf8"));
  const openApi = read("openapi/generated/api.github.com.json");
  const graphql = require("graphql");
  const graph = graphql.buildClientSchema(read("graphql-schema/schema.json"), { assumeValid: true });
  const Ajv = require("ajv");
  const ajv = new Ajv({ strict: false, validateFormats: false, validateSchema: false, code: { optimize: false } });

  const resolve = (node) =>
    node?.$ref
      ? resolve(
          node.$ref
            .split("/")
            .slice(1)
            .reduce((parent, name) => parent[name], openApi),
        )
      : node;
  const operationOf = (route: string) => {
    const [method, template] = route.split(" ");
    return openApi.paths[template]?.[method.toLowerCase()] ?? fail(`${route} is not described`);
  };

  /** The schema without references, in which OpenAPI's `nullable` has become JSON Schema. */
  const inlined = (node) => {
    if (Array.isArray(node)) return node.map(inlined);
    if (typeof node !== "object" || node === null) return node;
    const { nullable, ...schema } = resolve(node);
    const members = Object.entries(schema).filter(([name]) => !/^(x-|examples?$)/.test(name));
    const plain = Object.fromEntries(members.map(([name, member]) => [name, inlined(member)]));
    return nullable === true ? { anyOf: [{ type: "null" }, plain] } : plain;
  };
  const validators = new Map();
  const validate = (schema, value: unknown) => {
    const key = resolve(schema);
    if (!validators.has(key)) validators.set(key, ajv.compile(inlined(key)));
    const validator = validators.get(key);
    if (!validator(value)) fail(ajv.errorsText(validator.errors));
  };

  /** Add the required members that `value` lacks. A member that the schema does not name is an error. */
  const completed = (node, value) => {
    const schema = resolve(node);
    if (value === null || (value === undefined && schema.nullable)) return null;
    const [alternative] = schema.oneOf ?? schema.anyOf ?? schema.allOf ?? [];
    if (alternative && !schema.properties) return completed(alternative, value);
    if (schema.type === "array") return (value ?? []).map((item) => completed(schema.items, item));
    if (schema.type !== "object") return value ?? schema.enum?.[0] ?? { string: "", boolean: false }[schema.type] ?? 0;
    const given = Object.keys(value ?? {}).filter((name) => value[name] !== undefined);
    const members = [...new Set([...(schema.required ?? []), ...given])].map((name) => [
      name,
      completed(schema.properties?.[name] ?? fail(`the member ${name} is not described`), value?.[name]),
    ]);
    return Object.fromEntries(members);
  };

  return {
    checkRequest(route: string, { url, json }: Call) {
      const { parameters = [], requestBody } = operationOf(route);
      for (const [name, text] of url.searchParams) {
        const parameter = parameters.map(resolve).find((known) => known.name === name && known.in === "query");
        const { schema } = parameter ?? fail(`the parameter ${name} is not described`);
        validate(schema, schema.type === "integer" ? Number(text) : text);
      }
      if (json === undefined && !requestBody?.required) return;
      const { schema } = (requestBody ?? fail("no body is described")).content["application/json"];
      validate(schema, json);
      completed(schema, json);
    },
    /** The whole answer that has the members of `partial`. */
    completeAnswer(route: string, status: number, partial: unknown) {
      const response = resolve(operationOf(route).responses[status]) ?? fail(`the status ${status} is not described`);
      const schema = response.content?.["application/json"]?.schema;
      if (schema === undefined) return partial === undefined ? undefined : fail("no answer is described");
      const answer = completed(schema, partial);
      validate(schema, answer);
      return answer;
    },
    /** Validate a query against the schema, and run it. */
    async query({ query: source, variables: variableValues }: Call["json"], rootValue: object) {
      const result = await graphql.graphql({ schema: graph, source, variableValues, rootValue });
      return result.errors === undefined ? result : fail(result.errors[0].message);
    },
  };
}

function fail(message: string): never {
  throw new Error(message);
}
