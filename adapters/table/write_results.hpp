#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clio::table {

/// What the writes and commits of a log were answered. Clio leaves out a result that it does not know, such as a revision or a previous
/// value. But if the results of one operation differ in kind, as STORED and NOT_STORED do, they may say whether it took effect.
class WriteResults {
 public:
  enum class Sort : std::uint8_t {
    nothing,
    null,   ///< spelled out, as in (nil)
    ok,     ///< a word for success, or the written value
    other,  ///< Clio leaves it out
  };
  void add(std::string_view operation, Sort sort, std::string_view text, std::size_t line);
  /// Says that the text is a value of the store, so that a write may return it as the previous one.
  void explain(std::string_view text);

  struct Doubt {
    std::string operation;
    std::vector<std::string> results;  ///< that Clio does not know
    std::size_t line = 0;
  };
  [[nodiscard]] std::vector<Doubt> doubts() const;   ///< at most one for each operation
  [[nodiscard]] std::optional<Doubt> doubt() const;  ///< the first

 private:
  using Lines = std::map<std::string, std::size_t, std::less<>>;  // the first of each text
  struct OfOperation {
    bool has_nothing = false, has_ok = false;
    Lines nulls, words, numbers;
  };
  [[nodiscard]] static Lines doubtful(const OfOperation& results);

  std::map<std::string, OfOperation, std::less<>> operations_;
};

}  // namespace clio::table
