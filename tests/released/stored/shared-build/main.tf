variable "deploy" { default = false }
module "app" {
  source  = "git::https://git.example.test/module"
  release = "shared"
}
resource "terraform_data" "deploy" {
  count = var.deploy ? 1 : 0
  provisioner "local-exec" { command = "cp ${module.app.package} deployed" }
}
