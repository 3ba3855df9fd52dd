relevo_library(common_io SHELL DEPS relevo_common_base relevo_asio)
# Programs that never test these locks must not contain the paths of dpkg, which lintian reports.
set_source_files_properties(package_locks.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
