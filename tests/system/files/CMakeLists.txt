# `relevo service sync`. `make soak` runs the other scripts of this directory.
foreach(scenario IN ITEMS edits privileges)
  relevo_system_test(files.${scenario} commands.py ${scenario} IMPORTS services trial joints)
endforeach()
