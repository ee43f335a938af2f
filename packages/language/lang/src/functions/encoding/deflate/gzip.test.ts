import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { gunzip } from "./gunzip.js";
import { gzip, gzipHeader, gzipTrailer } from "./gzip.js";

/** Bytes that look random but are the same in each run. */
function noise(length: number): Uint8Array {
  let state = 1;
  return Uint8Array.from({ length }, () => {
    state = (Math.imul(state, 1103515245) + 12345) >>> 0;
    return state >>> 24;
  });
}

const text = (repeated: string, times: number) => new TextEncoder().encode(repeated.repeat(times));
const inputs = {
  nothing: new Uint8Array(0),
  "one byte": Uint8Array.of(65),
  "a short text": text("hello, hello, hello", 1),
  "a long text": text("The quick brown fox jumps over the lazy dog. ", 5000),
  zeros: new Uint8Array(200_000),
  noise: noise(100_000),
  "noise and text": Uint8Array.of(...noise(70_000), ...text("abc", 3000), ...noise(10)),
};

describe.each(Object.entries(inputs))("%s", (_, input) => {
  it("is read by others as it was written", () => {
    expect(Buffer.compare(gunzipSync(gzip(input)), input)).toBe(0);
  });

  it.each([0, 1, 6, 9])("is read as others wrote it, at level %i", (level) => {
    const output = gunzip(gzipSync(input, { level }));
    expect(output instanceof Uint8Array && Buffer.compare(output, input)).toBe(0);
  });
});

describe("gzip", () => {
  // Taken from the output of Go's compress/gzip.
  it.each([
    { input: "", want: "H4sIAAAAAAAA/wAAAP//AQAA//8AAAAAAAAAAA==" },
    { input: "hello", want: "H4sIAAAAAAAA/8pIzcnJBwAAAP//AQAA//+GphA2BQAAAA==" },
  ])("writes the bytes that Go writes for '$input'", ({ input, want }) => {
    expect(Buffer.from(gzip(new TextEncoder().encode(input))).toString("base64")).toBe(want);
  });
});

describe("gunzip", () => {
  const hello = text("hello", 1);
  const file = gzip(hello);

  it.each([
    { what: "a wrong checksum", bytes: file.with(-8, 0) },
    { what: "a wrong length", bytes: file.with(-4, 6) },
    { what: "a wrong checksum of an earlier member", bytes: Uint8Array.of(...file.with(-8, 0), ...file) },
    { what: "a byte after the end", bytes: Uint8Array.of(...gzip(inputs.nothing), 0) },
    { what: "a second trailer", bytes: Uint8Array.of(...file, ...file.slice(-8)) },
    { what: "another kind of file", bytes: new Uint8Array(20) },
  ])("refuses $what", ({ bytes }) => {
    expect(gunzip(bytes)).toBeUndefined();
  });

  it("refuses a file that is cut anywhere but between members", () => {
    const two = Uint8Array.of(...file, ...gzipSync(inputs["a short text"]));
    expect([...two.keys()].filter((length) => gunzip(two.slice(0, length)))).toEqual([file.length]);
  });

  it("never gives other content when a bit is flipped", () => {
    const content = noise(200).map((byte) => 97 + (byte % 8));
    const whole = gzip(content);
    const results = [...whole].flatMap((byte, index) =>
      [1, 2, 4, 8, 16, 32, 64, 128].map((bit) => gunzip(whole.with(index, byte ^ bit))),
    );
    expect(results.filter((result) => result && Buffer.compare(result, content) !== 0)).toEqual([]);
  });

  it("reads members one after the other, wherever they end", () => {
    const members = Array.from({ length: 400 }, (_, index) => text("hello", index % 7));
    const output = gunzip(Buffer.concat(members.map((member) => gzipSync(member))));
    expect(Buffer.compare(output, Buffer.concat(members))).toBe(0);
  });

  it("skips the extra field, the name and the comment", () => {
    const header = [...gzipHeader.with(3, 4 | 8 | 16), 1, 0, 7, ...text("name\0comment\0", 1)];
    expect(gunzip(Uint8Array.of(...header, ...file.slice(gzipHeader.length)))).toEqual(hello);
  });

  it("reads a block of more than 128 KiB without a match", () => {
    const content = text("a", 300_000);
    // A final block with the fixed code, in which "a" is 10010001 and the end is seven zeros.
    const block = Buffer.concat([Uint8Array.of(0x4b), Buffer.alloc(content.length - 1, 0x4c), Uint8Array.of(4, 0)]);
    const long = Buffer.concat([gzipHeader, block, gzipTrailer(content)]);
    expect(Buffer.compare(gunzip(long), gunzipSync(long))).toBe(0);
  });
});
