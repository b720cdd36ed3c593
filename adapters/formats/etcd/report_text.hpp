#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/etcd/request.hpp"

namespace clio::etcd {

/// What the files of a report hold.
struct Report {
  std::vector<Request> requests;
  std::set<std::string> unknown_members;  ///< names that Clio does not know, which were empty wherever they stood
};

/// Adds the requests of one file: JSON objects, each on one line or indented over many. Returns the first error. An unknown member that is
/// not empty is an error, because it may change what the request means.
[[nodiscard]] std::optional<InputError> read_requests(std::string_view text, Report& report);

}  // namespace clio::etcd
