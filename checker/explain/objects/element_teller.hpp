#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/objects/key_teller.hpp"

namespace clio {

/// The base of the classes that explain violations on sets, lists and text objects. It indexes a key's updates by element and builds
/// sentences. Its subclasses find the anomalies.
class ElementTeller : protected KeyTeller {
 protected:
  explicit ElementTeller(const ViolatedKey& key);

  struct Element {
    Timeline puts;     ///< adds or appends
    Timeline removes;  ///< used only for sets
    Timeline writes;   ///< used only for text objects
  };

  /// A read whose result is missing an acknowledged update.
  struct Miss {
    OpId read{}, update{};
    OpId later = kNoOp;     ///< a later update that the result does include, or kNoOp
    bool repeated = false;  ///< true if the read has the value, but too few copies; `update` is then a best guess
  };

  [[nodiscard]] const Element& element(ValueId id) const;
  /// If exactly one operation may have added or appended the element, returns that operation. Otherwise returns kNoOp.
  [[nodiscard]] OpId only_put(ValueId id) const;
  /// Returns the elements of an ok read of a whole set or list. Stops before the first element that appears in no update.
  [[nodiscard]] std::vector<ValueId> elements_of(OpId read) const;
  [[nodiscard]] bool asks_for(OpId read, ValueId id) const { return kind(read) == Kind::read || value(read) == id; }
  /// True if the read found the element `id`. Precondition: asks_for(read, id).
  /// `update` matters only for text objects: with Kind::write the text must start with the element, and otherwise it need only contain it.
  [[nodiscard]] bool shows(OpId read, ValueId id, Kind update) const;
  /// Returns an add or append that came after `update` and is the only_put() of an element in `shown`. Returns kNoOp if there is none.
  [[nodiscard]] OpId put_after(OpId update, std::span<const ValueId> shown) const;

  // Words.
  /// Names an operation in a sentence, for example "process 2's read of k at n1 (line 7)".
  [[nodiscard]] std::string name(OpId op) const;
  /// Like name(), but without the key, for sentences that have already named it.
  [[nodiscard]] std::string short_name(OpId op) const;
  /// Formats an element. A long element is shortened, but remains distinguishable from the key's other elements.
  [[nodiscard]] std::string label(ValueId id) const;
  /// Returns a clause such as "process 2's read of k (line 7) shows 3" or "process 2 found 3 in k (line 7)", where `what` is "3".
  [[nodiscard]] std::string finds(OpId read, const std::string& what) const;
  [[nodiscard]] std::string misses(OpId read, const std::string& what) const;
  /// Returns the end of a sentence about `read`, such as ", 1.7 ms after process 1 had appended it (line 3)". In this example, `earlier` is
  /// the append and `had_done` is "appended it".
  [[nodiscard]] std::string despite(OpId earlier, OpId read, const std::string& had_done) const;

  // Stories.
  /// Sets the story's proof, which says that `a` precedes `b` in the history although the results require `b` to come first. If both
  /// operations are in the core, also sets the story's cycle.
  void prove(Story& story, OpId a, OpId b, Relation relation, const std::string& because) const;
  /// Explains a read that returned a value that appears in no update.
  [[nodiscard]] Story foreign(OpId read, const Value& shown) const;
  /// Explains a read that returned the element `id`, although every update that adds it (`sources`) failed or came after the read.
  [[nodiscard]] Story unfounded(OpId read, ValueId id, const Timeline& sources) const;
  /// Explains a read that contains too many copies of an element. `times` is the number of copies.
  [[nodiscard]] Story doubled(OpId read, ValueId id, std::size_t times) const;
  /// Explains the miss as a stale read or as a lost update, depending on what the other reads of the key show.
  [[nodiscard]] Story missed(const Miss& miss) const;
  [[nodiscard]] Story stale(const Miss& miss) const;
  /// Explains the miss as a lost update. `later_misses` are the later reads that also miss the update, in order.
  [[nodiscard]] Story lost(const Miss& miss, std::span<const OpId> later_misses) const;
  /// The anomaly of a read that shows an older state than an earlier read.
  [[nodiscard]] Anomaly going_back() const { return real_time() ? Anomaly::stale_read : Anomaly::non_monotonic_read; }
  /// Explains a read that misses an element that an earlier read showed.
  [[nodiscard]] Story went_back(OpId earlier, OpId read, ValueId id) const;

  std::map<ValueId, Element> elements_;
  Timeline puts_, writes_;   // the updates of all elements together
  Timeline core_reads_;      // the ok reads in the core
  std::vector<OpId> reads_;  // all ok reads of the key, by the time of their return

 private:
  [[nodiscard]] bool is_put(OpId op) const;
  [[nodiscard]] Element element_of(std::span<const OpId> updates) const;
  [[nodiscard]] std::string verb(OpId update) const;
  [[nodiscard]] std::string noun(OpId op) const;
  [[nodiscard]] std::string others_missing(OpId read) const;

  ShortValues labels_;
  Element unnamed_;  // has no updates; element() returns it for an unknown id
};

}  // namespace clio
