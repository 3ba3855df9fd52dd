// Tests for the takeover check of container images.
#include <catch2/catch.hpp>

#include "resmgr/doctor/containers.hpp"

namespace relevo::doctor {
namespace {

Images images_of_unit(const std::string& start, const ProgramResult& inspection) {
  ServiceHost host;
  host.run = [&](const std::vector<std::string>& command, const std::string&) {
    return command[0] == "systemctl" ? ProgramResult{0, "[Service]\nExecStart=" + start + "\n"} : inspection;
  };
  ResourceCheck check;
  check.type = "app@web";
  return inspect_images(host, check, {{"/usr/bin/docker"}, {{"TAG", "1"}}});
}

TEST_CASE("the image is found after the options of a container") {
  const std::string id(64, 'a');
  for (const auto* start :
       {"/usr/bin/podman run --name systemd-%N --replace --rm --cgroups=split -d web:1 httpd -f",
        "-docker container run -it -p80:80 -dp 81:81 \\\n# comment\n --health-cmd 'curl -f x' web:1",
        "docker run old\nExecStart=\nExecStart=docker -H unix:///a run %i:${TAG}"}) {
    CAPTURE(start);
    CHECK(images_of_unit(start, {0, "sha256:" + id + "\n"}) == Images{{"web:1", id}});
  }
  for (const auto* start : {"docker compose run web", "podman run --rootfs /srv", "docker run --name", "app run x", ""})
    CHECK(images_of_unit(start, {}).empty());
}

TEST_CASE("an image is missing only if the engine says so") {
  CHECK(images_of_unit("docker run web", {1, "Error: No such image: web"}).at("web").empty());
  CHECK(images_of_unit("docker run web", {1, "Cannot connect to the Docker daemon"}).at("web") == unknown_image_id);
}

TEST_CASE("only known image IDs are compared") {
  CHECK(
      image_differences({{"n1", {{"web", "a"}}}, {"n2", {{"web", unknown_image_id}}}, {"n3", {{"web", "a"}}}}).empty());
  CHECK(image_differences({{"n1", {{"web", "a"}}}, {"n2", {{"web", "b"}}}}).size() == 1);
}

}  // namespace
}  // namespace relevo::doctor
