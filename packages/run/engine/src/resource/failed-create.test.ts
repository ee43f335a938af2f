import { dynamicNull, emptyObjectValue, string } from "@landform/cty";
import { expect, it } from "vitest";
import { valueOfData } from "../testing/value-of-data.js";
import { withAdoptAdvice } from "./failed-create.js";

const instance = {
  name: "a.b",
  block: { typeName: "a", dialect: {}, provider: { schemas: { identities: new Map() } } },
};

async function noteFor(summary: string, hasPredecessor = false) {
  const error = { severity: "error", summary, detail: "" } as const;
  return (await withAdoptAdvice([error], instance, emptyObjectValue, hasPredecessor))[0]?.note;
}

it.each([
  "ResourceAlreadyExistsException: The specified log group already exists",
  "StatusCode: 409, BucketAlreadyOwnedByYou",
  "InvalidPermission.Duplicate",
  "rpc error: ALREADY_EXISTS",
  "path is already in use at shop/",
  "NameAlreadyInUse",
  "Name has already been taken",
  "this name is already taken",
  "DuplicateLoadBalancerName",
  "the bucket exists already",
  "cannot re-use a name that is still in use",
])("mentions adopt after %s", async (summary) => {
  expect(await noteFor(summary)).toContain("landform adopt");
});

it("says nothing after another error", async () => {
  expect(await noteFor("AccessDenied: the role does not exist")).toBeUndefined();
});

it.each([
  ["any error", "error", [false, true]],
  ["no warning", "warning", [false, false]],
])("takes the word of %s that the object exists", async (_, severity, want) => {
  const diagnostics = [
    { severity, summary: "Conflict", detail: "It already exists." },
    { severity: "error", summary: "Failed", detail: "" },
  ];
  const advised = await withAdoptAdvice(diagnostics, instance, emptyObjectValue, false);
  expect(advised.map(({ note }) => note !== undefined)).toEqual(want);
});

it("advises a move before an import, because a renamed block has its object in the state", async () => {
  expect(await noteFor("EntityAlreadyExists")).toMatch(/landform moves.*landform adopt/);
});

it("names the old object of a replacement that creates first", async () => {
  expect(await noteFor("EntityAlreadyExists", true)).toContain("create_before_destroy");
});

const planned = valueOfData({ name: "web" });
const denied = { diagnostics: [{ severity: "error", summary: "Denied", detail: "" }] };

it.each([
  { title: "exists", want: true },
  { title: "cannot be imported", imports: denied, want: false },
  { title: "is imported as nothing", imports: { imported: [] }, want: false },
  { title: "is imported as null", imports: { imported: [{ state: dynamicNull }] }, want: false },
  { title: "cannot be read", reads: denied, want: false },
  { title: "is not found by a read", reads: { newState: dynamicNull }, want: false },
])(
  "whether the last error has advice if the object of the planned identity $title",
  async ({ imports, reads, want }) => {
    const provider = {
      importResourceState: async ({ identity }) => ({
        imported: [{ state: planned, identity }],
        diagnostics: [],
        ...imports,
      }),
      readResource: async ({ currentIdentity }) => ({
        newState: currentIdentity ?? dynamicNull,
        diagnostics: [],
        ...reads,
      }),
    };
    const identities = new Map([["a", { attributes: new Map([["name", { type: string, requiredForImport: true }]]) }]]);
    const block = { ...instance.block, provider: { provider, schemas: { identities } } };
    const diagnostics = ["error", "error", "warning"].map((severity) => ({
      severity,
      summary: "Conflict",
      detail: "",
    }));
    const advised = await withAdoptAdvice(diagnostics, { ...instance, block }, planned, false);
    expect(advised.map(({ note }) => note !== undefined)).toEqual([false, want, false]);
  },
);
