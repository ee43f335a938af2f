/** An element's action sets `--tone`, from which its text, border and background take their colour. */
export const styles = `
:root {
  color-scheme: light dark;
  --page: #ffffff; --panel: #f6f7f9; --line: #dcdfe5; --text: #1c2128; --muted: #5b6472; --accent: #1f5fd6;
  --red: #c4222f; --orange: #b8480a; --yellow: #8a6400; --green: #187738; --blue: #0d6c94;
  --mono: ui-monospace, SFMono-Regular, Menlo, Consolas, "Liberation Mono", monospace;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #12161c; --panel: #191e26; --line: #303843; --text: #e3e8ef; --muted: #98a3b3; --accent: #74a9ff;
    --red: #ff7f7a; --orange: #ffa25e; --yellow: #e0bb4f; --green: #5fcf80; --blue: #62c3ec;
  }
}
.destroy, .delete, .error, .changed .before { --tone: var(--red); }
.replace, .forget { --tone: var(--orange); }
.update, .warning { --tone: var(--yellow); }
.create, .changed .after { --tone: var(--green); }
.invoke, .read, .import, .move, .output { --tone: var(--blue); }
.deferred, .drift, .unchanged { --tone: var(--muted); }
* { box-sizing: border-box; --tint: color-mix(in srgb, var(--tone) 10%, var(--page)); }
[hidden] { display: none !important; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: -2px; }

body { margin: 0; background: var(--page); color: var(--text); font: 14px/1.45 system-ui, -apple-system, "Segoe UI", sans-serif; }
code, .code, kbd, pre, tbody { font: 12.5px/1.5 var(--mono); }
button, input, select { font: inherit; color: inherit; background: var(--page); border: 1px solid var(--line); border-radius: 6px; }
button { cursor: pointer; }
a { color: var(--accent); }
p { margin: 4px 0; }
.muted, .location, h1 span, h3 span, footer { color: var(--muted); font-weight: 400; }
#fallback { margin: 24px; white-space: pre-wrap; }

#app { display: grid; grid-template: auto minmax(0, 1fr) / clamp(300px, 30%, 480px) minmax(0, 1fr); height: 100vh; }
header { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 8px 24px; align-items: center; justify-content: space-between; padding: 12px 16px; border-bottom: 1px solid var(--line); }
h1 { margin: 0; font-size: 17px; }
h1 span { margin-left: 6px; font-size: 15px; }
#kinds { display: flex; flex-wrap: wrap; gap: 6px; }
#kinds button { padding: 3px 11px; border-radius: 99px; background: var(--tint); border-color: transparent; color: var(--tone); }
#kinds button:hover { border-color: var(--tone); }
#kinds button[aria-pressed="true"] { background: var(--tone); color: var(--page); }
#kinds button:focus-visible { outline-offset: 1px; }
#kinds b { margin-right: 5px; }
#notices { flex-basis: 100%; max-height: 24vh; overflow: auto; }
#notices:empty { display: none; }
summary { cursor: pointer; font-weight: 600; }
.note, .finding { margin: 4px 0; padding: 5px 10px; border-left: 3px solid var(--tone); background: var(--tint); overflow-wrap: anywhere; }
.note { --tone: var(--blue); }
.finding > * { margin-right: 10px; }
.finding b, .entry b { color: var(--tone); }
.finding p { margin: 0; white-space: pre-wrap; }

nav { display: flex; flex-direction: column; min-height: 0; background: var(--panel); border-right: 1px solid var(--line); }
#filters { display: flex; flex-wrap: wrap; gap: 6px; padding: 10px 12px; border-bottom: 1px solid var(--line); }
#filters > * { flex: 1 1 120px; min-width: 0; padding: 5px 8px; }
#filters > input { flex-basis: 100%; }
#list { flex: 1; overflow-y: auto; outline: none; }
#entries { position: relative; }
.entry { position: absolute; left: 0; right: 0; height: 48px; display: grid; grid-template-columns: 32px minmax(0, 1fr); align-content: center; column-gap: 10px; padding: 0 12px; cursor: pointer; }
.entry.consequence { left: 27px; border-left: 2px solid var(--line); }
.entry.caused { margin-left: 14px; }
.sources { position: absolute; left: 0; right: 0; height: 48px; padding: 22px 12px 0; border-top: 1px solid var(--line); color: var(--muted); font-size: 12px; }
.component { position: absolute; left: 0; right: 0; height: 48px; padding: 20px 12px 0; border-top: 1px solid var(--line); background: var(--page); }
.component code { font-weight: 600; }
.entry > *, .sources, .component { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.entry small { color: var(--muted); font-size: 12px; }
.entry:hover, .entry[aria-selected="true"] { background: color-mix(in srgb, var(--accent) 10%, var(--panel)); }
.entry[aria-selected="true"] { box-shadow: inset 3px 0 var(--muted); }
#list:focus .entry[aria-selected="true"] { box-shadow: inset 3px 0 var(--accent); }
.symbol { grid-row: span 2; align-self: center; text-align: center; font: 700 12px/22px var(--mono); border-radius: 5px; color: var(--tone); background: color-mix(in srgb, var(--tone) 15%, transparent); }
footer { display: flex; flex-wrap: wrap; justify-content: space-between; padding: 6px 12px; border-top: 1px solid var(--line); font-size: 12px; }
kbd { margin-left: 4px; padding: 0 4px; font-size: 11px; border: 1px solid var(--line); border-radius: 4px; background: var(--page); }

main { overflow-y: auto; padding: 18px 24px 32px; overflow-wrap: anywhere; }
h2 { display: flex; gap: 10px; align-items: baseline; margin: 0 0 6px; }
h2 code { font-size: 16px; font-weight: 600; }
h3 { margin: 0 0 6px; font-size: 14px; }
h3 span { margin-left: 10px; }
.badge { flex: none; padding: 2px 9px; border-radius: 5px; font-size: 13px; background: var(--tone); color: var(--page); }
section { margin-top: 18px; }
.empty { margin-top: 20vh; text-align: center; color: var(--muted); }

.values { margin-top: 12px; border: 1px solid var(--line); border-radius: 8px; overflow: hidden; }
table { width: 100%; table-layout: fixed; border-collapse: collapse; }
th, td { padding: 4px 10px; text-align: left; vertical-align: top; font-weight: 400; white-space: pre-wrap; }
thead th { background: var(--panel); color: var(--muted); font-size: 12px; text-transform: capitalize; }
thead th:first-child:nth-last-child(3) { width: 38%; }
tbody tr { border-top: 1px solid var(--line); }
.same, .placeholder { color: var(--muted); }
.placeholder { font-style: italic; }
.changed .before, .changed .after, .line:not(.no-op, .folded) { background: var(--tint); }
mark { color: inherit; border-radius: 2px; background: color-mix(in srgb, var(--tone) 32%, transparent); }
.forces { display: inline-block; margin-left: 8px; padding: 0 6px; border-radius: 4px; font: 600 11px/18px system-ui, sans-serif; --tone: var(--red); color: var(--tone); background: var(--tint); }
.lines { padding: 4px 0; }
.line { padding-left: 28px; text-indent: -18px; }
.line::before { content: "  "; color: var(--tone); }
.line.folded { color: var(--muted); font-style: italic; }
.line.create::before { content: "+ "; }
.line.delete::before { content: "- "; }
#all-rows { width: 100%; padding: 5px 10px; text-align: left; font-size: 12.5px; color: var(--accent); background: var(--panel); border-width: 1px 0 0; border-radius: 0; }

.causes ul { margin: 0 0 0 4px; padding-left: 14px; list-style: none; border-left: 1px solid var(--line); font: 12.5px/1.5 var(--mono); }
.causes summary, .causes p { margin: 3px 0; font-weight: 400; }
.causes p { padding-left: 15px; }
.causes .decisive { color: var(--red); font-weight: 600; }
.step { display: flex; flex-wrap: wrap; gap: 0 10px; align-items: baseline; padding: 2px 0; }
.source { padding: 1px 6px; border-radius: 4px; background: var(--panel); box-shadow: inset 0 0 0 1px var(--line); }
.step .location { font-size: 11.5px; }

.graph { overflow-x: auto; }
svg { display: block; max-width: 100%; }
svg path { fill: none; stroke: var(--muted); stroke-opacity: 0.6; }
svg text { fill: var(--text); }
svg .code { font-size: 11.5px; }
svg .small { fill: var(--muted); font-size: 11.5px; }
.node rect { fill: var(--tint); stroke: var(--tone); }
.node.unchanged rect { fill: var(--page); stroke: var(--line); }
.node:not(.unchanged) .small { fill: var(--tone); }
.node.own rect, a.node:hover rect { stroke-width: 2.5; }

@media (max-width: 760px) {
  #app { grid-template: auto 45vh auto / minmax(0, 1fr); height: auto; }
  main { padding: 16px 12px; }
}
`;
