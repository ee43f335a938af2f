export { located } from "./located.js";
