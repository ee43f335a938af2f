import vm from "node:vm";

export type Script = ReturnType<typeof vm.compileFunction>;

const comparesGlobal = /[=!]=\s*global(?:This)?\b(?!\s*[.[]|\?\.)|(?<!typeof |\.)\bglobal(?:This)?\s*[=!]=/;
/** The ways in which non-strict code gets the process's global object as its `this`. */
const getsGlobal =
  /\b(?:const|let|var)\s+[\w$]+\s*=\s*this\s*[;,\n]|\breturn this\b[\s;"'`})]*\(\)|\bthis\s*[=!]==?\s*global|\bglobal(?:This)?\s*[=!]==?\s*this\b/;

/** `undefined` if the text is not CommonJS, or needs the compiler, as `import()` does. */
export function compileScript(filename: string, source: string, given: object): Script | undefined {
  if (/\b(?:await|return) import\(|\bimport\([^)]*\)\.then/.test(source)) return undefined;
  const comparesReceiver = comparesGlobal.test(source) && getsGlobal.test(source);
  // Only the compiler can give `this` the run's global object. A file that needs none of its own members gets Node's.
  if (comparesReceiver && /\b(?:global|globalThis)\.(?:process|console|fetch)\b/.test(source)) return undefined;
  const globals = comparesReceiver ? { ...given, global: globalThis, globalThis } : given;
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
