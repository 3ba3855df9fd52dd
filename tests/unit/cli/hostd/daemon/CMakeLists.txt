relevo_test(unit_hostd_hosts SOURCES test_reply.cpp test_settings.cpp test_shared_data.cpp test_replication.cpp test_certificate.cpp test_helper.cpp test_coordinated_stop.cpp test_history_sync.cpp test_setup.cpp test_strangers.cpp test_multi_host.cpp test_visitors.cpp
  DEPS relevo_cli_hostd_daemon relevo_cli_hostd_settings relevo_common_io_http OpenSSL::SSL nlohmann_json::nlohmann_json)
target_compile_definitions(test_unit_hostd_hosts PRIVATE RELEVO_VERSION="${PROJECT_VERSION}")
