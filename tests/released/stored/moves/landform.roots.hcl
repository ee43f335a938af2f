moved {
  from = "app:random_password.db"
  to   = "data:random_password.db"
}
