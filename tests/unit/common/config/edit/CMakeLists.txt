relevo_test(config_edit SOURCES test_editor.cpp test_config_version.cpp test_link_list.cpp test_node_list.cpp
  test_quorum_device.cpp test_repeated_keys.cpp DEPS relevo_common_config_edit)
