# What browsers and whoever else may send before anybody has logged in.
relevo_fuzz(http_head SOURCES fuzz_http_head.cpp DEPS relevo_common_io_http)
relevo_fuzz(http_request SOURCES fuzz_http_request.cpp DEPS relevo_cli_hostd_api relevo_cli_hostd_pcsd nlohmann_json::nlohmann_json)
# What they may send afterwards.
relevo_fuzz(http_order SOURCES fuzz_http_order.cpp DEPS relevo_cli_hostd_api relevo_cli_hostd_daemon nlohmann_json::nlohmann_json)
