// @module-tag release
import { benchmarks } from "./benchmarks.js";
import { runBenchmarks } from "./run-benchmarks.js";

runBenchmarks(benchmarks.tools);
