relevo_test(message SOURCES test_message.cpp DEPS relevo_common_message nlohmann_json::nlohmann_json)
