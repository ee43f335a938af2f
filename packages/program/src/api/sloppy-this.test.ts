import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { withSloppyThis } from "./sloppy-this.js";

it.each([
  "(function () { this.x = 1; })(); x",
  "(function () { return () => typeof this; })()()",
  "var globalThis = (function () { var globalThis, Object; return this; })(); typeof globalThis",
  "(function () { return [typeof this, this === this]; }).call(1).join()",
  "(function () { var a = 1\n this.b = a\n return new this.Array(2).length })()",
  '(function () { "use strict"; return typeof this + (function () { return typeof this; })(); })()',
  '(function () { return (() => { "use strict"; return typeof this + (function () { return typeof this; })(); })(); })()',
  "(function () { class A { m() { return typeof this; } } return this.String((0, new A().m)()); })()",
  "(function () { return Object.keys({ [typeof this]() { return this; }, this: 'this' /* this */ }).join(); })()",
  "(function () { this.a = 1; return (function (b = this.a) { return b; }).call({ a: 2 }); })()",
  "(function (root = this, read = () => typeof this) { return typeof root + read(); })()",
  "(function (root = this) { return root === this; })()",
  "(function (a, b) { a = 5; b = 6; return [].join.call(arguments); })(0)",
  "(function (a) { arguments[0]++; return a; })(0)",
  "(function (a, b) { [].shift.call(arguments); return [a, b, arguments.length].join(); })(1, 2)",
  "(function (a) { var all = arguments; (function () { a = 1; })(); return all[0]; })(0)",
  "(function (a, b = 1) { a = 5; return arguments[0]; })(0)",
  "function A() { if (!(this instanceof A)) return new A(); this.a = 1; } A().a",
])("gives %s the same value in strict code", async (script) => {
  expect(runInNewContext(`"use strict"; ${await withSloppyThis(script)}`)).toBe(runInNewContext(script));
});
