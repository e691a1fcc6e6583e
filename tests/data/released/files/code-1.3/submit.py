# 처리기
fourth = 4
