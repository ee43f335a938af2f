root "network" {}
root "other" { depends_on = ["network"] }
root "app" {
  depends_on = ["network"]
  variables  = { token = "another" }
}
