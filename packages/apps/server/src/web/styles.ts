/** The colours are those of the plan's page, which the run's page embeds. */
export const styles = `
:root {
  color-scheme: light dark;
  --page: #ffffff; --panel: #f6f7f9; --line: #dcdfe5; --text: #1c2128; --muted: #5b6472; --accent: #1f5fd6;
  --red: #c4222f; --yellow: #8a6400; --green: #187738;
  --mono: ui-monospace, SFMono-Regular, Menlo, Consolas, "Liberation Mono", monospace;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #12161c; --panel: #191e26; --line: #303843; --text: #e3e8ef; --muted: #98a3b3; --accent: #74a9ff;
    --red: #ff7f7a; --yellow: #e0bb4f; --green: #5fcf80;
  }
}
* { box-sizing: border-box; }
[hidden], [popover]:not(:popover-open) { display: none !important; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
body { margin: 0; background: var(--page); color: var(--text); font: 14px/1.5 system-ui, -apple-system, "Segoe UI", sans-serif; }
a { color: var(--accent); text-decoration: none; }
a:hover { text-decoration: underline; }
h1 { margin: 0; font-size: 22px; font-weight: 600; overflow-wrap: anywhere; }
main > h1 { margin-bottom: 12px; }
h1 .muted { font-weight: 400; }
h2 { margin: 24px 0 8px; font-size: 15px; font-weight: 600; overflow-wrap: anywhere; }
b, .name { font-weight: 600; }
code, pre, textarea, dt { font: 12.5px/1.5 var(--mono); }
time, .muted, .help { color: var(--muted); }
time { white-space: nowrap; }
.help { font-size: 12.5px; }
.good { color: var(--green); } .bad { color: var(--red); } .attention { color: var(--yellow); }
.busy { color: var(--accent); } .neutral { color: var(--muted); }

header { display: flex; flex-wrap: wrap; gap: 4px 16px; justify-content: space-between; align-items: center; min-height: 48px; padding: 6px max(24px, 50% - 596px); background: var(--panel); border-bottom: 1px solid var(--line); }
header nav a { color: var(--text); }
header nav a + a::before { content: "/"; display: inline-block; margin: 0 10px; color: var(--muted); }
.brand { font-weight: 700; }
.account { display: flex; gap: 18px; align-items: center; }
main { max-width: 1240px; margin: 0 auto; padding: 20px 24px 48px; }
.heading { display: flex; flex-wrap: wrap; gap: 12px; justify-content: space-between; align-items: center; margin-bottom: 16px; }
.heading p { margin: 2px 0 0; }
.row { display: flex; flex-wrap: wrap; gap: 8px 12px; align-items: center; }
#actions, #buttons { display: contents; }
.row.end { justify-content: end; }
.row.below { margin-top: 12px; }
.tabs { display: flex; gap: 22px; margin-bottom: 20px; overflow-x: auto; box-shadow: inset 0 -1px var(--line); white-space: nowrap; scrollbar-width: thin; }
.tabs a { padding: 8px 0; border-bottom: 2px solid transparent; color: var(--muted); }
.tabs [aria-current="page"] { border-color: var(--accent); color: var(--text); font-weight: 600; }
.split { display: grid; grid-template-columns: 170px minmax(0, 760px); gap: 0 32px; align-items: start; }
.split > div > :first-child, fieldset > :first-child { margin-top: 0; }
.side { display: flex; flex-direction: column; gap: 2px; }
.side a { padding: 6px 10px; border-radius: 6px; color: var(--muted); }
.side [aria-current="page"] { background: var(--panel); color: var(--text); font-weight: 600; }
.pager { display: flex; gap: 16px; justify-content: center; margin-top: 16px; }
.tiles { display: grid; grid-template-columns: repeat(5, 1fr); gap: 12px; margin-bottom: 16px; }
.tiles a { display: flex; gap: 10px; align-items: baseline; padding: 8px 14px; border: 1px solid var(--line); border-radius: 8px; color: var(--text); text-decoration: none; }
.tiles a:hover, .tiles [aria-current="true"] { border-color: var(--accent); background: var(--panel); }
.tiles b { font-size: 22px; }
.filters { gap: 8px; margin-bottom: 16px; }
.filters input { flex: 1 1 130px; min-width: 0; }
.filters input:first-child { flex-grow: 3; }
.filters select { max-width: 220px; }
.filters [type="date"] { flex: none; height: 35px; }

.scroll { overflow-x: auto; border: 1px solid var(--line); border-radius: 8px; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 8px 14px; text-align: left; vertical-align: baseline; }
th { background: var(--panel); color: var(--muted); font-size: 12px; font-weight: 600; white-space: nowrap; }
td { border-top: 1px solid var(--line); }
td .row.end { flex-wrap: nowrap; }
.workspaces, .pairs, .even { table-layout: fixed; overflow-wrap: anywhere; }
.workspaces th:nth-child(1) { width: 24%; } .workspaces th:nth-child(2) { width: 17%; } .workspaces th:nth-child(4) { width: 13%; }
.workspaces th:last-child, .workspaces td:last-child { width: 84px; text-align: right; font-variant-numeric: tabular-nums; }
.workspaces .name { margin-right: 6px; color: var(--text); }
.audit, .runs, .objects { overflow-wrap: anywhere; }
.audit th:is(:first-child, :last-child) { width: 1%; }
.audit a code { white-space: nowrap; }
.audit code { font-size: 11.5px; }
.runs .name { color: var(--text); }
.runs .counts { flex-wrap: wrap; gap: 0 12px; }
.runs th:first-child { width: 31%; } .runs th:nth-child(2) { width: 17%; }
.runs td:nth-child(5) { overflow-wrap: normal; }
.runs .tag { color: var(--accent); }
.objects { table-layout: fixed; }
.objects :is(th, td) { padding-block: 5px; }
.objects th:nth-child(2), .objects th:last-child { width: 110px; } .objects th:nth-child(3) { width: 290px; }
.objects:has([data-label="Wave"]) th:nth-child(2) { width: 160px; }
.objects:has([data-label="Wave"]) th:nth-child(3) { width: 110px; } .objects:has([data-label="Wave"]) th:nth-child(4) { width: 290px; }
.objects :is(th, td):last-child { text-align: right; font-variant-numeric: tabular-nums; }
#progress:has(table) { margin-bottom: 12px; }
#progress .scroll { max-height: 40vh; margin-top: 8px; }
#objects .scroll { margin-top: 8px; }
#inputs p { margin: 0 0 8px; }
.progress { display: flex; gap: 12px; align-items: center; white-space: nowrap; }
progress { flex: 1; width: 0; height: 6px; overflow: hidden; appearance: none; border: 0; border-radius: 3px; background: var(--line); }
::-webkit-progress-bar { background: none; }
::-webkit-progress-value { background: var(--green); }
::-moz-progress-bar { background: var(--green); }
.graph { max-height: 70vh; margin-bottom: 12px; background: var(--panel); }
.graph svg { display: block; margin: auto; }
.graph .reads { color: color-mix(in srgb, var(--muted) 55%, var(--panel)); } .graph .causes { color: var(--accent); }
.graph marker { fill: currentColor; }
.edge { fill: none; stroke: currentColor; stroke-width: 1.5; }
.box { display: flex; flex-direction: column; gap: 3px; justify-content: center; height: 100%; padding: 0 12px; border: 1px solid var(--line); border-radius: 8px; background: var(--page); color: var(--text); outline-offset: -2px; }
.box:hover { border-color: var(--accent); text-decoration: none; }
.box:is(.unchanged, .held) { border-style: dashed; background: var(--panel); color: var(--muted); }
.box b { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.box .row { flex-wrap: nowrap; gap: 4px; }
.box .counts { gap: 8px; font-size: 13px; }
.box .progress { flex: 1; }
.members { table-layout: fixed; overflow-wrap: anywhere; }
.members th:nth-child(1) { width: 20%; } .members th:nth-child(2) { width: 14%; } .members th:nth-child(3) { width: 27%; }
.members .counts { flex-wrap: wrap; gap: 0 12px; }
summary .counts { margin-left: 12px; font-weight: 400; }
.version { display: flex; flex-wrap: wrap; gap: 8px 12px; justify-content: space-between; align-items: center; margin: 16px 0 8px; overflow-wrap: anywhere; }
h2 code { font: inherit; font-family: var(--mono); }
.pairs th:first-child { width: 30%; }
.run { display: flex; gap: 8px; justify-content: space-between; }
.aside { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.reason { display: block; margin-top: 2px; }
.run span, td .reason { display: -webkit-box; overflow: hidden; -webkit-box-orient: vertical; -webkit-line-clamp: 3; }
:is(.reason, .notice, .value) time { color: inherit; }
.value { white-space: pre-wrap; overflow-wrap: anywhere; }
.empty { margin: 0; padding: 28px; border: 1px dashed var(--line); border-radius: 8px; color: var(--muted); text-align: center; }
.empty .secret { display: block; width: fit-content; margin: 14px auto 0; color: var(--text); text-align: left; white-space: pre-wrap; }
.badge, .tag { display: inline-block; margin-right: 4px; padding: 1px 8px; border-radius: 11px; font-size: 12px; white-space: nowrap; }
.badge { background: color-mix(in srgb, currentColor 12%, transparent); font-weight: 600; }
h1 .badge { vertical-align: middle; }
.tag { padding: 0 6px; border-radius: 4px; background: var(--panel); color: var(--muted); }
.counts { display: inline-flex; gap: 12px; white-space: nowrap; }
.notice { display: flex; gap: 12px; justify-content: space-between; align-items: center; margin: 0 0 12px; padding: 9px 14px; border-left: 3px solid; border-radius: 6px; background: color-mix(in srgb, currentColor 9%, transparent); overflow-wrap: anywhere; }
.notice > span { color: var(--text); }
.notice button { margin-block: -3px; padding-block: 3px; }
pre.notice { display: block; font: inherit; white-space: pre-wrap; }

input, select, textarea, button { max-width: 100%; padding: 6px 10px; border: 1px solid var(--line); border-radius: 6px; background: var(--page); color: var(--text); }
input, select, button { font: inherit; }
select { height: 35px; }
textarea { resize: vertical; }
button { padding: 6px 14px; cursor: pointer; white-space: nowrap; }
button:hover { border-color: var(--muted); }
button.primary { border-color: var(--accent); background: var(--accent); color: var(--page); font-weight: 600; }
button.danger { color: var(--red); font-weight: 600; }
a.button { padding: 6px 14px; border-radius: 6px; background: var(--accent); color: var(--page); font-weight: 600; text-align: center; }
button.quiet { padding: 0; border: 0; background: none; color: var(--accent); }
[aria-busy="true"] button { opacity: 0.6; cursor: progress; }
fieldset { min-width: 0; margin: 0; padding: 0; border: 0; }
fieldset > :last-child { margin-bottom: 0; }
fieldset:disabled button { display: none; }
legend { padding: 0; font-weight: 600; }
label { display: flex; flex-direction: column; gap: 3px; font-weight: 600; }
label > *, label.check { font-weight: 400; }
label.check { flex-direction: row; gap: 6px; align-items: baseline; padding-block: 2px; }
.card { display: flex; flex-direction: column; gap: 14px; max-width: 760px; margin: 16px 0; padding: 18px; border: 1px solid var(--line); border-radius: 8px; }
pre.card { overflow-x: auto; }
.card > h2, .card > p { margin: 0; }
.card > button { align-self: start; }
.card > .row > label:not(.check) { flex: 1 1 200px; align-self: start; min-width: 0; }
.card[popover] { width: min(520px, 100% - 24px); max-height: 84vh; margin: 10vh auto auto; padding: 22px; background: var(--page); color: var(--text); box-shadow: 0 12px 40px #0004; }
.card[popover]:has([type="file"]) { width: min(760px, 100% - 24px); }
body:has(:popover-open) { pointer-events: none; }
:popover-open { pointer-events: auto; }
.toast { position: fixed; inset: 8px 0 auto; width: fit-content; margin: auto; padding: 5px 16px; border-radius: 6px; background: var(--text); color: var(--page); }
::placeholder { color: var(--muted); }
::backdrop { background: #0007; }
.readme { display: block; max-width: none; overflow-x: auto; }
.readme > :is(h2, h3) { margin: 24px 0 8px; font-size: 15px; }
.readme > h2 { font-size: 18px; }
.readme > p { margin: 12px 0; }
.readme pre { padding: 12px; overflow-x: auto; background: var(--panel); }
.readme a:not([href]) { color: inherit; text-decoration: none; }
.narrow { max-width: 420px; margin: 12vh auto; }
.secret { padding: 10px; border-radius: 6px; background: var(--panel); overflow-wrap: anywhere; user-select: all; }
.decision { margin-bottom: 16px; }
.decision input { flex: 1; }
.decision:not(:has(#buttons button, [placeholder]:not(:placeholder-shown))) { display: none; }

details, .entries { margin-bottom: 12px; overflow: hidden; border: 1px solid var(--line); border-radius: 8px; }
summary { padding: 8px 14px; background: var(--panel); font-weight: 600; cursor: pointer; }
summary a { float: right; font-weight: 400; }
iframe, .log { display: block; width: 100%; border: 0; border-top: 1px solid var(--line); }
iframe { height: 68vh; min-height: 420px; }
.log { min-height: 64px; max-height: 60vh; margin: 0; padding: 12px 14px; overflow: auto; white-space: pre-wrap; overflow-wrap: anywhere; }
.entries details { margin: 0; border-width: 1px 0 0; border-radius: 0; }
.entries details:first-child { border: 0; }
.entries summary { display: flex; gap: 10px; align-items: baseline; background: none; font-weight: 400; }
.entries summary::before { content: "›"; color: var(--muted); }
.entries [open] summary::before { rotate: 90deg; }
.entries [open] summary, .entries summary:hover { background: var(--panel); }
.entries summary a { margin-left: auto; }
.entries summary code { font-weight: 600; overflow-wrap: anywhere; }
.entries dl, .entries p { margin: 0; padding: 10px 14px 10px 30px; }
.entries .actions { padding: 10px 14px; border-top: 1px solid var(--line); }
.entries .card p { padding: 9px 14px; }
.entries dt { min-width: 180px; }
.aside { flex: 1; color: var(--muted); font: 12.5px/1.5 var(--mono); }
dl { display: grid; grid-template-columns: fit-content(40%) minmax(0, 1fr); gap: 3px 24px; align-items: baseline; margin: 0; }
dt { color: var(--muted); overflow-wrap: anywhere; }
dd { display: flex; flex-wrap: wrap; gap: 3px 8px; align-items: baseline; margin: 0; }
del, ins { padding: 0 6px; border-radius: 4px; background: color-mix(in srgb, currentColor 10%, transparent); text-decoration: none; }
del { color: var(--red); } del::before { content: "− "; }
ins { color: var(--green); } ins::before { content: "+ "; }

@media (max-width: 760px) {
  header, main { padding-inline: 12px; }
  .scroll :is(table, tbody, tr) { display: block; }
  .scroll tr { padding: 8px 12px; }
  .scroll tr + tr { border-top: 1px solid var(--line); }
  .scroll table tr td[data-label] { display: flow-root; width: auto; padding: 1px 0 1px 96px; border: 0; text-align: left; overflow-wrap: anywhere; }
  .scroll td::before { content: attr(data-label); float: left; width: 88px; margin: 2px 0 0 -96px; overflow-wrap: normal; color: var(--muted); font-size: 12px; font-weight: 600; }
  .scroll table tr td[data-label=""]:has(.end) { padding-left: 0; }
  .scroll .compact tr { display: flex; flex-wrap: wrap; gap: 0 14px; align-items: baseline; }
  .scroll .compact tr td[data-label] { min-width: 0; padding-left: 0; }
  .scroll .compact tr td:first-child { flex-basis: 100%; }
  .scroll .compact td::before { width: auto; margin-inline: 0 6px; }
  .scroll thead, .scroll table tr td[data-label]:empty, summary .aside, summary .muted { display: none; }
  td .counts { flex-wrap: wrap; gap: 0 12px; }
  td .reason { -webkit-line-clamp: 4; }
  td .row.end { flex-wrap: wrap; }
  .tabs { column-gap: 16px; }
  .tiles { grid-template-columns: 1fr 1fr; gap: 8px; }
  .filters input:first-child { flex-grow: 1; }
  .filters select { flex: 1 1 40%; max-width: 100%; }
  .split, dl { grid-template-columns: minmax(0, 1fr); }
  .side { flex-flow: row wrap; margin-bottom: 16px; }
  .decision input { flex-basis: 100%; }
}
`;
