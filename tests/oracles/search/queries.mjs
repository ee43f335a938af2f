// Random searches, each as options of `state list` and as a program for jq over `terraform show -json`.
import { execFileSync } from "node:child_process";

/** Every managed object of the documents, which are given by root. */
const objectsProgram = `to_entries[] | .key as $root | .value.values.root_module | recurse(.child_modules[]?)
  | .resources[]? | select(.mode == "managed") | . + { root: $root }`;

export function jq(program, shown) {
  const input = JSON.stringify(shown);
  return JSON.parse(execFileSync("jq", ["-c", `[${objectsProgram} | ${program}]`], { input, maxBuffer: 2 ** 28 }));
}

/** The strings that Terraform calls sensitive, if they are too long to occur by chance. */
export function secretsIn(shown) {
  const program = `.values as $values | .sensitive_values | paths(. == true) as $path | $values | getpath($path) | .. | strings`;
  return [...new Set(jq(program, shown))].filter((text) => text.length >= 12);
}

/** `random` gives numbers from 0 to 1. The attributes and values come from `objects`, so most searches find something. */
export function randomQuery(random, objects, secrets) {
  const pick = (items) => items[Math.floor(random() * items.length)];
  const type = pick([...new Set(objects.map((each) => each.type))]);
  const { values } = pick(objects.filter((each) => each.type === type));
  const names = Object.keys(values);
  const isTyped = random() < 0.6;
  const attribute = (name) => (isTyped ? `self.${name}` : `try(self.${name}, null)`);
  const partOf = (text) => text.slice(Math.floor((random() * text.length) / 2)).slice(0, 4 + Math.floor(random() * 12));
  const condition = () => {
    const name = pick(names);
    const value = values[name];
    const [hcl, filter] = [attribute(name), `.values.${name}`];
    const choices = [[`${hcl} != null`, `${filter} != null`]];
    if (!/[$%]\{/.test(JSON.stringify(value)))
      for (const operator of ["==", "!="])
        choices.push([hcl, filter].map((side) => `${side} ${operator} ${JSON.stringify(value)}`));
    if (typeof value === "number" && isTyped)
      choices.push([`try(${hcl} >= ${value}, false)`, `(${filter} | type == "number" and . >= ${value})`]);
    if (typeof value === "string" && isTyped && /^[\w.:/-]+$/.test(value)) {
      const part = JSON.stringify(partOf(value));
      choices.push([
        `try(strcontains(${hcl}, ${part}), false)`,
        `(${filter} | type == "string" and contains(${part}))`,
      ]);
    }
    if (Array.isArray(value) && isTyped) choices.push([`try(length(${hcl}), 0) > 0`, `(${filter} | length > 0)`]);
    return pick(choices);
  };
  const options = [];
  const steps = isTyped ? [`select(.type == "${type}")`] : [];
  let paths = "null";
  if (random() < 0.45) {
    const texts = Object.values(values).filter((value) => typeof value === "string" && value !== "");
    const text = partOf(pick(random() < 0.3 ? secrets : texts));
    options.push(`-contains=${text}`);
    paths = `[.values | paths(type == "string" and contains(${JSON.stringify(text)}))]`;
    steps.push(`select(${paths} | length > 0)`);
  }
  if (options.length === 0 || random() < 0.3) {
    const conditions = Array.from({ length: 1 + Math.floor(random() * 2) }, condition);
    const operators = pick([
      [" && ", " and "],
      [" || ", " or "],
    ]);
    const [hcl, filter] = operators.map((operator, side) => conditions.map((each) => each[side]).join(operator));
    options.push(`-where=${hcl}`);
    steps.push(`select(${filter})`);
  }
  const shows = [...new Set(Array.from({ length: Math.floor(random() * 3) }, () => pick(names)))];
  options.push(...shows.map((name) => `-show=${attribute(name)}`));
  const members = (from) => `{${shows.map((name) => `${JSON.stringify(attribute(name))}: .${from}.${name}`).join()}}`;
  steps.push(
    `{ root, address, paths: ${paths}, values: ${members("values")}, sensitive: ${members("sensitive_values")} }`,
  );
  return { words: [...options, ...(isTyped ? [`*${type}.*`] : [])], program: steps.join(" | ") };
}
