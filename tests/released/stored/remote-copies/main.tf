terraform {
  backend "s3" {
    bucket         = "states"
    key            = "app.tfstate"
    region         = "us-east-1"
    use_path_style = true
    use_lockfile   = true
  }
  encryption {
    key_provider "pbkdf2" "main" { passphrase = "a passphrase for this script" }
    method "aes_gcm" "main" { keys = key_provider.pbkdf2.main }
    state { method = method.aes_gcm.main }
  }
}
resource "terraform_data" "db" {}
