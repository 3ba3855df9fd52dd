# The boot sector of the virtual machine in live_migration.py. It sends one byte to the serial port at each timer tick.
# The first byte after a boot is 0. The following bytes count from 1 to 255, and then start again at 1.
        .code16
        xor     %ax, %ax
        mov     %ax, %es
        cld
        # A migration skips empty pages, so fill 8 MiB. QEMU's emulator does not enforce the segment limit of real mode.
        mov     $0x100000, %edi
        mov     $0x200000, %ecx
        mov     $0x12345678, %eax
        addr32 rep stosl
        xor     %al, %al
        mov     $0x3f8, %dx
        sti
send:   out     %al, %dx
        hlt
        add     $1, %al
        adc     $0, %al
        jmp     send

        .org    510
        .word   0xaa55
