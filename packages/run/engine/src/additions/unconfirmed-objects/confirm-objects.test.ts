import { unconfirmedObjects } from "@landform/state";
import { describe, expect, test } from "vitest";
import { block, edit, later, site } from "../../testing/service-fixture.js";

const named = "warning: Objects are unconfirmed";
const ignored = "error: Update did not take effect";
const noRefresh = { request: { refresh: false } };

const listedIn = ({ state }) => [...unconfirmedObjects(state).keys()].join(" ").replaceAll("svc_item.", "");
const outcomeOf = (result) => ({ messages: result.messages, listed: listedIn(result) });
const itemOf = ({ items }, label) => [...items.values()].find((item) => item.label === label);
const settled = { messages: [named], listed: "" };

describe("after an ignored update", () => {
  const disk = (...lines) => site + block("disk", `fixed = ${later("eu")}`, ...lines) + block("other");
  const failed = (...lines) => edit(disk("size = $V", ...lines));

  test("the state has the attribute's name, and no value", async () => {
    expect((await failed()).state.records).toEqual(
      new Map([["svc_item.disk", [{ kind: "unconfirmed", cause: "ignoredUpdate", attributes: ["size"] }]]]),
    );
  });

  test.for([
    ["with a refresh", {}, "update disk"],
    ["without a refresh", { refresh: false }, ""],
    ["with a minimal refresh", { minimalRefresh: true }, ""],
  ])("each retry %s fails", async ([, request, calls]) => {
    let result = await failed();
    for (let retry = 0; retry < 2; retry++) {
      result = await result.again({ request });
      expect(result).toMatchObject({ calls, reads: "disk" });
      expect(outcomeOf(result)).toEqual({ messages: [named, ignored], listed: "disk" });
    }
  });

  test("the plan names the object, and the error gives both ways out", async () => {
    const { diagnostics } = await (await failed()).again(noRefresh);
    expect(diagnostics.map(({ detail }) => detail).join("\n---\n")).toMatchInlineSnapshot(`
      "An earlier apply found that these objects were missing or did not match their configuration:

        svc_item.disk: differed in size

      An apply that does not destroy them refreshes them at its end, and fails unless they match their configuration.
      ---
      An earlier apply found that these objects were missing or did not match their configuration, and no refresh has shown them to be correct since:

        svc_item.disk: differs now in size

      The provider's update does not change these values. Set them in the configuration to what the object has now, or replace the object, which destroys the present object:

        landform apply -replace=svc_item.disk

      Every apply fails until a refresh shows that each of these objects matches its configuration. If an attribute is allowed to differ, add it to ignore_changes. To accept an object as it is instead, run:

        landform state recover -discard 'svc_item.disk'"
    `);
    expect(diagnostics[1].extra).toEqual({ kind: "ineffective-update", addresses: ["svc_item.disk"] });
  });

  test.for([
    ["a replacement", { request: { forceReplace: ["svc_item.disk"] } }],
    ["a deletion", { source: site }],
    ["a removed block", { source: `${site}removed {\nfrom = svc_item.disk\nlifecycle { destroy = false }\n}` }],
    ["a configuration that agrees with the cloud", { source: disk("size = 1") }],
    ["the same without a refresh", { source: disk("size = 1"), ...noRefresh }],
    ["ignore_changes", { source: disk("size = 2", "lifecycle { ignore_changes = [size] }"), ...noRefresh }],
    ["a repair by hand", { before: (service) => Object.assign(itemOf(service, "disk"), { size: "2" }) }],
  ])("%s ends the entry", async ([, options]) => {
    const result = await (await failed()).again(options);
    expect(result.messages.filter((message) => message.startsWith("error"))).toEqual([]);
    expect(listedIn(result)).toBe("");
  });

  test("a replacement that creates first ends the entry, without a read", async () => {
    const result = await failed("lifecycle { create_before_destroy = true }");
    const replaced = await result.again({ request: { forceReplace: ["svc_item.disk"] } });
    expect({ ...outcomeOf(replaced), reads: replaced.reads }).toEqual({ ...settled, reads: "" });
  });

  test.for([
    [
      "includes the kept suffix of a successor that is created first",
      true,
      `keepers = ${later("eu")}`,
      " -replace=test_suffix.s",
    ],
    ["leaves the suffix if the old object goes first", false, `keepers = ${later("eu")}`, ""],
    ["leaves a random value without keepers", true, "", ""],
  ])("the advised replacement %s", async ([, isCreatedFirst, keepers, more]) => {
    const lines = ["size = $V", "member = test_suffix.s.id", `lifecycle { create_before_destroy = ${isCreatedFirst} }`];
    const first = await edit(`${disk(...lines)}resource "test_suffix" "s" { ${keepers} }`);
    for (const { diagnostics } of [first, await first.again()])
      expect(diagnostics.at(-1).detail).toContain(`apply -replace=svc_item.disk${more}\n`);
  });

  test.for([
    ["a replacement that proves needless", { version: 3, source: disk("size = 2") }, [ignored]],
    [
      "a replacement that fails",
      { request: { forceReplace: ["svc_item.disk"] }, failing: ["destroy disk"] },
      ["error: Destruction failed"],
    ],
    [
      "another failure",
      { source: disk("size = 1") + block("new"), failing: ["create new"] },
      ["error: Creation failed"],
    ],
    ["a failed read", { source: disk("size = 1"), failing: ["read disk"] }, [ignored]],
  ])("%s keeps the entry", async ([, options, errors]) => {
    expect(outcomeOf(await (await failed()).again(options))).toEqual({ messages: [named, ...errors], listed: "disk" });
  });

  test("an object that was not read is not advised a replacement", async () => {
    const { diagnostics } = await (await failed()).again({ failing: ["read disk"] });
    expect(diagnostics[1].detail).toContain("svc_item.disk: its provider could not check it");
    expect(diagnostics[1].detail).not.toContain("-replace");
  });

  test("an interrupt during the read is no success", async () => {
    const interrupt = new AbortController();
    const between = (service) => Object.assign(service, { onRead: () => interrupt.abort() });
    const result = await (await failed()).again({ ...noRefresh, between, signal: interrupt.signal });
    expect(outcomeOf(result)).toEqual({ messages: [named, ignored], listed: "disk" });
  });

  test.for([
    ["a refresh-only apply", { mode: "refresh-only" }],
    ["a target that leaves it out", { targets: ["svc_item.other"] }],
    ["an exclusion", { excludes: ["svc_item.disk"] }],
    ["a destroy of another object", { mode: "destroy", targets: ["svc_item.other"] }],
  ])("%s neither fails for it nor accepts it", async ([, request]) => {
    const result = await (await failed()).again({ request });
    expect(result.messages.filter((message) => message.startsWith("error"))).toEqual([]);
    expect(result.reads).toBe("");
    expect((await result.again()).messages).toEqual([named, ignored]);
  });

  test("a target that includes it fails", async () => {
    expect((await (await failed()).again({ request: { targets: ["svc_item.disk"] } })).messages).toContain(ignored);
  });

  test("a destroy ends the entry, and says nothing", async () => {
    const result = await (await failed()).again({ request: { mode: "destroy" } });
    expect(outcomeOf(result)).toEqual({ messages: [], listed: "" });
  });

  test("an exact apply only warns", async () => {
    expect(outcomeOf(await (await failed()).again({ exact: true }))).toEqual({
      messages: [named, "warning: Update did not take effect"],
      listed: "disk",
    });
  });

  test("the entry follows a move", async () => {
    const moved = block("volume", 'label = "disk"', 'fixed = "eu"', "size = 2");
    const source = `${site}${moved}moved {\nfrom = svc_item.disk\nto = svc_item.volume\n}`;
    expect(outcomeOf(await (await failed()).again({ source }))).toEqual({
      messages: [named, ignored],
      listed: "volume",
    });
  });
});

describe("after a loss with a replaced parent", () => {
  const db = block("db", 'fixed = "v$V"');
  const grant = (...lines) => block("grant", "parent = svc_item.db.label", ...lines);
  const group = (...lines) => block("group", "member = svc_item.db.label", ...lines);
  const other = 'provider "svc" { alias = "other" }';

  test.for([
    ["gone", grant(), "grant", "Objects were lost with a replaced object"],
    ["emptied", group(), "group", "Objects differ after a replacement"],
    ["of an idle provider", other + grant("provider = svc.other"), "grant", "Objects were lost with a replaced object"],
  ])("an object that is %s fails a retry without a refresh, and one with a refresh restores it", async (row) => {
    const [, child, listed, summary] = row;
    const retried = await (await edit(db + child)).again(noRefresh);
    expect(outcomeOf(retried)).toEqual({ messages: [named, `error: ${summary}`], listed });
    expect(retried.diagnostics[1].detail).toContain("with a full refresh:\n\n  landform apply\n");
    const restored = await retried.again();
    expect(outcomeOf(restored)).toEqual(settled);
    expect(await restored.again()).toMatchObject({ calls: "", reads: "", messages: [] });
  });

  test("a refresh does not accept an object that is gone", async () => {
    const refreshed = await (await edit(db + grant())).again({ request: { mode: "refresh-only" } });
    expect((await refreshed.again(noRefresh)).calls).toBe("create grant");
  });

  test("an argument that differs in every plan does not keep a restored object listed", async () => {
    const onRead = (service, emptied) =>
      Object.assign(service, { onRead: () => void Object.assign(itemOf(service, "group"), emptied) });
    const source = db + group("name = timestamp()");
    const lost = await edit(source, { between: (service) => onRead(service, { member: null }) });
    expect(outcomeOf(await lost.again({ before: (service) => onRead(service, {}) }))).toEqual(settled);
  });

  test("an update that does not restore the object leads to the advice to replace it", async () => {
    const between = (service) => Object.assign(itemOf(service, "alarm"), { size: "default" });
    const { messages, diagnostics } = await (
      await edit(db + block("alarm", "size = svc_item.db.label"), { between })
    ).again();
    expect(messages).toEqual([named, ignored]);
    expect(diagnostics[1].detail).toContain("landform apply -replace=svc_item.alarm\n");
  });

  test("a second loss gives one error", async () => {
    const result = await (await edit(db + grant())).again({ ...noRefresh, version: 3 });
    expect(result.messages).toEqual([named, "error: Objects were lost with a replaced object"]);
  });

  test("a round that only warns still lists the object", async () => {
    const late = 'resource "test_object" "late" {\nname = "late"\ncount = $V == 1 ? 0 : test_object.site.result\n}';
    expect(listedIn(await edit(db + grant() + site + late, { request: { allowDeferral: true } }))).toBe("grant");
  });
});

test("an update that a retried deletion has undone stays listed until it is repeated", async () => {
  const source =
    block("role", "count = 2 - $V") + block("user", "port = $V", 'member = "role"', "depends_on = [svc_item.role]");
  const between = (service) => Object.assign(service, { onCall: () => service.failing.clear() });
  const retried = await (await edit(source, { between, failing: ["destroy role"] })).again(noRefresh);
  expect(outcomeOf(retried)).toEqual({ messages: [named, ignored], listed: "user" });
  expect(retried.diagnostics[1].detail).not.toContain("-replace");
  expect(outcomeOf(await retried.again())).toEqual(settled);
});

describe("an object that the deletion of its predecessor has removed", () => {
  const source = block("a", 'name = "n"', "fixed = $V", "lifecycle { create_before_destroy = true }");

  test("is created by a retry without a refresh", async () => {
    expect(await (await edit(source)).again(noRefresh)).toMatchObject({ calls: "create a", messages: [] });
  });

  test("is listed if it stays in the state, as after an exact apply", async () => {
    expect(outcomeOf(await (await edit(source, { exact: true })).again(noRefresh))).toEqual({
      messages: [named, "error: Deletion removed an object that is still declared"],
      listed: "a",
    });
  });
});
