import type { Feature } from "./feature.js";
import { planFeature } from "./plan/plan-feature.js";

export const features: readonly Feature[] = [planFeature];
