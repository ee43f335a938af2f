import { formatAbsProviderConfig } from "@landform/addrs";
import { expect, test } from "vitest";
import { valueOfData } from "../../testing/value-of-data.js";
import { providerPlaces, splitByPlace } from "./provider-places.js";

const providerOf = (alias) => ({ module: [], provider: { hostname: "h.test", namespace: "n", type: "svc" }, alias });
const nameOf = (alias) => formatAbsProviderConfig(providerOf(alias));
const byAlias = (entries, convert) =>
  new Map(Object.entries(entries).map(([alias, each]) => [nameOf(alias), convert(each)]));

function change(alias, { action = "delete", mode = "managed", type = "svc_item", arn = null } = {}) {
  const address = { module: [], resource: { mode, type, name: alias } };
  return { address, provider: providerOf(alias), change: { action, before: valueOfData({ arn }) } };
}

/** For each of `arns`, whether an object of the alias `b` waits for one of `a` with that ARN. */
function waits(places, arns) {
  const leaving = arns.map((arn) => ({ change: change("a", { arn }) }));
  const successions = splitByPlace({ leaving, nameReusers: [{ change: change("b") }] }, { providerPlaces: places });
  return leaving.map((old) => successions.some((each) => each.leaving.includes(old) && each.nameReusers.length > 0));
}

const arns = [null, "arn:aws:sns:eu:1:orders", "arn:aws:iam::1:role/deploy"];

test.for([
  ["one region", { a: { region: "eu" }, b: { region: "eu" } }, [true, true, true]],
  ["two regions", { a: { region: "eu" }, b: { region: "us" } }, [false, false, true]],
  ["a region and none", { a: { region: "eu" }, b: {} }, [false, false, true]],
  ["no region and one", { a: {}, b: { region: "eu" } }, [false, false, true]],
  ["an account and none", { a: { account: "1" }, b: {} }, [false, false, false]],
  ["a provider that was not configured", { a: { region: "eu" }, c: {} }, [true, true, true]],
])("which of a plain, a regional and a global object are waited for, with %s", ([, settings, want]) => {
  expect(waits(providerPlaces([change("a"), change("b")], byAlias(settings, valueOfData)), arns)).toEqual(want);
});

test.for([
  [{ a: { host: 0 }, b: { host: 1 } }, false],
  [{ a: { host: 0 }, b: { region: 1 } }, true],
  [{ a: { host: 0 } }, true],
  [{ b: { host: 0 } }, true],
])("a plan of 0.9.0, which stored unknown and unset alike, keeps its waits: %j", ([stored, want]) => {
  const places = byAlias(stored, (place) => new Map(Object.entries(place)));
  expect(waits(places, [null])).toEqual([want]);
});

test.for([
  ["change objects of one type", {}, ["a", "b"]],
  ["change objects of two types", { type: "svc_other" }, []],
  ["leave one of the objects alone", { action: "no-op" }, []],
  ["only read one of them", { action: "read", mode: "data" }, []],
])("which places a plan records if two providers %s", ([, second, want]) => {
  const settings = byAlias({ a: { host: "a" }, b: { host: "b" } }, valueOfData);
  expect([...providerPlaces([change("b", second), change("a")], settings).keys()]).toEqual(want.map(nameOf));
});

test("a plan records nothing about a provider that was not configured", () => {
  const places = providerPlaces([change("a"), change("b")], byAlias({ a: {}, c: {} }, valueOfData));
  expect([...places.keys()]).toEqual([nameOf("a")]);
});
