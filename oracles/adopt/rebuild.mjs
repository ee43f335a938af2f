import { rmSync } from "node:fs";
import path from "node:path";
import { emptyMoto, run, terraform } from "./moto.mjs";

/**
 * Apply adopted code without its imports to an empty moto, and print the settings that differ from those in `changes`.
 * `prepare` creates what the code needs, and may return the new ID for each old one.
 */
export async function rebuild(directory, changes, prepare = () => {}) {
  for (const file of ["adopted_imports.tf", "terraform.tfstate"]) rmSync(path.join(directory, file), { force: true });
  await emptyMoto();
  const renamed = prepare() ?? {};
  // The provider waits for minutes for what moto never does, so the apply is interrupted.
  const apply = [terraform, "apply", "-auto-approve", "-no-color", "-parallelism=50"];
  const applied = run(directory, "timeout", ["--foreground", "-s", "INT", "600", ...apply], { mayFail: true });
  // A parent shows the rules and policies that were added after it only once it is read again.
  const created = run(directory, terraform, ["state", "list"]).stdout.trim().split("\n");
  run(directory, terraform, ["refresh", ...created.map((address) => `-target=${address}`)]);
  const { resources } = JSON.parse(run(directory, terraform, ["show", "-json"]).stdout).values.root_module;
  const after = resources.filter(({ mode }) => mode === "managed");
  const [{ resource_schemas: schemas }] = Object.values(
    JSON.parse(run(directory, terraform, ["providers", "schema", "-json"]).stdout).provider_schemas,
  );
  const withNewIds = (text) => Object.entries(renamed).reduce((rest, ids) => rest.replaceAll(...ids), text);
  const before = changes.map(({ address, type, change }) => ({
    address,
    type,
    values: JSON.parse(withNewIds(JSON.stringify(change.before))),
  }));
  const wanted = settingsOf(before, schemas);
  const found = settingsOf(after, schemas);
  const isCreated = (key) => created.includes(key.split(".", 2).join("."));
  const differing = [...new Set([...wanted.keys(), ...found.keys()])].filter(
    (key) => isCreated(key) && (wanted.get(key) ?? "") !== (found.get(key) ?? ""),
  );
  console.log(
    `Rebuilt ${after.length} of ${changes.length} objects. ${differing.length} of ${found.size} settings differ.`,
  );
  for (const [error] of applied.stderr.matchAll(/^Error: .{0,300}/gm)) console.log(`  ${error}`);
  for (const key of differing)
    console.log(
      `  ${key}: "${(wanted.get(key) ?? "").slice(0, 150)}" became "${(found.get(key) ?? "").slice(0, 150)}"`,
    );
}

/** Each setting of each object as text, with addresses in place of the IDs that a service has made up. */
function settingsOf(objects, schemas) {
  const ids = objects
    .flatMap(({ address, values }) => ["arn", "id"].map((name) => [values[name], `<${address}.${name}>`]))
    .filter(([text]) => /\d/.test(text ?? ""))
    .sort(([a, first], [b, second]) => b.length - a.length || first.length - second.length);
  const settings = new Map();
  const add = (place, block, object) => {
    for (const [name, { optional, required }] of Object.entries(block.attributes ?? {}))
      if ((optional || required) && name !== "id") settings.set(`${place}.${name}`, canonical(object[name], ids));
    for (const [name, nested] of Object.entries(block.block_types ?? {})) {
      const elements = [object[name] ?? []]
        .flat()
        .toSorted((a, b) => canonical(a, ids).localeCompare(canonical(b, ids)));
      for (const [index, element] of elements.entries()) add(`${place}.${name}[${index}]`, nested.block, element);
    }
  };
  for (const { address, type, values } of objects) add(address, schemas[type].block, values);
  return settings;
}

/** Empty values are all alike, and the order of lists and keys does not count. */
function canonical(value, ids) {
  if (typeof value === "string" && /^\[?\{\s*"/.test(value)) return canonical(JSON.parse(value), ids);
  if (typeof value === "string") return ids.reduce((text, [id, address]) => text.replaceAll(id, address), value);
  if (typeof value !== "object" || value === null) return value ? String(value) : "";
  const parts = Object.entries(value).map(([key, each]) => [
    Array.isArray(value) ? "" : `${key}=`,
    canonical(each, ids),
  ]);
  return parts
    .flatMap(([key, text]) => (text === "" ? [] : key + text))
    .sort()
    .join(",");
}
