print("NEW 1")
