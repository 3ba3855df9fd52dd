relevo_test(executor SOURCES test_queue.cpp test_recurring.cpp test_urgent.cpp test_services.cpp test_outcome.cpp test_codec.cpp test_words.cpp test_fence_devices.cpp
  test_unit_operation.cpp test_service_operation.cpp test_agent_variables.cpp test_exit_reasons.cpp test_dispatch.cpp test_triggered_monitors.cpp test_service_watch.cpp test_reload.cpp test_masking.cpp test_batched.cpp
  test_early_starts.cpp
  DEPS relevo_resmgr_executor relevo_common_base)
