lifecycle "cloud_topic.old" { create_before_destroy = true }
