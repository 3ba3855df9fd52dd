// The conversion between cibsecret files and encrypted values.
#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/import/pacemaker/secret_files.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "common/io/file.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::migrate {

TEST_CASE("migrate: only a secret that the other stack can read passes the checks") {
  const PrivateTempDir directory;
  REQUIRE(directory.check());
  const io::Root root{directory.path()};
  cib::Change change;
  change.operations = {{cib::Verb::create, "resources", R"(<primitive id="db" class="ocf" provider="p" type="x">
      <instance_attributes id="s"><nvpair id="p" name="login" value="lrm://"/></instance_attributes></primitive>)"}};
  const auto document = cib::apply({}, change).value().document;
  const auto files = root.prefix + "/var/lib/pacemaker/lrm/secrets/db";
  const auto store = [&](const std::string& value, const std::string& signed_value) {
    REQUIRE(io::make_directories(files));
    REQUIRE(io::write_file_durably(files + "/login", value + "\n", 0600));
    REQUIRE(io::write_file_durably(files + "/login.sign", model::md5_hex(signed_value) + "\n", 0600));
  };
  CHECK(exit_code(check_secret_import(root, document)) == 2);
  CHECK(exit_code(check_secret_export(root, document)) == 2);
  store("hunter2", "other");
  CHECK(exit_code(check_secret_import(root, document)) == 2);
  CHECK_FALSE(import_secrets(root, document));

  store(std::string(255, 'x'), std::string(255, 'x'));
  CHECK(exit_code(check_secret_export(root, import_secrets(root, document).value())) == 2);

  store("hunter2", "hunter2");
  CHECK(exit_code(check_secret_import(root, document)) == 1);
  const auto imported = import_secrets(root, document).value();
  CHECK(imported.version() == document.version());
  std::filesystem::remove_all(files);
  CHECK(export_secrets(root, imported).value().text().find("relevo-secret") == std::string::npos);
  CHECK(io::read_file(files + "/login").value() == "hunter2\n");
  CHECK(exit_code(check_secret_import(root, document)) == 1);
}

}  // namespace relevo::cli::migrate
