import type { Diagnostic } from "./diagnostic.js";
import type { InputPlace } from "./error-inputs.js";

/** Change the places of a diagnostic's `inputs`, and the addresses of its instances. */
export function mapInputs(
  diagnostic: Diagnostic,
  mapPlace: (place: InputPlace) => InputPlace,
  mapInstance: (address: string) => string = (address) => address,
): Diagnostic {
  const { inputs } = diagnostic;
  if (inputs === undefined) return diagnostic;
  const groups = inputs.groups.map((group) => ({
    ...group,
    instances: group.instances.map((address) => mapInstance(address)),
    places: group.places.map((place) => mapPlace(place)),
  }));
  return { ...diagnostic, inputs: { ...inputs, groups } };
}

export function renameInputFiles(diagnostic: Diagnostic, rename: (filename: string) => string): Diagnostic {
  return mapInputs(diagnostic, (place) =>
    place.filename === undefined ? place : { ...place, filename: rename(place.filename) },
  );
}

export function placesOf({ inputs }: Diagnostic): readonly InputPlace[] {
  return inputs?.groups.flatMap(({ places }) => places) ?? [];
}

/** Only the line, for a place whose keys may be secret. The name of an argument is not. */
export function withoutKeys(place: InputPlace): InputPlace {
  const { path: _path, name: _name, ...line } = place;
  return place.kind === "unset" ? place : { ...line, kind: place.kind === "through" ? "through" : "written" };
}
