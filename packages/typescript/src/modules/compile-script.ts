import vm from "node:vm";

export type Script = ReturnType<typeof vm.compileFunction>;

/** `undefined` if the text is not CommonJS, or uses `import()`. */
export function compileScript(filename: string, source: string, globals: object): Script | undefined {
  if (/\b(?:await|return) import\(|\bimport\([^)]*\)\.then/.test(source)) return undefined;
  try {
    const parameters = ["exports", "require", "module", "__filename", "__dirname"];
    // Unlike a parameter, this lets the file declare its own `process`.
    const contextExtensions = new RegExp(`\\b(?:${Object.keys(globals).join("|")})\\b`).test(source)
      ? [Object.assign(Object.create(null), globals)]
      : [];
    return vm.compileFunction(source.replace(/^#!/, "//"), parameters, { filename, contextExtensions });
  } catch {
    return undefined;
  }
}
