// Reads a CIB from a file, a bzip2 file or standard input, and writes output files.
#include "cli/session/cib_input.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <bzlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <sstream>

#include <pugixml.hpp>

#include "common/io/file.hpp"
#include "common/message/codes/io.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/session.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::session {
namespace {

/// The maximum size of the input, in bytes. It also applies after decompression.
constexpr std::size_t max_input_size = 256U << 20;

tl::unexpected<Error> too_large(const UserMessage& input, std::size_t limit) {
  return fail(ErrorKind::invalid,
              limit == max_input_size ? msg::session::input_too_large(input) : msg::io::input_too_large(input, limit));
}

Result<std::string> unpack(const std::string& packed, const std::string& path, std::size_t limit) {
  bz_stream stream{};
  if (BZ2_bzDecompressInit(&stream, 0, 0) != BZ_OK) return fail(msg::session::decompression_failed(path));
  auto input = packed;  // the library's pointer is not const
  stream.next_in = input.data();
  stream.avail_in = static_cast<unsigned>(input.size());
  std::string text;
  std::array<char, std::size_t{64} * 1024> buffer;
  int state = BZ_OK;
  while (state == BZ_OK && text.size() <= limit) {
    stream.next_out = buffer.data();
    stream.avail_out = static_cast<unsigned>(buffer.size());
    state = BZ2_bzDecompress(&stream);
    const auto got = buffer.size() - stream.avail_out;
    text.append(buffer.data(), got);
    if (state == BZ_OK && stream.avail_in == 0 && got == 0) break;  // truncated input
  }
  BZ2_bzDecompressEnd(&stream);
  if (text.size() > limit) return too_large(verbatim(path), limit);
  if (state != BZ_STREAM_END) return fail(ErrorKind::invalid, msg::session::bzip2_corrupt(path));
  return text;
}

Result<std::string> read_standard_input(std::size_t limit) {
  std::string text;
  std::array<char, std::size_t{64} * 1024> buffer;
  for (std::size_t got = 0; (got = std::fread(buffer.data(), 1, buffer.size(), stdin)) > 0;) {
    text.append(buffer.data(), got);
    if (text.size() > limit) return too_large(msg::session::standard_input(), limit);
  }
  return text;
}

/// Standard input can be read only once, but a command may read its CIB several times.
const Result<std::string>& saved_standard_input() {
  static const auto text = read_standard_input(max_input_size);
  return text;
}

}  // namespace

bool is_compressed(std::string_view data) { return data.starts_with("BZh"); }

Result<std::string> read_input(const std::string& path) {
  auto text = path == "-" ? saved_standard_input() : io::read_file(path, max_input_size);
  return text && is_compressed(*text) ? unpack(*text, path, max_input_size) : std::move(text);
}

Result<std::string> read_input(const std::string& path, std::size_t limit) {
  auto text = path == "-" ? read_standard_input(limit) : io::read_file(path, limit);
  return text && is_compressed(*text) ? unpack(*text, path, limit) : std::move(text);
}

Result<std::string> read_xml_argument() {
  constexpr std::size_t limit = 64U << 20;
  std::string text;
  std::array<char, 1U << 16> buffer;
  for (;;) {
    const auto n = ::read(STDIN_FILENO, buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return fail(msg::pacemaker_tool::stdin_unreadable());
    if (n == 0) break;
    text.append(buffer.data(), static_cast<std::size_t>(n));
    if (text.size() > limit) return fail(ErrorKind::invalid, msg::pacemaker_tool::stdin_too_large(limit));
  }
  return text;
}

namespace {

/// A CIB can contain passwords, so a new file is readable by its owner only.
std::FILE* open_private(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (descriptor < 0) return nullptr;
  std::FILE* file = ::fdopen(descriptor, "w");
  if (file == nullptr) ::close(descriptor);
  return file;
}

}  // namespace

Status write_output(const std::string& path, std::string_view text) {
  auto* file = path == "-" ? stdout : open_private(path);
  if (file == nullptr) return fail(msg::session::write_failed(path, std::strerror(errno)));
  bool is_written = std::fwrite(text.data(), 1, text.size(), file) == text.size();
  is_written = (file == stdout ? std::fflush(file) : std::fclose(file)) == 0 && is_written;
  if (!is_written)
    return fail(msg::session::write_failed(path == "-" ? msg::session::standard_output() : verbatim(path),
                                           std::strerror(errno)));
  return {};
}

std::string text_with_comments(const cib::Document& document, const std::string& original) {
  // A Document has no comments. If the configuration is unchanged, parse the original text again with its comments,
  // and copy the new root attributes and status section into that tree.
  if (original.find("<!--") == std::string::npos) return document.text();
  const auto before = cib::Document::parse(original);
  if (!before || xml::print(before->configuration()) != xml::print(document.configuration())) return document.text();
  pugi::xml_document tree;
  if (!tree.load_buffer(original.data(), original.size(), pugi::parse_default | pugi::parse_comments))
    return document.text();
  auto root = tree.child("cib");
  for (const auto attribute : document.root().attributes())
    xml::set_attribute(root, attribute.name(), attribute.value());
  root.remove_child("status");
  root.append_copy(document.section("status"));
  std::ostringstream text;
  root.print(text, "  ");
  return text.str();
}

}  // namespace relevo::cli::session
