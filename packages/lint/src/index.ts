export type { Finding, Rule } from "./rule.js";
