protect_data = true
