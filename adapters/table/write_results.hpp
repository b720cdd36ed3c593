#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/load/lines.hpp"

namespace clio::table {

/// Detects values in the result column that may indicate whether a write or a commit succeeded. Clio normally ignores a result that it does
/// not recognise, such as a revision or a previous value. But if the same operation returns different kinds of results, such as STORED and
/// NOT_STORED, the result may say whether the operation took effect.
class WriteResults {
 public:
  enum class Sort : std::uint8_t {
    nothing,
    null,   ///< an explicit null, such as (nil)
    ok,     ///< a word such as "OK", or an echo of the written value
    other,  ///< a result that Clio ignores
  };
  void add(std::string_view operation, Sort sort, std::string_view text, std::size_t line);
  /// Records that some operation stored `text`. doubts() then omits `text`, because a write that returns it is probably returning the key's
  /// previous value.
  void explain(std::string_view text);

  struct Doubt {
    std::string operation;
    std::vector<std::string> results;  ///< the results that Clio does not recognise
    std::size_t line = 0;
  };
  [[nodiscard]] std::vector<Doubt> doubts() const;  ///< the results that may be outcomes; at most one Doubt per operation
  [[nodiscard]] std::optional<Doubt> doubt() const;

 private:
  using Lines = std::map<std::string, std::size_t, std::less<>>;  // the line in which each result text first appears
  struct OfOperation {
    bool has_nothing = false, has_ok = false;
    Lines nulls, words, numbers;
  };
  [[nodiscard]] static Lines doubtful(const OfOperation& results);

  std::map<std::string, OfOperation, std::less<>> operations_;
};

}  // namespace clio::table
