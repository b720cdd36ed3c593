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

/// Looks up the names used in events: Jepsen's own, and common synonyms (adapters/names). Mappings from --columns take precedence.
class Words {
 public:
  explicit Words(const ReadOptions& options);

  [[nodiscard]] const names::Names& names() const { return names_; }
  [[nodiscard]] Function function(std::string_view word);
  [[nodiscard]] std::optional<Type> type(std::string_view word) const;
  /// True if this event must be skipped because of `--columns ignore=OPERATION`. Also counts the skipped event. `name` is the event's :f as
  /// written in the file. The option has no effect on operations that Clio knows, such as write, because the check needs them.
  [[nodiscard]] bool skips(std::string_view name, const Event& event);
  /// Returns the note about the skipped operations. Its text is empty if there are none.
  [[nodiscard]] Warning skipped() const;
  /// Returns an error message if --columns names a field that no event has, and otherwise an empty string. Call this after the last event.
  [[nodiscard]] std::string without_effect() const;
  /// Returns the meaning of a field whose name is not one of Jepsen's.
  [[nodiscard]] std::optional<names::Field> field(std::string_view word);
  /// Records a guess: the file's `word` means the standard name passed as `clio`. report() lists these guesses.
  void note_meaning(std::string_view clio, std::string_view word) const;
  /// Withdraws the guess for the field name `word`, so that report() omits it. Call this if an event has two fields with the same meaning,
  /// and the other field takes precedence.
  void doubt(std::string_view word);
  /// Writes the guessed synonyms to ReadOptions::read_as, as a --columns mapping that the user can pass to make the guesses explicit.
  void report(const ReadOptions& options) const;

 private:
  names::Names names_;
  bool mapped_;
  bool has_object_;
  struct Skipped {
    std::size_t invocations = 0, completions = 0;
  };
  std::map<std::string, Skipped> skipped_;
  /// Pairs of a standard name and its synonym in the file. The standard name is empty if doubt() was called for the synonym.
  mutable std::vector<std::pair<std::string, std::string>> meanings_;
  std::map<std::string, Function, std::less<>> functions_;
  std::map<std::string, std::optional<names::Field>, std::less<>> fields_;
};

}  // namespace clio::jepsen
