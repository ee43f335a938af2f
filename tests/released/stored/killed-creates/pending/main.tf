resource "box_server" "db" { name = "db" }
resource "box_server" "web" { name = "web" }
