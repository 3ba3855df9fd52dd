relevo_test(unit_groups SOURCES test_payload.cpp test_groups.cpp test_sync.cpp test_members.cpp DEPS relevo_membership_groups)
