terraform {
  required_providers {
    cloud = { source = "example.test/local/cloud" }
  }
}
