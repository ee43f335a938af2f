import { existsSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { encodeConstant } from "./encode.js";
import { type CallingLine, collector } from "./shared.js";

export const pathAdvice = 'To pass a path to a component, write new URL("PATH", import.meta.url).';

/** The absolute path of an asset. Text is relative to the calling file, and is reported if another file may have meant it otherwise. */
export function locate(file: string | URL): string {
  if (file instanceof URL) return path.resolve(fileURLToPath(file));
  const text = String(encodeConstant(file, "The path of an asset"));
  const found = path.resolve(collector().callerDirectory(), text);
  if (!path.isAbsolute(text) && existsSync(found)) reportAmbiguity(text, found);
  return found;
}

function reportAmbiguity(text: string, found: string): void {
  const [own, ...callers] = collector().callingLines();
  const isQuotedIn = (code = ""): boolean => ['"', "'", "`"].some((quote) => code.includes(quote + text + quote));
  if (own === undefined || callers.length === 0 || isQuotedIn(own.file.text.split("\n")[own.line - 1])) return;
  const isInPackage = found.split(path.sep).includes("node_modules");
  const meaningAt = ({ realPath }: CallingLine): string => path.resolve(path.dirname(realPath), text);
  const rival = callers.find((caller) => {
    if (meaningAt(caller) === found) return false;
    const exists = existsSync(meaningAt(caller));
    return isQuotedIn(caller.file.text) ? exists || isInPackage : exists && !isQuotedIn(own.file.text);
  });
  if (rival === undefined) return;
  const detail = `The relative path "${text}" leads to ${found} here, but to ${meaningAt(rival)} from ${rival.file.name}:${rival.line}. ${pathAdvice}`;
  // Within one project, the caller may well have written the path from the component's place.
  if (isInPackage) throw new Error(detail);
  collector().warn("Ambiguous path of an asset", detail);
}
