#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {
struct ReadOptions;
}

namespace clio::names {

/// What a column of a table, a member of a JSON object or a field of an event can hold.
enum class Field : std::uint8_t {
  process,
  op,
  key,
  value,
  expected,
  success,
  call,
  response,
  status,
  txn,
  node,
  version,   // as in the native format
  result,    ///< the answer, where `value` holds what was given
  type,      ///< where rows are events: which of an operation's events a row is
  time,      ///< of an event
  error,     ///< a text where something went wrong
  ignore,    ///< nothing that Clio needs
  duration,  ///< from the call to the return
};
inline constexpr std::size_t kFields = 18;

/// What an event or a status says.
enum class Outcome : std::uint8_t { invoke, ok, fail, unknown };

/// What the mapping says of a column's cells that spell a number or null in an unusual way, such as 1.10 or None.
enum class Spelling : std::uint8_t {
  exact,  ///< they are strings
  loose,  ///< they are that number, or null
};

/// What the level of a log's line says of its operation.
enum class Level : std::uint8_t { harmless, warning, serious };

[[nodiscard]] std::string_view name_of(Field field);  ///< Clio's word: response is "return"
[[nodiscard]] std::string_view name_of(Outcome outcome);
/// Whether this is Clio's word for a field.
[[nodiscard]] bool is_field_name(std::string_view word);

/// The text with ASCII's characters in the place of those in full width, as East Asian keyboards write them; nothing where it has none.
[[nodiscard]] std::optional<std::string> half_width(std::string_view text);

/// A guess at what a word for an operation means that nobody knows: "read" or "write". Only for programs of earlier releases.
[[nodiscard]] std::string_view likely_operation(std::string_view word);

/// Whether a column of this name says where somebody ran, or where something was asked: host, pod, region.
[[nodiscard]] bool names_a_place(std::string_view column);
/// Whether every place counts anew what a column of this name holds: threads, connections.
[[nodiscard]] bool counts_at_each_place(std::string_view column);
/// Whether a column of this name holds the levels of a log's lines, and whether a level says that something went wrong.
[[nodiscard]] bool names_a_level(std::string_view column);
[[nodiscard]] bool is_serious(std::string_view level);
/// Nothing for an unknown word, and for a number on which logs disagree: 40 is a warning for pino and an error for Python.
[[nodiscard]] std::optional<Level> level_of(std::string_view word);
/// Whether a message has a word such as "timeout" or "failed", or is an outcome other than ok.
[[nodiscard]] bool tells_of_trouble(std::string_view text);
/// Whether an error may only say that a key or an element is not there.
[[nodiscard]] bool says_not_found(std::string_view text);

/// A word as it is compared: its letters (lower case), digits and non-ASCII characters. "Start-Time" and "start_time" are one word.
[[nodiscard]] std::string plain_word(std::string_view word);

/// What the words of people's files mean: first what ReadOptions::columns says, then words with only one meaning, in any letter case.
///
///     Names names({.columns = {{"process", "who"}, {"write", "save"}}});
///     const auto who = names.field("who");           // process, as the mapping says
///     const auto client = names.field("Client_ID");  // process, as everybody says
///     const auto save = names.operation("save");     // write
///     const auto colour = names.field("colour");     // nothing: nobody knows
///
/// The file's words in the mapping are compared exactly first, then as plain words. Cost of a look-up: below a microsecond; keep the answer
/// for words that repeat.
class Names {
 public:
  explicit Names(const ReadOptions& options);

  /// Why the mapping is none, or an empty string: it maps a word that Clio does not have, or gives an operation or an outcome of the file
  /// two meanings.
  [[nodiscard]] const std::string& wrong() const { return wrong_; }

  [[nodiscard]] std::optional<Field> field(std::string_view word) const;
  /// Where the options name a user's object: Kind::call for what it has.
  [[nodiscard]] std::optional<Kind> operation(std::string_view word) const;
  /// The operation of that object which a word means, in any letter case, or by another name that everybody knows. Precondition: there is
  /// an object.
  [[nodiscard]] std::optional<std::string> call(std::string_view word) const;
  /// Whether that object asks for a member of this name, which then is one, whatever it means elsewhere.
  [[nodiscard]] bool is_member(std::string_view word) const;
  /// Which part of a scan's request a column holds: "from", "to", "prefix", "limit", "where" or "descending".
  [[nodiscard]] std::optional<std::string> part_of_scan(std::string_view column) const;
  /// "begin", "commit" or "rollback" if the mapping gives the word that meaning, and otherwise the word.
  [[nodiscard]] std::string_view statement(std::string_view word) const;
  [[nodiscard]] std::optional<Outcome> outcome(std::string_view word) const;
  /// The same in a column of outcomes, where a number can be a code of HTTP: 200 went well, and after 503 nobody knows.
  [[nodiscard]] std::optional<Outcome> status(std::string_view word) const;

  /// Whether the mapping names this word itself.
  [[nodiscard]] bool maps_field(std::string_view word) const { return find(fields_, word) != nullptr; }
  [[nodiscard]] bool maps_operation(std::string_view word) const {
    return find(operations_, word) != nullptr || find(calls_, word) != nullptr;
  }
  [[nodiscard]] bool maps_outcome(std::string_view word) const { return find(outcomes_, word) != nullptr; }
  /// Whether the mapping has entries that only tables take (adapters/table/rules.hpp).
  [[nodiscard]] bool has_rules() const { return has_rules_; }
  /// Whether the user's object lists an operation of exactly this name.
  [[nodiscard]] bool has_operation(const std::string& name) const;
  /// The unit of the times in a column: what the mapping says (call_ms=start), else what its name ends with (see below).
  [[nodiscard]] std::optional<int> unit_of(std::string_view column) const;
  /// The file's words that the mapping gives a field.
  [[nodiscard]] const std::vector<std::string>& columns_of(Field field) const { return columns_[static_cast<std::size_t>(field)]; }
  /// Whether the mapping names a member of this member, as input.key does of input.
  [[nodiscard]] bool maps_inside(std::string_view member) const;
  /// Whether the mapping says that no read's result is an outcome (answer=COLUMN).
  [[nodiscard]] bool has_only_answers() const { return only_answers_; }
  [[nodiscard]] std::optional<Spelling> spelling_of(std::string_view column) const;
  /// The columns that the mapping calls exact or loose.
  [[nodiscard]] std::vector<std::string> spelled_columns() const;

 private:
  /// By the file's word.
  template <class Meaning>
  using Mapping = std::map<std::string, Meaning, std::less<>>;

  template <class Meaning>
  [[nodiscard]] static const Meaning* find(const Mapping<Meaning>& mapping, std::string_view word);
  template <class Meaning>
  void add(Mapping<Meaning>& mapping, const std::string& clio, const std::vector<std::string>& words, Meaning meaning);

  Mapping<Field> fields_;  ///< the first field of each word: one column may hold two, such as both times
  std::array<std::vector<std::string>, kFields> columns_;
  Mapping<int> units_;
  Mapping<Kind> operations_;
  Mapping<Outcome> outcomes_;
  Mapping<std::string> calls_, parts_of_scans_, statements_;
  std::shared_ptr<const UserObject> object_;
  std::string wrong_;
  Mapping<Spelling> spellings_;
  bool only_answers_ = false, has_rules_ = false;
  std::vector<std::string> in_rules_;  ///< the columns and words that they name
};

/// The unit that a name ends with, as the power of ten of its parts in a second: 3 for "start_ms" and "Start (ms)"; nothing where it names
/// none.
[[nodiscard]] std::optional<int> unit_of(std::string_view name);

}  // namespace clio::names
