export * from "@landform/policy";
