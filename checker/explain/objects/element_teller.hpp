#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/objects/key_teller.hpp"

namespace clio {

/// What the tellers of sets, lists and texts share: the updates of one key by element, and the sentences. The tellers find the fault.
class ElementTeller : protected KeyTeller {
 protected:
  explicit ElementTeller(const ViolatedKey& key);

  struct Element {
    Timeline puts;     ///< adds or appends
    Timeline removes;  ///< of a set
    Timeline writes;   ///< of a text
  };

  /// A read that lacks an acknowledged update.
  struct Miss {
    OpId read{}, update{};
    OpId later = kNoOp;     ///< an update that came after `update` and that the read shows
    bool repeated = false;  ///< equal updates exist, so `update` is only the likeliest
  };

  [[nodiscard]] const Element& element(ValueId id) const;
  /// The only operation that can have put the element there, or kNoOp.
  [[nodiscard]] OpId only_put(ValueId id) const;
  /// The elements of an ok read of a whole set or list. If no update names one of them, the result ends before it.
  [[nodiscard]] std::vector<ValueId> elements_of(OpId read) const;
  [[nodiscard]] bool asks_for(OpId read, ValueId id) const { return kind(read) == Kind::read || value(read) == id; }
  /// Whether the read shows the value that an update of that kind put there. Precondition: asks_for(read, id).
  [[nodiscard]] bool shows(OpId read, ValueId id, Kind update) const;
  /// The put of one of the `shown` elements that came after `update`, or kNoOp.
  [[nodiscard]] OpId put_after(OpId update, std::span<const ValueId> shown) const;

  // Words.
  /// "process 2's read of k at n1 (line 7)".
  [[nodiscard]] std::string name(OpId op) const;
  /// The same without the key, which the sentence has named.
  [[nodiscard]] std::string short_name(OpId op) const;
  /// An element, shortened so that it differs from the other elements of the key.
  [[nodiscard]] std::string label(ValueId id) const;
  /// "process 2's read of k (line 7) shows 3", "process 2 found 3 in k (line 7)".
  [[nodiscard]] std::string finds(OpId read, const std::string& what) const;
  [[nodiscard]] std::string misses(OpId read, const std::string& what) const;
  /// ", 1.7 ms after process 1 had appended it (line 3)", or ", though process 1 had appended it before (line 3)".
  [[nodiscard]] std::string despite(OpId earlier, OpId read, const std::string& had_done) const;

  // Stories.
  /// Adds the proof: the history has `a` before `b`, and the answers have `b` first. Adds that cycle too, if both are in the core.
  void prove(Story& story, OpId a, OpId b, Relation relation, const std::string& because) const;
  /// A read shows a value that no update names.
  [[nodiscard]] Story foreign(OpId read, const Value& shown) const;
  /// A read shows an element, though none of its `sources` can have taken effect before.
  [[nodiscard]] Story unfounded(OpId read, ValueId id, const Timeline& sources) const;
  /// A read shows an element `times` times, which is too often.
  [[nodiscard]] Story doubled(OpId read, ValueId id, std::size_t times) const;
  /// A stale read or a lost update. The other reads of the key decide which.
  [[nodiscard]] Story missed(const Miss& miss) const;
  [[nodiscard]] Story stale(const Miss& miss) const;
  /// `later_misses`: the later reads that lack the update too, in their order.
  [[nodiscard]] Story lost(const Miss& miss, std::span<const OpId> later_misses) const;
  /// The name for a read that is behind an earlier one.
  [[nodiscard]] Anomaly going_back() const { return real_time() ? Anomaly::stale_read : Anomaly::non_monotonic_read; }
  /// A read lacks an element that an earlier read showed.
  [[nodiscard]] Story went_back(OpId earlier, OpId read, ValueId id) const;

  std::map<ValueId, Element> elements_;
  Timeline puts_, writes_;   // of all elements
  Timeline core_reads_;      // the ok reads in the core
  std::vector<OpId> reads_;  // all ok reads of the key, by the time of their return

 private:
  [[nodiscard]] bool is_put(OpId op) const;
  [[nodiscard]] Element element_of(std::span<const OpId> updates) const;
  [[nodiscard]] std::string verb(OpId update) const;
  [[nodiscard]] std::string noun(OpId op) const;
  [[nodiscard]] std::string others_missing(OpId read) const;

  ShortValues labels_;
  Element unnamed_;  // stands for every element that no update names
};

}  // namespace clio
