import { expect, it } from "vitest";
import { selectBackendFiles, selectedBackendConfig } from "./select-backend-files.js";

const state = (key) => ({ bucket: "b", key });

it.each([
  { name: "one environment", files: { dev: state("d"), prod: state("p") }, passed: ["dev"], want: [["dev"]] },
  {
    name: "two environments",
    files: { dev: state("d"), prod: state("p"), test: state("t") },
    passed: ["dev", "prod"],
    want: [["dev"], ["prod"]],
  },
  { name: "one of two roles", files: { dev: state("a"), prod: state("a") }, passed: ["prod"], want: [["prod"]] },
  {
    name: "nothing with a file that all need",
    files: { account: { bucket: "b" }, dev: { key: "d" }, prod: { key: "p" } },
    passed: ["account"],
    want: [],
  },
  {
    name: "a bucket and a key together",
    files: { dev: { bucket: "d" }, prod: { bucket: "p" }, eu: { key: "e" }, us: { key: "u" } },
    passed: ["prod", "eu"],
    want: [["prod", "eu"]],
  },
])("selects $name", async ({ files, passed, want }) => {
  const placeOf = async (list) => {
    const { bucket, key } = Object.assign({}, ...list.map((file) => files[file]));
    return bucket && key && `${bucket}/${key}`;
  };
  const groups = Object.keys(files).map((name) => ({ files: [name], names: [name] }));
  const found = await selectBackendFiles({ groups, shared: [] }, passed, placeOf);
  expect(found.selected.map((group) => selectedBackendConfig(group, found, passed))).toEqual(want);
});
