resource "box_server" "main" { name = "db" }
moved {
  from = box_server.db
  to   = box_server.main
}
