relevo_test(unit_hostd_compat SOURCES test_pcsd_handler.cpp test_tokens.cpp test_files.cpp DEPS relevo_cli_hostd_pcsd relevo_cli_hostd_daemon relevo_cli_hostd_api
  nlohmann_json::nlohmann_json)
if(RELEVO_PORTABLE)
  # test_tokens.cpp replaces a function of libsodium, which is then a static library.
  target_link_options(test_unit_hostd_compat INTERFACE LINKER:--allow-multiple-definition)
endif()
