#pragma once

#include <span>
#include <string>
#include <vector>

#include "checker/wording/short_values.hpp"
#include "checker/history/history.hpp"

namespace clio {

/// "1.7 ms ", the time from `begin` to a later `end`. Empty if the history's times have no known unit.
[[nodiscard]] std::string gap_text(const History& history, Time begin, Time end);

/// True if a program wrote several operations into a single line, as in a JSON array. They are then located by their numbers.
[[nodiscard]] bool is_on_one_line(const History& history);

/// How a counterexample's operations are spoken of. Keys are named only where there are several of them.
class Words {
 public:
  Words(const History& history, std::span<const OpId> operations);

  /// The same words, but keys are named wherever the history has several: for a sentence that stands alone.
  [[nodiscard]] Words with_keys() const;

  /// "P2 R(x)a (op 5)".
  [[nodiscard]] std::string full(OpId op) const;
  /// "P2 R(x)a", with the id only where another operation looks the same.
  [[nodiscard]] std::string brief(OpId op) const;
  [[nodiscard]] std::string process(OpId op) const;
  /// "it" where the sentence has named its process already, as that of `other`.
  [[nodiscard]] std::string whose(OpId op, OpId other) const;
  /// "op 5", by its place in the file.
  [[nodiscard]] std::string number(OpId op) const;
  /// "version 5". Empty unless the history declares the version order, and the operation has a version that counts.
  [[nodiscard]] std::string version(OpId op) const;
  /// " (line 7)", " (version 5, line 7)", or " (op 5)" if is_on_one_line(). Empty if the operation has no line, or if the file puts many operations on a line, as lecture notation does.
  [[nodiscard]] std::string place(OpId op) const;
  /// The same without the version.
  [[nodiscard]] std::string line(OpId op) const;
  /// "n1" or "node 1", the replica that answered; empty if the history does not say.
  [[nodiscard]] std::string node(OpId op) const;
  /// " at n1", the replica that answered; empty if the history does not say.
  [[nodiscard]] std::string at_node(OpId op) const;
  /// " at n1 (line 7)".
  [[nodiscard]] std::string where(OpId op) const { return at_node(op) + place(op); }
  /// "1.7 ms after": how long after `earlier` had returned `later` was called. Just "after" if the unit of time is unknown, or if the two
  /// are not in this order in real time.
  [[nodiscard]] std::string after(OpId earlier, OpId later) const;
  /// "1.7 ms before", likewise.
  [[nodiscard]] std::string before(OpId earlier, OpId later) const;
  /// "P1 W(x)a returned 1.7 ms before P2 R(x)- was called", for proofs. Gives the two time stamps if their unit is unknown, and no
  /// numbers if the times are only the order of events. Precondition: the two are in this order in real time.
  [[nodiscard]] std::string returned_before(OpId earlier, OpId later) const { return returned_before(earlier, brief(earlier), later, brief(later)); }
  /// The same with other names for the two.
  [[nodiscard]] std::string returned_before(OpId earlier, const std::string& earlier_name, OpId later, const std::string& later_name) const;
  /// "P2 read a from x".
  [[nodiscard]] std::string deed(OpId op) const { return process(op) + " " + did(op); }
  /// "P2 read a from x at n1 (line 7)".
  [[nodiscard]] std::string event(OpId op) const { return deed(op) + where(op); }
  /// What was done, after its process: "wrote a to x", "found no value".
  [[nodiscard]] std::string did(OpId op) const;
  /// Likewise as something that came before: "had written a".
  [[nodiscard]] std::string had_done(OpId op) const;
  /// What a reading event returned: "a", "no value", "the initial 0".
  [[nodiscard]] std::string answer(OpId reading, bool initial) const;
  /// "read a", "replaced a with b", of a reading event.
  [[nodiscard]] std::string observed(OpId reading, bool initial) const;
  /// "read a", "found a", of a reading event, without what it put in its place.
  [[nodiscard]] std::string met(OpId reading, bool initial) const;
  /// What a write wrote.
  [[nodiscard]] std::string written(OpId write) const;
  /// " to x", " of x", ...: empty where all operations are on one key.
  [[nodiscard]] std::string of_key(OpId op, std::string_view preposition) const;
  /// "x", "key 3", or "the key" if it has no name.
  [[nodiscard]] std::string key(OpId op) const;
  /// "scan of m to n". Precondition: it is a read of a scan.
  [[nodiscard]] std::string scan(OpId read) const;
  [[nodiscard]] std::string in_scan(OpId read) const { return " in its " + scan(read); }
  /// How a value gets in: "written", "appended", "enqueued".
  [[nodiscard]] std::string_view put() const;
  /// "a", "[1,2]": shortened where it is long, so that it differs from the other values of these operations.
  [[nodiscard]] std::string text(const Value& value) const;
  [[nodiscard]] std::string text(ValueId id) const { return text(history_->value_at(id)); }
  /// "P2 R(x)a".
  [[nodiscard]] std::string plain(OpId op) const;

 private:
  [[nodiscard]] std::string phrase(OpId op, bool past) const;

  const History* history_;
  std::vector<OpId> operations_;
  ShortValues shown_;
  bool several_keys_ = false;
  bool crowded_lines_ = false;  // a line of the file holds a sequence of operations
};

}  // namespace clio
