# Writes the commit of the source tree SOURCE to the file OUTPUT, as a C++ string. An unchanged file keeps its time.

# `git archive` replaces this placeholder with the commit. See .gitattributes.
set(commit "$Format:%H$")
if(EXISTS ${SOURCE}/.git)
  execute_process(COMMAND git -C ${SOURCE} rev-parse HEAD OUTPUT_VARIABLE commit RESULT_VARIABLE status ERROR_QUIET)
  # Git refuses another user's checkout. An installation by root must keep the commit that the owner's build found.
  if(NOT status EQUAL 0 AND EXISTS ${OUTPUT})
    return()
  endif()
endif()
if(NOT commit MATCHES "^[0-9a-f]")
  set(commit "")
endif()
string(SUBSTRING "${commit}" 0 8 commit)
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "\"${commit}\"\n")
