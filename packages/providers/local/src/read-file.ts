import { textFromBytes } from "@landform/cty";
import { limits } from "@landform/diagnostics";
import { attr, defineDataSource } from "@landform/provider-sdk";
import { fileErrorText } from "@landform/provider-sdk/go-text";
import { readWithin } from "@landform/system";
import { ContentHasher, contentHashes } from "./content.js";
import { located } from "./paths.js";

/** `local_file` and `local_sensitive_file` as data sources; relative paths start at `directory`. */
export function defineFileDataSource(type: string, isSensitive: boolean, directory: string) {
  return defineDataSource({
    type,
    description: `The content of a file on the machine that runs this${isSensitive ? ", not to be shown" : ""}.`,
    schema: {
      filename: attr.string({ required: true, description: "The file to read." }),
      content: attr.string({
        computed: true,
        sensitive: isSensitive,
        description: "The content as text. Using it is an error unless the file is UTF-8.",
      }),
      content_base64: attr.string({ computed: true, sensitive: isSensitive, description: "The content in base64." }),
      ...contentHashes,
    },
    async read({ config, error }) {
      try {
        // The content goes into the state.
        const content = await readWithin(located(directory, config.filename), limits.stateBytes);
        return {
          ...config,
          content: textFromBytes(content),
          content_base64: content.toString("base64"),
          ...new ContentHasher().add(content).finish(),
        };
      } catch (thrown) {
        const original = fileErrorText(thrown, config.filename);
        return error("Read local file data source error", `Cannot read the file: ${original}`);
      }
    },
  });
}
