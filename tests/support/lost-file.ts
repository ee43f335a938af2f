/** A new `generation` replaces the volume. That deletes the file, which has no planned change. */
export const volumeWithFile = (file: string, generation = 1): string => `
resource "terraform_data" "volume" {
  input            = "${file}"
  triggers_replace = ${generation}
  provisioner "local-exec" { command = "rm -f ${file}" }
}
resource "local_file" "note" {
  for_each = toset(["private"])
  filename = terraform_data.volume.input
  content  = "kept"
}
`;

export const lostFile = { kind: "lost-objects", addresses: ['local_file.note["private"]'] };
