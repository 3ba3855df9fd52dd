// The record of the last applied manifest: which objects and settings it lists, and their digests.
// The record is part of the configuration, so it is replicated and undone together with the objects.
#pragma once

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// The content of the record. It has only hashes, and secrets are not part of them.
class Ownership {
 public:
  Ownership() = default;
  /// Reads the record. Damaged entries are skipped, so their objects count as created by another command.
  explicit Ownership(const cib::Document& document);

  [[nodiscard]] bool empty() const { return entries_.empty(); }
  /// Returns whether the manifest listed the object. A move or ban is owned only if an apply created it.
  [[nodiscard]] bool owns(const Key& key) const;
  /// Returns whether the manifest listed this shared setting (compare.hpp).
  [[nodiscard]] bool lists(const Key& key, const std::string& setting) const;
  /// The same, except that an operational or exported setting is owned only if an apply wrote it.
  [[nodiscard]] bool owns(const Key& key, const std::string& setting) const;
  /// Adds an object of the manifest. `existing` is that object in the cluster, or null.
  /// `exported` has its settings that the manifest owns through its export list. A different file must not reset them.
  void add(const Object& wanted, const Object* existing, const Ownership& previous, const IdSet& exported = {});
  /// Returns the number of objects that are missing, differ or have been added. State is not compared.
  [[nodiscard]] std::size_t count_drifted(const Objects& objects) const;
  /// Writes the record, together with the configuration version on which the apply is based.
  void store(cib::Document& document) const;

  bool operator==(const Ownership&) const = default;

 private:
  struct Entry {
    std::string digest;
    bool is_owned = false;
    std::map<std::string, bool> settings{};  ///< the listed shared settings by their hash, and whether each is owned
    bool operator==(const Entry&) const = default;
  };
  static std::string digest_of(const Object& object, const Entry& entry);
  /// Returns the flag of a listed setting, or nothing if it is not listed.
  [[nodiscard]] std::optional<bool> find_setting(const Key& key, const std::string& setting) const;

  std::map<std::string, Entry> entries_;  ///< by the hash of the key
};

/// Returns the number of objects that differ from the last applied manifest, or 0 if none was applied.
[[nodiscard]] std::size_t count_drifted(const cib::Document& document);
/// Returns a text that identifies the last apply that is still in effect. It is empty if there is none.
[[nodiscard]] std::string last_apply(const cib::Document& document);

/// Returns the value of the record with this ID. It is empty if there is no such record.
[[nodiscard]] std::string_view read_record(const cib::Document& document, std::string_view id);
/// Creates or changes a record, which is a property set with one nvpair.
void write_record(cib::Document& document, std::string_view id, std::string_view name, std::string_view value);

}  // namespace relevo::manifest
