/** Tests that take minutes run only where `CI` is set. */
export const skipsSlowTests = !process.env.CI;
