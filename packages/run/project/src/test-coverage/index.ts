export { coberturaReport } from "./cobertura-report.js";
export { type Coverage, type CoveredPart, countParts, type PartCount, partsBy } from "./coverage.js";
export { CoverageRecorder } from "./coverage-recorder.js";
export { lcovReport } from "./lcov-report.js";
export { measureCoverage } from "./measure-coverage.js";
