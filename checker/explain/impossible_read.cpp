// Reads that no order explains: of what nobody wrote, or of what its transaction should have hidden or shown. Tested by
// tests/evidence/transcript_test.cpp.

#include "checker/explain/impossible_read.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/explain/object_story.hpp"
#include "checker/explain/sentence.hpp"
#include "checker/explain/small.hpp"

namespace clio {
namespace {

using transactional::Fault;

class ImpossibleRead {
 public:
  ImpossibleRead(const Core& core, const Words& words)
      : core_(core), history_(core.history()), it_(core.accesses().inconsistencies().front()), words_(words), read_(core.whole(it_.read)) {
    for (const OpId op : it_.operations) {
      if (core.whole(op) != read_) others_.push_back(core.whole(op));
    }
  }

  [[nodiscard]] Story story() const {
    const auto other = [&](auto property) { return std::find_if(others_.begin(), others_.end(), property); };
    switch (it_.fault) {
      case Fault::thin_air:
      case Fault::aborted: return unwritten();
      case Fault::intermediate: {
        if (!core_.over_transactions()) return unwritten();
        if (is_list()) return torn_appends();
        const auto writer = other([&](OpId op) { return history_.transaction(op) != history_.transaction(read_); });
        return say(Anomaly::intermediate_read, Phenomenon::g1b,
                   (writer == others_.end() ? "its transaction" : whole_transaction(*writer)) +
                       " overwrote that itself, so that nobody else should have seen it");
      }
      case Fault::future: return say(Anomaly::future_read, {}, "its own transaction " + put() + words_.text(suspect()) + " only later");
      case Fault::own_write_missed: {
        const auto own = std::find_if(others_.rbegin(), others_.rend(),
                                      [&](OpId op) { return history_.transaction(op) == history_.transaction(read_) && op < read_; });
        if (own == others_.rend()) return say(Anomaly::own_write_missed, {}, "its own transaction had just changed that");
        return say(Anomaly::own_write_missed, {},
                   "in the same transaction it " + words_.had_done(*own) + " before" +
                       (is_list() ? ", and all that it had appended should stand at the end, in its order" : ""));
      }
      case Fault::duplicate_elements:
        return say(Anomaly::duplicate_elements, {}, is_list() ? "each of its elements was appended once" : "a set holds an element once");
      case Fault::incompatible_order: {
        const auto list = other([&](OpId op) { return history_.kind(op) == Kind::read; });
        return say(Anomaly::incompatible_order, {},
                   (list == others_.end() ? "another read" : words_.full(*list)) +
                       " shows another order: neither list is the beginning of the other");
      }
    }
    return {};
  }

 private:
  [[nodiscard]] bool is_list() const { return history_.object() == Object::list; }
  [[nodiscard]] std::string put() const { return is_list() ? "appended " : history_.object() == Object::set ? "added " : "wrote "; }
  [[nodiscard]] std::string number() const { return " (" + words_.number(read_) + ")"; }
  [[nodiscard]] Story say(Anomaly anomaly, std::optional<Phenomenon> phenomenon, const std::string& but) const {
    return {.anomaly = anomaly, .explanation = words_.deed(read_) + number() + ", but " + but + ".", .phenomenon = phenomenon};
  }

  /// What nobody wrote, or only a failed operation; or an unknown compare-and-set that cannot have succeeded.
  [[nodiscard]] Story unwritten() const {
    const ValueId value = suspect();
    const std::string text = words_.text(value);
    if (is_failed_cas(history_, read_))
      return say(Anomaly::thin_air_read, {}, "nothing else was ever written" + words_.of_key(read_, "to"));
    if (const auto failed = failed_writer_of(history_, history_.key(read_), value)) {
      const bool transactions = core_.over_transactions();
      return say(
          Anomaly::aborted_read, transactions ? std::optional(Phenomenon::g1a) : std::nullopt,
          "only " + words_.full(*failed) + " " + put() + text + (transactions ? ", and that transaction failed" : ", and that failed"));
    }
    if (!others_.empty() && history_.kind(others_.front()) == Kind::cas && !core_.over_transactions()) {
      return say(Anomaly::thin_air_read, {},
                 "only " + words_.full(others_.front()) + " might have written " + text + ", and that would have had to find " +
                     words_.text(history_.expected(others_.front())) + ", which was never there");
    }
    if (history_.object() == Object::register_ && history_.kind(read_) == Kind::read)
      return {.anomaly = Anomaly::thin_air_read, .explanation = words_.deed(read_) + ", which nobody wrote" + number() + "."};
    const bool own = sets_register(history_, read_) && history_.value(read_) == value;
    return say(Anomaly::thin_air_read, {}, (own ? "nobody else " : "nobody ") + put() + text);
  }
  /// Where a list's read shows something that nobody, or only a failed transaction, appended: that element; otherwise the read's own value.
  [[nodiscard]] ValueId suspect() const {
    const Value value = history_.value_at(history_.value(read_));
    const Value::Array* elements = history_.object() == Object::register_ ? nullptr : value.as_array();
    if (elements == nullptr) return observed_value(history_, read_);
    for (const Value& element : *elements) {
      ValueId id{};
      if (!history_.values().find(element, id)) continue;
      const bool put = std::any_of(core_.operations().begin(), core_.operations().end(), [&](OpId op) {
        return (history_.kind(op) == Kind::append || history_.kind(op) == Kind::add) && history_.key(op) == history_.key(read_) &&
               history_.value(op) == id;
      });
      if (!put) return id;
    }
    return history_.value(read_);
  }

  [[nodiscard]] std::string whole_transaction(OpId op) const {
    std::vector<OpId> of;
    std::copy_if(core_.operations().begin(), core_.operations().end(), std::back_inserter(of),
                 [&](OpId other) { return history_.transaction(other) == history_.transaction(op); });
    return transaction_text(history_, of, words_);
  }
  /// A list in which one transaction's appends do not stand together, all of them, in their order.
  [[nodiscard]] Story torn_appends() const {
    const Value list = history_.value_at(history_.value(read_));
    const Value::Array& elements = *list.as_array();
    std::map<TxnId, std::vector<OpId>> appends;
    for (const OpId op : others_) {
      if (history_.kind(op) == Kind::append) appends[history_.transaction(op)].push_back(op);
    }
    for (const auto& [txn, own] : appends) {
      std::vector<std::ptrdiff_t> at;
      for (const OpId append : own) {
        const auto here = std::find(elements.begin(), elements.end(), history_.value_at(history_.value(append)));
        if (here != elements.end()) at.push_back(here - elements.begin());
      }
      const std::string whose = whole_transaction(own.front());
      if (at.empty() || own.size() < 2) continue;
      if (at.size() < own.size())
        return say(Anomaly::intermediate_read, Phenomenon::g1b,
                   "that is in the middle of " + whose + ", whose appends take effect together");
      if (!std::is_sorted(at.begin(), at.end()))
        return say(Anomaly::incompatible_order, {}, "that is not the order in which " + whose + " appended");
      if (at.back() - at.front() >= static_cast<std::ptrdiff_t>(own.size())) {
        return say(Anomaly::dirty_write, Phenomenon::g0,
                   "that has something of others between the appends of " + whose + ", which take effect together");
      }
    }
    return say(Anomaly::intermediate_read, Phenomenon::g1b, "that shows a part of what one transaction appended");
  }

  const Core& core_;
  const History& history_;
  const transactional::Inconsistency& it_;
  const Words& words_;
  OpId read_;
  std::vector<OpId> others_;  // that show it
};

}  // namespace

std::optional<Story> story_of_impossible_read(const Core& core, const Words& words) {
  if (core.accesses().inconsistencies().empty()) return std::nullopt;
  return ImpossibleRead(core, words).story();
}

}  // namespace clio
