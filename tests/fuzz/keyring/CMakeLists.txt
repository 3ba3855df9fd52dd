relevo_fuzz(keyring SOURCES fuzz_keyring.cpp DEPS relevo_membership_seal)
relevo_fuzz(key_message SOURCES fuzz_key_message.cpp DEPS relevo_membership_keys)
