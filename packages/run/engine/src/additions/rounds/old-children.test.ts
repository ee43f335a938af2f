import { describe, expect, it } from "vitest";
import {
  createsFirst,
  cutOf,
  far,
  farProvider,
  passwordFrom,
  random,
  resource,
  source,
  user,
} from "../../testing/round-fixture.js";

const holdsId = "fixed = test_site.source.id";
const holdsRegion = "fixed = test_site.source.result.region";

async function expectCut({ history, now, later, ...options }) {
  expect(await cutOf(history, options)).toEqual({ now, later });
}

describe("the child of a source that is destroyed first", () => {
  const replaced = (v, ...lines) => source(v, `fixed = ${v}`, ...lines);
  const both = "delete-then-create child, delete-then-create source";

  it.each([
    {
      rule: "goes with it if any part of a forcing argument is the source's ID",
      history: (v) =>
        replaced(v) +
        user(v) +
        resource("net.net") +
        resource("dns.child", "fixed = [1, tostring(null), test_net.net.id, sensitive(test_site.source.id)]"),
      now: both,
      later: "user[*]",
    },
    {
      rule: "goes with it if it is replaced in any case, unlike an object that is not its child",
      history: (v) =>
        replaced(v) +
        user(v, "value = [test_dns.child.id, test_net.other.id]") +
        resource("dns.child", `fixed = ${v}`, "depends_on = [test_site.source]") +
        resource("disk.disk") +
        resource("net.other", `fixed = ${v}`, "depends_on = [test_disk.disk]"),
      now: both,
      later: "other, user[*]",
    },
    {
      rule: "goes with it although only an unknown value replaces the source",
      history: (v) =>
        resource("net.top", `value = ${v}`) +
        source(v, "fixed = test_net.top.result") +
        user(v) +
        resource("dns.child", holdsId),
      now: `${both}, update top`,
      later: "user[*]",
    },
    {
      rule: "waits if its replacement may prove needless",
      history: (v) => replaced(v) + user(v) + resource("dns.child", holdsRegion),
      now: "delete-then-create source",
      later: "child, user[*]",
    },
    {
      rule: "waits if it would bring on a replacement that may prove needless",
      history: (v) =>
        replaced(v) +
        user(v) +
        resource("net.net", holdsRegion) +
        resource("dns.child", holdsId, "depends_on = [test_net.net]"),
      now: "delete-then-create source",
      later: "child, net, user[*]",
    },
    {
      rule: "waits if it shares an ephemeral value with an object that waits",
      history: (v) =>
        replaced(v) +
        random("key") +
        user(v, passwordFrom("key")) +
        resource("dns.child", holdsId, passwordFrom("key")),
      now: "delete-then-create source",
      later: "child, user[*]",
    },
    {
      rule: "goes with it if only the source and its own instances share its ephemeral value",
      history: (v) =>
        replaced(v, passwordFrom("key")) +
        random("key") +
        random("other") +
        user(v, passwordFrom("other")) +
        resource("dns.child", "count = 2", holdsId, passwordFrom("key")),
      now: "delete-then-create child[0], delete-then-create child[1], delete-then-create source",
      later: "user[*]",
    },
    {
      rule: "goes with it under another provider",
      history: (v) => replaced(v) + user(v) + farProvider(1) + resource("dns.child", far, holdsId),
      now: both,
      later: "user[*]",
    },
    {
      rule: "waits if the settings of its provider are unknown",
      history: (v) => replaced(v) + user(v) + farProvider(v) + resource("dns.child", far, holdsId),
      providersWait: false,
      now: "delete-then-create source",
      later: "child, user[*]",
    },
    {
      rule: "goes with it if the source has those unknown settings too",
      history: (v) =>
        resource("net.top", `value = "r${v}"`) +
        farProvider(v, "test_net.top.result") +
        replaced(v, far) +
        user(v) +
        resource("dns.child", far, holdsId),
      providersWait: false,
      now: `${both}, update top`,
      later: "user[*]",
    },
  ])("$rule", expectCut);
});

describe("the replaced child of a source, which a waiting object uses,", () => {
  const usedChild = (v, fixed) =>
    user(v, "value = test_dns.child.id") + resource("dns.child", `fixed = ${fixed}`, "depends_on = [test_site.source]");

  it.each([
    {
      rule: "goes with an update that gives up a name which it holds",
      history: (v) => source(v, `name = "shop${v}"`) + usedChild(v, `["eu", "db.shop${v}"]`),
      now: "delete-then-create child, update source",
      later: "user[*]",
    },
    {
      rule: "waits if it holds only a longer name",
      history: (v) => source(v, `name = "shop${v}"`) + usedChild(v, `"shop${v}-logs"`),
      now: "update source",
      later: "child, user[*]",
    },
    {
      rule: "waits if the name stays",
      history: (v) => source(v, 'name = "shop"') + usedChild(v, `"shop.${v}"`),
      now: "update source",
      later: "child, user[*]",
    },
    {
      rule: "waits if the old source stays, with its name",
      history: (v) => source(v, `name = "shop${v}"`, `fixed = ${v}`, createsFirst) + usedChild(v, `"shop${v}"`),
      now: "create-then-delete source",
      later: "child, source (deposed), user[*]",
    },
  ])("$rule", expectCut);
});
