"use strict";
// V8 is tuned for programs that run for minutes. Most commands end before its last optimizing compiler has paid off, so this
// makes it start later (docs/contributing/design/packaging.md).

/** The flags were measured on the V8 of Node 26. Another may have other defaults. */
const isMeasuredV8 = process.versions.v8.startsWith("14.6.");

/**
 * Each flag's default, and its tuned value. `node --print-flag-values` has the defaults; `--v8-options` omits implied ones.
 * The flags change while a compiler works on another thread, so none may be one that it reads twice and compares, such as
 * `--max-inlined-bytecode-size`: V8 would abort.
 */
const flags = { "invocation-count-for-turbofan": [16_000, 60_000] };

/** The commands that work through a configuration once. Servers and watchers run long enough for V8's defaults. */
const tunedCommands = new Set([
  "apply",
  "destroy",
  "drift",
  "find",
  "get",
  "graph",
  "import",
  "lint",
  "list",
  "plan",
  "refresh",
  "show",
  "test",
  "validate",
]);

/** Whether this command line gains from `tuneV8`. */
function gainsFromTuning(command, argv) {
  const namesFile = !argv.at(-1).startsWith("-");
  // Converting the state to JSON is a few small loops, which end sooner if they are optimized early.
  if (command === "show" && argv.some((word) => /^--?json$/.test(word)) && !namesFile) return false;
  return tunedCommands.has(command) && !argv.some((word) => /^--?watch\b/.test(word));
}

let setFlags;

/** Does nothing on other versions of V8, or if Node was started with options, which may set the same flags. */
function tuneV8() {
  if (!isMeasuredV8 || process.execArgv.length > 0) return;
  // Node loads these globals on their first use, and would then reject their code caches.
  void [AbortController, performance];
  const { setFlagsFromString } = require("node:v8");
  const [defaults, tuned] = [0, 1].map((column) =>
    Object.entries(flags)
      .map(([name, values]) => `--${name}=${values[column]}`)
      .join(" "),
  );
  setFlags = (isTuned) => setFlagsFromString(isTuned ? tuned : defaults);
  setFlags(true);
}

/** V8 accepts a code cache, ours or that of one of Node's modules, only under the flags that it was made with. */
function withDefaultFlags(compile) {
  setFlags?.(false);
  try {
    return compile();
  } finally {
    setFlags?.(true);
  }
}

module.exports = { gainsFromTuning, tuneV8, withDefaultFlags };
