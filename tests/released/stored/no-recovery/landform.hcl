recovery = false
