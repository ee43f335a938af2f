export { dialects } from "@landform/addrs";
