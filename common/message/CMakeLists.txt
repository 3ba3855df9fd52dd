# Each file of the catalogue becomes the header common/message/codes/AREA.hpp in the build directory.
file(GLOB areas CONFIGURE_DEPENDS catalogue/*.toml)
list(TRANSFORM areas REPLACE ".*/(.*)\\.toml$" "${RELEVO_GENERATED}/common/message/codes/\\1.hpp" OUTPUT_VARIABLE code_headers)
set(table ${RELEVO_GENERATED}/common/message/table.cpp)
add_custom_command(
  OUTPUT ${table}
  BYPRODUCTS ${code_headers}
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/generate.py ${RELEVO_GENERATED}
  DEPENDS ${areas} generate.py
  COMMENT "Compiling the message catalogue" VERBATIM)
relevo_library(common_message PURE SOURCES catalogue.cpp codec.cpp json_instances.cpp message.cpp parse_json.cpp ${table}
  DEPS fmt::fmt)
# A program that never encodes a message must not link the JSON code.
set_target_properties(relevo_common_message PROPERTIES UNITY_BUILD OFF)
target_link_libraries(relevo_common_message PRIVATE nlohmann_json::nlohmann_json)
