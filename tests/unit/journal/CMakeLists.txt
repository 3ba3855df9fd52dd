relevo_test(unit_journal SOURCES test_journal.cpp test_shared.cpp test_undo.cpp DEPS relevo_resmgr_journal)
relevo_test(unit_journal_file SOURCES test_file.cpp DEPS relevo_resmgr_journal_file)
