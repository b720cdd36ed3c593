// A contradiction as a proof, one step a line: who came before whom and why, who missed what and why, until the steps form a cycle. What a
// step rests on is told before it, and no step is told twice. Where either order of two writes closes a cycle, both are told. The form is
// Elle's (Kingsbury and Alvaro, VLDB 2020). The edges of a cycle get the same reasons, but each must stand alone, so it carries its
// premises with it. Tested by tests/checker/evidence/transcript_test.cpp.

#include "checker/explain/sentence.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "checker/wording/describe.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/version_words.hpp"
#include "checker/history/read_of_scan.hpp"
#include "checker/support/listed.hpp"
#include "checker/history/assumed.hpp"

namespace clio {
namespace {

using Trail = std::vector<std::size_t>;
using Why = Link::Why;

constexpr std::size_t kShownMax = 6;  // operations of a transaction that are written out

std::string without_process(const History& history, OpId op, const Words& words) {
  std::string text = words.plain(op).substr(words.process(op).size() + 1);
  if (history.status(op) == Status::unknown) text.pop_back();
  return text;
}

/// A transaction as people write it: "P1 [R(x)- W(x)1]". A single operation has no brackets, and long ones are shortened.
std::string transaction_text(const History& history, std::span<const OpId> operations, const Words& words) {
  if (operations.size() == 1) return words.plain(operations.front());
  std::string text = words.process(operations.front()) + " [";
  for (std::size_t i = 0; i < std::min(operations.size(), kShownMax); ++i)
    text += (i == 0 ? "" : " ") + without_process(history, operations[i], words);
  if (operations.size() > kShownMax) text += " ...";
  return text + "]" + (history.status(operations.front()) == Status::unknown ? "?" : "");
}

/// "P1 W(x)1 (line 3)", or with its number if it has no line of its own.
std::string located(OpId op, const Words& words) { return words.place(op).empty() ? words.full(op) : words.plain(op) + words.place(op); }

/// A sentence as one more line of a proof.
std::string proof_line(const std::string& sentence) { return "\n" + with_capital(sentence) + "."; }

std::string other_ways(std::size_t count, const std::string& what) {
  return proof_line((count == 1 ? "The other way " : "Each of the " + std::to_string(count) + " other ways ") + what + " ends in a cycle too");
}

class Speaker {
 public:
  Speaker(const Case& at, const Contradiction& contradiction, const Words& words)
      : case_(at), it_(contradiction), words_(words), say_(at.core().history(), words) {}

  /// The lines of this case alone. Transactions that other cases have `named` are not introduced again; the set holds their first operations.
  std::string proof(std::set<OpId>& named, bool instead = false) {
    named_ = std::move(named);
    suppose_sources(instead);
    if (it_.viewer) add("The following steps describe the order in which " + describe(history(), *it_.viewer) + " saw the operations");
    if (it_.other.empty()) {
      prove_cycle(it_.cycle);
    } else {
      prove_either_order();
    }
    if (it_.orders > 1) text_ += other_ways(it_.orders - 1, "to order the writes");
    named = std::move(named_);
    return text_;
  }

  [[nodiscard]] std::vector<Edge> edges() const {
    std::vector<Edge> edges;
    const std::size_t n = it_.cycle.size();
    for (std::size_t i = 0; i < n; ++i) {
      const Link& here = link(it_.cycle[i]);
      Edge edge{.from = here.op_from, .to = here.op_to, .relation = here.relation, .key = {}, .because = {}};
      if (here.op_from == kNoOp) {
        const Link& before = link(it_.cycle[(i + n - 1) % n]);
        const Link& after = link(it_.cycle[(i + 1) % n]);
        edge.from = before.op_to != kNoOp ? before.op_to : shown(here.from);
        edge.to = after.op_from != kNoOp ? after.op_from : shown(here.to);
        edge.because = here.relation == Relation::real_time ? reason(here) : session_reason(edge.from, edge.to);
      } else {
        edge.key = history().key(here.op_from);
        edge.because = reason(here);
      }
      edges.push_back(std::move(edge));
    }
    return edges;
  }

 private:
  [[nodiscard]] const History& history() const { return case_.core().history(); }
  [[nodiscard]] Object object() const { return history().object(); }
  [[nodiscard]] const Link& link(std::size_t i) const { return it_.links[i]; }
  [[nodiscard]] bool is(std::size_t i, Relation relation) const { return link(i).relation == relation; }
  [[nodiscard]] bool is_supposed(std::size_t i) const { return is(i, Relation::write_order) && link(i).why == Why::supposed; }

  // Transactions.
  [[nodiscard]] OpId shown(int transaction) const { return case_.operations(transaction).front(); }
  [[nodiscard]] std::string text(int transaction) const { return transaction_text(history(), case_.operations(transaction), words_); }
  /// " (line 7)". A version is that of one operation, so a longer transaction is named without it.
  [[nodiscard]] std::string line_of(int transaction) const {
    return case_.operations(transaction).size() == 1 ? words_.place(shown(transaction)) : words_.line(shown(transaction));
  }
  /// " (line 7)", or else the number of its first operation.
  [[nodiscard]] std::string place(int transaction) const {
    const std::string line = line_of(transaction);
    return line.empty() ? " (" + words_.number(shown(transaction)) + ")" : line;
  }
  [[nodiscard]] bool any_other(int transaction, auto property) const {
    for (int other = 0; other < case_.size(); ++other) {
      if (other != transaction && property(other)) return true;
    }
    return false;
  }
  /// With its place only if another one looks the same.
  [[nodiscard]] std::string brief(int transaction) const {
    const bool alike = any_other(transaction, [&](int other) { return text(other) == text(transaction); });
    return text(transaction) + (alike ? place(transaction) : "");
  }
  /// In full the first time. After that, a transaction of several operations goes by its process.
  std::string name(int transaction) {
    const std::string line = line_of(transaction);
    if (named_.insert(shown(transaction)).second) return line.empty() ? brief(transaction) : text(transaction) + line;
    if (case_.operations(transaction).size() == 1) return brief(transaction);
    if (!any_other(transaction, [&](int other) { return case_.process(other) == case_.process(transaction); })) return process(shown(transaction));
    return line.empty() ? brief(transaction) : process(shown(transaction)) + line;
  }

  // Operations.
  [[nodiscard]] std::string process(OpId op) const { return words_.process(op); }
  [[nodiscard]] bool own(OpId a, OpId b) const { return history().process(a) == history().process(b); }
  [[nodiscard]] bool from_initial(std::size_t read) const { return case_.read(read).source == Case::kInitial; }
  /// "read a", "replaced a with b", "did not find 2 in l": what a reading showed of a write.
  [[nodiscard]] std::string observed(std::size_t read, OpId write) const {
    const OpId op = case_.read(read).op;
    return object() == Object::register_ ? words_.observed(op, from_initial(read)) + words_.of_key(op, history().kind(op) == Kind::read ? "from" : "in") : say_.answer(op, write);
  }
  /// What a write put there: "the 1 that P1 wrote to x".
  [[nodiscard]] std::string written_by(OpId write, OpId reading) const {
    const std::string whose = words_.whose(write, reading);
    const bool deleted = history().kind(write) == Kind::erase;
    const std::string what = deleted ? "null" : words_.written(write);
    if (object() == Object::list) return "the " + what + " that " + whose + " appended" + words_.of_key(write, "to");
    if (object() == Object::set) return "the " + what + " that " + whose + (history().kind(write) == Kind::remove ? " removed" : " added");
    if (own(write, reading)) return "its own " + what + words_.of_key(write, "in");
    return "the " + what + " that " + whose + (deleted ? " left with a delete" : " wrote") + words_.of_key(write, deleted ? "of" : "to");
  }

  // Reasons.

  /// Why a link holds, with the premises that this needs.
  [[nodiscard]] std::string reason(const Link& link) const {
    if (const std::optional<std::string> whole = simple_reason(link)) return *whole;
    if (link.relation == Relation::visibility || link.why == Why::path) return told(link.path);
    return reason_after_premises(link) + ": " + told(link.path);
  }
  /// The reason as one clause, if that can hold its premises too.
  [[nodiscard]] std::optional<std::string> simple_reason(const Link& link) const {
    switch (link.relation) {
      case Relation::session_order: return session_reason(shown(link.from), shown(link.to));
      case Relation::real_time: return words_.returned_before(shown(link.from), brief(link.from), shown(link.to), brief(link.to));
      case Relation::reads_from: return source_reason(link);
      case Relation::anti_dependency: return missed_reason(link);
      case Relation::visibility: return std::nullopt;
      case Relation::write_order: break;
    }
    switch (link.why) {
      case Why::fact: return object() == Object::register_ ? version_reason(link.op_from, link.op_to) : list_reason(link);
      case Why::path: return std::nullopt;
      case Why::overtaken: return overtaken_reason(link);
      case Why::otherwise: return "the opposite order would close a cycle: " + told(turned(link.path));
      case Why::supposed: return "one of the two must have come first, and the opposite order also leads to a cycle";
    }
    return std::nullopt;
  }
  /// Of an anti-dependency or an overtaken write whose path is told apart.
  [[nodiscard]] std::string reason_after_premises(const Link& link) const {
    const OpId reading = case_.read(*link.read).op;
    if (link.relation == Relation::anti_dependency)
      return process(reading) + " " + observed(*link.read, link.op_to) + ", which is older than " + written_by(link.op_to, reading);
    return process(reading) + " " + observed(*link.read, link.op_from) + ", although " + brief(link.from) + " came before that operation";
  }
  [[nodiscard]] std::string session_reason(OpId from, OpId to) const {
    if (object() != Object::register_) return process(from) + " ran them in this order";
    return words_.deed(from) + " before it " + words_.did(to);
  }
  [[nodiscard]] std::string source_reason(const Link& link) const {
    const std::string what = written_by(link.op_from, link.op_to), who = process(link.op_to);
    if (is_miss_of_scan(case_.core().history(), link.op_to))
      return who + " found " + words_.answer(link.op_to, false) + ", which is consistent with " + what;
    if (object() == Object::list) return who + (case_.read(*link.read).inner ? " read a list that has " : " read a list that ends with ") + what;
    if (object() == Object::set)
      return who + (history().kind(link.op_from) == Kind::remove ? " did not find " : " found ") + what + words_.of_key(link.op_to, "in");
    return who +
           (history().kind(link.op_to) == Kind::read ? " read "
            : is_failed_cas(history(), link.op_to)   ? " found "
                                                     : " replaced ") +
           what + version(link.op_from);
  }

  /// Why `from` (newer, in the reading's past) is before the reading's source.
  [[nodiscard]] std::optional<std::string> overtaken_reason(const Link& link) const {
    const OpId reading = case_.read(*link.read).op;
    const std::string seen = process(reading) + " " + observed(*link.read, link.op_from);
    const Link &first = it_.links[link.path.front()], &last = it_.links[link.path.back()];
    const auto timed = [&](OpId earlier) { return words_.returned_before(earlier, brief(last.from), reading, brief(last.to)) + ", and yet " + seen; };
    if (link.path.size() == 1 && last.relation == Relation::session_order) return seen + " after it " + words_.had_done(link.op_from);
    if (link.path.size() == 1 && last.relation == Relation::real_time) return timed(link.op_from);
    if (link.path.size() == 2 && first.relation == Relation::reads_from && first.place == link.place) {
      const std::string had = " " + say_.answer(first.op_to, link.op_from, {.after = reading, .past = true});
      if (last.relation == Relation::session_order) return seen + " after it" + had;
      if (last.relation == Relation::real_time) return timed(first.op_to);
    }
    return std::nullopt;
  }
  /// " (version 5)", if the operation has a version that counts.
  [[nodiscard]] std::string version(OpId op) const { return words_.version(op).empty() ? "" : " (" + words_.version(op) + ")"; }
  [[nodiscard]] std::string version_reason(OpId earlier, OpId later) const {
    return placed(earlier) + " has a lower version than " + placed(later);
  }
  /// A write with its version, or with the read that gives it one.
  [[nodiscard]] std::string placed(OpId write) const {
    if (!version(write).empty()) return words_.plain(write) + version(write);
    for (const Case::Read& read : case_.reads()) {
      const bool has_source = read.source >= 0 && case_.write(read.source, read.place) == write;
      if (has_source && !version(read.op).empty()) return words_.plain(write) + " (which " + process(read.op) + " read at " + words_.version(read.op) + ")";
    }
    return words_.plain(write);
  }
  /// Which list showed the order.
  [[nodiscard]] std::string list_reason(const Link& link) const {
    const OpId read = say_.read_that_orders(case_.core().operations(), link.op_from, link.op_to);
    return read == kNoOp ? "the lists that were read show this order" : say_.order_in_list(read, link.op_from, link.op_to);
  }

  /// Why a reading's transaction has not seen a write.
  [[nodiscard]] std::optional<std::string> missed_reason(const Link& link) const {
    const bool is_own = own(link.op_from, link.op_to);
    const std::string whose = words_.whose(link.op_to, link.op_from), newer = words_.written(link.op_to);
    if (object() != Object::register_) {
      return process(link.op_from) + " " + say_.answer(link.op_from, link.op_to) + ", which " + whose + " " +
             (history().kind(link.op_to) == Kind::remove ? "removed" : std::string(words_.put()));
    }
    const std::string found =
        process(link.op_from) + " " + words_.met(link.op_from, from_initial(*link.read)) + words_.of_key(link.op_from, "in") + version(link.op_from);
    if (history().header().version_order && link.path.empty()) return found + ", and " + whose + " wrote the newer " + newer + version(link.op_to);
    if (from_initial(*link.read)) {
      if (case_.core().over_transactions()) return found + ", as if " + whose + " had not written " + newer;
      return found + (is_own ? ", as if it had never written " : ", so " + whose + " had not yet written ") + newer;
    }
    if (link.path.size() != 1) return std::nullopt;
    const Link& on = this->link(link.path.front());
    if (on.relation == Relation::write_order) return found + ", which " + whose + " overwrote with " + newer;
    if (on.relation == Relation::reads_from && on.place == link.place) return found + ", which " + whose + " replaced with " + newer;
    if (on.relation == Relation::session_order) return found + ", which " + whose + " wrote before it " + words_.did(link.op_to);
    return std::nullopt;
  }

  /// A path in one clause: facts by their reasons, conclusions without them.
  [[nodiscard]] std::string told(const Trail& path) const {
    std::vector<std::string> parts;
    for (const std::size_t i : path) {
      const Link& here = link(i);
      const bool bare = here.concluded() && !(is(i, Relation::anti_dependency) && simple_reason(here));
      parts.push_back(bare ? brief(here.from) + came_before(here) + brief(here.to) : reason(here));
    }
    return listed(parts);
  }

  // Steps.
  void add(const std::string& sentence) { text_ += proof_line(sentence); }
  [[nodiscard]] std::string came_before(const Link& link) const {
    return link.relation == Relation::anti_dependency && case_.core().over_transactions() ? " missed " : " came before ";
  }
  std::string claim(const Link& link) {
    const std::string first = name(link.from);
    return first + came_before(link) + name(link.to);
  }
  /// Tells a link after its premises, unless it has been told.
  void prove(std::size_t i) {
    const Link& here = link(i);
    if (is_supposed(i)) {
      if (supposed_.insert({here.from, here.to}).second) add("Suppose that " + claim(here));
      return;
    }
    if (!told_.insert(i).second) return;
    const std::optional<std::string> simple = simple_reason(here);
    for (const std::size_t premise : here.path) {
      // A simple reason holds its facts. What it concludes from a supposition that it refutes itself is no step of the proof.
      const bool refuted = here.why == Why::otherwise && rests_on_supposition(premise);
      if (!simple || (!refuted && (link(premise).concluded() || is(premise, Relation::write_order)))) prove(premise);
    }
    if (is(i, Relation::visibility) || here.why == Why::path) return;  // its path says it all
    if (is(i, Relation::real_time)) {
      const std::string first = name(here.from);
      return add(words_.returned_before(shown(here.from), first, shown(here.to), name(here.to)));
    }
    const std::string what = claim(here);
    if (is(i, Relation::session_order)) return add(what + " in the session of " + process(shown(here.from)));
    add(what + ", because " + (simple ? *simple : reason_after_premises(here)));
  }
  void prove_cycle(const Trail& cycle) {
    for (const std::size_t i : cycle) prove(i);
    std::string chain = name(link(cycle.front()).from);
    for (const std::size_t i : cycle) chain += " -> " + name(link(i).to);
    add("That is a cycle: " + chain);
  }

  // Either order of two writes.

  /// A cycle without the link that was supposed in it, from its end on; or the whole, where that is only behind an anti-dependency.
  [[nodiscard]] Trail turned(const Trail& cycle) const {
    const auto supposed = std::find_if(cycle.begin(), cycle.end(), [&](std::size_t i) { return is_supposed(i); });
    return supposed == cycle.end() ? cycle : rest_of(cycle, *supposed);
  }
  [[nodiscard]] bool rests_on_supposition(std::size_t i) const { return is_supposed(i) || (!link(i).path.empty() && is_supposed(link(i).path.front())); }
  [[nodiscard]] const Link& supposed_in(const Trail& cycle) const {
    const std::size_t i = *std::find_if(cycle.begin(), cycle.end(), [&](std::size_t at) { return rests_on_supposition(at); });
    return is_supposed(i) ? link(i) : link(link(i).path.front());
  }
  void prove_either_order() {
    for (const auto& [cycle, other] : {std::pair(it_.cycle, it_.other), std::pair(it_.other, it_.cycle)}) {
      const Trail back = turned(other);
      if (std::any_of(back.begin(), back.end(), [&](std::size_t i) { return link(i).concluded(); })) continue;
      for (const std::size_t i : back) prove(i);  // nothing to suppose: the history says which came first
      supposed_.insert({supposed_in(cycle).from, supposed_in(cycle).to});
      return prove_cycle(cycle);
    }
    const Link& supposed = supposed_in(it_.cycle);
    const std::string first = name(supposed.from), second = name(supposed.to);
    add(first + " and " + second + " both changed " + words_.key(supposed.op_from) + ", so one of them came first");
    for (const Trail* cycle : {&it_.cycle, &it_.other}) {
      const Link& order = supposed_in(*cycle);
      supposed_.insert({order.from, order.to});
      add((cycle == &it_.cycle ? "Suppose that " : "Suppose instead that ") + name(order.from) + " came first");
      prove_cycle(*cycle);
    }
  }

  /// Which sources this case takes for the readings that it speaks of and that have a choice.
  void suppose_sources(bool instead) {
    for (const std::size_t number : open_readings(case_.core(), it_)) {
      const Case::Read& read = case_.read(number);
      const std::string reading = case_.operations(read.by).size() == 1 ? name(read.by) : located(read.op, words_);
      add((std::exchange(instead, false) ? "Suppose instead that " : "Suppose that ") + reading + " read " +
          (from_initial(number) ? "the initial value" : "from " + name(read.source)));
    }
  }

  const Case& case_;
  const Contradiction& it_;
  const Words& words_;
  VersionWords say_;
  std::string text_;
  std::set<OpId> named_;
  std::set<std::size_t> told_;              // links
  std::set<std::pair<int, int>> supposed_;  // orders of two transactions
};

}  // namespace

std::string sentence_of(const Case& at, const Contradiction& contradiction, const Words& words) {
  const Core& core = at.core();
  std::set<OpId> named;
  std::string text = Speaker(at, contradiction, words).proof(named).substr(1);
  if (contradiction.cases == 1) return text;
  if (contradiction.others.empty()) return text + other_ways(contradiction.cases - 1, "to match reads with writes");
  for (const Contradiction& other : contradiction.others) text += Speaker(Case(core, other.sources), other, words).proof(named, true);
  return text + proof_line("There is no other way to match reads with writes");
}

std::vector<Edge> edges_of(const Case& at, const Contradiction& contradiction, const Words& words) {
  return Speaker(at, contradiction, words).edges();
}

std::string remarks_of(const History& history, std::span<const OpId> operations, const Words& words) {
  const bool several = std::any_of(operations.begin(), operations.end(), [&](OpId op) {
    return history.status(op) == Status::unknown && history.length_of(history.transaction(op)) > 1;
  });
  if (several) return proof_line("Transactions marked with \"?\" have unknown outcomes: each may have taken effect as a whole at any time after its call, or never");
  std::vector<std::string> unknown;
  for (const OpId op : operations) {
    if (history.status(op) == Status::unknown && !is_assumed(history, op)) unknown.push_back(words.brief(op));
  }
  if (unknown.empty()) return {};
  if (unknown.size() == 1) return proof_line(unknown.front() + " has an unknown outcome: it may have taken effect at any time after its call, or never");
  const std::string which = unknown.size() <= 3 ? listed(unknown) : "The " + std::to_string(unknown.size()) + " operations marked with \"?\"";
  return proof_line(which + " have unknown outcomes: each may have taken effect at any time after its call, or never");
}

namespace {

/// Why, in real time, the reading cannot have read from the write.
std::string impossible_because(const History& history, OpId write, OpId reading, const Words& words) {
  if (in_real_time_order(history, reading, write)) return words.returned_before(reading, "the read", write, "that write");
  std::optional<OpId> overwrite;  // the one that returned first
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != history.key(write) || !takes_part(history, op) || !sets_register(history, op) ||
        !in_real_time_order(history, write, op))
      continue;
    if (in_real_time_order(history, op, reading) && (!overwrite || history.response(op) < history.response(*overwrite))) overwrite = op;
  }
  if (!overwrite) return "it was overwritten before the read was called";
  return located(*overwrite, words) + " overwrote it " + words.before(*overwrite, reading) + " the read was called";
}

}  // namespace

std::string excluded_sources(const Core& core, const Words& words) {
  const History& history = core.history();
  const std::span<const OpId> operations = core.operations();
  std::map<std::pair<KeyId, ValueId>, OpId> reader_of;  // of each value read
  for (const OpId op : operations) {
    if (observes_register(history, core.model(), op) && !is_failed_cas(history, op))
      reader_of.try_emplace({history.key(op), observed_value(history, op)}, op);
  }
  std::vector<std::pair<OpId, OpId>> left_out;  // reader, write
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!takes_part(history, op) || !sets_register(history, op)) continue;
    const auto reader = reader_of.find({history.key(op), history.value(op)});
    if (reader != reader_of.end() && !std::binary_search(operations.begin(), operations.end(), op))
      left_out.emplace_back(reader->second, op);
  }
  if (left_out.empty()) return {};
  const auto [reader, write] = left_out.front();
  const std::string example = located(write, words) + " cannot be the source of " + located(reader, words) + ", because " +
                              impossible_because(history, write, reader, words);
  if (left_out.size() == 1) return proof_line(example);
  const bool one_value =
      std::all_of(left_out.begin(), left_out.end(), [&](const auto& other) { return other.first == left_out.front().first; });
  return proof_line("The history has " + std::to_string(left_out.size()) + " more writes of " + (one_value ? words.written(write) : "these values") +
                    ", but each was overwritten before the read was called, or was called after the read returned") +
         proof_line("For example, " + example);
}

}  // namespace clio
