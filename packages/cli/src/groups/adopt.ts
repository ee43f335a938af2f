/** `adopt`, whose code no other command needs. */
export { adopt } from "../commands/adopt.js";
