// Files of the CIB. The signature is written after the text: a crash between the two shows as a mismatch.
#include "resmgr/daemon/cib_store.hpp"

#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/controller/replica/digest.hpp"

namespace relevo::resmgr {
namespace {

namespace fs = std::filesystem;
constexpr std::string_view first_line = "relevo cib signature 1";
constexpr std::string_view trail_word = "trail ", unproven_line = "unproven", unranked_word = "unranked ";
constexpr mode_t file_mode = 0640;

struct Signature {
  std::string digest;
  std::uint64_t lineage = 0;
  std::string trail;
  bool proven = false;
  std::uint64_t unranked_epochs = 0;
};

tl::unexpected<Error> no_signature() { return fail(ErrorKind::invalid, msg::resmgrd::invalid_signature()); }

/// What a newer release adds stands behind the first two lines and is not looked at.
Result<Signature> parse_signature(const std::string& text) {
  const auto lines = split(text, '\n');
  if (lines.size() < 3 || lines[0] != first_line) return no_signature();
  const auto digest = words(lines[1]);
  const auto lineage = words(lines[2]);
  if (digest.size() != 2 || lineage.size() != 2) return no_signature();
  const auto number = parse_uint(lineage[1]);
  if (!number) return no_signature();
  // The first release gave a lineage only with a majority, or with half of the votes that were enough.
  Signature signature{digest[1], *number, {}, *number != 0};
  for (const auto& line : lines) {
    if (line.starts_with(trail_word)) signature.trail = line.substr(trail_word.size());
    if (line == unproven_line) signature.proven = false;
    if (!line.starts_with(unranked_word)) continue;
    const auto epochs = parse_uint(line.substr(unranked_word.size()));
    if (!epochs) return no_signature();
    signature.unranked_epochs = *epochs;
  }
  return signature;
}

Result<Signature> read_signature(const std::string& path) {
  const auto raw = io::read_file(path, 4096);
  if (!raw) return pass(raw.error());
  const auto signature = parse_signature(*raw);
  if (!signature) return in_context(signature.error(), path);
  return signature;
}

/// A second name for the same content: atomic, and nothing is copied.
Status link_over(const std::string& from, const std::string& to) {
  std::error_code error;
  const auto temporary = to + ".new";
  fs::remove(temporary, error);
  fs::create_hard_link(from, temporary, error);
  if (!error) fs::rename(temporary, to, error);
  return error ? Status(fail(msg::resmgrd::backup_failed(to, error.message()))) : Status();
}

}  // namespace

Result<StoredCib> CibStore::read_generation(const std::string& file) const {
  const auto text = io::read_file(file);
  if (!text) return pass(text.error());
  StoredCib stored;
  if (io::file_exists(signature_path(file))) {
    auto signature = read_signature(signature_path(file));
    if (!signature) return pass(signature.error());
    if (signature->digest != controller::text_digest(*text))
      return fail(ErrorKind::invalid, msg::resmgrd::signature_mismatch(file));
    stored.lineage = signature->lineage;
    stored.trail = std::move(signature->trail);
    stored.proven = signature->proven;
    stored.unranked_epochs = signature->unranked_epochs;
  } else {
    stored.notes.push_back(Note{Level::notice, msg::resmgrd::cib_imported(file)});
  }
  auto document = cib::Document::parse(*text);
  if (!document) return in_context(document.error(), file);
  stored.cib = std::move(*document);
  return stored;
}

StoredCib CibStore::load() const {
  auto stored = load_cib();
  stored.device_trust = io::read_file(device_trust_path()).value_or("");
  stored.absent_copies = io::read_file(absent_copies_path()).value_or("");
  return stored;
}

StoredCib CibStore::load_cib() const {
  // What was set aside for good is still no empty configuration.
  const bool any = io::file_exists(path_) || io::file_exists(backup_path()) || io::file_exists(path_ + ".bad");
  if (!any) {
    StoredCib fresh;
    fresh.notes.push_back(Note{Level::notice, msg::resmgrd::cib_missing(path_)});
    return fresh;
  }
  auto newest = read_generation(path_);
  if (newest) return std::move(*newest);
  auto older = read_generation(backup_path());
  set_aside(path_);
  if (older) {
    older->notes.push_back(Note{
        Level::error, msg::resmgrd::using_backup(newest.error().reason, path_, cib::to_string(older->cib.version()))});
    return std::move(*older);
  }
  StoredCib nothing;
  nothing.damage = io::file_exists(backup_path())
                       ? msg::resmgrd::backup_unusable(newest.error().reason, older.error().reason)
                       : newest.error().reason;
  nothing.notes.push_back({Level::error, msg::resmgrd::cib_unusable(nothing.damage, path_, signature_path(path_))});
  return nothing;
}

void CibStore::set_aside(const std::string& file) const {
  std::error_code ignored;
  fs::rename(file, file + ".bad", ignored);
  fs::rename(signature_path(file), signature_path(file + ".bad"), ignored);
}

/// Only a pair that fits together may take the place of the older generation: a crash can have left half of one.
Status CibStore::keep_generation() const {
  const auto text = io::read_file(path_);
  const auto signature = read_signature(signature_path(path_));
  if (!text || !signature || signature->digest != controller::text_digest(*text)) return {};
  if (auto kept = link_over(path_, backup_path()); !kept) return kept;
  return link_over(signature_path(path_), signature_path(backup_path()));
}

Status CibStore::save(const controller::Persist& what) const {
  const auto folder = fs::path(path_).parent_path().string();
  if (auto made = io::make_directories(folder, 0750); !made) return made;
  if (what.apart)
    if (auto written = io::write_file_durably(folder + "/" + what.apart->name, what.apart->text, file_mode); !written)
      return written;
  if (!what.device_trust.empty() && io::read_file(device_trust_path()).value_or("") != what.device_trust)
    if (auto written = io::write_file_durably(device_trust_path(), what.device_trust, file_mode); !written) return written;
  if (io::read_file(absent_copies_path()).value_or("") != what.absent_copies)
    if (auto written = io::write_file_durably(absent_copies_path(), what.absent_copies, file_mode); !written) return written;
  auto signature =
      fmt::format("{}\ndigest {}\nlineage {}\n", first_line, controller::text_digest(what.cib), what.lineage);
  if (!what.proven) signature += fmt::format("{}\n", unproven_line);
  if (!what.trail.empty()) signature += fmt::format("{}{}\n", trail_word, what.trail);
  if (what.unranked_epochs > 0) signature += fmt::format("{}{}\n", unranked_word, what.unranked_epochs);
  // Both are on disk before anything that is there changes: a full disk fails here.
  const auto new_text = path_ + ".new";
  const auto new_signature = signature_path(new_text);
  if (auto written = io::write_file_durably(new_text, what.cib, file_mode); !written) return written;
  if (auto written = io::write_file_durably(new_signature, signature, file_mode); !written) return written;
  if (auto kept = keep_generation(); !kept) return kept;
  if (auto placed = io::rename_durably(new_text, path_); !placed) return placed;
  return io::rename_durably(new_signature, signature_path(path_));
}

}  // namespace relevo::resmgr
