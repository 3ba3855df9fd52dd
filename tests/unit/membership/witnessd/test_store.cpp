// The credential files, the signature and the replies of the witness's stores. The system tests use real servers.
#include <catch2/catch.hpp>

#include "common/config/witness_stores.hpp"
#include "common/message/codes/witness_store.hpp"
#include "membership/witnessd/directory.hpp"
#include "membership/witnessd/reply.hpp"
#include "membership/witnessd/signature.hpp"

namespace relevo::witness {

TEST_CASE("The signature is that of the example in the S3 API reference") {
  http::Request request;
  request.url = "https://examplebucket.s3.amazonaws.com/test.txt";
  request.headers["range"] = "bytes=0-9";
  sign(request, {"example", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"}, "us-east-1", WallTime{1'369'353'600});
  CHECK(request.headers["authorization"] ==
        "AWS4-HMAC-SHA256 Credential=example/20130524/us-east-1/s3/aws4_request, "
        "SignedHeaders=host;range;x-amz-content-sha256;x-amz-date, "
        "Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41");
}

TEST_CASE("A request to Google has none of the headers of S3") {
  http::Request request;
  request.url = "https://storage.googleapis.com/bucket/a/b";
  sign(request, {"id", "secret"}, "auto", WallTime{0});
  CHECK_THAT(request.headers["authorization"],
             Catch::StartsWith("GOOG4-HMAC-SHA256 Credential=id/19700101/auto/storage/goog4_request, "
                               "SignedHeaders=host;x-goog-content-sha256;x-goog-date, "));
}

TEST_CASE("The path of an object is encoded once") {
  CHECK(object_url("https://host:9000/bucket/my site/", "a/b") == "https://host:9000/bucket/my%20site/a/b");
  CHECK(object_url("https://host/my%20site/100%", "a/b") == "https://host/my%20site/100%25/a/b");
  CHECK(object_url("https://bucket.host", "a/b") == "https://bucket.host/a/b");
}

TEST_CASE("A key file is read as people save it") {
  const auto key = parse_access_key(GENERATE(
      as<std::string>{}, "\xEF\xBB\xBF[default]\r\naws_access_key_id=id\r\naws_secret_access_key = a/b= # new\r\n",
      "; witness\n[cluster]\n\taws_access_key_id = id\nregion = x\naws_secret_access_key = a/b=",
      "[old]\naws_access_key_id = x\n[ default ]\naws_access_key_id = id\naws_secret_access_key = a/b=\n",
      "export AWS_ACCESS_KEY_ID=\"id\"\nexport AWS_SECRET_ACCESS_KEY='a/b='\n",
      "\xEF\xBB\xBF"
      "Access key ID,Secret access key\r\nid,a/b=\r\n",
      "\"Access key ID\";\"Secret access key\"\n\"id\";\"a/b=\"",
      "User name,Password,Access key ID,Secret access key,Console login "
      "link\nwitness,\"x,\"\"y\",id,a/b=,https://host\n",
      "AWSAccessKeyId=id\r\nAWSSecretKey=a/b=", "$Env:AWS_ACCESS_KEY_ID=\"id\"\n$Env:AWS_SECRET_ACCESS_KEY=\"a/b=\"\n",
      "{\n \"AccessKey\": {\n \"UserName\": \"w\",\n \"AccessKeyId\": \"id\",\n \"SecretAccessKey\": \"a\\/b=\"\n "
      "}\n}\n",
      R"({"url":"https://host","accessKey":"id","secretKey":"a/b=","api":"s3v4"})",
      "[default]\naccess_key = x\nsecret_key = y\n[a]\naws_access_key_id = id\naws_secret_access_key = a/b=\n"));
  REQUIRE(key);
  CHECK(key->id + " " + key->secret == "id a/b=");
}

TEST_CASE("An incomplete or ambiguous key file is refused") {
  CHECK(parse_access_key("aws_access_key_id = id\n").error().reason.is(msg::witness_store::invalid_key_file));
  CHECK(parse_access_key("[a]\naws_access_key_id=1\n[b]\naws_access_key_id=2\n")
            .error()
            .reason.is(msg::witness_store::several_profiles));
  CHECK_FALSE(
      parse_access_key(GENERATE("Access key ID,Secret access key\n", "Access key ID,Secret access key\na,b\nc,d\n",
                                "Access key ID,Secret access key\nx,a,b\n",
                                R"({"a":{"accessKey":"1","secretKey":"2"},"b":{"accessKey":"3","secretKey":"4"}})",
                                R"({"accessKey":"1","secretKey":"2)")));
}

TEST_CASE("A key of another profile, a temporary key and a token without an expiry each get a warning") {
  const std::string key = "aws_access_key_id = id\naws_secret_access_key = secret\n";
  const auto read = [](const std::string& text) {
    return read_credentials(config::CredentialFormat::access_key, text).value();
  };
  CHECK(read("[witness]\n" + key).warnings.empty());
  CHECK(read("[default]\n" + key + "[other]\nregion = x\n").warnings.empty());
  for (const auto* other : {"[default]\ncredential_process = /bin/false\n", "[default]\n", "[sso]\nsso_session = x\n"})
    CHECK(read(other + ("[billing]\n" + key)).warnings == std::vector{msg::witness_store::profile_guessed("billing")});
  const auto temporary = read(key + "aws_session_token = token\n");
  CHECK(temporary.warnings.size() == 1);
  CHECK(read(temporary.text).is_temporary);
  CHECK(read_credentials(config::CredentialFormat::sas_token, "si=policy&sig=a").value().warnings.size() == 1);
}

TEST_CASE("A SAS token expires with its user delegation key, and its first field is not read as a variable") {
  CHECK(parse_sas_token("ske=1970-01-02&se=1970-01-03&sig=a").value().expires == WallTime{86'400});
  CHECK(parse_sas_token("ske=1970-01-03&se=1970-01-02&sig=a").value().expires == WallTime{86'400});
  for (const auto* query : {"sig=abc=&sv=1", "rscd=attachment;filename=a&sig=b", "sv=1&sig=abc="})
    CHECK(parse_sas_token(query).value().query == query);
}

TEST_CASE("A SAS token is read with its quotes or its URL") {
  const std::string query = "se=1970-01-02T01%3A00%3A05Z&sig=a%2Bb";
  const auto token = parse_sas_token(GENERATE_COPY(
      as<std::string>{}, query, "\"?" + query + "\"\r\n", "https://host/container?" + query, "SAS_TOKEN=" + query,
      "export AZURE_STORAGE_SAS_TOKEN='?" + query + "'\n", "url = \"https://host/container?" + query + "\"",
      "BlobEndpoint=https://host/;SharedAccessSignature=" + query,
      "CONNECTION=\"SharedAccessSignature=" + query + ";BlobEndpoint=https://host/\"\r\n"));
  REQUIRE(token);
  CHECK(token->query == query);
  CHECK(token->expires == WallTime{90'005});
  CHECK_FALSE(parse_sas_token("AccountKey=abc=="));
}

TEST_CASE("Credentials are valid only for the store that they name") {
  const auto credentials = with_location("sig=a\n", "https://host/container");
  CHECK(parse_sas_token(credentials).value().query == "sig=a");
  CHECK(check_location(credentials, "https://host/container"));
  CHECK_FALSE(check_location(credentials, "https://host/container2"));
  CHECK(check_location("sig=a\n", "https://other/container"));
}

TEST_CASE("During a move, each store gets its own files") {
  std::map<std::string, std::string> files{{"witness.credentials", with_location("sig=new", "https://new")},
                                           {"witness.credentials.previous", with_location("sig=old", "https://old")},
                                           {"witness-ca.pem.previous", "old CA"}};
  const auto read = [&](const std::string& name) -> Result<std::string> {
    if (!files.contains(name)) return fail(ErrorKind::not_found, verbatim("no such file"));
    return files[name];
  };
  CHECK(select_files("https://new", read).value().credentials.ends_with("sig=new"));
  CHECK(select_files("https://new", read).value().ca.empty());
  CHECK(select_files("https://old", read).value().credentials.ends_with("sig=old"));
  CHECK(select_files("https://old", read).value().ca == "old CA");
  CHECK(select_files("https://third", read).error().reason.is(msg::witness_store::credentials_of_other_store));
}

TEST_CASE("Only a missing object counts as missing, and an error does not repeat the reply") {
  const Job job{{{config::StoreId::s3, "https://host/bucket", "here"}}, {}};
  CHECK(interpret(job, {404, {}, "<Code>NoSuchKey</Code>"}).kind == Answer::Kind::missing);
  CHECK(interpret(job, {404, {}, "<Code>NoSuchBucket</Code>"}).error.is(msg::witness_store::no_bucket));
  CHECK(interpret(job, {301, {{"x-amz-bucket-region", "there"}}, ""}).error ==
        msg::witness_store::other_region("there", "here"));
  CHECK(interpret(job, {403, {}, "<Code>sig=secret</Code>"}).error == msg::witness_store::key_denied("403"));
}

TEST_CASE("A local directory and a name outside the location are refused") {
  CHECK(perform_in_directory("/proc", {.name = "a/b"}).error().reason.is(msg::witness_store::not_a_share));
  CHECK(decode_job(encode(Job{{}, {.name = "a/b"}})));
  CHECK_FALSE(decode_job(encode(Job{{}, {.name = "../b"}})));
}

}  // namespace relevo::witness

TEST_CASE("witness store: a job names its store as cluster.conf does, and an unknown name is refused") {
  for (const auto& type : relevo::config::store_types()) {
    auto packet = encode(relevo::witness::Job{{{type.id, "here"}}, {.name = "folder/object"}});
    CHECK(relevo::witness::decode_job(packet).value().store.config.type == type.id);
    CHECK(relevo::config::find_store_type(type.name) == &type);
    CHECK(type.credentials_option.empty() == (type.credentials == relevo::config::CredentialFormat::none));
    const auto name = std::search(packet.begin(), packet.end(), type.name.begin(), type.name.end());
    REQUIRE(name != packet.end());
    *name = 'x';
    CHECK_FALSE(relevo::witness::decode_job(packet));
  }
}
