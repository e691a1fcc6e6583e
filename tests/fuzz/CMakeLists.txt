# Every reader of what others have written, with damaged and hostile input. The short form is one of the tests; for more:
# build/asan/bin/retrylab-fuzz 60
add_executable(retrylab-fuzz main.cpp chance.h corpus.cpp corpus.h mutation.cpp mutation.h readers.cpp readers.h unrulyworker.cpp)
target_link_libraries(retrylab-fuzz PRIVATE retrylab-testsupport retrylab-app retrylab-translations)
retrylab_add_test(fuzz quick retrylab-fuzz)
retrylab_add_test(fuzz.rest rest retrylab-fuzz)
