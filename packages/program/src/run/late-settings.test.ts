import { expect, it } from "vitest";
import { lateSetting } from "./late-settings.js";

it.each([
  ['import dotenv from "dotenv";\ndotenv.config();\nimport { a } from "./a";', 2],
  ['import { config } from "dotenv";\nconfig();\nimport {\n  a,\n} from "../a";', 2],
  ['require("dotenv").config();\nimport "./a";', 1],
  ['process.env.STAGE ??= "dev";\nimport * as a from "@/a";', 1],
  ['import { a } from "./a";\ndotenv.config();', undefined],
  ['dotenv.config();\nimport type { A } from "./a";\nimport fs from "node:fs";\nimport b from "./b.json";', undefined],
  ['if (!process.env.CI) {\n  dotenv.config();\n}\nimport "./a";', 2],
  ['try { require("dotenv").config(); } catch {}\nimport "./a";', 1],
  ['if (local) (await import("dotenv")).config();\nimport "./a";', 1],
  ['  const a: unknown = expand(dotenv.config());\n  import "./a";', 1],
  ['(() => {\n  process.env.A = "a";\n})();\nimport "./a";', 2],
  ['function load() {\ndotenv.config();\n}\nimport "./a";', undefined],
  ['/*\ndotenv.config();\n*/ const a = `\ndotenv.config()`;\nimport "./a";', undefined],
  ['const stage = process.env.STAGE;\nimport "./a";', undefined],
])("finds in %j the line %s", async (source, line) => {
  expect((await lateSetting("a.ts", source))?.line).toBe(line);
});
