import { eastAsianWidth } from "get-east-asian-width";

/** The columns that `text` takes in a terminal. It must have no control characters. */
export function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  let width = 0;
  for (const character of text)
    if (!/[\p{Mn}\p{Me}\p{Cf}]/u.test(character)) width += eastAsianWidth(character.codePointAt(0) ?? 0);
  return width;
}

/** `text` in at most `width` columns, without its end. */
export function truncated(text: string, width: number): string {
  return widthOf(text) <= width ? text : `${leading(Array.from(text), width - 3).join("")}...`;
}

/** `text` in at most `width` columns, without its middle: addresses often differ only in their last key. */
export function shortened(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const start = leading(Array.from(text), (width - 3) / 2).join("");
  const end = leading(Array.from(text).reverse(), width - 3 - widthOf(start));
  return `${start}...${end.reverse().join("")}`;
}

function leading(characters: readonly string[], width: number): string[] {
  let used = 0;
  return characters.filter((character) => {
    used += widthOf(character);
    return used <= width;
  });
}
