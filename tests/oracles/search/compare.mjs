// Compares `state list -all` with `terraform show -json` and jq, on a repository whose roots have local states.
import { cpSync, globSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { temporaryDirectory } from "../../support/directories.mjs";
import { createRandom } from "../../support/random.mjs";
import { jq, randomQuery, secretsIn } from "./queries.mjs";

/**
 * Each root below `directory` is initialized, and has the output of `terraform show -json` in `shown.json`.
 * `run(words, directory, env)` runs landform. Returns the differences, and counts of what was compared.
 */
export async function compareSearches(directory, seeds, run, onProgress = () => {}) {
  const files = globSync("**/shown.json", { cwd: directory });
  const shown = Object.fromEntries(
    files.map((file) => [path.dirname(file), JSON.parse(readFileSync(path.join(directory, file), "utf8"))]),
  );
  const [objects, secrets] = [jq(".", shown), secretsIn(shown)];
  const [fresh, other] = [copyWithoutInit(directory, []), copyWithoutInit(directory, secrets)];
  const [cache, noCache] = [{ XDG_CACHE_HOME: temporaryDirectory({}) }, { XDG_CACHE_HOME: temporaryDirectory({}) }];
  const readOnly = { ...cache, LANDFORM_READ_ONLY: "1" };
  const hasSecret = (value) =>
    secrets.some((secret) => JSON.stringify(value).includes(JSON.stringify(secret).slice(1, -1)));
  const differences = [];
  const counts = { rows: 0, hidden: 0, needlessMasks: 0, refusedWithCache: 0, refusedWithoutCache: 0 };
  for (const seed of seeds) {
    const { words, program } = randomQuery(createRandom(seed).next, objects, secrets);
    const check = (name, holds) => holds || differences.push(`seed ${seed}, ${name}: ${words.join(" ")}`);
    const search = async (place, env, ...options) => {
      const roots = Object.keys(shown).map((root) => `-root=${root}`);
      const { code, stdout, stderr } = await run(
        ["state", "list", "-all", "-json", ...roots, ...options, ...words],
        place,
        env,
      );
      const { objects: rows, diagnostics } = JSON.parse(stdout);
      return { code, rows: sorted(rows), diagnostics, output: (stdout + stderr).replaceAll(place, "") };
    };
    const wanted = sorted(jq(program, shown));
    const revealed = await search(directory, cache, "-show-sensitive");
    const rows = revealed.rows.map(({ root, address, paths, values = {} }) => [
      root,
      address,
      paths?.toSorted(),
      values,
    ]);
    const wantedRows = wanted.map(({ root, address, paths, values }) => [
      root,
      address,
      paths?.map(pathText).sort(),
      values,
    ]);
    check("differs from jq", revealed.code === 0 && isDeepStrictEqual(rows, wantedRows));
    counts.rows += rows.length;

    const plain = await search(directory, cache);
    check("hiding changes the objects", plain.code === 0 && plain.rows.length === wanted.length);
    check("shows a secret", !hasSecret(plain.rows));
    for (const [index, { values = {}, hidden }] of plain.rows.entries())
      for (const [text, value] of Object.entries(values)) {
        const { values: real, sensitive } = wanted[index] ?? { values: {}, sensitive: {} };
        const isSensitive = /true/.test(JSON.stringify(sensitive[text])) && real[text] !== null;
        check("shows another value", hidden.includes(text) || isDeepStrictEqual(value, real[text]));
        check("shows what Terraform hides", hidden.includes(text) || sensitive[text] !== true || value === null);
        if (hidden.includes(text)) counts[isSensitive || hasSecret(real[text]) ? "hidden" : "needlessMasks"]++;
      }

    for (const [name, env] of [
      ["refusedWithCache", cache],
      ["refusedWithoutCache", noCache],
    ]) {
      const withoutInit = await search(fresh, env);
      const isRefused =
        withoutInit.diagnostics.length > 0 && withoutInit.diagnostics.every(({ detail }) => /\binit\b/.test(detail));
      check(
        "depends on init",
        isRefused || (withoutInit.code === 0 && isDeepStrictEqual(withoutInit.rows, plain.rows)),
      );
      check("shows a secret without init", !hasSecret(withoutInit.rows));
      if (isRefused) counts[name]++;
    }
    const [first, second] = [await search(fresh, readOnly), await search(other, readOnly)];
    check("depends on a secret in read-only mode", first.code === second.code && first.output === second.output);
    onProgress(`After seed ${seed}: ${counts.rows} rows, ${differences.length} differences`);
  }
  return { differences, counts: { objects: objects.length, secrets: secrets.length, ...counts } };
}

/** In the copy, each of `secrets` has other letters wherever a state has it. */
function copyWithoutInit(directory, secrets) {
  const copy = temporaryDirectory({});
  cpSync(directory, copy, { recursive: true, filter: (file) => path.basename(file) !== ".terraform" });
  const changed = (secret) => secret.replaceAll(/[a-y]/gi, (letter) => String.fromCharCode(letter.charCodeAt(0) + 1));
  const longestFirst = secrets.toSorted((a, b) => b.length - a.length);
  const replace = (_, value) =>
    typeof value === "string"
      ? longestFirst.reduce((text, secret) => text.replaceAll(secret, () => changed(secret)), value)
      : value;
  for (const file of globSync(`${copy}/**/terraform.tfstate`))
    writeFileSync(file, JSON.stringify(JSON.parse(readFileSync(file, "utf8"), replace)));
  return copy;
}

function sorted(rows) {
  return rows.toSorted((a, b) => (`${a.root}:${a.address}` < `${b.root}:${b.address}` ? -1 : 1));
}

function pathText(steps) {
  const text = (step) =>
    typeof step === "string" && /^[a-z_][\w-]*$/i.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`;
  return steps.map(text).join("").slice(1);
}
