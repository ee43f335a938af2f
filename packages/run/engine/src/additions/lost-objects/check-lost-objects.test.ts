import { describe, expect, test } from "vitest";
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

  test.for([false, true])("only warns, and leaves the state alone (exact: %s)", async (exact) => {
    const { messages, state } = await edit(db + grant, { exact });
    expect(messages).toEqual(["warning: Objects were lost with a replaced object"]);
    expect(formatState(state)).toContain("svc_item.grant {");
  });

  test("fails nothing if the read fails", async () => {
    expect(await edit(db + grant, { failing: ["read grant"] })).toMatchObject({ reads: "grant", messages: [] });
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

  test.for([db + grant, keyed])("prints a cure that works (%#)", async (source) => {
    const [cure] = /replace_triggered_by.*/.exec((await edit(source)).diagnostics[0].detail);
    const cured = await edit(source.replace("parent =", `lifecycle { ${cure} }\nparent =`));
    expect(cured.messages).toEqual([]);
    expect(cured.calls.replaceAll("-a", "")).toBe("destroy grant, destroy db, create db, create grant");
  });

  test("prints no trigger that would replace the children of another parent", async () => {
    const source = keyed
      .replace("for_each = svc_item.db", 'for_each = { sales = "a", billing = "b" }')
      .replace("each.value.label", "svc_item.db[each.value].label");
    expect((await edit(source)).diagnostics[0].detail).toContain("svc_item.grant: replace_triggered_by = [MARKER]");
  });

  test("advises another trigger for a child in another module", async () => {
    const { diagnostics } = await edit({
      "main.tf": `${db}module "m" {\nsource = "./m"\ndb = svc_item.db.label\n}`,
      "m/main.tf": `variable "db" {}${block("grant", "parent = var.db")}`,
    });
    expect(diagnostics[0].detail).toContain("module.m.svc_item.grant: replace_triggered_by = [MARKER]");
  });
});

test("an apply without a replacement reads nothing", async () => {
  expect(await edit(block("db", "port = $V") + grant)).toMatchObject({ calls: "update db", reads: "" });
});
