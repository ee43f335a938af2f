import { assist } from "./assist/assist.js";
import type { Feature } from "./feature.js";
import { planFeature } from "./plan/plan-feature.js";
import { values } from "./values/feature.js";

export const features: readonly Feature[] = [...assist, planFeature, values];
