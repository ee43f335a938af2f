import { type StateLocation, stateLocation } from "@landform/backends";
import { type Project, settingsWith } from "@landform/project";

/** The location of the state that a project or a saved plan would open. Undefined if it is not known. */
export async function stateLocationOf(project: Project): Promise<StateLocation | undefined> {
  const { value: backend } = await settingsWith(project, []);
  return backend && stateLocation({ ...project, type: backend.type.name, config: backend.config });
}
