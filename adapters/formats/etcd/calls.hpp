#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/etcd/request.hpp"

namespace clio::etcd {

/// Converts the requests to a history, and adds `notes` to its header. `chosen` is the Lua object that the user selected. If it is null or
/// Clio's `etcd` object, the history uses Clio's `etcd-mvcc` object instead. Versions, compactions and reads at old revisions are checked
/// only if the object defines an operation named `snapshot`. Otherwise they are omitted, with a note.
[[nodiscard]] HistoryOrErrors history_of(std::span<const Request> requests, const std::shared_ptr<const UserObject>& chosen,
                                         std::vector<Warning> notes);

}  // namespace clio::etcd
