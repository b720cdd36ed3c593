#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>

#include "checker/explain/words.hpp"

namespace clio {

/// How a phrase fits into its sentence.
struct Phrasing {
  OpId after = kNoOp;  ///< an operation that the sentence has named: its process becomes "it", and its key is not repeated
  bool past = false;   ///< "had read" for "read"
  bool newer = false;  ///< "the newer 7" for "7"; registers only
};

/// Phrases about reads and writes of registers, lists and sets. A phrase about a list or set names one element, never the whole value.
/// Borrows its arguments.
class VersionWords {
 public:
  VersionWords(const History& history, const Words& words) : history_(history), words_(words) {}

  /// The elements that a read of a list or set returned, or that a `contains` found.
  [[nodiscard]] Value::Array elements(OpId read) const;
  [[nodiscard]] bool shows(OpId read, const Value& element) const;
  /// Whether the read's answer is what it would be right after the write.
  [[nodiscard]] bool agrees(OpId read, OpId write) const;
  /// The read among `operations` that shows the append `first` before the append `second`, or without it. kNoOp if there is none.
  [[nodiscard]] OpId read_that_orders(std::span<const OpId> operations, OpId first, OpId second) const;

  /// "P2 (line 7)".
  [[nodiscard]] std::string who(OpId op) const { return words_.process(op) + words_.place(op); }
  /// " at n1 (line 7)".
  [[nodiscard]] std::string where(OpId op) const { return words_.where(op); }
  /// "P2", "it", or "P2's compare-and-set".
  [[nodiscard]] std::string subject(OpId op, Phrasing how = {}) const;
  /// What a read says about a write: "read 6 from x", "found no value in x", "did not find 7 in l". Registers need no `write`.
  [[nodiscard]] std::string answer(OpId read, OpId write, Phrasing how = {}) const;
  /// The same as a clause: "P2 read 6 from x at n1 (line 7)".
  [[nodiscard]] std::string finding(OpId read, OpId write, Phrasing how = {}) const;
  /// "P1's scan of m to n (line 1) missed m1, which P2 had inserted (line 2)". Precondition: the read is a miss of a scan.
  [[nodiscard]] std::string missed_by_scan(OpId read, OpId write) const;
  /// "P2's read of x (line 7)".
  [[nodiscard]] std::string the_read(OpId read, Phrasing how = {}) const;
  /// "wrote 7 to x", "had appended 7", "deleted x".
  [[nodiscard]] std::string wrote(OpId write, Phrasing how = {}) const;
  /// "P1's write of 7 to x", "its own append of 7", "P1's delete of x".
  [[nodiscard]] std::string the_write(OpId write, Phrasing how = {}) const;
  /// "write of 7 to x".
  [[nodiscard]] std::string change(OpId write, Phrasing how = {}) const;
  /// "write", "append", "add", "removal" or "delete".
  [[nodiscard]] std::string noun(OpId write) const;
  /// "P3 found 1 before 2 in l (line 7)" or "P3 found 1 but not 2 in l (line 7)", for a result of read_that_orders().
  [[nodiscard]] std::string order_in_list(OpId read, OpId first, OpId second, Phrasing how = {}) const;

  /// Whether a phrase has said what this read returned.
  [[nodiscard]] bool has_told(OpId read) const { return told_.contains(read); }
  void note_told(OpId read) const { told_.insert(read); }

 private:
  [[nodiscard]] bool same_process(OpId op, Phrasing how) const;
  [[nodiscard]] std::string the_scan(OpId read, Phrasing how = {}) const;
  [[nodiscard]] std::string not_returned(OpId read, OpId write, Phrasing how) const;
  [[nodiscard]] std::string of_key(OpId op, std::string_view preposition, Phrasing how) const;
  [[nodiscard]] std::string value_text(ValueId value, Phrasing how) const;

  const History& history_;
  const Words& words_;
  mutable std::set<OpId> told_;
};

}  // namespace clio
