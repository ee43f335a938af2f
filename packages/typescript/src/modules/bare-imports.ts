/** The files that are only ever loaded by a statement such as `import "./a.js"`, so that nothing can have their exports. */
export class BareImports {
  /** `undefined` once another import has taken them. */
  readonly #exports = new Map<string, object | undefined>();

  /** A file with the text `source` has loaded `file` by `specifier`. */
  note(file: string, exports: unknown, specifier: string, source: string): void {
    const isTaken = this.#exports.has(file) && this.#exports.get(file) === undefined;
    this.#exports.set(file, !isTaken && isBare(specifier, source) ? Object(exports) : undefined);
  }

  /** The files that still count, with their exports. */
  all(): readonly (readonly [string, Record<string, unknown>])[] {
    return [...this.#exports].flatMap(([file, exports]) =>
      exports === undefined
        ? []
        : [[file, typeof exports === "function" ? { default: exports } : { ...exports }] as const],
    );
  }
}

function isBare(specifier: string, source: string): boolean {
  const before = source.split(specifier).slice(0, -1);
  const bare = /(?:^|[;\n])\s*(?:import\s*|(?:await\s+)?(?:import|require)\(\s*)["']$/;
  const isChained = source.split(specifier).some((text, index) => index > 0 && /^["']\s*\)\s*[.([,]/.test(text));
  return before.length > 0 && !isChained && before.every((text) => bare.test(text.slice(-80)));
}
