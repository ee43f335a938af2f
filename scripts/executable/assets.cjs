"use strict";
// The files inside the executable. Those that everyday commands need are stored as they are, and the others as NAME.gz.
const { getRawAsset } = require("node:sea");

/** The offset and length of each file in the asset `files`. */
const index = JSON.parse(Buffer.from(getRawAsset("index")).toString());
const files = getRawAsset("files");

/** A view of the executable's own bytes, which must not be changed. */
function storedAsset(name) {
  return Object.hasOwn(index, name) ? Buffer.from(files, ...index[name]) : undefined;
}

function readAsset(name) {
  const stored = storedAsset(name);
  if (stored !== undefined) return stored;
  const compressed = storedAsset(`${name}.gz`);
  if (compressed === undefined) throw new Error(`The executable has no file ${name}`);
  return require("node:zlib").gunzipSync(compressed);
}

module.exports = { readAsset, storedAsset };
