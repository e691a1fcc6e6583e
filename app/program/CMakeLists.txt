# The checker for users' programs: intercepts system calls, snapshots the files before each change, and retries from there.
qt_add_library(retrylab-program STATIC
    crashstateclass.cpp crashstateclass.h
    disktrace.cpp disktrace.h
    folderstate.cpp folderstate.h
    tracedcommand.h
    newprogram.cpp newprogram.h
    observedrun.cpp observedrun.h
    racethreadpool.cpp racethreadpool.h
    programattack.cpp programattack.h
    programcommand.cpp programcommand.h
    programfault.cpp programfault.h
    programworkspace.cpp programworkspace.h
    programpowercut.cpp programpowercut.h
    programrace.cpp programrace.h
    programtext.cpp programtext.h
    requestfile.cpp requestfile.h
    sourceline.cpp sourceline.h
)
if(CMAKE_SYSTEM_NAME STREQUAL Linux AND CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|aarch64)$")
    target_sources(retrylab-program PRIVATE syscallfilter.cpp syscallfilter.h tracedcommand.cpp processsupervisor.cpp processsupervisor.h)
else()
    target_sources(retrylab-program PRIVATE tracedcommand_none.cpp)
endif()
target_link_libraries(retrylab-program PUBLIC retrylab-core)
file(GLOB templates CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/program-template/submit.*)
qt_add_resources(retrylab-program "programs" PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources ${RETRYLAB_RCC} FILES ${templates})
