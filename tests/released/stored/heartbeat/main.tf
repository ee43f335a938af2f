terraform {
  backend "s3" {
    bucket         = "states"
    key            = "app"
    region         = "us-east-1"
    use_path_style = true
    use_lockfile   = true
  }
}
variable "size" { default = "small" }
variable "slow" { default = false }
resource "terraform_data" "db" { input = var.size }
resource "terraform_data" "app" { input = terraform_data.db.id }
resource "terraform_data" "disk" { count = var.slow ? 1 : 0 }
resource "terraform_data" "server" {
  count      = var.slow ? 1 : 0
  depends_on = [terraform_data.disk]
  provisioner "local-exec" { command = "[ -f ../held ] || { touch ../held; sleep 8; }" }
}
