#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/etcd/request.hpp"

namespace clio::etcd {

/// The requests as a history of calls, with these notes in its header. `chosen` is the object that the user named, or null; null and the
/// shipped `etcd` both mean `etcd-mvcc`. A script without the operation `snapshot` gets only what `etcd` understands, and a note says so.
[[nodiscard]] HistoryOrErrors history_of(std::span<const Request> requests, const std::shared_ptr<const UserObject>& chosen,
                                         std::vector<std::string> notes, const std::vector<Warning>& coded_notes = {});

}  // namespace clio::etcd
