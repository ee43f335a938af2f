import { dialects } from "landform/dialects";

export type DialectName = keyof typeof dialects;

export function isDialectName(name: unknown): name is DialectName {
  return typeof name === "string" && Object.hasOwn(dialects, name);
}

export const dialectNames: readonly DialectName[] = Object.keys(dialects).filter(isDialectName);

/** The dialect that is closest to a client, by its request's headers. Undefined for a program such as `curl`. */
export function dialectOfClient(userAgent = "", version = ""): DialectName | undefined {
  if (userAgent.includes("OpenTofu")) return "tofu";
  if (!/^1\.\d+\./.test(version)) return undefined;
  const minorOf = (text: string): number => Number(text.split(".")[1]);
  const releases = dialectNames.filter((name) => dialects[name].name === "terraform");
  return releases.find((name) => minorOf(dialects[name].version) >= minorOf(version)) ?? releases.at(-1);
}
