import { expect, it } from "vitest";
import { lateSetting } from "./late-settings.js";

it.each([
  ['import dotenv from "dotenv";\ndotenv.config();\nimport { a } from "./a";', 2],
  ['import { config } from "dotenv";\nconfig();\nimport {\n  a,\n} from "../a";', 2],
  ['require("dotenv").config();\nimport "./a";', 1],
  ['process.env.STAGE ??= "dev";\nimport * as a from "@/a";', 1],
  ['import { a } from "./a";\ndotenv.config();', undefined],
  ['dotenv.config();\nimport type { A } from "./a";\nimport fs from "node:fs";\nimport b from "./b.json";', undefined],
  ['const stage = process.env.STAGE;\nimport "./a";', undefined],
])("finds in %j the line %s", (source, line) => {
  expect(lateSetting(source)?.line).toBe(line);
});
