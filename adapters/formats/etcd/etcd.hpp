#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Reads a report of etcd's robustness tests (adapters/formats/etcd/README.md). The requests and responses of one client become operations
/// on `etcd-mvcc`, a Lua object that ships with Clio.
[[nodiscard]] HistoryOrErrors read_etcd(std::string_view text, const ReadOptions& options = {});
[[nodiscard]] bool recognises_etcd(std::string_view beginning);

/// Reads a report that has one file per client as a single history. If `options.file` is the report's directory, a note lists the files in
/// that directory that Clio does not check.
[[nodiscard]] HistoryOrErrors read_etcd_folder(std::span<const SessionFile> files, const ReadOptions& options);
/// True for a file name such as client-7.json, which some reports use instead of a directory per client.
[[nodiscard]] bool is_etcd_client_file(std::string_view name);

}  // namespace clio
