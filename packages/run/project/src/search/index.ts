export {
  type FoundObject,
  hiddenOf,
  qualified,
  type SearchResult,
  searchResult,
  valuesOf,
} from "./findings.js";
export { parseQuery, type Query, type SearchRequest } from "./query.js";
export { SchemaPool } from "./schema-pool.js";
export { searchProject } from "./search-project.js";
export { searchState } from "./search-state.js";
