#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/etcd/request.hpp"

namespace clio::etcd {

struct Report {
  std::vector<Request> requests;
  std::set<std::string> unknown_members;  ///< fields that Clio does not know and that were always empty
};

/// Adds the requests in one file to the report, and returns the first error, if any. Each request is a JSON object on one or more lines. A
/// non-empty field that Clio does not know is an error, because the field may change the meaning of the request.
[[nodiscard]] std::optional<InputError> read_requests(std::string_view text, Report& report);

}  // namespace clio::etcd
