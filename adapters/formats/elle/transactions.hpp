#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "adapters/formats/jepsen/values.hpp"

namespace clio::elle {

/// Whether a value reads like a transaction: a vector whose first element is a micro-operation, [:r x 1].
[[nodiscard]] bool looks_like_transaction(std::string_view value, edn::Lexer& lexer);
/// What the transactions work on: lists where one appends, registers where one writes; where they only read, lists if something that was read is a vector.
[[nodiscard]] Object object_of(const jepsen::Log& log, std::string_view text, edn::Lexer& lexer);

/// Reads transactions as Elle has them: vectors of micro-operations [:r key answer], [:r key], [:w key value], [:append key value] or [:rp predicate rows] (:read and :write too).
class TransactionReader {
 public:
  TransactionReader(std::string_view text, edn::Lexer& lexer, HistoryBuilder& builder, jepsen::ValueReader& values, const ReadOptions& options)
      : text_(text), lexer_(lexer), builder_(builder), values_(values), options_(options) {}

  /// Whether Recorded::key says in which of several databases a transaction ran; its keys are then KEY/NAME.
  void set_apart_by_key(bool apart) { apart_ = apart; }

  /// The rows of a transaction, without process, times and line: of an ok one as it was completed, of any other as it was invoked, and then its
  /// reads say nothing. A nil that was read is the initial value (for a list the empty one), or with `read_nil` unknown the read is left out.
  /// Rows is empty for a transaction that says nothing. Otherwise message() says what was found and what was expected.
  [[nodiscard]] bool read(const jepsen::Recorded& recorded, std::vector<Operation>& rows);
  /// Takes the map of an operation :init for the initial values.
  [[nodiscard]] bool read_initial(const jepsen::Recorded& recorded);
  [[nodiscard]] const std::string& message() const { return message_; }
  /// How many were completed with other micro-operations than they were invoked with, so far.
  [[nodiscard]] std::size_t rewritten() const { return rewritten_; }

 private:
  bool rows_of(std::string_view value, bool answers, std::vector<Operation>& rows);
  bool row_of(bool answers, std::vector<Operation>& rows);
  bool read_answer(Operation& row);
  bool read_map(Value::Array& pairs);
  bool predicate_read(bool answers, std::vector<Operation>& rows);
  bool wrong(std::string message) {
    message_ = std::move(message);
    return false;
  }

  std::string_view text_;
  edn::Lexer& lexer_;
  HistoryBuilder& builder_;
  jepsen::ValueReader& values_;
  const ReadOptions& options_;
  bool apart_ = false;
  std::string database_;  ///< of the transaction that is read, with a slash
  std::vector<Operation> asked_;
  std::vector<std::size_t> unsaid_;  ///< positions of reads that say nothing
  std::string message_;
  std::size_t rewritten_ = 0;
};

}  // namespace clio::elle
