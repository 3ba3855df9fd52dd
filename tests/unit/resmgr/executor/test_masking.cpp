// Passwords in the output of resource agents and fence agents reach neither the exit reason nor the log.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/executor/script.hpp"

namespace relevo::executor::testing {
namespace {

constexpr const char* metadata_with_private_pin = R"(<resource-agent><parameters><parameter name="pin" private="1"/>
  <parameter name="user"/></parameters><actions><action name="off"/><action name="list"/></actions></resource-agent>)";

/// Ends the newest run. `version` makes the executor ask an OCF agent for its metadata.
void end_run_with_output(Script& script, int rc, const std::string& out, const std::string& err,
                         const std::string& version = {}) {
  ChildDone done;
  done.token = script.spawned.back().token;
  done.exit_code = rc;
  done.out = out;
  done.err = err;
  done.agent_version = version;
  script.feed(done);
}

/// Returns the exit reason of a start whose agent prints `reason`, and checks that the log has the same text.
std::string masked_reason(std::map<std::string, std::string> parameters, const std::string& reason) {
  Script script;
  auto start = operation("db", "start");
  start.parameters = std::move(parameters);
  script.execute(start);
  end_run_with_output(script, 1, "", "ocf-exit-reason:" + reason, "v1");
  CHECK(script.last.agent_output.empty());
  end_run_with_output(script, 0, metadata_with_private_pin, "");
  auto text = script.results.at(0).exit_reason.text();
  CHECK(script.last.agent_output.back().text == "ocf-exit-reason:" + text);
  return text;
}

Operation fence_call_with_password(const std::string& task, const std::string& password) {
  auto call = operation("power", task);
  call.klass = "stonith";
  call.meta["target"] = "n2";
  call.parameters = {{"passwd", password}, {"snmp_priv_passwd", password + "-and-more"}, {"pin", "4711"}};
  return call;
}

}  // namespace

TEST_CASE("masking: a parameter is masked if its name suggests a secret or the agent marks it as private") {
  CHECK(masked_reason({{"db_password", "open sesame"}, {"pin", "4711"}, {"user", "app"}}, "-uapp -popen sesame 4711") ==
        "-uapp -p*** ***");
}

TEST_CASE("masking: a password inside a URL or a list of options is masked where it appears alone") {
  CHECK(masked_reason({{"url", "pg://app:sesame@db/x"}, {"options", "ro,password='a b'"}}, "tried sesame and a b") ==
        "tried *** and ***");
}

TEST_CASE("masking: a password option is masked although no parameter holds its value") {
  CHECK(masked_reason({}, "mount -o user=app,password=sesame failed") == "mount -o user=app,password=*** failed");
}

TEST_CASE("masking: a password does not damage the prefix of the exit reason") {
  CHECK(masked_reason({{"password", "reason"}}, "wrong: reason") == "wrong: ***");
}

TEST_CASE("masking: a password is masked before a long exit reason is truncated") {
  Script script;
  auto start = operation("db", "start");
  start.parameters["password"] = "sesame-4711";
  script.execute(start);
  end_run_with_output(script, 1, "", "ocf-exit-reason:" + std::string(505, 'x') + "sesame-4711");
  CHECK(script.results.at(0).exit_reason.text().ends_with("x***"));
}

TEST_CASE("masking: a stop masks the password with which the resource was started") {
  Script script;
  auto op = operation("db", "start");
  op.parameters["password"] = "sesame";
  script.execute(op);
  script.done(0);
  op.task = "stop";
  op.parameters["password"] = "changed";
  script.execute(op);
  end_run_with_output(script, 1, "", "ocf-exit-reason:tried sesame");
  CHECK(script.results.back().exit_reason.text() == "tried ***");
}

TEST_CASE("masking: the passwords and private parameters of a fence agent are masked") {
  Script script;
  script.execute(fence_call_with_password("off", "hunter2"));
  end_run_with_output(script, 0, metadata_with_private_pin, "");
  end_run_with_output(script, 1, "", "login admin/hunter2-and-more, then hunter2 and 4711 at pdu1");
  CHECK(script.results.at(0).exit_reason.text() == "login admin/***, then *** and *** at pdu1");
  CHECK(script.last.agent_output.at(0).text == script.results.at(0).exit_reason.text());
}

TEST_CASE("masking: a fence device lists a node whose name equals its password") {
  Script script;
  script.execute(fence_call_with_password("list", "n2"));
  end_run_with_output(script, 0, metadata_with_private_pin, "");
  end_run_with_output(script, 0, "n1\nn2\n", "");
  CHECK(script.results.at(0).rc == model::ocf_ok);
}

}  // namespace relevo::executor::testing
