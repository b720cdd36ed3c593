// The first sentence about a contradiction.
//
// Nearly every contradiction hangs on one reading that missed a newer write: the way from that write to the reading says how it could have
// known, and that is the sentence. Where several readings are needed, the sentence names what they have in common, if people have a word
// for it. Tested by tests/evidence/headline_test.cpp and tests/evidence/transcript_test.cpp.

#include "checker/explain/headline.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "checker/explain/describe.hpp"
#include "checker/explain/small.hpp"
#include "checker/support/listed.hpp"

namespace clio {
namespace {

using Trail = std::vector<std::size_t>;
using Why = Link::Why;

class Summary {
 public:
  Summary(const Case& at, const Contradiction& contradiction, const Words& words) : case_(at), it_(contradiction), words_(words) {}

  [[nodiscard]] std::string text() const {
    if (it_.orders > 1) return {};  // what holds in one case only is nothing to begin with
    if (it_.cases > 1) {
      std::set<std::size_t> open = open_readings(case_.core(), it_);
      for (const Contradiction& other : it_.others) open.merge(open_readings(case_.core(), other));
      if (!open.empty()) return open.size() == 1 && !it_.others.empty() ? unexplained(*open.begin()) : std::string();
    }
    return it_.other.empty() ? text_of(it_.cycle) : either_way();
  }

 private:
  [[nodiscard]] const Link& link(std::size_t i) const { return it_.links[i]; }
  [[nodiscard]] bool is(std::size_t i, Relation relation) const { return link(i).relation == relation; }
  [[nodiscard]] const History& history() const { return case_.core().history(); }
  [[nodiscard]] bool registers() const { return history().object() == Object::register_; }
  [[nodiscard]] std::string who(OpId op) const { return words_.process(op); }
  [[nodiscard]] std::string did(OpId op) const { return words_.deed(op); }
  [[nodiscard]] bool own(OpId a, OpId b) const { return history().process(a) == history().process(b); }
  [[nodiscard]] std::string whose(OpId op, OpId other) const { return words_.whose(op, other); }
  [[nodiscard]] std::string names(OpId a, OpId b) const {
    return history().process(a) < history().process(b) ? who(a) + " and " + who(b) : who(b) + " and " + who(a);
  }
  [[nodiscard]] std::string put() const { return std::string(words_.put()); }
  [[nodiscard]] OpId reading(const Link& link) const { return case_.read(*link.read).op; }
  [[nodiscard]] std::size_t count(const Trail& trail, Relation relation) const {
    return static_cast<std::size_t>(std::count_if(trail.begin(), trail.end(), [&](std::size_t i) { return is(i, relation); }));
  }
  /// Whether it follows from a reading's answer.
  [[nodiscard]] bool derived(std::size_t i) const { return is(i, Relation::anti_dependency) || link(i).why == Why::overtaken; }

  /// A reading that none of its possible sources explains.
  [[nodiscard]] std::string unexplained(std::size_t number) const {
    const OpId op = case_.read(number).op;
    if (!registers() || is_failed_cas(history(), op)) return {};
    const bool initial = case_.core().choices(number).front() == transactional::kInitialValue;
    return did(op) + ", and no " + (initial ? "source" : "write") + " of " + words_.text(observed_value(history(), op)) + " explains that";
  }

  /// Where the order of two writes is open, and neither will do.
  [[nodiscard]] std::string either_way() const {
    const auto missed_in = [&](const Trail& cycle) {
      return std::find_if(cycle.begin(), cycle.end(), [&](std::size_t i) { return is(i, Relation::anti_dependency); });
    };
    const auto one = missed_in(it_.cycle), other = missed_in(it_.other);
    const auto settled = [&](std::size_t i) { return !link(i).concluded() || link(i).why == Why::supposed; };
    if (other == it_.other.end() && std::all_of(it_.other.begin(), it_.other.end(), settled))
      return text_of(it_.cycle);  // the history itself says which came first
    if (one == it_.cycle.end() || other == it_.other.end()) return {};
    const Link &a = link(*one), &b = link(*other);
    if (a.from == b.to && a.to == b.from && a.place == b.place) return both_changed(a) + "neither saw the other's change";
    const std::string text = text_of(it_.cycle);
    return text == text_of(it_.other) ? text : std::string();
  }

  [[nodiscard]] std::string text_of(const Trail& cycle) const {
    Trail hangs_on;
    std::copy_if(cycle.begin(), cycle.end(), std::back_inserter(hangs_on), [&](std::size_t i) { return derived(i); });
    if (hangs_on.empty()) return nothing_missed(cycle);
    if (hangs_on.size() > 2) return {};
    const Link &first = link(hangs_on.front()), &last = link(hangs_on.back());
    const std::size_t missed_by = count(cycle, Relation::anti_dependency);
    if (case_.core().over_transactions() && cycle.size() == 2 &&
        (missed_by == 2 || (missed_by == 1 && count(cycle, Relation::write_order) == 1)))
      return both(cycle);
    if (hangs_on.size() == 1) return missed(first, known_before(cycle, hangs_on.front()));
    return two_missed(cycle, first, last);
  }

  // One reading missed a newer write.

  /// The way from the write that a reading missed to that reading.
  [[nodiscard]] Trail known_before(const Trail& cycle, std::size_t i) const {
    if (is(i, Relation::write_order)) return link(i).path;
    const Trail rest = rest_of(cycle, i);
    return rest.size() == 1 && is(rest.front(), Relation::visibility) ? link(rest.front()).path : rest;
  }
  [[nodiscard]] std::string missed(const Link& link, const Trail& known) const {
    const OpId reading = this->reading(link), write = link.relation == Relation::write_order ? link.op_from : link.op_to;
    if (known.empty() ||
        std::any_of(known.begin(), known.end(), [&](std::size_t i) { return this->link(i).concluded() || is(i, Relation::write_order); }))
      return {};
    if (registers() && may_observe(history(), reading, history().value(write))) return {};
    const auto last = std::find_if(known.rbegin(), known.rend(), [&](std::size_t i) { return is(i, Relation::reads_from); });
    if (last == known.rend())
      return registers() ? did(reading) + after(reading, write) : who(reading) + " missed " + what(write, reading) + " before";
    // What the reader, or another one before it, had read by then: the newer write itself, or something that came after it.
    const OpId earlier = this->link(*last).op_to;
    const OpId shown = this->link(*last).op_from;
    if (earlier == reading && !history().transactional() && history().kind(shown) == Kind::add)
      return who(reading) + " found " + what(shown, reading) + " but missed " + what(write, reading) + " before that";
    if (earlier == reading || last - known.rbegin() > 1) return {};
    if (registers() && history().key(earlier) == history().key(reading)) {
      if (last == known.rbegin() && known.size() == 1)
        return who(reading) + " read " + words_.key(reading) + " twice in one transaction, with different answers";
      return did(reading) + " after " + whose(earlier, reading) + " had " + words_.observed(earlier, false);
    }
    const bool together = case_.write(this->link(*last).from, link.place) == write;
    if (together && !history().transactional())
      return who(reading) + " missed " + what(write, reading) + ", after " + whose(earlier, reading) + " had seen it";
    return did(earlier) + " but missed " + what(write, reading) + (together ? " in the same transaction" : " before that");
  }
  /// "the 1 that P2 had written to x", "that P2 had deleted x".
  [[nodiscard]] std::string what(OpId write, OpId reader) const {
    const Kind kind = history().kind(write);
    if (kind == Kind::erase || kind == Kind::remove) return "that " + whose(write, reader) + " " + words_.had_done(write);
    return "the " + words_.written(write) + " that " + whose(write, reader) + " had " + put() + words_.of_key(write, "to");
  }
  /// " after 7 had been written"; where the reading found what there was at first: ", though P1 had written 7 before".
  [[nodiscard]] std::string after(OpId reading, OpId write) const {
    const bool deleted = history().kind(write) == Kind::erase;
    const std::string done = whose(write, reading) + " had " + (deleted ? "deleted that" : "written " + words_.written(write));
    const bool initial = std::any_of(case_.reads().begin(), case_.reads().end(),
                                     [&](const Case::Read& read) { return read.op == reading && read.source == Case::kInitial; });
    if (initial) return ", though " + done + " before";
    return " after " +
           (own(write, reading) ? done : (deleted ? "that" : words_.written(write)) + " had been " + (deleted ? "deleted" : "written"));
  }

  // Two readings, each of which is fine without the other.

  /// Two transactions that both missed, or overwrote, the other.
  [[nodiscard]] std::string both(const Trail& cycle) const {
    const Link& first = link(is(cycle.front(), Relation::anti_dependency) ? cycle.front() : cycle.back());
    if (own(first.op_from, first.op_to)) return {};
    const std::size_t missed = count(cycle, Relation::anti_dependency);
    if (case_.write(first.from, first.place) && case_.write(first.to, first.place) && link(cycle.front()).place == link(cycle.back()).place)
      return both_changed(first) +
             (missed == 2 ? "neither saw the other's change" : who(first.op_from) + " did not see the other's change");
    return missed == 2 ? names(first.op_from, first.op_to) + " each missed what the other had " + put() : std::string();
  }
  [[nodiscard]] std::string both_changed(const Link& missed) const {
    return names(missed.op_from, missed.op_to) + " both changed " + words_.key(missed.op_to) + ", and ";
  }
  [[nodiscard]] std::string two_missed(const Trail& cycle, const Link& a, const Link& b) const {
    const OpId first = reading(a), second = reading(b);
    const auto replaces = [&](OpId op) { return history().kind(op) == Kind::cas && !is_failed_cas(history(), op); };
    if (first != second && replaces(first) && replaces(second) && a.place == b.place &&
        case_.read(*a.read).source == case_.read(*b.read).source) {
      const std::string same = " the same " + words_.text(observed_value(history(), first)) + words_.of_key(first, "at");
      return own(first, second) ? who(first) + " replaced" + same + " twice" : who(first) + " and " + who(second) + " both replaced" + same;
    }
    if (a.relation == Relation::write_order && b.relation == Relation::write_order) {
      const std::string left = missed(a, a.path), right = missed(b, b.path);
      if (left.empty() || right.empty() || left == right) return {};
      return left + (right.find(" but ") == std::string::npos ? ", but " : "; ") + right;
    }
    if (a.relation != b.relation || own(first, second)) return {};
    const std::string readers = who(first) + " and " + who(second);
    // Each missed a write that the other one knew of: its own, or one that it had read.
    const std::size_t read = count(cycle, Relation::reads_from), in_session = count(cycle, Relation::session_order);
    if (read == 0 && in_session == 2 && cycle.size() == 4 && own(a.op_to, second) && own(b.op_to, first))
      return readers + " each missed what the other had " + put();
    for (std::size_t i = 0; i < cycle.size(); ++i) {
      if (is(cycle[i], Relation::anti_dependency) && !is(cycle[(i + 1) % cycle.size()], Relation::reads_from)) return {};
    }
    if (read != 2 || read + in_session + 2 != cycle.size()) return {};
    return readers + " saw the " + written(a.op_to) + " and the " + written(b.op_to) + " appear in opposite orders";
  }
  [[nodiscard]] std::string written(OpId write) const { return words_.written(write) + words_.of_key(write, "at"); }

  /// Reads of what had not been written, or writes in opposite orders.
  [[nodiscard]] std::string nothing_missed(const Trail& cycle) const {
    Trail reads, orders;
    for (const std::size_t i : cycle) {
      if (is(i, Relation::reads_from)) reads.push_back(i);
      if (is(i, Relation::write_order)) orders.push_back(i);
    }
    if (orders.empty() && reads.size() == 1) {
      const OpId reading = link(reads[0]).op_to, write = link(reads[0]).op_from;
      const std::string what = history().kind(reading) == Kind::read ? "it" : words_.written(write);
      if (!registers()) return did(reading) + " before " + whose(write, reading) + " " + words_.did(write);
      return did(reading) + " before " + (own(write, reading) ? "writing " : who(write) + " wrote ") + what;
    }
    if (orders.empty() && count(cycle, Relation::real_time) == 0) return each_read_too_early(reads);
    if (cycle.size() != 2 || orders.empty()) return {};
    const Link& order = link(orders[0]);
    if (orders.size() == 2) {
      return "The writes of " + names(order.op_from, order.op_to) + " took effect in one order at " + words_.key(order.op_from) +
             " and in the other at " + words_.key(link(orders[1]).op_from);
    }
    if (!reads.empty()) return {};
    return "The " + words_.written(order.op_from) + " of " + who(order.op_from) + " took effect before the " + words_.written(order.op_to) +
           " of " + who(order.op_to) + words_.of_key(order.op_to, "at") + ", though it came later";
  }
  [[nodiscard]] std::string each_read_too_early(const Trail& reads) const {
    std::set<ProcessId> readers;
    for (const std::size_t i : reads) readers.insert(history().process(link(i).op_to));
    if (readers.size() < 2) return {};
    if (case_.core().over_transactions()) {
      if (reads.size() != 2) return {};
      return names(link(reads[0]).op_to, link(reads[1]).op_to) + " each read what the other had " + put() + ", as if both had come first";
    }
    std::vector<std::string> names;
    for (const ProcessId reader : readers) names.push_back(describe(history(), reader));
    return listed(names) + " each read " + (names.size() == 2 ? "the other's value" : "a value of another one") +
           " before writing their own";
  }

  const Case& case_;
  const Contradiction& it_;
  const Words& words_;
};

}  // namespace

std::string headline_of(const Case& at, const Contradiction& contradiction, const Words& words) {
  return Summary(at, contradiction, words).text();
}

}  // namespace clio
