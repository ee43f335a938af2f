root "dev" {}
root "prod" {
  reads = ["../config/*.yaml"]
}
