import type { transform } from "esbuild-wasm";

const assigned = /(?<![\w$.])([A-Za-z_$][\w$]*)\s*(?:=(?![=>])|\s(?:in|of)\s)/g;
/** Comments and strings yield keywords as candidates, which `define` rejects. */
const notGlobal = new Set(
  `arguments exports module require __dirname __filename __proto__ await break case catch class const continue debugger default
  delete do else enum export extends false finally for function if import in instanceof new null return super switch this throw
  true try typeof undefined var void while with yield`.split(/\s+/),
);
const mark = "__undeclared_";

export function isStrictScript(script: string): boolean {
  return /^(?:\s|#!.*\n|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*["']use strict["']/.test(script);
}

/** The variables that a script without "use strict" creates by assigning to them. */
export async function implicitGlobals(script: string, compile: typeof transform): Promise<readonly string[]> {
  if (isStrictScript(script)) return [];
  const namesIn = (code: string): readonly string[] => Array.from(code.matchAll(assigned), ([, name = ""]) => name);
  const candidates = namesIn(script).filter((name) => !notGlobal.has(name));
  if (candidates.length === 0) return [];
  // `define` replaces only the names that no scope declares.
  const define = Object.fromEntries(candidates.map((name) => [name, mark + name]));
  const { code } = await compile(script, { define, loader: "jsx", logLevel: "silent" });
  return namesIn(code).flatMap((name) => (name.startsWith(mark) ? name.slice(mark.length) : []));
}

/** A bundle is strict code as a whole, which can assign only to the globals that exist. */
export function withGlobals(bundled: string, names: readonly string[]): string {
  if (names.length === 0) return bundled;
  const list = JSON.stringify([...new Set(names)].sort());
  const create = `for(const name of ${list})if(!(name in globalThis))globalThis[name]=undefined;`;
  return bundled.replace(/^(?:#!.*\n)?(?:"use strict";)?/, (start) => start + create);
}

/** Older scripts take `!module.parent` for being run as a command, and the bundler gives no module a parent. */
export function withModuleParents(bundled: string): string {
  if (!/!module\d*\.parent\b|\bif\(module\d*\.parent\)|\bmodule\d*\.parent(?:\?(?!\.)|[!=]=)/.test(bundled))
    return bundled;
  return bundled.replace(/(__commonJS=.*?=\{exports:\{\})\}/, "$1,parent:{children:[],paths:[]}}");
}

/** `__toESM` makes what an ES module imports from CommonJS. A getter that calls nothing is read at once, and any other at its first use. */
const toNamespace = `__toESM=((make,copies)=>(mod,isNodeMode)=>{
const made=make(mod,isNodeMode||!("default" in Object(mod)));
if(Object(mod)!==mod)return made;
if(isNodeMode&&copies.has(mod))return copies.get(mod);
const copy=Object.create(Object.getPrototypeOf(made));
for(const key of Object.getOwnPropertyNames(made).sort()){
let member=Object.getOwnPropertyDescriptor(made,key);
if(isNodeMode&&member.get){
let value,isRead;
const get=()=>(isRead||(value=made[key],isRead=true),value),own=Object.getOwnPropertyDescriptor(mod,key).get;
if(!own||/^[^(]*\\(\\)[^(]*$/.test(own))try{get()}catch{}
member={...member,get}}
Object.defineProperty(copy,key,member)}
if(isNodeMode)copies.set(mod,copy);
return copy})(__toESM,new WeakMap);`.replaceAll("\n", "");

/** As in Node, the names of CommonJS are sorted, its default is never missing, and a declared ES module gets a copy of it. */
export function withNodeNamespaces(bundled: string): string {
  return bundled.replace(/var __toESM=\(mod,isNodeMode,target\)=>[^;]*;/, (helper) => helper + toNamespace);
}
