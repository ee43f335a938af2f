/** Whether to run every test with the tag "sampled", and the larger form of some others, as before a release. */
export const allCases = process.env.LANDFORM_ALL_CASES === "1";
