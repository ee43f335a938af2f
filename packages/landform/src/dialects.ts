export { dialects } from "@landform/dialect";
