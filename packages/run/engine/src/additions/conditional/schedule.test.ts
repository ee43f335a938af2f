import { describe, expect, test } from "vitest";
import { block, edit, later, site } from "../../testing/service-fixture.js";

const afterSite = "depends_on = [test_object.site]";

describe("while a decision waits for a step that fails, a destroyed object", () => {
  const undecided = (...lines) =>
    site +
    block("slow", "count = $V - 1", afterSite) +
    block("monitor", `fixed = ${later("eu")}`, "depends_on = [svc_item.slow]", ...lines);
  const web = (...lines) => block("web", 'fixed = "v$V"', ...lines);

  test.for([
    ["is created again", true, undecided() + web(afterSite)],
    [
      "gets the update that it needs",
      true,
      undecided() + block("u", "port = $V", afterSite) + web("depends_on = [svc_item.u]"),
    ],
    ["is created again after its own decision", true, undecided() + block("web", `fixed = ${later("v$V")}`)],
    [
      "is created at its new address",
      true,
      undecided() + block("web", 'for_each = toset(["v$V"])', 'fixed = "eu"', afterSite),
    ],
    [
      "is created beside an object with an equal value",
      true,
      undecided() + block("web", 'fixed = "eu"', 'parent = "v$V"', afterSite),
    ],
    ["waits for a number that it takes over", false, undecided("port = $V + 1") + web("port = $V", afterSite)],
    [
      "waits for a name that it takes over",
      false,
      undecided(`name = ${later("n${$V + 1}")}`) + web('name = "n$V"', afterSite),
    ],
  ])("%s", async ([, isCreated, source]) => {
    const { calls } = await edit(source, { failing: ["create slow"] });
    expect(calls).toContain("destroy web");
    expect(calls.includes("create web")).toBe(isCreated);
  });
});

describe("an update that changes the value which forces a replacement comes after that destruction", () => {
  const parent = (argument, value) => site + block("p", `${argument} = ${later(value)}`);

  test.for([
    ["name", "db$V", '"in/${svc_item.p.name}"'],
    ["member", "db$V", '"in/${svc_item.p.member}"'],
    ["member", "db$V", "[svc_item.p][0].member"],
    ["port", "808$V", '"host:${svc_item.p.port}"'],
    ["port", "8$V", "svc_item.p.port"],
  ])("with %s = %s, read as %s", async ([argument, value, reference]) => {
    const { calls } = await edit(parent(argument, value) + block("c", `fixed = ${reference}`));
    expect(calls).toBe("update site, destroy c, update p, create c");
  });

  test("but spares the child of a sibling that has the same value", async () => {
    const parents = block("p", 'for_each = { a = "t$V", b = "t1" }', `member = ${later("${each.value}")}`);
    const children = block("c", "for_each = svc_item.p", "label = each.key", "fixed = each.value.member");
    expect((await edit(site + parents + children)).calls).toBe("update site, destroy a, update p, create a");
  });
});

describe("an update that substitutes for a replacement", () => {
  const kept = (line) => site + block("a", `fixed = ${later("eu")}`, line);

  test("is quiet if it takes effect", async () => {
    expect(await edit(kept("port = $V"))).toMatchObject({ calls: "update site, update a", messages: [] });
  });

  test("fails the apply if the service ignores it", async () => {
    const { messages, diagnostics } = await edit(kept("size = $V"));
    expect(messages).toEqual(["error: Update did not take effect"]);
    expect(diagnostics[0].detail).toMatch(/svc_item\.a: differs now in size.*apply -replace=svc_item\.a\n/s);
  });

  test("advises the replacement if it fails", async () => {
    const { diagnostics } = await edit(kept("port = $V"), { failing: ["update a"] });
    expect(diagnostics).toMatchObject([
      { summary: "Update failed", note: expect.stringContaining("-replace=svc_item.a") },
    ]);
  });

  test("waits for the update that frees its number", async () => {
    const { calls } = await edit(kept("port = $V") + block("b", `fixed = ${later("eu")}`, "port = $V + 1"));
    expect(calls).toBe("update site, update b, update a");
  });
});

describe("a successor that fails while an old object of its type is undecided", () => {
  const admin = (value) =>
    site +
    block("slow", "count = $V - 1", "depends_on = [test_object.site]") +
    block("slower", "count = $V - 1", "depends_on = [svc_item.slow]") +
    block("admin", `fixed = ${later(value)}`, "depends_on = [svc_item.slower]");
  const shop = block("shop", 'fixed = "shop$V"');
  const curedByDestruction = (service) => {
    service.onCall = (call) => call === "destroy admin" && service.failing.clear();
  };
  const attempts = ({ calls }) => calls.split(", ").filter((call) => call === "create shop").length;

  test.for([
    ["in a certain replacement", shop],
    ["in a conditional replacement", block("shop", `fixed = ${later("shop$V")}`)],
    ["at another address", block("shop", 'for_each = toset(["shop$V"])')],
    ["beside its old object", block("shop", 'fixed = "shop$V"', "lifecycle { create_before_destroy = true }")],
  ])("is tried again %s", async ([, successor]) => {
    const result = await edit(admin("v$V") + successor, { failing: ["create shop"], between: curedByDestruction });
    expect([attempts(result), result.messages]).toEqual([2, []]);
  });

  test("fails once after its second attempt, and has no object replaced for it", async () => {
    const result = await edit(admin("eu") + shop, { failing: ["create shop"] });
    expect([attempts(result), result.messages]).toEqual([2, ["error: Creation failed"]]);
    expect(result.calls).not.toContain("destroy admin");
  });

  test.for([
    ["has failed", admin("eu"), ["create slow"]],
    ["needs the successor", site + block("admin", `fixed = ${later("eu")}`, "size = svc_item.shop.label"), []],
  ])("is not tried again if the decision %s", async ([, undecided, failing]) => {
    const result = await edit(undecided + shop, { failing: ["create shop", ...failing] });
    expect([attempts(result), result.messages.length]).toEqual([1, 1 + failing.length]);
  });
});

test("a failed update that takes the number of an undecided object advises that replacement", async () => {
  const undecided = block("b", `fixed = ${later("eu")}`, "port = 3 - $V", "depends_on = [svc_item.a]");
  const { diagnostics } = await edit(site + block("a", "port = $V") + undecided, { failing: ["update a"] });
  expect(diagnostics).toMatchObject([
    { summary: "Update failed", note: expect.stringContaining("-replace=svc_item.b") },
  ]);
});

test("a successor that fails under a kept suffix advises a new suffix", async () => {
  const suffix = `resource "test_suffix" "s" { keepers = ${later("eu")} }`;
  const successor = block("a", "fixed = $V", "member = test_suffix.s.id", "lifecycle { create_before_destroy = true }");
  const { diagnostics } = await edit(site + suffix + successor, { failing: ["create a"] });
  expect(diagnostics).toMatchObject([
    { summary: "Creation failed", note: expect.stringContaining("-replace=test_suffix.s") },
  ]);
});

describe("no replacement is advised for the failure of", () => {
  const suffix = (keepers) => `resource "test_suffix" "s" { keepers = ${later(keepers)} }`;
  const createFirst = "lifecycle { create_before_destroy = true }";
  const underSuffix = (...lines) => block("a", "member = test_suffix.s.id", ...lines);
  const kept = (...lines) => block("b", `fixed = ${later("eu")}`, ...lines);

  test.for([
    ["a successor that follows the destruction", suffix("eu") + underSuffix("fixed = $V"), "create a"],
    ["a successor under a new suffix", suffix("v$V") + underSuffix("fixed = $V", createFirst), "create a"],
    [
      "a successor under no suffix",
      kept() + block("a", "fixed = $V", "member = svc_item.b.id", createFirst),
      "create a",
    ],
    [
      "an update that takes no value of another",
      kept("depends_on = [svc_item.a]") + block("a", "port = $V"),
      "update a",
    ],
    [
      "a creation that takes the number of an undecided object",
      kept("port = $V", "depends_on = [svc_item.a]") + block("a", "count = $V - 1", "port = 1", afterSite),
      "create a",
    ],
  ])("%s", async ([, source, call]) => {
    const { diagnostics } = await edit(site + source, { failing: [call] });
    expect(diagnostics.map(({ summary, note }) => [summary, note])).toEqual([
      [expect.stringMatching(/ failed$/), undefined],
    ]);
  });
});
