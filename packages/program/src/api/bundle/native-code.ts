import type { InstalledPackage } from "./installed-package.js";

/** As AWS Lambda names them. */
export const architectures = ["x86_64", "arm64"] as const;
export type Architecture = (typeof architectures)[number];

const marks = { x86_64: { cpu: "x64", machine: 0x3e }, arm64: { cpu: "arm64", machine: 0xb7 } };

/** Where on Linux a package with these `.node` files runs. */
export function architecturesOf(
  { os, cpu }: Readonly<Record<string, unknown>>,
  addOns: readonly Buffer[],
): readonly Architecture[] {
  const isElf = (addOn: Buffer): boolean => addOn.toString("latin1", 0, 4) === "\x7fELF";
  return architectures.filter(
    (each) =>
      !excludes(os, "linux") &&
      !excludes(cpu, marks[each].cpu) &&
      (addOns.length === 0 || addOns.some((addOn) => isElf(addOn) && addOn[18] === marks[each].machine)),
  );
}

/** The packages that do not run there. One for a single platform does not count if its counterpart fits. */
export function unfitFor(architecture: Architecture, packages: readonly InstalledPackage[]): readonly string[] {
  const familyOf = (name: string): string => name.replace(/(?<=[-/])(?:linux|darwin|win32).*/, "");
  const fitting = packages.filter((each) => each.architectures.includes(architecture));
  const families = new Set(fitting.map(({ name }) => familyOf(name)));
  const unfit = packages.filter((each) => !fitting.includes(each)).map(({ name }) => name);
  return [...new Set(unfit)].filter((name) => familyOf(name) === name || !families.has(familyOf(name)));
}

/** For `os` and `cpu` in a `package.json`. */
function excludes(list: unknown, name: string): boolean {
  if (!Array.isArray(list) || list.includes(name)) return false;
  return list.includes(`!${name}`) || list.some((each) => !/^!|^any$|^wasm/.test(String(each)));
}
