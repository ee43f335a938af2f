const mebibyte = 2 ** 20;

/** The largest input that is accepted. `docs/reference/files-and-network.md` lists these numbers. */
export const limits = {
  /** Of resources, data sources and ephemeral resources together, in one operation. */
  resourceInstances: 1_000_000,
  moduleInstances: 100_000,
  /** `module` blocks, each once for every way in which calls lead to it. */
  moduleCalls: 100_000,
  /** In one computed value, nested elements included. */
  valueElements: 10_000_000,
  /** Of one computed string, in UTF-16 units. */
  stringLength: 100 * mebibyte,
  /** Of what `jsonencode`, `yamlencode` and `base64gunzip` return. It is about the longest string that Node can hold. */
  encodedLength: 512 * mebibyte,
  sourceFileBytes: 100 * mebibyte,
  stateBytes: 500 * mebibyte,
  /** Of each entry in the ZIP file of a saved plan, unpacked. */
  planEntryBytes: 500 * mebibyte,
  /** Of the ZIP file of one root's plan, and of its entries together. */
  planBytes: 2048 * mebibyte,
  /** The directory entries that one call of `fileset` visits. */
  filesetEntries: 1_000_000,
  /** Arrays and objects inside each other, so that nothing that walks a parsed document can run out of stack. */
  jsonDepth: 1000,
  /** The characters, bytes, words or elements that a resource of the provider `random` draws. */
  randomLength: 2 ** 20,
} as const;

/** `1,000,000`. `toLocaleString` would load locale data. */
export function formatCount(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ",");
}

/** `100 MiB`. */
export function formatMebibytes(bytes: number): string {
  return `${Math.round(bytes / mebibyte)} MiB`;
}
