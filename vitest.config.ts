import { availableParallelism } from "node:os";
import { defaultServerConditions, type Plugin } from "vite";
import { defineConfig } from "vitest/config";
import { browserScripts, hasBrowserScript } from "./scripts/browser-scripts.mjs";
import { SkipReasons } from "./tests/support/skip-reasons.js";

// Each Node that a test starts would first parse these certificates, which takes longer than most commands. Only npm needs them.
process.env.NPM_EXTRA_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;

const units = {
  include: ["packages/*/*/src/**/*.test.ts", "providers/*/src/**/*.test.ts"],
  // Only the compiler can check an assertion about types, so those have files of their own.
  typecheck: { enabled: true, include: ["packages/*/*/src/**/*.test-d.ts"], tsconfig: "tests/tsconfig.types.json" },
};
const conformance = {
  include: ["conformance", "equivalence", "browser", "manual"].map((name) => `tests/${name}/**/*.test.ts`),
};
const endToEnd = {
  include: ["tests/e2e/**/*.test.ts", "tests/faults/**/*.test.ts"],
  globalSetup: ["tests/build-once.ts"],
};
const interop = {
  include: ["tests/interop/**/*.test.ts"],
  globalSetup: ["tests/build-once.ts", "tests/interop/build-fixtures.ts"],
};

/** Packages are tested as they are written; what their `exports` offer besides is made for programs elsewhere. */
// Node does not use the condition "module", and cannot load what the AWS SDK offers for it.
const conditions = ["landform-source", ...defaultServerConditions.filter((name) => name !== "module")];

/**
 * Vite turns a re-export into a getter that calls another and swallows its exceptions. When the stack is nearly full, the
 * import is then undefined instead of overflowing, which breaks tests of deep recursion at random. Constants do not.
 */
const directExports: Plugin = {
  name: "direct-exports",
  enforce: "post",
  transform: {
    filter: { id: /\/packages\/\w+\/[\w-]+\/src\/index\.ts$/ },
    handler: (code) =>
      code.replace(/^export \{([^}]+)\} from ("[^"]+");/gm, (_, names: string, source: string, offset: number) => {
        const members = names.replaceAll(" as ", ": ");
        return `import * as from${offset} from ${source}; export const {${members}} = from${offset};`;
      }),
  },
};

/** The cache of transformed modules would not notice a change to a script that a module inlines. */
const uncachedBrowserScripts: Plugin = {
  ...browserScripts,
  configureVitest({ experimental_defineCacheKeyGenerator }) {
    experimental_defineCacheKeyGenerator(({ sourceCode }) => (hasBrowserScript(sourceCode) ? false : undefined));
  },
};

/** The limits only end a test that hangs, so they leave room for a busy machine. */
const patience = { testTimeout: 300_000, hookTimeout: 600_000, expect: { poll: { timeout: 30_000 } } };

/** No test mocks a module, so files can share the modules that their worker has loaded. */
const sharedWorkers = { isolate: false, setupFiles: ["tests/reset-process.ts", "tests/support/sampling.ts"] };

/** `npm test` ends within ten minutes, so a test file that takes longer than about ten seconds gets this tag. */
const long = { name: "long", description: "Runs only where CI is set.", skip: !process.env.CI };

/** For slow tests that depend on no other test. A guard, such as a test of secrets, approvals or access, never gets it. */
const sampled = { name: "sampled", description: "Runs in a third of the commits, or with LANDFORM_ALL_CASES=1." };

const project = (name: string, options: object) => ({
  plugins: [directExports, uncachedBrowserScripts],
  ssr: { resolve: { conditions } },
  test: { name, ...patience, ...sharedWorkers, tags: [long, sampled], ...options },
});

export default defineConfig({
  test: {
    // Many tests wait for servers and timers, so one more worker than cores keeps the cores busy.
    maxWorkers: availableParallelism() + 1,
    globalSetup: ["tests/support/choose-sample.ts"],
    reporters: ["default", ...(process.env.GITHUB_ACTIONS ? ["github-actions"] : []), new SkipReasons()],
    coverage: { reporter: ["text-summary", "html"], exclude: ["tests/**", "scripts/**", "**/testdata/**"] },
    experimental: { fsModuleCache: true },
    projects: [
      project("units", units),
      project("conformance", conformance),
      project("interop", interop),
      project("e2e", endToEnd),
    ],
  },
});
