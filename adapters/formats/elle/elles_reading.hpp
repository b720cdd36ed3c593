#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"
#include "base/edn/lexer.hpp"

namespace clio::elle {

/// Clio's and Elle's interpretations of a file of Jepsen events.
struct Readings {
  History history;
  /// The history as Elle would read it. Set only if Elle infers more from the file than Clio does. There are two such cases:
  /// - Elle takes real time from the order of the events, even if their :time contradicts that order.
  /// - Elle trusts the lists that an :info transaction read. To imitate this, `as_elle` treats the transaction as :ok, completing last.
  std::optional<HistoryOrErrors> as_elle;
};

/// Like read_jepsen_edn() and read_jepsen_json(), but returns both interpretations. The text is parsed only once.
[[nodiscard]] Result<Readings, std::vector<InputError>> read_both_ways(std::string_view text, edn::Syntax syntax,
                                                                       const ReadOptions& options);

}  // namespace clio::elle
