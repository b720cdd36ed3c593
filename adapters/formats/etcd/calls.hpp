#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/etcd/request.hpp"

namespace clio::etcd {

/// Converts the requests to a history, and adds `notes` to its header. `chosen` is the object that the user selected. If `chosen` is null
/// or is the Lua object `etcd` that ships with Clio, the shipped object `etcd-mvcc` is used instead. If the object's script has no
/// `snapshot` operation, the history omits the data that only `etcd-mvcc` checks, and a note says so.
[[nodiscard]] HistoryOrErrors history_of(std::span<const Request> requests, const std::shared_ptr<const UserObject>& chosen,
                                         std::vector<std::string> notes, const std::vector<Warning>& coded_notes = {});

}  // namespace clio::etcd
