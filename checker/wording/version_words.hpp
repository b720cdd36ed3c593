#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>

#include "checker/wording/words.hpp"

namespace clio {

/// How a phrase fits into its sentence.
struct Phrasing {
  /// An operation that the sentence has already named. The phrase avoids repeating it: the same process becomes "it", and the same key is
  /// omitted.
  OpId after = kNoOp;
  bool past = false;   ///< "had read" instead of "read"
  bool newer = false;  ///< "the newer 7" instead of "7"; registers only
};

/// Builds phrases about reads and writes of registers, lists and sets. A phrase about a list or set names one element, never the whole
/// value. Borrows its arguments.
class VersionWords {
 public:
  VersionWords(const History& history, const Words& words) : history_(history), words_(words) {}

  /// The elements that a read of a list or set returned, or that a `contains` found.
  [[nodiscard]] Value::Array elements(OpId read) const;
  [[nodiscard]] bool shows(OpId read, const Value& element) const;
  /// True if the read's result matches the write. For example, the read returned the written value, or lacks the removed element.
  [[nodiscard]] bool agrees(OpId read, OpId write) const;
  /// Returns a read in `operations` that shows the append `first` before the append `second`, or shows `first` but not `second`. Returns
  /// kNoOp if there is none.
  [[nodiscard]] OpId read_that_orders(std::span<const OpId> operations, OpId first, OpId second) const;

  /// "P2 (line 7)".
  [[nodiscard]] std::string who(OpId op) const { return words_.process(op) + words_.place(op); }
  /// " at n1 (line 7)".
  [[nodiscard]] std::string where(OpId op) const { return words_.where(op); }
  /// The subject of a sentence about `op`: "P2", "it", or "P2's compare-and-set".
  [[nodiscard]] std::string subject(OpId op, Phrasing how = {}) const;
  /// Describes the part of a read's result that concerns `write`: "read 6 from x", "found no value in x", "did not find 7 in l". For a
  /// register, `write` may be kNoOp.
  [[nodiscard]] std::string answer(OpId read, OpId write, Phrasing how = {}) const;
  /// Like answer(), but as a whole clause: "P2 read 6 from x at n1 (line 7)".
  [[nodiscard]] std::string finding(OpId read, OpId write, Phrasing how = {}) const;
  /// "P1's scan of m to n (line 1) missed m1, which P2 had inserted (line 2)". Precondition: is_miss_of_scan(read).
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
  /// "P3 found 1 before 2 in l (line 7)" or "P3 found 1 but not 2 in l (line 7)", where `read` comes from read_that_orders().
  [[nodiscard]] std::string order_in_list(OpId read, OpId first, OpId second, Phrasing how = {}) const;

  /// True if an earlier phrase has already stated what this read returned.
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
