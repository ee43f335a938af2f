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

export function maskJson(text: string, secrets: readonly string[]): string {
  if (secrets.length === 0) return text;
  const mask = secretMasker(secrets);
  return JSON.stringify(JSON.parse(text, (_, value: unknown) => (typeof value === "string" ? mask(value) : value)));
}
