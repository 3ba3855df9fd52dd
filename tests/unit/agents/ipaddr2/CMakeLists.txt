set(agent ${PROJECT_SOURCE_DIR}/agents/ocf/resource.d/heartbeat/IPaddr2)
relevo_test(cut_off_guard SOURCES test_cut_off_guard.cpp ${agent}/contact_watch.cpp ${agent}/cut_off_guard.cpp
  DEPS relevo_agents_lib relevo_common_ipc relevo_common_net)
