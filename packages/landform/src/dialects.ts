export { dialects } from "@landform/dialect";
export { type DetectDialectOptions, detectDialect } from "./dialect-choice/detect-dialect.js";
