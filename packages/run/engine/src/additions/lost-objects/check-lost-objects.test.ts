import { describe, expect, onTestFinished, test, vi } from "vitest";
import { formatState } from "../../testing/engine-fixture.js";
import { block, edit, later, site } from "../../testing/service-fixture.js";

const db = block("db", 'fixed = "v$V"');
const grant = block("grant", "parent = svc_item.db.label");
const afterDb = "depends_on = [svc_item.db]";
const other = (settings = "") => `provider "svc" {\nalias = "other"\n${settings}\n}`;
const keyed =
  block("db", "for_each = { a = $V, b = 1 }", 'label = "db-${each.key}"', "fixed = each.value") +
  block("grant", "for_each = svc_item.db", 'label = "grant-${each.key}"', "parent = each.value.label");

const lostIn = ({ diagnostics }) =>
  diagnostics
    .flatMap(({ extra }) => extra?.addresses ?? [])
    .join(" ")
    .replaceAll("svc_item.", "");

describe("an apply that replaces a parent", () => {
  test.for([
    ["names its child", db + grant, "grant", "grant"],
    [
      "follows local values and functions",
      `${db}locals { db = lower(svc_item.db.label) }${block("grant", "parent = local.db")}`,
      "grant",
      "grant",
    ],
    ["names a dependent that repeats the name", db + block("grant", 'parent = "db"', afterDb), "grant", "grant"],
    [
      "names a child whose planned update proves empty",
      site + db + block("grant", "parent = svc_item.db.label", `size = ${later("s")}`),
      "grant",
      "grant",
    ],
    [
      "is quiet if an update has restored the child",
      db + block("group", "member = svc_item.db.label", "port = $V"),
      "",
      "group",
    ],
    ["is quiet about a child that follows the new ID", db + block("group", "member = svc_item.db.id"), "", "group"],
    [
      "is quiet about an argument that differs in every plan",
      db + block("app", "size = svc_item.db.label", "member = timestamp()"),
      "",
      "app",
    ],
    ["names an emptied object", db + block("group", "member = svc_item.db.label"), "group", "group"],
    [
      "names the children of a lost child",
      db + grant + block("row", "parent = svc_item.grant.label"),
      "grant row",
      "grant row",
    ],
    [
      "starts a provider that has no changes",
      db + other() + block("grant", "provider = svc.other", "parent = svc_item.db.label"),
      "grant",
      "grant",
    ],
    [
      "reads the objects of a provider that it configures",
      db + other("host = svc_item.db.label") + block("role", "provider = svc.other"),
      "",
      "role",
    ],
    ["reads only the children of the replaced instance", keyed, 'grant["a"]', "grant-a"],
    ["is quiet if the child has survived", db + block("alarm", "size = svc_item.db.label"), "", "alarm"],
    [
      "is quiet about an ignored argument",
      db + block("group", "member = svc_item.db.label", "lifecycle { ignore_changes = [member] }"),
      "",
      "group",
    ],
    ["does not read what only comes after it", db + block("app", afterDb), "", ""],
  ])("%s", async ([, source, lost, reads]) => {
    const result = await edit(source);
    expect({ lost: lostIn(result), reads: result.reads }).toEqual({ lost, reads });
    expect(result.messages).toHaveLength(lost === "" ? 0 : 1);
  });

  test("names the child if the parent moves to another address", async () => {
    const moved = block("db", 'for_each = toset(["v$V"])', 'name = "db"');
    expect(lostIn(await edit(moved + block("grant", 'parent = svc_item.db["v$V"].name')))).toBe("grant");
  });

  const deferred = `${site}resource "test_object" "late" {\nname = "late"\ncount = $V == 1 ? 0 : test_object.site.result\n}`;
  const round = { allowDeferral: true };

  test.for([
    ["fails by default", "", {}, "error"],
    ["warns if it is exact", "", { exact: true }, "warning"],
    ["warns if a round follows", deferred, { request: round }, "warning"],
    ["fails if the next round reads nothing", deferred, { request: { ...round, refresh: false } }, "error"],
    ["fails if the next round reads little", deferred, { request: { ...round, minimalRefresh: true } }, "error"],
    ["fails if a failure ends the rounds", deferred, { request: round, failing: ["update site"] }, "error"],
  ])("%s, and keeps the object in the state", async ([, more, options, severity]) => {
    const { messages, state } = await edit(db + grant + more, options);
    expect(messages).toContain(`${severity}: Objects were lost with a replaced object`);
    expect(formatState(state)).toContain("svc_item.grant {");
  });

  test("names an updated child in which another argument differs", async () => {
    const between = (service) => {
      service.onRead = () => void Object.assign(service.items.get("id2"), { member: null });
    };
    const { diagnostics } = await edit(db + block("group", "member = svc_item.db.label", "port = $V"), { between });
    expect(diagnostics[0].summary).toBe("Objects differ after a replacement");
    expect(diagnostics[0].detail).toContain("  svc_item.group: differs now in member\n");
  });

  test("does not take an update that has not run for a loss", async () => {
    const source = db + block("alarm", "size = svc_item.db.label", "port = $V");
    expect(await edit(source, { failing: ["create db"] })).toMatchObject({
      reads: "alarm",
      messages: ["error: Creation failed"],
    });
  });

  test("names the child although the new parent has failed", async () => {
    expect(lostIn(await edit(db + grant, { failing: ["create db"] }))).toBe("grant");
  });

  test.for([
    [true, "alarm"],
    [false, ""],
  ])("counts another value as a loss only after a refresh (%s)", async ([refresh, lost]) => {
    const between = ({ items }) => Object.assign(items.get("id2"), { size: "default" });
    expect(lostIn(await edit(db + block("alarm", "size = svc_item.db.label"), { between, request: { refresh } }))).toBe(
      lost,
    );
  });

  test("says what it saw, and prints no trigger", async () => {
    const { diagnostics } = await edit(db + grant + block("group", "member = svc_item.db.label"));
    expect(diagnostics[0].detail).toMatchInlineSnapshot(`
      "After the replacement of svc_item.db, a refresh of the dependent objects shows:

        svc_item.grant: gone
        svc_item.group: differs now in member

      To make them match the configuration, apply again with the same variables:

        landform apply

      Every apply fails until a refresh shows that each of these objects matches its configuration. If an attribute is allowed to differ, add it to ignore_changes. To accept an object as it is instead, run:

        landform state recover -discard 'svc_item.grant'
        landform state recover -discard 'svc_item.group'

      If this happens with every replacement, see "Objects that vanish with a replaced parent" in the guide docs/guides/protecting-resources.md."
    `);
  });

  test("loses nothing with the guide's trigger", async () => {
    const trigger = "lifecycle { replace_triggered_by = [svc_item.db.id] }";
    expect(await edit(db + block("grant", "parent = svc_item.db.label", trigger))).toMatchObject({
      calls: "destroy grant, destroy db, create db, create grant",
      messages: [],
    });
  });
});

describe("a child that cannot be read", () => {
  const notChecked = "warning: Objects were not checked after a replacement";
  const never = new Promise(() => {});
  const linesOf = ({ diagnostics }) => diagnostics.at(-1).detail.split("\n\n")[1].split("\n");

  test("is named if the read fails", async () => {
    const result = await edit(db + grant, { failing: ["read grant"] });
    expect(result.messages).toEqual([notChecked]);
    expect(linesOf(result)).toEqual(["  svc_item.grant: its provider could not read it"]);
  });

  test("is named if its provider has not started before a failure", async () => {
    const source = db + other() + block("grant", "provider = svc.other", "parent = svc_item.db.label");
    expect((await edit(source, { failing: ["create db"] })).messages).toEqual(["error: Creation failed", notChecked]);
  });

  test("shares one deadline with all other reads", async () => {
    onTestFinished(() => void vi.useRealTimers());
    const between = (service) => {
      vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
      service.onRead = (label) => {
        vi.advanceTimersByTime(label === "grant" ? 20_000 : 10_000);
        return label === "grant" ? undefined : never;
      };
    };
    const result = await edit(db + grant + block("row", "parent = svc_item.grant.label"), { between });
    expect(result.messages).toEqual(["error: Objects were lost with a replaced object", notChecked]);
    expect(linesOf(result)).toEqual(["  svc_item.row: not read within 30 seconds"]);
  });

  test("does not hold the apply after a signal, which is no failure", async () => {
    const interrupt = new AbortController();
    const between = (service) => {
      service.onRead = () => {
        interrupt.abort();
        return never;
      };
    };
    const source = db + block("grant", "count = 30", "parent = svc_item.db.label");
    const result = await edit(source, { between, signal: interrupt.signal });
    expect(result.messages).toEqual([notChecked]);
    expect(linesOf(result)).toHaveLength(30);
    expect(linesOf(result)[0]).toBe("  svc_item.grant[0]: the apply was stopped");
  });
});

test("an apply without a replacement reads nothing", async () => {
  expect(await edit(block("db", "port = $V") + grant)).toMatchObject({ calls: "update db", reads: "" });
});
