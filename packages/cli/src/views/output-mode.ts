import { parseBool } from "../arguments/flags.js";
import type { CommandContext } from "../command.js";

/** Whether to print human-readable text: `-json` replaces it, `-json-into` does not. */
export function showsText({ jsonLog, jsonInto }: Pick<CommandContext, "jsonLog" | "jsonInto">): boolean {
  return jsonLog === undefined || jsonInto !== undefined;
}

/** Whether to prompt for missing input. `-json` and `TF_INPUT=0` both imply `-input=false`. */
export function mayPrompt(context: CommandContext): boolean {
  return showsText(context) && parseBool(context.env.TF_INPUT ?? "") !== false;
}

/** A callback that feeds both the text view and the JSON view. */
export function both<T>(text: (value: T) => void, json: (value: T) => void): (value: T) => void {
  return (value) => {
    text(value);
    json(value);
  };
}
