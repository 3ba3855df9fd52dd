relevo_test(config SOURCES test_config.cpp test_timers.cpp test_options.cpp test_field.cpp test_guide.cpp test_saved_secret.cpp DEPS relevo_common_config)
target_compile_definitions(test_config PRIVATE GUIDE="${CMAKE_SOURCE_DIR}/docs/guide/cluster-conf.md")
