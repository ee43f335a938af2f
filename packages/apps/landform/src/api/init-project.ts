// Loaded on demand, with the installers: most runs find their project initialized.
export { initProject } from "@landform/project";
