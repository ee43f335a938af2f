import type { Command } from "../command.js";
import { report } from "../views/report.js";

/** Sent configurations to a service that has ended: says so. */
export const push: Command = {
  usage: {
    synopsis: "push [options] [DIR]",
    summary: "No longer supported",
    description: ["This command does nothing. It is listed so that old scripts get a clear error."],
    options: [],
  },
  run(context) {
    const summary = `Command "${context.dialect.name} push" is no longer supported`;
    const detail = 'The service that this command uploaded to no longer exists. To upload a state, use "state push".';
    report(context, [{ severity: "error", summary, detail }]);
    return Promise.resolve(1);
  },
};
