/** For the changes since the last approval. They follow the common styles, and use their colours. */
export const changeStyles = `
#changes > .since { clear: both; padding: 12px 14px; border-top: 1px solid var(--line); }
#changes .entries { max-height: 55vh; overflow-y: auto; }
.full-window { display: none; }
#changes .full-window { display: block; float: right; margin-left: 12px; }
.since > div + div { margin-top: 14px; }
.since > p, .since > div > p { margin: 0; }
.since .entries { clear: both; margin: 6px 0 0; }
.since .entries > * + * { border-top: 1px solid var(--line); }
.since .entries .entry { display: flex; flex-wrap: wrap; gap: 2px 10px; align-items: baseline; position: relative; padding: 6px 14px 6px 28px; }
.since .entries summary::before { position: absolute; left: 12px; }
.since .entry code { font-weight: 600; }
.since :is(.entry, li) { overflow-wrap: anywhere; }
.since .entry :is(a, .counts) { gap: 8px; margin-left: auto; font-size: 12.5px; }
.since .entries ul { margin: 0; padding: 6px 14px 6px 28px; list-style: none; }
.since li { padding-block: 2px; }
.since li code { margin-right: 6px; }
#variables ul { display: flex; flex-wrap: wrap; gap: 6px; margin: 6px 0 0; padding: 0; list-style: none; }
#variables li { padding: 4px 6px 4px 10px; border: 1px solid var(--line); border-radius: 8px; }
.hunk { padding-block: 4px; border-top: 1px solid var(--line); font: 12.5px/1.5 var(--mono); }
.hunk + .hunk { border-top-style: dashed; }
.hunk > div { display: grid; grid-template-columns: 5ch 3ch minmax(0, 1fr); padding-right: 8px; }
.hunk span { color: var(--muted); text-align: right; user-select: none; }
.hunk span + span { text-align: center; }
.hunk code { white-space: pre-wrap; overflow-wrap: anywhere; tab-size: 2; }
.hunk i { color: var(--muted); }
.hunk .added { background: color-mix(in srgb, var(--green) 12%, transparent); }
.hunk .removed { background: color-mix(in srgb, var(--red) 10%, transparent); }
`;
