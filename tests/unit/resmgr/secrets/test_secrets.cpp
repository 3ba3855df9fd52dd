// The encryption of secret parameters, their place in the CIB, and their substitution by the executor.
#include <catch2/catch.hpp>

#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/secrets/cipher.hpp"
#include "resmgr/secrets/parameters.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

namespace relevo::secrets {
namespace {

const std::string old_key = make_key({}, {255}), new_key = make_key({old_key}, {1});
const Keys all_keys{old_key, new_key};

std::string encrypted(std::string_view value) { return encrypt(old_key, "db", "login", value).value(); }

cib::Document changed(const cib::Document& document, std::vector<cib::Operation> operations,
                      const char* client = "pcs") {
  cib::Change change{std::move(operations), "n1", client, "root", {}};
  reconcile_values(document, change);
  return cib::apply(document, change).value().document;
}

cib::Document example() {
  return changed({}, {{cib::Verb::replace, "resources", R"(<resources>
    <template id="t" class="stonith" type="fence_x">
      <instance_attributes id="t-set"><nvpair id="t-a" name="a" value="lrm://"/></instance_attributes></template>
    <primitive id="power" template="t"/>
    <clone id="c"><group id="g">
      <instance_attributes id="g-set"><nvpair id-ref="t-a" name="b"/></instance_attributes>
      <primitive id="db" class="ocf" provider="p" type="x">
        <instance_attributes id="db-set"><nvpair id="db-login" name="login" value="lrm://"/></instance_attributes>
      </primitive></group></clone></resources>)"}});
}

pugi::xml_node primitive(const cib::Document& document, const char* id) {
  return xml::find(document.root(), "primitive", id);
}

TEST_CASE("secrets: a value of any allowed length is decrypted unchanged") {
  for (const std::size_t size : {1U, 63U, 64U, 65U, 65536U}) {
    const std::string value(size, '\xff');
    CHECK(decrypt(all_keys, "db", "login", encrypted(value)).value() == value);
  }
  for (const auto& value : {std::string(), std::string(65537, 'x'), std::string("a\0b", 3)})
    CHECK_FALSE(encrypt(old_key, "db", "login", value));
}

TEST_CASE("secrets: a value in the first stored format stays readable") {
  CHECK(decrypt(all_keys, "db", "login",
                "lrm://1/bb8506285c44ef22/"
                "zAMC7NymkffeakXQxhrTCCoHy13e-zdICuQ5J5EFxLALteCgDOgJKVXJ258eaRh1PeslAaL3XSGB5RCGoAxL_"
                "XLMc1id0IdWX7tSjxCtbvm0xpuiiU7OhaDtHpcjIVupocHMC_r_6M4")
            .value() == "hunter2");
}

TEST_CASE("secrets: a ciphertext hides the length of a password, and each value has its own nonce") {
  constexpr std::size_t nonce_start = 25, nonce_length = 32;
  const auto nonce = [](const std::string& text) { return text.substr(nonce_start, nonce_length); };
  CHECK(encrypted("a").size() == encrypted(std::string(64, 'a')).size());
  CHECK(nonce(encrypted("a")) != nonce(encrypted("b")));
  CHECK(nonce(encrypted("a")) != nonce(encrypt(new_key, "db", "login", "a").value()));
  CHECK(nonce(encrypted("a")) != nonce(encrypt(old_key, "web", "login", "a").value()));
}

TEST_CASE("secrets: a damaged, copied or missing value is an error") {
  const auto text = encrypted("hunter2");
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto damaged = text;
    damaged[i] = damaged[i] == 'a' ? 'b' : 'a';
    CHECK_FALSE(decrypt(all_keys, "db", "login", damaged));
    CHECK_FALSE(decrypt(all_keys, "db", "login", text.substr(0, i)));
  }
  CHECK(decrypt(all_keys, "web", "login", text).error().reason.is(msg::secret::value_damaged));
  CHECK(decrypt(all_keys, "db", "user", text).error().reason.is(msg::secret::value_damaged));
  CHECK(decrypt({new_key}, "db", "login", text).error().reason.is(msg::secret::key_missing));
  CHECK(decrypt(all_keys, "db", "login", "lrm://").error().reason.is(msg::secret::value_missing));
}

TEST_CASE("secrets: a new key is the last one") {
  CHECK(*all_keys.rbegin() == new_key);
  CHECK(is_key(new_key));
  CHECK_FALSE(is_key(new_key + "0"));
}

TEST_CASE("secrets: a primitive inherits placeholders from templates, parents and references") {
  const auto document = example();
  CHECK(secret_parameters(primitive(document, "power")) == std::set<std::string>{"a"});
  CHECK(secret_parameters(primitive(document, "db")) == std::set<std::string>{"b", "login"});
}

TEST_CASE("secrets: a fence device accepts neither line breaks nor secret cluster parameters") {
  const auto document = example();
  CHECK(check_secret(primitive(document, "db"), "port", "a\nb"));
  CHECK_FALSE(check_secret(primitive(document, "db"), "../a", "x"));
  CHECK_FALSE(check_secret(primitive(document, "power"), "a", "a\nb"));
  CHECK_FALSE(check_secret(primitive(document, "power"), "pcmk_host_map", "x"));
}

TEST_CASE("secrets: an encrypted value exists as long as its placeholder") {
  const auto document = changed(example(), store_value(example(), "db", "login", encrypted("x")));
  const auto keeps_value = [&](const std::vector<cib::Operation>& operations, const char* client) {
    return encrypted_value(primitive(changed(document, operations, client), "db"), "login") == encrypted("x");
  };
  const auto removal = store_value(document, "db", "login", "");
  CHECK(keeps_value(removal, "cibadmin"));
  CHECK_FALSE(keeps_value(removal, client_name));
  CHECK_FALSE(keeps_value(removal, "undo/reverts:0.2"));
  CHECK(keeps_value(cib::edit::set_instance_attributes(document, "db", {{"user", "u"}}), "pcs"));
  CHECK_FALSE(keeps_value(cib::edit::set_instance_attributes(document, "db", {{"login", "plain"}}), "pcs"));
  CHECK_FALSE(keeps_value({{cib::Verb::remove, "resources", R"(<clone id="c"/>)"}}, "pcs"));
}

TEST_CASE("secrets: the agent of a clone instance gets the value, and the result keeps the ciphertext") {
  executor::testing::Script script;
  script.feed(executor::SetSecretKeys{all_keys});
  auto op = executor::testing::operation("db:1", "start");
  op.parameters["login"] = encrypted("one\n\n two");
  REQUIRE(script.execute(op) == "run db:1 start");
  CHECK(script.spawned.back().environment.at("OCF_RESKEY_login") == "one\n\n two");
  executor::ChildDone done;
  done.token = script.spawned.back().token;
  done.exit_code = 1;
  done.err = "ocf-exit-reason:got two, one";
  script.feed(done);
  CHECK(script.results.back().exit_reason.text() == "got ***, ***");
  CHECK(script.results.back().operation.parameters == op.parameters);
}

TEST_CASE("secrets: without a value, only a probe and a stop run the agent") {
  executor::testing::Script script;
  script.feed(executor::SetSecretKeys{all_keys});
  const auto execute = [&](const char* task, int interval, const std::string& value) {
    auto op = executor::testing::operation("db", task, std::chrono::seconds(interval));
    op.parameters["login"] = value;
    return script.execute(op);
  };
  CHECK(execute("promote", 0, "lrm://") == "db promote rc=6 status=0");
  CHECK(execute("monitor", 10, "lrm://1/damaged") == "db monitor rc=6 status=0");
  REQUIRE(execute("monitor", 0, "lrm://") == "run db monitor");
  script.done(0);
  REQUIRE(execute("stop", 0, encrypted("stored later")) == "run db stop");
  CHECK(script.spawned.back().environment.at("OCF_RESKEY_login") == "stored later");
}

}  // namespace
}  // namespace relevo::secrets
