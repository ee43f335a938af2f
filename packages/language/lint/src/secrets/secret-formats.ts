const secretFormats = Object.values({
  privateKey: /-----BEGIN [A-Z ]*PRIVATE KEY-----/,
  urlWithPassword: /:\/\/[^\s/:@]*:[^\s/@$]+@/,
  gitHub: /\b(?:gh[pousr]_\w{36}|github_pat_\w{22})/,
  gitLab: /\bglpat-[\w-]{20}/,
  slack: /\bxox[abprs]-[\w-]{10}/,
  stripe: /\b[sr]k_live_\w{16}/,
  hcpTerraform: /\.atlasv1\.\w{20}/,
});

/** Whether `text` has a private key, a URL with a password, or a token of a known service. */
export function hasSecretFormat(text: string): boolean {
  return secretFormats.some((format) => format.test(text));
}
