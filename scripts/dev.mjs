#!/usr/bin/env node
// Runs the command as the source is now: `npm run dev -- ARGUMENTS`, or this file in place of bin/landform.
import "../bin/check-node.js";

// An old Node would fail on a static import before the check runs.
await import("./dev/main.mjs");
