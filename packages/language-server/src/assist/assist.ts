import type { Feature } from "../feature.js";
import { completion } from "./completion.js";
import { folding } from "./folding.js";
import { hover } from "./hover.js";
import { links } from "./links.js";
import { semanticTokens } from "./semantic-tokens.js";
import { signatures } from "./signatures.js";
import { symbols } from "./symbols.js";

/**
 * Help with reading and writing a file, which may be half typed. `typing/` closes what is open and finds what surrounds
 * the cursor. `names/` lists what can be written there, from the tables in `language/`, the module and the schemas.
 */
export const assist: readonly Feature[] = [hover, completion, signatures, symbols, links, folding, semanticTokens];
