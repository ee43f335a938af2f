protect_data = false
