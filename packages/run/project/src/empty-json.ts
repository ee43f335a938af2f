import { isJsonArray, isJsonObject, type Json } from "@landform/json-output";

/** Null and empty values are no secrets, whatever their marks. */
export function isEmpty(json: Json | undefined): boolean {
  if (isJsonArray(json) || isJsonObject(json)) return Object.keys(json).length === 0;
  return json === undefined || json === null || json === "";
}
