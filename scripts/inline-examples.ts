// `landform new` gets the files of an example by calling `inlineExample("quickstart")`, and every kind of build replaces
// that call. Files in a package would not do, because npm drops each `.gitignore`.
import { readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "rolldown";

const examples = fileURLToPath(new URL("../examples", import.meta.url));
/** The tracked files of each example. A build may have no Git to ask, and must not ship a state that lies beside them. */
const listFile = path.join(examples, "template-files.json");
const call = /\binlineExample\("([^"]+)"\)/g;

/** A plugin for Rolldown and Vite. */
export const inlinedExamples: Plugin = {
  name: "inlined-examples",
  transform: {
    filter: { id: /[/\\]packages[/\\].+\.ts$/, code: "inlineExample(" },
    handler: (code) => ({ code: inlineExamples(code), map: null }),
  },
};

export function hasExample(code: string): boolean {
  return code.search(call) !== -1;
}

/** Replace each call in `code` by an object on one line, which has the text of each file by its path. */
export function inlineExamples(code: string): string {
  return code.replace(call, (_, example: string) => {
    const files = listedFiles()[example];
    if (files === undefined) throw new Error(`${listFile} does not list the example ${example}`);
    const texts = files.map((file) => [file, readFileSync(path.join(examples, example, file), "utf8")]);
    return `(${JSON.stringify(Object.fromEntries(texts))})`;
  });
}

/** The files that `inlineExamples` may read. */
export function exampleInputs(): string[] {
  const lists = Object.entries(listedFiles());
  return [listFile, ...lists.flatMap(([example, files]) => files.map((file) => path.join(examples, example, file)))];
}

function listedFiles(): Record<string, string[]> {
  return JSON.parse(readFileSync(listFile, "utf8"));
}
