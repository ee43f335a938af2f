/** Where a position in HCL text is. */
export type HclContext = "code" | "text" | "comment";

const codeTokens = /"|<<-?([\w-]+)\r?\n|#|\/\/|\/\*|[{}]/g;

/** The context at the end of `text`, which is the start of an expression. */
export function contextAtEnd(text: string): HclContext {
  /** For each open construct, the pattern of what can come next in it. `undefined` stands for braces around code. */
  const open: (RegExp | undefined)[] = [];
  for (let at = 0; ;) {
    const inText = open.at(-1);
    const pattern = inText ?? codeTokens;
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match === null) return inText === undefined ? "code" : "text";
    const [token, marker] = match;
    at = match.index + token.length;
    if (inText !== undefined) {
      if (token === "${" || token === "%{") open.push(undefined);
      else if (!/^(?:\\|\$\$|%%)/.test(token)) open.pop();
    } else if (token === "#" || token.startsWith("/")) {
      at = text.indexOf(token === "/*" ? "*/" : "\n", at);
      if (at === -1) return "comment";
      if (token === "/*") at += 2;
    } else if (token === "}") open.pop();
    else open.push(token === "{" ? undefined : textTokens(marker));
  }
}

/** Escapes, the start of an interpolation, and the end of a quoted string or of the heredoc with this marker. */
function textTokens(marker: string | undefined): RegExp {
  const own = marker === undefined ? '\\\\.|"' : `^[ \\t]*${marker}\\r?$`;
  return new RegExp(`\\$\\$\\{|%%\\{|[$%]\\{|${own}`, "gm");
}
