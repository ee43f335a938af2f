"use strict";
// The files inside the executable. The bundles of everyday commands are stored as wrapped/NAME, ready to compile, and the
// other files of the package as NAME.gz.
const { getRawAsset } = require("node:sea");

/** The offset and length of each file in the asset `files`. */
const index = JSON.parse(Buffer.from(getRawAsset("index")).toString());
const files = getRawAsset("files");
/** The offsets count from here, which aligns the code caches. */
const [start] = new Uint8Array(files, 0, 1);

/** A view of the executable's own bytes, which must not be changed. */
function storedAsset(name) {
  if (!Object.hasOwn(index, name)) return undefined;
  const [offset, length] = index[name];
  return Buffer.from(files, start + offset, length);
}

function readAsset(name) {
  const stored = storedAsset(name);
  if (stored !== undefined) return stored;
  const compressed = storedAsset(`${name}.gz`);
  if (compressed === undefined) throw new Error(`The executable has no file ${name}`);
  return require("node:zlib").gunzipSync(compressed);
}

module.exports = { readAsset, storedAsset };
