relevo_test(base SOURCES test_bytes.cpp test_text.cpp DEPS relevo_common_base)
