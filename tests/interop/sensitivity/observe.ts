import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Program } from "../programs.js";
import type { Scenario } from "./scenarios.js";

export interface Observation {
  /** Sorted lines that name each error, planned action and sensitive path. */
  readonly facts: readonly string[];
  /** All that was printed for people. */
  readonly text: string;
}

/** Run a scenario in the new folder `directory`. With `hasOverrides`, its providers need not be installed. */
export async function observe(
  program: Program,
  { main, module = "", rounds }: Scenario,
  directory: string,
  env: Readonly<Record<string, string>>,
  { hasOverrides = false } = {},
): Promise<Observation> {
  mkdirSync(path.join(directory, "m"), { recursive: true });
  writeFileSync(path.join(directory, "main.tf"), `variable "round" { type = number }\n${main}\n`);
  writeFileSync(path.join(directory, "m", "main.tf"), `${module}\n`);
  const facts = new Set<string>();
  let text = "";
  const run = async (step: string, command: string, ...argv: string[]): Promise<boolean> => {
    const { code, stdout, stderr } = await program(directory, [command, "-no-color", ...argv], env);
    text += stdout + stderr;
    for (const [line] of (stdout + stderr).matchAll(/^(Error|Warning): .*(refers|Invalid|Call|failed|Unsup).*/gm))
      facts.add(`${step} ${line}`);
    if (code !== 0) facts.add(`${step} fails`);
    return code === 0;
  };
  const needsInit = /^module/m.test(main) || (!hasOverrides && needsProviders({ main }));
  if (needsInit && !(await run("init", "init"))) return { facts: [...facts], text };
  for (let round = 1; round <= Math.max(rounds, 1); round++) {
    if (!(await run(`plan ${round}`, "plan", `-var=round=${round}`, "-out=saved"))) break;
    const shown = await program(directory, ["show", "-json", "saved"], env);
    for (const fact of planFacts(JSON.parse(shown.stdout))) facts.add(`plan ${round} ${fact}`);
    if (rounds === 0 || !(await run(`apply ${round}`, "apply", "saved"))) break;
    const state = path.join(directory, "terraform.tfstate");
    if (existsSync(state))
      for (const fact of stateFacts(JSON.parse(readFileSync(state, "utf8")))) facts.add(`state ${round} ${fact}`);
  }
  return { facts: [...facts].sort(), text };
}

export function needsProviders({ main }: Pick<Scenario, "main">): boolean {
  return /"(random|local|tls|kubernetes)_/.test(main);
}

function* planFacts({ resource_changes = [], output_changes = {} }) {
  const outputs = Object.entries(output_changes).map(([name, change]) => ({ address: `output.${name}`, change }));
  for (const { address, change } of [...resource_changes, ...outputs]) {
    yield `${address} ${change.actions}`;
    for (const side of ["before_sensitive", "after_sensitive"]) yield* truePaths(change[side], `${address} ${side} `);
  }
}

function* truePaths(mask, prefix: string) {
  if (mask === true) yield prefix;
  else for (const [key, member] of Object.entries(mask || {})) yield* truePaths(member, `${prefix}.${key}`);
}

function* stateFacts({ resources }) {
  for (const { mode, type, name, instances } of resources)
    for (const steps of instances[0]?.sensitive_attributes ?? [])
      yield `${mode} ${type}.${name} ${steps.map(({ value }) => value.value ?? value).join(".")}`;
}
