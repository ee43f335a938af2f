root "shop" {
  backend = "local"
  separate_files = true
}
