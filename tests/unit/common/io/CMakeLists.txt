relevo_test(unit_io
  SOURCES test_loop.cpp test_file.cpp test_durable.cpp test_child.cpp test_program.cpp test_udp.cpp test_echo.cpp test_unix_socket.cpp test_installation.cpp
  DEPS relevo_common_io)
