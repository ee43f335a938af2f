resource "terraform_data" "client" { input = { zone = "zone-2b", header = "none", db = terraform_data.db.id } }
