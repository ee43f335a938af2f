/** Generators of READMEs leave comments, anchors, folds and line breaks in HTML, which would otherwise show as text. */
const generatedHtml = /<!--[^<>]*-->|<a name="[^"<>]*"><\/a>|<br ?\/?>|<\/?(?:pre|details|summary)>|<details open>/g;

/**
 * A README as HTML that is safe to embed: its own HTML stays text. The page loads nothing from elsewhere, so an image is
 * its description. The server has no page for the module's other files, so a link to one is plain text.
 */
export async function renderReadme(text: string): Promise<string> {
  const { default: MarkdownIt } = await import("markdown-it");
  const markdown = new MarkdownIt({ html: false });
  const { rules } = markdown.renderer;
  const { escapeHtml } = markdown.utils;
  rules.text = (tokens, index) =>
    escapeHtml(tokens[index]?.content.replace(generatedHtml, (tag) => (tag.startsWith("<br") ? " " : "")) ?? "");
  rules.image = (tokens, index) => escapeHtml(tokens[index]?.content ?? "");
  rules.link_open = (tokens, index) => {
    const target = String(tokens[index]?.attrGet("href"));
    return /^(https?|mailto):/i.test(target) ? `<a href="${escapeHtml(target)}" rel="noreferrer">` : "<a>";
  };
  return markdown.render(text);
}
