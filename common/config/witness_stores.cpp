// docs/internals/witness-store.md describes how to add a store.
#include "common/config/witness_stores.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "common/base/assert.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::config {
namespace {

constexpr std::array store_table{
    StoreType{.id = StoreId::s3,
              .name = "s3",
              .has_url = true,
              .needs_region = true,
              .repeats_requests = true,
              .credentials = CredentialFormat::access_key,
              .credentials_option = "--key-file",
              .location_prompt = "URL of the bucket or container",
              .credentials_prompt = "File with the access key"},
    StoreType{.id = StoreId::azure,
              .name = "azure",
              .has_url = true,
              .repeats_requests = true,
              .credentials = CredentialFormat::sas_token,
              .credentials_option = "--sas-file",
              .location_prompt = "URL of the bucket or container",
              .credentials_prompt = "File with the SAS token"},
    StoreType{.id = StoreId::directory, .name = "directory", .location_prompt = "Directory on the NFS or SMB share"},
};

}  // namespace

std::span<const StoreType> store_types() { return store_table; }

const StoreType& store_type(const WitnessConfig& witness) {
  const auto* const row = std::ranges::find(store_table, witness.type, &StoreType::id);
  RELEVO_ASSERT(row != store_table.end(), "the table of the witness's stores lacks a row");
  return *row;
}

const StoreType* find_store_type(std::string_view name) {
  const auto* const row = std::ranges::find(store_table, name, &StoreType::name);
  return row == store_table.end() ? nullptr : row;
}

std::string list_store_types(std::string_view pattern, std::string_view separator, std::string_view last_separator) {
  std::string text;
  for (const auto& type : store_table) {
    if (!text.empty()) text += &type == &store_table.back() ? last_separator : separator;
    text += fmt::format(fmt::runtime(pattern), type.name, type.operand());
  }
  return text;
}

}  // namespace relevo::config
