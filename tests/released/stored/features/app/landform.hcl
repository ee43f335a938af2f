dialect = "terraform-1.15"
