resource "cloud_topic" "near" {
  provider = cloud.near
  name     = "orders"
  file     = "near.topic"
}
resource "cloud_topic" "far" {
  provider = cloud.far
  name     = "orders"
  file     = "far.topic"
}
