#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clio::table {

/// Detects values in the result column that may indicate whether a write or a commit succeeded. Clio normally ignores a result that it does
/// not recognise, such as a revision or a previous value. But if the same operation returns different kinds of results, such as STORED and
/// NOT_STORED, the result may say whether the operation took effect.
class WriteResults {
 public:
  enum class Sort : std::uint8_t {
    nothing,
    null,   ///< an explicit null, such as (nil)
    ok,     ///< a word that means success, or the value that was written
    other,  ///< a result that Clio ignores
  };
  void add(std::string_view operation, Sort sort, std::string_view text, std::size_t line);
  /// Records that some operation stored `text` as a value. A write may return such a value as the key's previous value, so the result
  /// `text` is not treated as a sign of success or failure.
  void explain(std::string_view text);

  struct Doubt {
    std::string operation;
    std::vector<std::string> results;  ///< the results that Clio does not recognise
    std::size_t line = 0;
  };
  [[nodiscard]] std::vector<Doubt> doubts() const;   ///< at most one for each operation
  [[nodiscard]] std::optional<Doubt> doubt() const;  ///< the first of doubts()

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
