import { badge } from "../layout.js";

/** For files and for the objects of a state. */
export const changeBadges = {
  added: badge("good", "Added"),
  changed: badge("attention", "Changed"),
  moved: badge("neutral", "Moved"),
  removed: badge("bad", "Removed"),
} as const;

export const taintBadges = { tainted: badge("bad", "Tainted"), untainted: badge("good", "No longer tainted") };
