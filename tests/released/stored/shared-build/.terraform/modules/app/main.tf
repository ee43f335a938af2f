variable "release" {}
resource "local_file" "package" {
  filename = "${path.module}/package.txt"
  content  = var.release
}
output "package" { value = local_file.package.filename }
