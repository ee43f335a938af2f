import { expect, it } from "vitest";
import { notesEntries, readNotes } from "./plan-notes.js";

it("stores where providers work", () => {
  const providerPlaces = new Map([
    ["aws.eu", new Map([["region", 0]])],
    ["aws.us", new Map([["region", 1]])],
  ]);
  const entries = new Map(notesEntries({ providerPlaces }).map(({ name, content }) => [name, content]));
  expect(readNotes(entries)).toEqual({ providerPlaces });
});

it("leaves out places that it cannot read", () => {
  const content = Buffer.from('{"version":1,"provider_places":{"aws.eu":{"region":"x"},"aws.us":null}}');
  const { providerPlaces } = readNotes(new Map([["landform.json", content]]));
  expect([...providerPlaces.values()]).toEqual([new Map(), new Map()]);
});

it("keeps the members of components, and drops a damaged list", () => {
  const components = new Map([["component.api", ["a.api_b", "module.api_c"]]]);
  const entries = new Map(notesEntries({ components }).map(({ name, content }) => [name, content]));
  expect(readNotes(entries)).toEqual({ components });
  const damaged = Buffer.from('{"version":1,"components":{"component.api":3}}');
  expect(readNotes(new Map([["landform.json", damaged]]))).toEqual({ components: new Map() });
});
