import { assist } from "./assist/assist.js";
import { diagnostics } from "./diagnostics/diagnostics.js";
import type { Feature } from "./feature.js";
import { formatting } from "./formatting.js";
import { dialectChoices } from "./initialize/dialect-choices.js";
import { navigate } from "./navigate/navigate.js";
import { planFeature } from "./plan/plan-feature.js";
import { refactor } from "./refactor/refactor.js";
import { values } from "./values/feature.js";

export const features: readonly Feature[] = [
  ...assist,
  navigate,
  refactor,
  planFeature,
  values,
  diagnostics,
  formatting,
  dialectChoices,
];
