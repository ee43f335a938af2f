import { expect, it } from "vitest";
import { renderReadme } from "./render-readme.js";

it.each([
  ["**a** `<b>`", "<strong>a</strong> <code>&lt;b&gt;</code>"],
  ["<script>a()</script>", "&lt;script&gt;a()&lt;/script&gt;"],
  ["[a](javascript:b())", "[a](javascript:b())"],
  ["[a](/sign-out)", "<a>a</a>"],
  [
    '[![<b>](https://a.test/b.svg)](https://a.test/?a&"b)',
    '<a href="https://a.test/?a&amp;%22b" rel="noreferrer">&lt;b&gt;</a>',
  ],
  ['<!-- BEGIN_TF_DOCS --><a name="input_a"></a>a<br/>b', "a b"],
  ["<details><summary>a</summary> b</details>", "a b"],
])("renders %s", async (text, want) => {
  expect(await renderReadme(text)).toBe(`<p>${want}</p>\n`);
});
