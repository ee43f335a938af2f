// The scanner for secrets that nothing marks. It is a separate entry so that its users do not load the lint rules.

export {
  looksSecret,
  type NamedText,
  nameOfElement,
  nameOfMember,
  stringsUnderSecretNames,
  stringsWithKeyNames,
} from "./looks-secret.js";
export { randomWords } from "./random-text.js";
export { createLineScanner, looksSecretWhenDecoded } from "./scan-lines.js";
export { isNamedSecret, isNameOfPublicValue } from "./secret-names.js";
