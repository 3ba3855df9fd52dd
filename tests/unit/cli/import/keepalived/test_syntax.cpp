// Tests for the syntax of keepalived.conf: blocks, comments, conditional lines, parameters, sequences and includes.
#include <catch2/catch.hpp>
#include <map>

#include "cli/import/keepalived/syntax.hpp"

using namespace relevo;
using namespace relevo::cli::keepalived;

namespace {

const std::map<std::string, std::string> no_files;

ParsedConfig read(const std::string& text, const std::string& host = "n1",
                  const std::map<std::string, std::string>& others = no_files) {
  return parse_config({"dir/main.conf", text}, host, [&others](const std::string& name, const std::string&) {
    std::vector<SourceFile> files;
    if (const auto found = others.find(name); found != others.end()) files.push_back({"dir/" + name, found->second});
    return Result<std::vector<SourceFile>>(files);
  });
}

/// Formats statements compactly, as in `a b{c;d}`. Spaces separate words, and semicolons separate statements.
std::string outline(const std::vector<Statement>& statements) {
  std::string out;
  for (const auto& statement : statements) {
    if (!out.empty()) out += ';';
    for (std::size_t i = 0; i < statement.words.size(); ++i) out += (i == 0 ? "" : " ") + statement.words[i];
    if (statement.has_block) out += '{' + outline(statement.block) + '}';
  }
  return out;
}

std::string first_error(const ParsedConfig& text) {
  for (const auto& finding : text.findings.list())
    if (finding.kind == Finding::Kind::error) return to_string(finding.at) + " " + finding.message.text();
  return "";
}

}  // namespace

TEST_CASE("keepalived: an unquoted brace opens or closes a block anywhere in a line", "[keepalived]") {
  CHECK(outline(read("a VI_1{\nb c\n}").statements) == "a VI_1{b c}");
  CHECK(outline(read("t { a }\ng { x y\n z }").statements) == "t{a};g{x y;z}");
  CHECK(outline(read("v 1 80\n{\r\n\tq\r\n}\r\n").statements) == "v 1 80{q}");
  CHECK(outline(read("a { s \"x { y }\" }").statements) == "a{s x { y }}");
}

TEST_CASE("keepalived: # and ! start a comment unless they are escaped or in double quotes", "[keepalived]") {
  CHECK(outline(read("! head\na b # c\nd!e\nf \"# ! g\" 'h #i'").statements) == "a b;d;f # ! g 'h");
  CHECK(outline(read("a \\#b \\!c").statements) == "a #b !c");
  CHECK(outline(read("a # \xb2\xe2\xca\xd4 {\nb").statements) == "a;b");
}

TEST_CASE("keepalived: a conditional line applies to one node or to all other nodes", "[keepalived]") {
  const std::string text = "@n1 a\n@^n1 b\n@n2 c\nd";
  CHECK(outline(read(text, "n1.example.com").statements) == "a;d");
  CHECK(outline(read(text, "n2").statements) == "b;c;d");
  CHECK(first_error(read(text, "")).starts_with("dir/main.conf:1 this conditional line (@) depends on the node name"));
}

TEST_CASE("keepalived: parameters are expanded when they are used, not when they are defined", "[keepalived]") {
  CHECK(outline(read("$A=10.${B}\n$B=0\nx ${A}.1\n$B=7\nx ${A}.1").statements) == "x 10.0.1;x 10.7.1");
  CHECK(outline(read("$A=1\nx $A $AB \"$A\" ${C}").statements) == "x 1 $AB $A ${C}");
  CHECK(outline(read("x ${_PWD} ${_HASH} ${_INSTANCE}").statements) == "x dir # n1");
  CHECK(outline(read("$I= \\\n v V${N} { \\\n  p 1 \\\n }\n$N=0\n$I\n$N=1\n$I").statements) == "v V0{p 1};v V1{p 1}");
  CHECK(first_error(read("\n$A=${A}${A}\nx ${A}")).starts_with("dir/main.conf:3 "));
  CHECK(first_error(read("x ${_RANDOM 1 2}"))
            .starts_with("dir/main.conf:1 only a running keepalived can expand ${_RANDOM}"));
}

TEST_CASE("keepalived: sequences and lists repeat a line", "[keepalived]") {
  CHECK(outline(read("~SEQ(S, 0, 2) ip 10.${S}").statements) == "ip 10.0;ip 10.1;ip 10.2");
  CHECK(outline(read("~SEQx(S, 0x90, 0x10, 0xa0) ip ${S}").statements) == "ip 90;ip a0");
  CHECK(outline(read("~LST({A, B}, {1,2}, {3,4}) ip ${A}.${B}").statements) == "ip 1.2;ip 3.4");
  CHECK(first_error(read("~SEQ(S, 1, 0, 5) x")) == "dir/main.conf:1 the step of a ~SEQ sequence cannot be 0");
  // The parser must stop early when a short line expands to a huge number of lines.
  CHECK(first_error(read("~SEQ(A,1,65000) ~SEQ(B,1,65000) ~SEQ(C,1,65000) x"))
            .find("The rest of the file was not read") != std::string::npos);
}

TEST_CASE("keepalived: an included file is inserted at its include line", "[keepalived]") {
  CHECK(outline(read("a {\ninclude x\n}\nb", "n1", {{"x", "c d"}}).statements) == "a{c d};b");
  const auto text = read("include x", "n1", {{"x", "\nc"}});
  CHECK(to_string(text.statements.at(0).at) == "dir/x:2");
  CHECK(first_error(read("include x", "n1", {{"x", "include x\ninclude x"}})).find("include each other") !=
        std::string::npos);
  CHECK(read("include gone").findings.list().at(0).message.text() == "the file gone does not exist");
}

TEST_CASE("keepalived: a template placeholder or merge conflict marker is an error with a line number",
          "[keepalived]") {
  const std::string not_filled =
      "this line contains an unexpanded template placeholder. Import the file that the template generates";
  for (const std::string line : {"state {{STATE}}", "interface <interface>", "x <interface>:1", "p {$X}", "{% if a %}",
                                 "script \"{{ path }}/x\""}) {
    INFO(line);
    CHECK(first_error(read("a {\n" + line + "\n}")) == "dir/main.conf:2 " + not_filled);
  }
  CHECK(first_error(read("s \"docker inspect -f '{{.State.Running}}' x\"")).empty());
  CHECK(first_error(read("a\n<<<<<<< HEAD\nb")).starts_with("dir/main.conf:2 this line is a merge conflict marker"));
}

TEST_CASE("keepalived: oversized files, deep nesting, unclosed blocks and CR line endings are errors", "[keepalived]") {
  CHECK(first_error(read(std::string(max_file_size + 1, 'a'))).find("exceeds the size limit of 1 MiB") !=
        std::string::npos);
  CHECK(first_error(read("a\nb {\nc")) ==
        "dir/main.conf:2 the block that begins here is not closed. Add the missing '}'");
  CHECK(first_error(read("# one comment\ra {\r}\r")).find("CR line endings") != std::string::npos);
  std::string deep;
  for (int i = 0; i < 100'000; ++i) deep += "a{";
  CHECK(first_error(read(deep)).find("The rest of the file was not read") != std::string::npos);
  CHECK(outline(read("}\n{ x }\na").statements) == "{x};a");
}

TEST_CASE("keepalived: findings are listed by line, severity and text, without duplicates", "[keepalived]") {
  Findings findings;
  for (const auto* text : {"b", "a", "b"}) findings.add(Finding::Kind::warning, {"f", 2}, verbatim(text));
  findings.add(Finding::Kind::error, {"f", 2}, verbatim("c"));
  findings.add(Finding::Kind::note, {"f", 1}, verbatim("d"));
  std::string order;
  for (const auto& finding : findings.list()) order += finding.message.text();
  CHECK(order == "dcab");
}
