#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Reports of etcd's robustness tests (adapters/formats/etcd/README.md): one client's requests with their responses, as operations on the
/// object `etcd-mvcc` that ships with Clio.
[[nodiscard]] HistoryOrErrors read_etcd(std::string_view text, const ReadOptions& options = {});
[[nodiscard]] bool recognises_etcd(std::string_view beginning);

/// A report's files, one for each client, are one history. If `options.file` is the report's folder, a note names the files there that
/// are not judged.
[[nodiscard]] HistoryOrErrors read_etcd_folder(std::span<const SessionFile> files, const ReadOptions& options);
/// Whether the name is like client-7.json, as in reports that have no folder for each client.
[[nodiscard]] bool is_etcd_client_file(std::string_view name);

}  // namespace clio
