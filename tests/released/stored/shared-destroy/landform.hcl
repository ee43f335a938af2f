lifecycle "cloud_topic.twin" { allow_shared_destroy = true }
