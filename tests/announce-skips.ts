/** Vitest counts the tests that a tag skips, but does not say why. */
export default function setup(): () => void {
  return () => {
    if (!process.env.CI) console.log('Tests with the tag "long" were skipped. Set CI=1 to run them.');
  };
}
