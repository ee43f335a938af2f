import { writeFileSync } from "node:fs";
import path from "node:path";
import { movedPages } from "./moved-pages.js";

/** Write a file at each old address that sends the browser on, since a static host has no rules for that. */
export function writeRedirects(outDir: string, base: string): void {
  for (const [old, page] of Object.entries(movedPages)) {
    const address = `${base}docs/${page}.html`;
    const html = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<meta http-equiv="refresh" content="0; url=${address}">
<link rel="canonical" href="${address}">
<p>This page has <a href="${address}">moved</a>.</p>
</html>
`;
    writeFileSync(path.join(outDir, "docs", `${old}.html`), html);
  }
}
