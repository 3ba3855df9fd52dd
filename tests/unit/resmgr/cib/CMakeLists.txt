relevo_test(unit_cib PATHS SOURCES test_document.cpp test_schema.cpp test_apply.cpp test_attribute_precedence.cpp test_node_membership.cpp test_codec.cpp test_edit.cpp test_resource_view.cpp test_legacy_forms.cpp test_limits.cpp test_patch.cpp test_quorum_exemptions.cpp test_score.cpp test_verify.cpp
  DEPS relevo_resmgr_cib)
