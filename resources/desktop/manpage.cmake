# Writes retrylab(1) from the program's command table: -D PROGRAM=… -D VERSION=… -D TEMPLATE=… -D OUTPUT=…
execute_process(COMMAND ${PROGRAM} __man --lang en OUTPUT_VARIABLE COMMANDS OUTPUT_STRIP_TRAILING_WHITESPACE
    COMMAND_ERROR_IS_FATAL ANY)
configure_file(${TEMPLATE} ${OUTPUT} @ONLY)
