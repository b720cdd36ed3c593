#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/formats/jepsen/event.hpp"
#include "adapters/names/names.hpp"

namespace clio::jepsen {

/// The words of events: Jepsen's own, and those that people use instead (adapters/names). What --columns maps comes first.
class Words {
 public:
  explicit Words(const ReadOptions& options);

  [[nodiscard]] const names::Names& names() const { return names_; }
  [[nodiscard]] Function function(std::string_view word);
  [[nodiscard]] std::optional<Type> type(std::string_view word) const;
  /// Whether --columns ignore=OPERATION skips an event with this :f, given as written, and counts it if so. An operation that Clio knows is
  /// never skipped, because it touches the data.
  [[nodiscard]] bool skips(std::string_view name, const Event& event);
  /// The note on the skipped operations. Its text is empty if there are none.
  [[nodiscard]] Warning skipped() const;
  /// Why what --columns says of members has no effect, or an empty string. To be asked behind the last event.
  [[nodiscard]] std::string without_effect() const;
  /// The field that a member which is none of Jepsen's stands for.
  [[nodiscard]] std::optional<names::Field> field(std::string_view word);
  /// Records a word of the file that Clio took for one of its own without being told.
  void note_meaning(std::string_view clio, std::string_view word) const;
  /// Takes that back, for a word that does not have this meaning in every event.
  void doubt(std::string_view word);
  /// Tells whoever reads the file which words these were (ReadOptions::read_as).
  void report(const ReadOptions& options) const;

 private:
  names::Names names_;
  bool mapped_;
  bool has_object_;
  struct Skipped {
    std::size_t invocations = 0, completions = 0;
  };
  std::map<std::string, Skipped> skipped_;
  mutable std::vector<std::pair<std::string, std::string>> meanings_;  ///< Clio's word, which is empty after a doubt, and the file's
  std::map<std::string, Function, std::less<>> functions_;             ///< that were looked up
  std::map<std::string, std::optional<names::Field>, std::less<>> fields_;
};

}  // namespace clio::jepsen
