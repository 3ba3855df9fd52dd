relevo_system_test(first_month month.py IMPORTS services files TIMEOUT 1500)
