import { existsSync } from "node:fs";

/** Other projects' test data. Without the variable the path does not exist, and the tests that need it are skipped. */
export const suitesDirectory = process.env.LANDFORM_SUITES ?? "LANDFORM_SUITES is not set";

export const haveSuites = existsSync(suitesDirectory);
