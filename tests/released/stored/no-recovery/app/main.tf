terraform {
  backend "s3" {
    bucket         = "states"
    key            = "app.tfstate"
    region         = "us-east-1"
    use_path_style = true
  }
}
variable "size" { default = 1 }
resource "terraform_data" "network" {}
resource "terraform_data" "db" { input = var.size }
resource "terraform_data" "setup" {
  provisioner "local-exec" { command = "[ -f id ] || { echo ${terraform_data.db.id} >id; sleep 3; }" }
}
