relevo_test(watchdog_device SOURCES test_device.cpp DEPS relevo_common_watchdog_io)
target_link_options(test_watchdog_device INTERFACE LINKER:--wrap=ioctl)
