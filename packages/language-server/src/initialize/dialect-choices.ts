import path from "node:path";
import { fileURLToPath } from "node:url";
import { chooseDialect } from "@landform/project";
import type { Feature } from "../feature.js";

export const dialectChoices: Feature = {
  commands: {
    /** What to offer before `init` in the directory of a file, whose URI is the argument. Empty if the tool is decided. */
    async "landform.dialectChoices"([uri], { env }) {
      const directory = path.dirname(fileURLToPath(String(uri)));
      if ((await chooseDialect({ directory, env, program: "landform" })).isDefault !== true) return [];
      // The bare name of a tool stands for one release, which `required_version` may exclude.
      const choices = await Promise.all(
        ["terraform", "tofu"].map((program) => chooseDialect({ directory, env, program })),
      );
      return choices.map(({ dialect: { productName, name, version } }) => ({
        label: productName,
        dialect: `${name}-${version}`,
      }));
    },
  },
};
