dialect = "terraform-1.5.7"
