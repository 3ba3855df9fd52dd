// Tags each Catch2 test case with the name of its suite, so that one program can hold many suites.
// relevo_test() includes this header before the sources of a suite, and defines RELEVO_SUITE.
#pragma once

#include <catch2/catch.hpp>

// GCC rejects a precompiled header that names a macro of the command line, so the name is built from two parts.
#define RELEVO_JOIN_TOKENS(first, second) first##second
#define RELEVO_SUITE_TAG "[suite_" RELEVO_JOIN_TOKENS(RELEVO_, SUITE) "]"

#undef TEST_CASE
#define TEST_CASE(name, ...) INTERNAL_CATCH_TESTCASE(name, RELEVO_SUITE_TAG __VA_ARGS__)
#undef TEST_CASE_METHOD
#define TEST_CASE_METHOD(fixture, name, ...) \
  INTERNAL_CATCH_TEST_CASE_METHOD(fixture, name, RELEVO_SUITE_TAG __VA_ARGS__)
