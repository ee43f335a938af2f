resource "cloud_topic" "kept" {
  name   = "alerts"
  target = null
}
