import { parseAbsResourceInstance } from "@landform/addrs";
import { expect, it } from "vitest";
import { FormerKeys } from "./former-keys.js";

const at = (name) => ({ name, address: parseAbsResourceInstance(name) });
const members = (key) =>
  [`x_bucket.${key}_files`, `x_password.${key}_admin`, `module.${key}_dns.x_record.a[0]`].map(at);

const keysOf = ({ indicated, others }) => [...new Set([...indicated, ...others.flat()])];

it.each([10, 1000])("leaves one key to try for each of %i components that have an evident member", (count) => {
  const components = Array.from({ length: count }, (_, index) => ({
    index,
    orphans: members(`old${index}`),
    vacancies: members(`new${index}`),
  }));
  const evident = new Map(components.map(({ orphans, vacancies }) => [vacancies[0], orphans[0]]));
  const orphans = components.flatMap((each) => each.orphans);
  const keys = new FormerKeys([], orphans, evident, new Set());
  expect(components.map(({ index, vacancies }) => keysOf(keys.of(`new${index}`, vacancies, [])))).toEqual(
    components.map(({ index }) => [`old${index}`]),
  );
});

it("also has the keys that contradict no evident pair", () => {
  const [a, vacancies] = [members("a"), members("new")];
  const orphans = [...a, ...members("b"), at("x_password.c_d_admin"), at("module.e_dns.x_record.a[1]")];
  const keysWith = (evident, declared = []) =>
    keysOf(new FormerKeys([], orphans, new Map(evident), new Set(declared)).of("new", vacancies, []));
  expect(keysWith([[vacancies[0], a[0]]])).toEqual(["a", "c_d"]);
  expect(keysWith([])).toEqual(["a", "b", "c_d"]);
  expect(keysWith([], ["b"])).toEqual(["a", "c_d"]);
});
