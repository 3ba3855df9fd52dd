relevo_system_test(temporary_settings temporary_settings.py IMPORTS api page services)
