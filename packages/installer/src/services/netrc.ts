import path from "node:path";
import process from "node:process";
import { type Environment, homeDirectory } from "@landform/system";
import { readFileIfExists } from "../write-file.js";

/** What the user's `.netrc` says to show to the host of `url`, unless the address itself has a password. */
export async function netrcAuthorization(url: URL, env: Environment): Promise<string | undefined> {
  if (url.username !== "" || url.password !== "") return undefined;
  const name = process.platform === "win32" ? "_netrc" : ".netrc";
  const home = homeDirectory(env);
  const file = env.NETRC || (home === undefined ? undefined : path.join(home, name));
  const text = file === undefined ? undefined : await readFileIfExists(file).catch(() => undefined);
  const entry = text === undefined ? undefined : netrcEntry(text, url.host);
  if (entry === undefined) return undefined;
  return `Basic ${Buffer.from(`${entry.login}:${entry.password}`).toString("base64")}`;
}

interface NetrcEntry {
  readonly login: string;
  readonly password: string;
}

/** The entry for the host with its port, else for the host alone, else the default entry. */
export function netrcEntry(text: string, host: string): NetrcEntry | undefined {
  // A macro ends with an empty line and has commands that look like entries.
  const words = text
    .replaceAll("\r\n", "\n")
    .replaceAll(/^macdef.*(?:\n.+)*/gm, "")
    .replaceAll(/^\s*#.*$/gm, "")
    .split(/\s+/);
  const entries: { host: string | undefined; login: string; password: string }[] = [];
  for (let index = 0; index < words.length; index++) {
    const last = entries.at(-1);
    if (words[index] === "machine") entries.push({ host: words[++index] ?? "", login: "", password: "" });
    else if (words[index] === "default") entries.push({ host: undefined, login: "", password: "" });
    else if (words[index] === "login" && last !== undefined) last.login = words[++index] ?? "";
    else if (words[index] === "password" && last !== undefined) last.password = words[++index] ?? "";
  }
  const entryFor = (name: string | undefined) => entries.find((entry) => entry.host?.toLowerCase() === name);
  return entryFor(host) ?? entryFor(host.replace(/:\d+$/, "")) ?? entryFor(undefined);
}
