// One resource instance with a scripted provider, for tests of the steps that apply it.
// An object is written as its attributes that are not null, or as "null":
//   id=1 name=a              Two strings.
//   id=?                     An unknown string.
//   name=a:sensitive         A marked one. The other marks are concealed and ephemeral.
import { formatResource } from "@landform/addrs";
import {
  asMap,
  conceal,
  isSecret,
  markAtPaths,
  nullValue,
  objectValue,
  string,
  stringValue,
  unknownValue,
  valueFromJson,
  withMark,
} from "@landform/cty";
import { impliedType } from "@landform/schema";
import { encodeObject } from "@landform/state";
import { attribute, blockOf, plainValue } from "../../packages/language/schema/src/testing.js";
import { ProvisionerInstances } from "../../packages/run/engine/src/providers/provisioner-instances.js";
import { terraform } from "../../packages/run/engine/src/testing/engine-fixture.js";
import { decodedObject, loadResource, resourceInstance } from "./resource-instance.js";

const attributes = {
  id: attribute("computed"),
  name: attribute("optional"),
  password: attribute("optional sensitive"),
  size: attribute("optional number"),
  token: attribute("optional writeOnly"),
};
const schema = { version: 0, block: blockOf(attributes) };
const type = impliedType(schema.block);

export const identitySchema = {
  version: 0,
  attributes: new Map([["name", { type: string, requiredForImport: true }]]),
};

export const bytes = (text) => Buffer.from(text);
export const error = (summary, detail = "") => ({ severity: "error", summary, detail });
export const warning = (summary, detail = "") => ({ severity: "warning", summary, detail });
export const denied = { diagnostics: [error("Denied")] };

export function text(notation) {
  const [content, ...marks] = notation.split(":");
  const value = content === "?" ? unknownValue(string) : stringValue(content);
  return marks.reduce((all, mark) => (mark === "concealed" ? conceal(all, "var.hidden") : withMark(all, mark)), value);
}

export function object(notation) {
  if (notation === "null") return nullValue(type);
  const given = new Map(notation.split(" ").map((pair) => pair.split("=")));
  const parts = Object.entries(attributes).map(([name, { type }]) => {
    if (!given.has(name)) return [name, nullValue(type)];
    return [name, name === "size" ? plainValue(Number(given.get(name))) : text(given.get(name))];
  });
  return objectValue(new Map(parts));
}

export function notationOf(value) {
  if (value?.kind !== "known") return value?.kind;
  const markOf = ({ marks }) => (isSecret(marks) ? `:${marks.has("sensitive") ? "sensitive" : "concealed"}` : "");
  return [...asMap(value)]
    .filter(([, part]) => part.kind !== "null")
    .map(([name, part]) => `${name}=${part.kind === "unknown" ? "?" : part.raw}${markOf(part)}`)
    .join(" ");
}

export const decoded = (notation, more = {}) => decodedObject(object(notation), { private: bytes("stored"), ...more });

export const stored = (notation, more = {}) =>
  encodeObject(decoded(notation, more), { schema, identity: identitySchema });

export function storedNotation({ attributesJson, sensitivePaths, concealed = [], status }) {
  const sensitive = sensitivePaths.map((path) => ({ path, marks: new Set(["sensitive"]) }));
  const value = markAtPaths(valueFromJson(attributesJson, type), [...sensitive, ...concealed]);
  return notationOf(value) + (status === "ready" ? "" : ` (${status})`);
}

/** `object id=1`, `object 0001 gone`, `check pass`. */
export function effectNotation({ kind, check, deposedKey, object }) {
  if (kind === "check") return `check ${check.result.status}`;
  return [kind, deposedKey, object === undefined ? "gone" : storedNotation(object)].filter(Boolean).join(" ");
}

/** `applyStart delete 1`, `provisionStart`. */
export const eventNotation = ({ kind, action, id }) => [kind, action, id?.value].filter(Boolean).join(" ");

export const resource = (...lines) => `resource "test_object" "a" {\n${lines.join("\n")}\n}\n`;

export const condition = (kind, expression) =>
  `lifecycle {\n${kind} {\ncondition = ${expression}\nerror_message = "No."\n}\n}`;

export const provisioner = (command, ...lines) =>
  `provisioner "local-exec" {\ncommand = ${command}\n${lines.join("\n")}\n}`;

const variables = {
  plain: text("a"),
  later: text("?"),
  secret: text("s3cr3t-text:sensitive"),
  hidden: text("h1dd3n-text:concealed"),
  passing: text("p4ss1ng-text:ephemeral"),
};

const withAttributes = (value, parts) => objectValue(new Map([...asMap(value), ...Object.entries(parts)]));

const responses = {
  validateResourceConfig: () => ({}),
  validateDataSourceConfig: () => ({}),
  upgradeResourceState: ({ rawState }) => ({ upgradedState: valueFromJson(rawState.json, type) }),
  planResourceChange: ({ priorState, proposedNewState }) => ({
    plannedState: priorState.kind === "null" ? withAttributes(proposedNewState, { id: text("?") }) : proposedNewState,
    requiresReplace: [],
    plannedPrivate: bytes("planned"),
  }),
  applyResourceChange: ({ priorState, plannedState }) => ({
    newState: priorState.kind === "null" ? withId(plannedState) : plannedState,
    private: bytes("applied"),
  }),
  readDataSource: ({ config }) => ({ state: withId(config) }),
};

const withId = (value) => (value.kind === "null" ? value : withAttributes(value, { id: text("new") }));

/**
 * The instance `test_object.a` or `data.test_object.a` of `source`. `answers` has, by the verb of a provider's method, the
 * members that replace those of its response, or a function that returns them. `settings` replace those of the block.
 * `steps` lists the verbs and commands as they are called, and `requests` has the last request of each.
 */
export async function instanceIn(source = resource(), { answers = {}, dialect = terraform, ...settings } = {}) {
  const { root, config } = await loadResource(source, dialect);
  const [steps, requests] = [[], {}];
  const answer = (verb, request, step = verb) => {
    steps.push(step);
    requests[verb] = request;
    return { diagnostics: [], ...(typeof answers[verb] === "function" ? answers[verb](request) : answers[verb]) };
  };
  const methods = Object.entries(responses).map(([method, respond]) => [
    method,
    async (request) => ({ ...respond(request), ...answer(/^[a-z]+/.exec(method)[0], request) }),
  ]);
  const provision = async (request) =>
    answer("provision", request, `run ${asMap(request.config).get("command").raw}`).diagnostics;
  const block = {
    provider: {
      address: { module: [], provider: { hostname: dialect.registryHost, namespace: "hashicorp", type: "test" } },
      provider: Object.fromEntries(methods),
      schemas: { identities: new Map(), capabilities: { planDestroy: true } },
    },
    capabilities: { storePlannedPrivate: true },
    dialect,
    root,
    provisioners: new ProvisionerInstances({ get: () => ({ provision }) }),
    ...settings,
  };
  const scope = { variables: new Map([["var", objectValue(variables)]]) };
  return { ...resourceInstance({ name: formatResource(config), config, scope }, schema, block), steps, requests };
}

/** A guard that notes what it sees, and refuses its `refusedCall`, counted from one. */
export function watchingGuard(refusedCall = 0) {
  const seen = [];
  const guard = {
    before: async ({ kind }, value) =>
      seen.push(`${kind} ${notationOf(value)}`) === refusedCall ? [error("Refused")] : [],
    applied: (_, value) => seen.push(`applied ${notationOf(value)}`),
  };
  return { guard, seen };
}
