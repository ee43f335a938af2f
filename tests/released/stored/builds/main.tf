variable "release" { default = 1 }
variable "deployment" { default = 1 }
module "app" {
  source     = "git::https://git.example.test/builder.git"
  release    = var.release
  deployment = var.deployment
}
output "folder" { value = module.app.folder }
