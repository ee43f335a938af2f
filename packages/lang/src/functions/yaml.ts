import {
  asString,
  type CtyFunction,
  dynamic,
  functionError,
  functionRefusal,
  isWhollyKnown,
  rawEquals,
  string,
  stringValue,
  unknownValue,
} from "@landform/cty";
import { languageDoubt, languageHas } from "@landform/dialect";
import type { Dialect } from "@landform/hcl";
import { argument, defineFunction } from "./define.js";
import { readYaml } from "./encoding/yaml/read-yaml.js";
import { writeYaml } from "./encoding/yaml/write-yaml.js";

/** Only newer versions of the reference let the key "<<" hold a sequence of mappings. */
export function yamldecodeFunction(dialect: Dialect): CtyFunction {
  return defineFunction({
    description: "Reads a YAML document.",
    parameters: [{ name: "src", type: string, description: "One YAML document." }],
    mayBeNull: true,
    returns: dynamic,
    call(args) {
      const mergesSequences = languageHas(dialect, "mergedYamlSequences");
      const read = (looseIntegers: boolean) =>
        readYaml(asString(argument(args, 0)), { mergesSequences, looseIntegers });
      const value = read(languageHas(dialect, "looseYamlIntegers"));
      const doubt = languageDoubt(dialect, "looseYamlIntegers");
      const later = doubt === undefined ? undefined : read(false);
      if (
        later !== undefined &&
        later.kind !== "yamlProblem" &&
        (value.kind === "yamlProblem" || !rawEquals(value, later))
      )
        return functionRefusal(`the result depends on which texts count as integers, and ${doubt}`);
      return value.kind === "yamlProblem" ? functionError(value.message) : value;
    },
  });
}

export const yamlencode = defineFunction({
  description: "Writes a value as YAML, in block style.",
  parameters: [
    { name: "value", type: dynamic, description: "The value to write.", allowNull: true, allowDynamic: true },
  ],
  mayBeNull: true,
  returns: string,
  call(args) {
    const value = argument(args, 0);
    return isWhollyKnown(value) ? stringValue(writeYaml(value)) : unknownValue(string);
  },
});
