relevo_test(unit_xml SOURCES test_parse.cpp test_tree.cpp test_xpath.cpp test_writer.cpp DEPS relevo_common_xml)
