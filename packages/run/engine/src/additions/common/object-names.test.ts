import { attributeStep, formatPath, intValue, mapValue, string, stringValue, unknownValue } from "@landform/cty";
import { expect, test } from "vitest";
import { attribute, blockOf } from "../../../../../language/schema/src/testing.js";
import { valueOfData } from "../../testing/value-of-data.js";
import {
  argumentScalars,
  argumentTexts,
  equalAt,
  hasParentInId,
  identifiersOf,
  isChangedIn,
  isIdMadeOf,
  isInId,
  namesOf,
  referenceTextsOf,
} from "./object-names.js";

const schema = blockOf({
  id: attribute("optional computed"),
  arn: attribute("computed"),
  name: attribute("optional"),
  filename: attribute("optional"),
  parent: attribute("required"),
  note: attribute("optional"),
  port: attribute("optional number"),
  tags: attribute("optional map(string)"),
});
const unknown = unknownValue(string);
const listed = (texts) => texts.map(({ path, text }) => `${formatPath(path).slice(1)}=${text}`).toSorted();

test("the arguments of an object leave out its ID, results, maps, and empty or unknown values", () => {
  const tags = mapValue(string, new Map([["team", stringValue("web")]]));
  const given = { id: "i", arn: "r", name: "a", filename: unknown, parent: "p", note: "", port: intValue(80), tags };
  expect(listed(argumentTexts(valueOfData(given), schema))).toEqual(["name=a", "parent=p"]);
  expect(listed(argumentScalars(valueOfData(given), schema))).toEqual(["name=a", "parent=p", "port=80"]);
});

test.for([
  [{ id: "i-1", name: "a", filename: "f", note: "n" }, ["filename=f", "name=a"]],
  [{ id: "shop.sales", parent: "shop", note: "sales" }, ["note=sales"]],
  [{ id: "i-1", arn: "arn:svc:sales", note: "sales" }, ["note=sales"]],
  [{ id: "presales", note: "sales" }, []],
])("the names of %j", ([object, want]) => {
  expect(listed(namesOf(valueOfData(object), schema))).toEqual(want);
});

test("other objects refer to an object by an identifier or a name that is not empty", () => {
  const object = valueOfData({ id: "i", arn: unknown, self_link: "link", name: "a", note: "n" });
  expect([identifiersOf(object), referenceTextsOf(object)]).toEqual([
    ["i", "link"],
    ["i", "link", "a"],
  ]);
  expect(referenceTextsOf(valueOfData({ id: "", name: null }))).toEqual([]);
});

test.for([
  ["shop/sales", { parent: "shop", name: "sales" }, true],
  ["shop:80", { parent: "shop", port: intValue(80) }, true],
  ["shopping/shop", { name: "shop", parent: "shopping" }, true],
  ["shopping/shop", { name: "shopping", parent: "shop" }, true],
  ["shop/x", { parent: "shop" }, false],
  ["shop/7", { parent: "shop" }, false],
  ["/", { parent: "shop" }, false],
  [null, { parent: "shop" }, false],
])("whether the ID %s consists of the arguments (%#)", ([id, config, want]) => {
  expect(isIdMadeOf(valueOfData({ id }), valueOfData(config), schema)).toBe(want);
});

test.for([
  ["shop.sales", true],
  ["eu/shop/sales", true],
  ["eu/shop", false],
  ["workshop/sales", false],
  [null, false],
])("whether the ID %s has the parent shop", ([id, want]) => {
  expect(hasParentInId(valueOfData({ id }), "shop")).toBe(want);
});

test.for([
  [{ id: "i-1", arn: "arn:svc:shop" }, true],
  [{ id: "i-1", name: "shop" }, false],
])("whether an identifier of %j contains shop", ([object, want]) => {
  expect(isInId(valueOfData(object), "shop")).toBe(want);
});

test.for([
  ["the same text", { name: "a" }, { isChanged: false, isEqual: true }],
  ["another text", { name: "b" }, { isChanged: true, isEqual: false }],
  ["an unknown value", { name: unknown }, { isChanged: false, isEqual: undefined }],
  ["nothing", {}, { isChanged: false, isEqual: false }],
])("a name, compared with %s", ([, other, { isChanged, isEqual }]) => {
  const path = [attributeStep("name")];
  const [first, second] = [valueOfData({ name: "a" }), valueOfData(other)];
  expect(isChangedIn(second, { path, text: "a" })).toBe(isChanged);
  expect([equalAt(path, first, second), equalAt(path, second, first)]).toEqual([isEqual, isEqual]);
});
