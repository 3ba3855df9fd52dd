relevo_test(hosts SOURCES test_shared_store.cpp test_new_cluster.cpp test_quorum_loss.cpp test_http_head.cpp DEPS relevo_cli_commands_hosts relevo_cli_hostd_daemon
  nlohmann_json::nlohmann_json)
