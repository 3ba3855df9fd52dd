// The CIB on disk: cib.xml, a signature beside it, and one older generation. What it means is not known here.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/note.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/model/fence_devices_file.hpp"

namespace relevo::resmgr {

/// What was found at the start.
struct StoredCib {
  cib::Document cib;
  std::uint64_t lineage = 0;  ///< 0 = placed there by a person, or nothing there yet
  std::string trail;          ///< see controller/trail.hpp; empty for what the first release wrote
  bool proven = false;        ///< see controller/messages.hpp, Details
  std::uint64_t unranked_epochs = 0;  ///< see controller::Replica::unranked_epochs()
  /// Why nothing of what is there can be used: then `cib` is empty and says nothing about the cluster.
  UserMessage damage;
  Notes notes;
  std::string device_trust{};  ///< see controller::Persist
  std::string absent_copies{};  ///< see controller::Persist
};

class CibStore {
 public:
  /// `path` is the cib.xml; the other files stand beside it.
  explicit CibStore(std::string path) : path_(std::move(path)) {}

  /// A file without a signature was placed there by a person and is imported. One that does not match its signature
  /// is set aside and the older generation is used. Never empty without a word when there was something.
  StoredCib load() const;
  /// Durable when it returns; after an error both generations are as they were. Called on the helper thread: touches
  /// nothing but the files.
  Status save(const controller::Persist& what) const;

 private:
  [[nodiscard]] std::string signature_path(const std::string& file) const { return file + ".sig"; }
  [[nodiscard]] std::string backup_path() const { return path_ + ".1"; }
  [[nodiscard]] std::string device_trust_path() const { return path_ + std::string(model::fence_devices_suffix); }
  [[nodiscard]] std::string absent_copies_path() const { return path_ + ".absent-copies"; }
  StoredCib load_cib() const;
  Result<StoredCib> read_generation(const std::string& file) const;
  Status keep_generation() const;
  void set_aside(const std::string& file) const;

  std::string path_;
};

}  // namespace relevo::resmgr
