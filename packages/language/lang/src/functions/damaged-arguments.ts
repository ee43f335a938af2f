// Which functions take strings that are not UTF-8. A call of any other is refused, because its result could have wrong bytes
// without being damaged itself.
import { type CtyFunction, type FunctionError, functionRefusal, withStrayBytesReplaced } from "@landform/cty";

const hashing = "base64sha256 base64sha512 md5 sha1 sha256 sha512 uuidv5";
const onText = `chomp csvdecode endswith format formatlist indent join regex regexall replace sort split startswith strcontains
  strrev substr templatefile templatestring trim trimprefix trimspace trimsuffix`;
const onCollections = `chunklist coalesce coalescelist compact concat contains distinct element flatten index keys length lookup
  matchkeys merge one reverse setintersection setproduct setsubtract setunion slice transpose values zipmap`;
const onTypesAndMarks = `assumeequal assumelistlength assumelistlengthmax assumelistlengthmin assumemaplength assumemaplengthmax
  assumemaplengthmin assumenotnull assumesetlength assumesetlengthmax assumesetlengthmin assumestringprefix convert
  ephemeralasnull issensitive nonsensitive sensitive tobool tolist tomap tonumber toset tostring type`;

/** These hash the bytes, pass them on, or leave them out. */
const keepingBytes: ReadonlySet<string> = new Set(
  [hashing, onText, onCollections, onTypesAndMarks].flatMap((names) => names.split(/\s+/)),
);

/** In the reference tools, these replace each stray byte by U+FFFD. */
const replacingBytes: ReadonlySet<string> = new Set(["jsondecode", "lower", "title", "upper"]);

/** The built-in function `name`, which accepts damaged strings if it is listed here. */
export function withDamagedArguments(name: string, fn: CtyFunction): CtyFunction {
  if (keepingBytes.has(name)) return { ...fn, allowDamaged: true };
  if (!replacingBytes.has(name)) return fn;
  return { ...fn, allowDamaged: true, call: (args, type) => fn.call(args.map(withStrayBytesReplaced), type) };
}

/** For a function that accepts damaged strings, but not in the place of `what`. */
export function damageRefusal(what: string): FunctionError {
  return functionRefusal(
    `${what} is not valid UTF-8, and its bytes would be replaced. Pass the data in Base64, or convert it with textdecodebase64`,
  );
}
