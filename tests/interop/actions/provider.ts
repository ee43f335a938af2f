import { setTimeout } from "node:timers/promises";
import { attr, block, defineProvider, type Reporter, withClient } from "@landform/provider-sdk";

const { defineAction } = withClient<{ readonly prefix: unknown }>();

/** Sends its `text` as progress. Texts such as "fail plan" and "warn invoke" cause what they say; "hang" waits to be stopped. */
const say = defineAction({
  type: "act_say",
  description: "Says something.",
  schema: {
    text: attr.string({ optional: true }),
    extra: attr.dynamic({ optional: true }),
    secret: attr.string({ optional: true, sensitive: true }),
    token: attr.string({ optional: true, writeOnly: true }),
    old: attr.string({ optional: true, deprecated: "Use text." }),
    delay: attr.number({ optional: true }),
    part: block.list({ name: attr.string({ optional: true }) }),
  },
  validate: (context) => misbehave("validate", context.config.text, context),
  plan: (context) => misbehave("plan", context.config.text, context),
  async invoke(context) {
    const { config, client, progress, signal } = context;
    if (config.delay !== null) await setTimeout(config.delay);
    progress([client.prefix, config.text, config.token].filter((word) => typeof word === "string").join(" "));
    if (config.text === "hang") await setTimeout(60_000, undefined, { signal });
    misbehave("invoke", config.text, context);
  },
});

const strict = defineAction({ type: "act_strict", schema: { name: attr.string({ required: true }) }, invoke() {} });

function misbehave(step: string, text: unknown, { error, warning }: Reporter): void {
  if (text === `fail ${step}`) error(`Failed to ${step}`, "As requested.", "text");
  if (text === `fail ${step} twice`) for (const summary of ["First", "Second"]) error(summary, "As requested.");
  if (text === `warn ${step}`) warning(`Warned in ${step}`, "As requested.");
}

export const actProvider = defineProvider({
  name: "act",
  version: "1.0.0",
  schema: { prefix: attr.string({ optional: true }) },
  configure: ({ config }): { readonly prefix: unknown } => config,
  actions: [say, strict],
});
