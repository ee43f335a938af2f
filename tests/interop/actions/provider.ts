import { attr, block, defineAction, defineProvider } from "@landform/provider-sdk";

/** Sends its `text` as progress, and fails if that is "fail". */
const say = defineAction({
  type: "act_say",
  description: "Says something.",
  schema: {
    text: attr.string({ optional: true }),
    extra: attr.dynamic({ optional: true }),
    secret: attr.string({ optional: true, sensitive: true }),
    token: attr.string({ optional: true, writeOnly: true }),
    part: block.list({ name: attr.string({ optional: true }) }),
  },
  invoke({ config, progress, error }) {
    progress(config.text ?? "nothing");
    if (config.text === "fail") error("Failed", "As requested.");
  },
});

export const actProvider = defineProvider({ name: "act", version: "1.0.0", actions: [say] });
