terraform {
  backend "s3" {
    bucket           = "states"
    key              = "older.tfstate"
    region           = "us-east-1"
    force_path_style = true
    role_arn         = "arn:aws:iam::123456789012:role/deploy"
  }
}
resource "terraform_data" "db" {}
