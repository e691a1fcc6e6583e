# 처리기
print("NEW 2")
