relevo_library(common_version PURE DEPS fmt::fmt)
target_compile_definitions(relevo_common_version PRIVATE RELEVO_VERSION="${PROJECT_VERSION}")

# Every build looks up the commit. The linters need the file before the first build.
set(commit_file ${RELEVO_GENERATED}/common/version/commit.inc)
set(write_commit ${CMAKE_COMMAND} -D SOURCE=${CMAKE_SOURCE_DIR} -D OUTPUT=${commit_file} -P ${CMAKE_CURRENT_SOURCE_DIR}/write_commit.cmake)
execute_process(COMMAND ${write_commit} COMMAND_ERROR_IS_FATAL ANY)
add_custom_target(relevo_commit COMMAND ${write_commit} BYPRODUCTS ${commit_file} COMMENT "Reading the commit" VERBATIM)
add_dependencies(relevo_common_version relevo_commit)
