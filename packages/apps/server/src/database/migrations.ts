import { migration1 } from "./migration-1.js";
import { migration2 } from "./migration-2.js";
import { migration3 } from "./migration-3.js";
import { migration4 } from "./migration-4.js";
import { migration5 } from "./migration-5.js";
import { migration6 } from "./migration-6.js";
import { migration7 } from "./migration-7.js";
import { migration8 } from "./migration-8.js";
import { migration9 } from "./migration-9.js";
import { migration10 } from "./migration-10.js";
import { migration11 } from "./migration-11.js";
import { migration12 } from "./migration-12.js";
import { migration13 } from "./migration-13.js";
import { migration14 } from "./migration-14.js";
import { migration15 } from "./migration-15.js";
import { migration16 } from "./migration-16.js";
import { migration17 } from "./migration-17.js";
import { migration18 } from "./migration-18.js";

/**
 * The schema's versions. A released migration never changes: add another. Columns of type `bytea` hold sealed values,
 * except for the hash of a token.
 */
export const migrations: readonly string[] = [
  migration1,
  migration2,
  migration3,
  migration4,
  migration5,
  migration6,
  migration7,
  migration8,
  migration9,
  migration10,
  migration11,
  migration12,
  migration13,
  migration14,
  migration15,
  migration16,
  migration17,
  migration18,
];
