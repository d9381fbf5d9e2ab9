// The panel's styles.

export const STYLE = `
  :host { display: block; min-width: 0; font: 13px/1.45 ui-sans-serif, system-ui, sans-serif; color: light-dark(#1c2226, #e9edef); color-scheme: inherit;
    --line: light-dark(#e2dccf, #2c363e); --soft: light-dark(#5d676c, #98a5ad); --accent: light-dark(#0f6e66, #4fc4b4); --warn: light-dark(#a8452c, #f0906f); }
  :host([popover]) { position: fixed; inset: 12px 12px auto auto; z-index: 2147483647; box-sizing: border-box; width: min(380px, 100vw - 24px); height: auto;
    max-height: calc(100dvh - 24px); margin: 0; padding: 14px 16px; overflow: auto; border: 1px solid var(--line); border-radius: 12px;
    background: light-dark(#fff, #161c20); box-shadow: 0 12px 40px #0004; text-align: start; }
  :host([hidden]), :host(:not([popover])) header { display: none; }
  header { display: flex; gap: 8px; align-items: center; margin-bottom: 10px; }
  header b { flex: 1; }
  kbd { font: inherit; color: var(--soft); }
  * { box-sizing: border-box; margin: 0; }
  section { padding: 10px 0; border-top: 1px solid var(--line); }
  section:first-of-type { border: 0; padding-top: 0; }
  h3 { font-size: 12px; font-weight: 600; color: var(--soft); margin-bottom: 6px; }
  ul { list-style: none; padding: 0; }
  code, pre { font: 12px/1.5 ui-monospace, "SF Mono", Menlo, monospace; }
  button { font: inherit; color: inherit; background: none; border: 1px solid var(--line); border-radius: 7px; padding: 4px 10px; cursor: pointer; }
  button:hover { border-color: var(--accent); }
  button:focus-visible, summary:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
  button[aria-pressed=true] { border-color: var(--warn); color: var(--warn); }
  .row { display: flex; flex-wrap: wrap; gap: 6px; }
  .state::before { content: ""; display: inline-block; width: 8px; height: 8px; margin-right: 6px; border-radius: 50%; background: var(--accent); }
  .bad.state::before { background: var(--warn); }
  .who li { display: flex; gap: 6px; align-items: baseline; padding: 2px 0; }
  .who b { font-weight: 600; overflow-wrap: anywhere; }
  .who span { color: var(--soft); }
  .log { max-height: 340px; overflow: auto; }
  .log li { border-top: 1px solid var(--line); }
  .log li:first-child { border: 0; }
  summary { cursor: pointer; padding: 4px 0; display: flex; gap: 8px; list-style: none; }
  summary::-webkit-details-marker { display: none; }
  summary code { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  summary span { color: var(--soft); font-variant-numeric: tabular-nums; }
  pre { white-space: pre-wrap; overflow-wrap: anywhere; padding: 0 0 8px 12px; }
  del { color: var(--warn); text-decoration: none; }
  ins { color: var(--accent); text-decoration: none; }
  p { color: var(--soft); overflow-wrap: anywhere; }
  [hidden] { display: none; }
  .errors h3, .errors b { color: var(--warn); }
  .errors ul, .pending ul, .data > ul { max-height: 260px; overflow: auto; }
  .errors li { padding: 2px 0; overflow-wrap: anywhere; }
  .data { font: 12px/1.6 ui-monospace, "SF Mono", Menlo, monospace; }
  .data li { overflow-wrap: anywhere; }
  .data ul ul { padding-left: 14px; }
  .data span { color: var(--soft); }
  .data summary, .pending li { display: block; padding: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .data summary::before, .data li > div::before { content: ""; display: inline-block; width: 14px; }
  .data summary::before { content: "▸"; }
  .data [open] > summary::before { content: "▾"; }
  .data [open] > summary > i { display: none; }
  .data i { font-style: normal; }
  .data button { margin: 2px 14px; padding: 0 8px; }
`
