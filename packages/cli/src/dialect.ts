/** The version of landform itself, as `version` names it on its second line. */
export const landformVersion = "0.1.0";
