// Tests for the summary of started, moved and stopped resources that is printed after a change.
#include <catch2/catch.hpp>

#include "resmgr/edit/moves.hpp"

using relevo::edit::moves_text;

TEST_CASE("moves: the summary lists started, moved and stopped resources and omits unchanged ones", "[verbs]") {
  CHECK(moves_text({{"VIP", "n1"}, {"db", "n1"}, {"old", "n2"}}, {{"VIP", "n2"}, {"db", "n1"}, {"web", "n2"}}) ==
        "VIP moved from n1 to n2, web started on n2, old stopped on n2");
  CHECK(moves_text({{"VIP", "n1"}}, {{"VIP", "n1"}}).empty());
}

TEST_CASE("moves: only the nodes of an anonymous clone are compared, but each instance of a unique one", "[verbs]") {
  CHECK(moves_text({{"db", "n2"}}, {{"db", "n1"}, {"db", "n2"}}) == "db started on n1");
  CHECK(moves_text({{"db", "n1"}, {"db", "n2"}}, {{"db", "n2"}}) == "db stopped on n1");
  CHECK(moves_text({{"db", "n1"}, {"db", "n2"}}, {{"db", "n2"}, {"db", "n3"}}) == "db moved from n1 to n3");
  CHECK(moves_text({{"K:0", "n2"}}, {{"K:0", "n1"}, {"K:1", "n2"}}) == "K moved from n2 to n1, K started on n2");
}

TEST_CASE("moves: clone instances are listed by resource name, and the summary is limited to five items", "[verbs]") {
  CHECK(moves_text({}, {{"K:0", "n1"}, {"K:1", "n2"}}) == "K started on n1, K started on n2");
  CHECK(moves_text({}, {{"a", "n"}, {"b", "n"}, {"c", "n"}, {"d", "n"}, {"e", "n"}, {"f", "n"}, {"g", "n"}}) ==
        "a started on n, b started on n, c started on n, d started on n, e started on n and 2 more");
}
