export { MarksKeeper } from "./marks-keeper.js";
export type { KeyTest, SecretSources } from "./secret-sources.js";
