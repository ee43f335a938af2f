resource "cloud_topic" "user" {
  name   = "user"
  target = null
}
