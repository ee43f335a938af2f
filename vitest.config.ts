import { rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import path from "node:path";
import { defaultServerConditions, type Plugin } from "vite";
import { defaultExclude, defineConfig } from "vitest/config";
import { browserScripts, hasBrowserScript } from "./scripts/browser-scripts.ts";
import { hasExample, inlinedExamples } from "./scripts/inline-examples.ts";
import { constantBindings } from "./tests/support/constant-bindings.js";
import { FileTimes, LongestFirst } from "./tests/support/file-times.js";
import { leftOutFiles, runsLongTests } from "./tests/support/long-tests.js";
import { SkipReasons } from "./tests/support/skip-reasons.js";

// Each Node that a test starts would first parse these certificates, which takes longer than most commands. Only npm needs them.
process.env.NPM_EXTRA_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;
// The scripts that tests start inherit this environment, and would warn if the machine's file is missing.
delete process.env.TF_CLI_CONFIG_FILE;
// Locks and notes would otherwise name the job that runs the tests, and its commit.
const isOnGitHub = Boolean(process.env.GITHUB_ACTIONS);
delete process.env.GITHUB_ACTIONS;
// Copies of remote states must not land in the folder of the user who runs the tests.
const stateHome = path.join(tmpdir(), `landform-test-state-${process.pid}`);
process.env.XDG_STATE_HOME = stateHome;
process.once("exit", () => rmSync(stateHome, { recursive: true, force: true }));

const testsIn = (...folders: string[]) => folders.map((folder) => `${folder}/**/*.test.ts`);

// Each project starts its own workers, which all import the sources again. So there are few.
const source = {
  include: testsIn("packages/*/*/src", "tests/{conformance,equivalence,browser,manual}"),
  // Only the compiler can check an assertion about types, so those have files of their own.
  typecheck: { enabled: true, include: ["packages/*/*/src/**/*.test-d.ts"], tsconfig: "tests/tsconfig.types.json" },
};
/** These replace the limits and the clock for all of the source, so they need modules that no other file has loaded. */
const isolated = { include: ["tests/e2e/backends/transfers.test.ts"], isolate: true };
const endToEnd = {
  include: testsIn("tests/{e2e,faults,interop}"),
  exclude: [...defaultExclude, ...leftOutFiles, ...isolated.include],
  globalSetup: ["tests/build-once.ts", "tests/interop/build-fixtures.ts"],
};

// With "landform-source", tests that import `landform` get its source, and not the build.
// Node does not use the condition "module", and cannot load what the AWS SDK offers for it.
const conditions = ["landform-source", ...defaultServerConditions.filter((name) => name !== "module")];

/** The cache of transformed modules would not notice a change to a text that a module inlines. */
const uncached = (plugin: Plugin, inlinesText: (code: string) => boolean): Plugin => ({
  ...plugin,
  configureVitest({ defineCacheKeyGenerator }) {
    defineCacheKeyGenerator(({ sourceCode }) => (inlinesText(sourceCode) ? false : undefined));
  },
});

/** The limits only end a test that hangs, so they leave room for a busy machine. */
const patience = { testTimeout: 300_000, hookTimeout: 600_000, expect: { poll: { timeout: 30_000 } } };

/** Files share the modules that their worker has loaded. */
const sharedWorkers = { isolate: false, setupFiles: ["tests/measure-file.ts", "tests/reset-process.ts"] };

/** For a test file that takes more than about three seconds of processor time, if quicker tests touch its part and its guards. */
const long = { name: "long", description: "Runs where CI is set, or when its file is named.", skip: !runsLongTests };

/** For a test that adds little to the others, such as a further seed of an oracle. No guard may depend on it. */
const release = {
  name: "release",
  description: "Like long, but .ci/run needs --release to run it.",
  skip: !runsLongTests,
};

const project = (name: string, options: object) => ({
  plugins: [constantBindings, uncached(browserScripts, hasBrowserScript), uncached(inlinedExamples, hasExample)],
  ssr: { resolve: { conditions } },
  test: {
    name,
    exclude: [...defaultExclude, ...leftOutFiles],
    ...patience,
    ...sharedWorkers,
    tags: [long, release],
    ...options,
  },
});

export default defineConfig({
  test: {
    // Many long tests wait for servers and timers, so one more worker than cores keeps the cores busy.
    maxWorkers: availableParallelism() + (runsLongTests ? 1 : 0),
    sequence: { sequencer: LongestFirst },
    reporters: ["default", ...(isOnGitHub ? ["github-actions"] : []), new SkipReasons(), new FileTimes()],
    coverage: { reporter: ["text-summary", "html"], exclude: ["tests/**", "scripts/**", "**/testdata/**"] },
    fsModuleCache: true,
    projects: [project("source", source), project("e2e", endToEnd), project("isolated", isolated)],
  },
});
