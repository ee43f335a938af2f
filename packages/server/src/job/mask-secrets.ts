/** Shorter values occur in other text by chance. */
const shortestSecret = 6;

/** A function that hides `secrets` in text: whole, line by line, and as a plan quotes them. */
export function secretMasker(secrets: readonly string[]): (text: string) => string {
  const spellings = secrets
    .flatMap((secret) => [
      secret,
      JSON.stringify(secret).slice(1, -1),
      ...secret.split("\n").map((line) => line.trim()),
    ])
    .filter(({ length }) => length >= shortestSecret)
    .sort((a, b) => b.length - a.length);
  return (text) => spellings.reduce((rest, secret) => rest.replaceAll(secret, "(sensitive value)"), text);
}

/** Hide `secrets` in the string values of a JSON text. It is not parsed, because that would round large numbers. */
export function maskJson(text: string, secrets: readonly string[]): string {
  const mask = secretMasker(secrets);
  return text.replace(/"([^"\\]*(?:\\.[^"\\]*)*)"(:?)/g, (whole, content: string, colon: string) => {
    if (colon !== "" || content.length < shortestSecret) return whole;
    return JSON.stringify(mask(content.includes("\\") ? JSON.parse(whole) : content));
  });
}
