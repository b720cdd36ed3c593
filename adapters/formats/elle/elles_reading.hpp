#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "adapters/edn/lexer.hpp"
#include "adapters/format.hpp"

namespace clio::elle {

/// A file of Jepsen's events as Clio reads it, and as Elle does.
struct Readings {
  History history;
  /// Set only where Elle takes more from the file than Clio. Elle takes real time from the order of the events, even where their :time
  /// contradicts it. It also believes the lists that an :info transaction says it read; here such a transaction commits at the very end.
  std::optional<HistoryOrErrors> as_elle;
};

/// Like read_jepsen_edn() and read_jepsen_json(). The text is parsed once.
[[nodiscard]] Result<Readings, std::vector<InputError>> read_both_ways(std::string_view text, edn::Syntax syntax,
                                                                       const ReadOptions& options);

}  // namespace clio::elle
