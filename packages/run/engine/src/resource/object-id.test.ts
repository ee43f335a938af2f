import { convert, mapOf, nullValue, string, withMark } from "@landform/cty";
import { expect, it } from "vitest";
import { text } from "../../../../../tests/support/instance-to-apply.js";
import { plainValue } from "../../../../language/schema/src/testing.js";
import { valueOfData } from "../testing/value-of-data.js";
import { objectId, objectIdOrName, shownId } from "./object-id.js";

const sensitive = (data) => withMark(valueOfData(data), "sensitive");
const hidden = (key) => `${key}=(sensitive value)`;
const everywhere = (id) => [id, id, id];
const none = undefined;

// The results are those of `objectIdOrName`, `objectId` and `shownId`.
it.each([
  ["an id", { id: "1", name: "a" }, everywhere("id=1")],
  ["a name", { name: "a", tags: { name: "b" } }, everywhere("name=a")],
  ["both tags", { tags: { Name: "A", name: "b" } }, everywhere("tags.name=b")],
  ["the tag Name", { tags: { Name: "A" } }, everywhere("tags.Name=A")],
  ["other tags", { tags: { team: "web" } }, everywhere(none)],
  ["a list of tags", { tags: ["name"] }, everywhere(none)],
  ["null tags", { tags: null }, everywhere(none)],
  ["none of these", { size: "1" }, everywhere(none)],
  ["an empty id", { id: "", name: "a" }, ["name=a", none, none]],
  ["a null id", { id: nullValue(string), name: "a" }, ["name=a", none, none]],
  ["an unknown id", { id: text("?"), name: "a" }, ["name=a", none, none]],
  ["a number as its id", { id: plainValue(1), name: "a" }, ["name=a", none, none]],
  ["a sensitive id", { id: text("1:sensitive"), name: "a" }, ["name=a", none, hidden("id")]],
  ["a concealed id", { id: text("1:concealed"), name: "a" }, everywhere(hidden("id"))],
  ["an id that is both", { id: text("1:concealed:sensitive") }, [none, none, hidden("id")]],
  ["a sensitive tag", { tags: { Name: text("A:sensitive") } }, [none, none, hidden("tags.Name")]],
  ["sensitive tags", { tags: sensitive({ Name: "A" }) }, [none, none, hidden("tags.Name")]],
  ["a mark on all of it", sensitive({ id: "1" }), [none, none, hidden("id")]],
  ["no attributes, because it is null", null, everywhere(none)],
  ["no attributes, because it is a map", convert(valueOfData({ id: "1" }), mapOf(string)), everywhere(none)],
])("what identifies a value with %s", (_, data, want) => {
  const found = [objectIdOrName, objectId, shownId].map((identify) => identify(valueOfData(data)));
  expect(found.map((id) => id && `${id.key}=${id.value}`)).toEqual(want);
});
