export { usesWholeOutputs } from "@landform/repository/states";
