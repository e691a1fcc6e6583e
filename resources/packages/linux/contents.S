/* The list of files that the launcher unpacks. It is found on the assembler's include path (-I). */
    .section .rodata
    .global list_begin, list_end
list_begin:
    .incbin "list"
list_end:
    .byte 0
    .section .note.GNU-stack, "", @progbits
