deployment "dev" {
  inputs = { name = "dev" }
}
deployment "prod" {
  inputs = { name = "prod" }
}
