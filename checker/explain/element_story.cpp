// The sentences about the elements of sets, lists and texts. set_story.cpp and list_story.cpp find the fault in a read of the core. The
// sentence is about the whole history: it counts all updates of the element, and it asks all reads of the key whether an update was lost.
//
// Tested by tests/evidence/element_story_test.cpp.

#include "checker/explain/element_story.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "checker/engines/elements.hpp"
#include "checker/explain/describe.hpp"
#include "checker/explain/element_teller.hpp"
#include "checker/explain/phrases.hpp"
#include "checker/explain/small.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/judged_as.hpp"
#include "checker/support/limit_reached.hpp"
#include "checker/support/listed.hpp"

namespace clio {

ElementTeller::ElementTeller(const ViolatedKey& key)
    : history_(key.history),
      model_(key.model),
      order_(key.order),
      budget_(key.budget),
      words_(Words(key.history, {}).with_keys()),
      core_(key.core) {
  for (const OpId op : key.operations) {
    const Kind kind = history_.kind(op);
    if (is_read(history_, op)) {
      if (history_.status(op) == Status::ok) reads_.push_back(op);
    } else if (kind == Kind::remove) {
      order_.add(op, elements_[history_.value(op)].removes);
    } else if (kind == Kind::write) {
      order_.add(op, elements_[history_.value(op)].writes);
      order_.add(op, writes_);
    } else if (history_.object() != Object::text || history_.value_at(history_.value(op)) != Value("")) {
      order_.add(op, elements_[history_.value(op)].puts);
      order_.add(op, puts_);
    }
  }
  for (auto& [id, updates] : elements_) {
    for (Updates* some : {&updates.puts, &updates.removes, &updates.writes}) order_.sort(*some);
  }
  order_.sort(puts_);
  order_.sort(writes_);
  const auto returned_earlier = [&](OpId a, OpId b) { return history_.timed() && history_.response(a) < history_.response(b); };
  std::stable_sort(reads_.begin(), reads_.end(), returned_earlier);
  std::copy_if(reads_.begin(), reads_.end(), std::back_inserter(core_reads_), [&](OpId read) { return in_core(read); });
  order_.sort_by_return(core_reads_);
}

bool ElementTeller::in_core(OpId op) const { return std::binary_search(core_.begin(), core_.end(), op); }

const ElementTeller::Element& ElementTeller::element(ValueId id) const {
  static const Element kUnknown;
  const auto found = elements_.find(id);
  return found == elements_.end() ? kUnknown : found->second;
}

OpId ElementTeller::only_put(ValueId id) const {
  const std::vector<OpId>& puts = element(id).puts.possible;
  return puts.size() == 1 ? puts.front() : kNoOp;
}

std::vector<ValueId> ElementTeller::elements_of(OpId read) const {
  stop_if_spent_now(&budget_);
  std::vector<ValueId> ids;
  for (const Value& value : shown_by(history_, read)) {
    ValueId id{};
    if (!history_.values().find(value, id) || !elements_.contains(id)) break;
    ids.push_back(id);
  }
  return ids;
}

OpId ElementTeller::put_after(OpId update, std::span<const ValueId> shown) const {
  const auto later =
      std::find_if(shown.begin(), shown.end(), [&](ValueId id) { return only_put(id) != kNoOp && before(update, only_put(id)); });
  return later == shown.end() ? kNoOp : only_put(*later);
}

bool ElementTeller::shows(OpId read, ValueId id, Kind kind) const {
  stop_if_spent(&budget_);
  if (history_.kind(read) == Kind::contains) return history_.success(read);
  const Value value = history_.value_at(id);
  const Value& answer = history_.values().entry(history_.value(read));
  if (const std::string* whole = answer.as_string()) {
    return kind == Kind::write ? whole->starts_with(*value.as_string()) : whole->find(*value.as_string()) != std::string::npos;
  }
  return std::find(answer.as_array()->begin(), answer.as_array()->end(), value) != answer.as_array()->end();
}

// ---- Words

std::string ElementTeller::text(ValueId id) const { return describe(history_.value_at(id)); }

std::string ElementTeller::verb(OpId update) const {
  return history_.kind(update) == Kind::write ? "written" : history_.object() == Object::set ? "added" : "appended";
}

std::string ElementTeller::name(OpId op) const {
  const bool final = model_.change == Change::settled && history_.marked_final(op);
  const std::string what = is_read(history_, op) ? (final ? "final read" : "read") + words_.of_key(op, "of")
                                                 : std::string(name_of(history_.kind(op))) + " of " + text(history_.value(op));
  return words_.process(op) + "'s " + what + words_.at_node(op) + words_.place(op);
}

std::string ElementTeller::short_name(OpId op) const {
  const bool final = model_.change == Change::settled && history_.marked_final(op);
  const std::string what(is_read(history_, op) ? "read" : name_of(history_.kind(op)));
  return words_.process(op) + (final ? "'s final " : "'s ") + what + words_.at_node(op) + words_.place(op);
}

std::string ElementTeller::finds(OpId read, const std::string& what) const {
  if (history_.kind(read) == Kind::read) return name(read) + " shows " + what;
  return words_.process(read) + " found " + what + words_.of_key(read, "in") + words_.at_node(read) + words_.place(read);
}

std::string ElementTeller::misses(OpId read, const std::string& what) const {
  if (history_.object() != Object::set) return name(read) + " misses " + what;
  return words_.process(read) + " did not find " + what + words_.of_key(read, "in") + words_.at_node(read) + words_.place(read);
}

std::string ElementTeller::despite(OpId earlier, OpId read, const std::string& had_done) const {
  const std::string after = words_.after(earlier, read), itself = history_.process(earlier) == history_.process(read) ? " itself" : "";
  const std::string deed = words_.process(earlier) + itself + " had " + had_done + words_.at_node(earlier);
  return (after == "after" ? ", though " + deed + " before" : ", " + after + " " + deed) + words_.place(earlier);
}

std::string remark_on_last_sight(const History& history, const Words& words, OpId seen, OpId missing) {
  const std::string where = words.at_node(seen) + words.place(seen);
  if (in_real_time_order(history, missing, seen)) return "A later read" + where + " shows it, so the store may not have settled yet.";
  if (history.marked_final(seen)) return words.process(seen) + "'s final read" + where + " shows it.";
  return "It was last seen by " + words.process(seen) + where + ".";
}

std::string some_of(std::span<const Value> values) {
  constexpr std::size_t kNamedMax = 3;
  std::vector<std::string> names;
  for (const Value& value : values.first(std::min(values.size(), kNamedMax))) names.push_back(describe(value));
  if (values.size() > kNamedMax) names.push_back(std::to_string(values.size() - kNamedMax) + " more");
  return listed(names);
}

// ---- Stories

Story ElementTeller::story(Anomaly anomaly, const std::string& sentence, OpId blamed, std::vector<OpId> shown) {
  std::erase(shown, kNoOp);
  return {.anomaly = anomaly, .explanation = sentence + ".", .blamed = blamed, .shown = std::move(shown)};
}

void ElementTeller::prove(Story& story, OpId a, OpId b, Relation relation, const std::string& because) const {
  if (model_.change == Change::settled) return;
  const std::string fact = order_.by_time() ? words_.returned_before(a, name(a), b, name(b)) : name(a) + " came before " + name(b);
  story.proof = with_capital(fact) + ".\nBut the answers need the opposite order: " + because + ".";
  if (!in_core(a) || !in_core(b) || (is_read(history_, a) && is_read(history_, b))) return;
  if (judged_over_transactions(model_, history_) && relation == Relation::reads_from) return;  // there only the last element has that edge
  story.cycle = {{.from = a, .to = b, .relation = order_.by_time() ? Relation::real_time : Relation::session_order, .because = fact},
                 {.from = b, .to = a, .relation = relation, .key = history_.key(a), .because = because}};
}

Story ElementTeller::foreign(OpId read, const Value& value) const {
  const std::string put = history_.object() == Object::set ? "added" : "appended";
  return story(Anomaly::thin_air_read, finds(read, describe(value)) + ", which nobody " + put, read, {read});
}

Story ElementTeller::unfounded(OpId read, ValueId id, const Updates& sources) const {
  const auto failed = std::find_if(sources.failed.rbegin(), sources.failed.rend(), [&](OpId op) { return !before(read, op); });
  if (failed == sources.failed.rend() && !sources.possible.empty()) {
    const OpId put = sources.possible.front();
    Story told = story(Anomaly::future_read,
                       finds(read, text(id)) + ", but " + words_.process(put) +
                           (history_.kind(put) == Kind::write ? " wrote" : " " + verb(put)) + " it only later" + words_.place(put),
                       read, {read, put});
    if (sources.possible.size() == 1) prove(told, read, put, Relation::reads_from, "the read shows " + text(id));
    return told;
  }
  if (sources.failed.empty()) return foreign(read, history_.value_at(id));
  const OpId put = failed == sources.failed.rend() ? sources.failed.front() : *failed;
  return story(Anomaly::aborted_read, finds(read, text(id)) + ", but " + short_name(put) + " of it failed", read, {read, put});
}

Story ElementTeller::doubled(OpId read, ValueId id, std::size_t times) const {
  const Updates& puts = element(id).puts;
  const std::string seen = finds(read, times == 2 ? text(id) + " twice" : std::to_string(times) + " copies of " + text(id));
  if (history_.object() == Object::set) return story(Anomaly::duplicate_elements, seen + ", but a set holds it once", read, {read});
  const std::size_t possible = order_.possible_before(puts, read);
  const std::string appended = possible == puts.possible.size() ? "was appended " + how_often(possible)
                                                                : "had been appended at most " + how_often(possible) + " by then";
  const OpId put = *std::find_if(puts.possible.rbegin(), puts.possible.rend(), [&](OpId op) { return !before(read, op); });
  return story(Anomaly::duplicate_elements, seen + "; it " + appended + (possible == 1 ? words_.place(put) : ""), read, {read, put});
}

Story ElementTeller::missed(const Miss& miss) const {
  const Updates& erasers = history_.object() == Object::set ? element(history_.value(miss.update)).removes : writes_;
  const std::string* whole =
      history_.kind(miss.read) == Kind::read ? history_.values().entry(history_.value(miss.read)).as_string() : nullptr;
  const auto must_show = [&](OpId read) {
    if (!before(miss.update, read)) return false;
    if (whole != nullptr && !whole->empty() && history_.values().entry(history_.value(read)).as_string()->starts_with(*whole)) return true;
    const std::size_t itself = history_.kind(miss.update) == Kind::write ? 1 : 0;
    return order_.possible_before(erasers, read) == order_.preceding(erasers.acknowledged, miss.update).size() + itself;
  };
  const bool eventual = model_.change == Change::settled;
  std::vector<OpId> lacking;  // the reads that miss it since it was last seen
  OpId seen = kNoOp;
  for (const OpId read : reads_) {
    if (!asks_for(read, history_.value(miss.update)) || before(read, miss.update)) continue;
    if (read != miss.read && shows(read, history_.value(miss.update), history_.kind(miss.update))) {
      seen = read;
      if (!eventual) lacking.clear();
    } else if (read == miss.read || must_show(read)) {
      lacking.push_back(read);
    }
  }
  const auto own = std::find(lacking.begin(), lacking.end(), miss.read);
  const bool for_good = own != lacking.end() && (lacking.size() > 1 || (seen == kNoOp && miss.later != kNoOp));
  if (!eventual && !for_good) return stale(miss);
  Miss first = miss;
  if (!eventual && before(miss.update, miss.read)) first.read = lacking.front();
  if (first.read != miss.read) first.later = kNoOp;
  Story told = lost(first, std::span(lacking).subspan(
                               static_cast<std::size_t>(std::find(lacking.begin(), lacking.end(), first.read) - lacking.begin()) + 1));
  if (before(miss.update, miss.read))
    prove(told, miss.update, miss.read, Relation::anti_dependency, "the read lacks " + text(history_.value(miss.update)));
  if (seen != kNoOp && !miss.repeated) {
    told.remarks.push_back(remark_on_last_sight(history_, words_, seen, first.read));
    told.shown.push_back(seen);
  }
  if (std::string others = others_missing(lacking.back()); !others.empty()) told.remarks.push_back(std::move(others));
  return told;
}

Story ElementTeller::stale(const Miss& miss) const {
  const auto [read, update, later, repeated] = miss;
  const std::string what = text(history_.value(update));
  if (!before(update, read)) {
    const std::string both = text(history_.value(later)) + words_.place(later) + " without " + (repeated ? "one " : "") + what;
    Story told = story(model_ == kMonotonicWrites ? Anomaly::monotonic_writes_violation : Anomaly::order_violation,
                       finds(read, both) + ", which " + words_.process(update) + " had " + verb(update) + " first" + words_.place(update),
                       read, {read, update, later});
    if (!repeated) prove(told, update, later, Relation::write_order, name(read) + " shows only the second");
    return told;
  }
  std::string sentence = misses(read, what) + despite(update, read, verb(update) + " it");
  if (history_.kind(update) == Kind::write) sentence = finds(read, "an overwritten text") + despite(update, read, "written " + what);
  if (repeated) sentence = misses(read, "one " + what) + ", most likely that of " + short_name(update) + ", which had been acknowledged";
  Story told = story(judged_over_transactions(model_, history_) ? Anomaly::read_your_writes_violation : Anomaly::stale_read, sentence, read,
                     {read, update});
  if (!repeated) prove(told, update, read, Relation::anti_dependency, "the read lacks " + what);
  return told;
}

Story ElementTeller::lost(const Miss& miss, std::span<const OpId> later_misses) const {
  const auto [read, update, later, repeated] = miss;
  const bool removes = history_.kind(update) == Kind::remove;
  std::string sentence = words_.process(update) + "'s acknowledged " + std::string(name_of(history_.kind(update))) + " of " +
                         text(history_.value(update)) + words_.of_key(update, removes ? "from" : "to") + words_.at_node(update) +
                         words_.place(update) + (repeated ? " is most likely lost: " : " is lost: ") + short_name(read) +
                         (repeated  ? " has one too few"
                          : removes ? " still shows it"
                                    : " misses it");
  const bool by_gap = later != kNoOp && (later_misses.empty() || !before(update, read));
  if (by_gap) {
    sentence += ", but shows the later " + text(history_.value(later)) + words_.place(later);
  } else if (later_misses.size() == 1) {
    sentence += ", and so does another read" + words_.place(later_misses.back());
  } else if (!later_misses.empty()) {
    sentence += ", and so do " + how_many(later_misses.size(), "later read");
  }
  const OpId last = by_gap ? later : later_misses.empty() ? kNoOp : later_misses.back();
  return story(Anomaly::lost_write, sentence, update, {update, read, last});
}

/// A remark if a read of a whole set or list lacks several acknowledged elements; otherwise empty.
std::string ElementTeller::others_missing(OpId read) const {
  if (history_.object() == Object::text || history_.kind(read) != Kind::read) return {};
  std::set<Value> excused(shown_by(history_, read).begin(), shown_by(history_, read).end());
  std::vector<Value> lacking;
  for (const OpId put : order_.preceding(puts_.acknowledged, read)) {
    const Value value = history_.value_at(history_.value(put));
    if (order_.none_between(element(history_.value(put)).removes, put, read) && excused.insert(value).second) lacking.push_back(value);
  }
  if (lacking.size() < 2) return {};
  constexpr std::size_t kNamesMax = 30;  // columns
  const std::string names = some_of(lacking);
  return "In all, " + how_many(lacking.size(), "acknowledged element") + " are missing" + words_.place(read) +
         (names.size() <= kNamesMax ? ": " + names : "") + ".";
}

Story ElementTeller::went_back(OpId earlier, OpId read, ValueId id) const {
  Story told = story(going_back(), misses(read, text(id)) + despite(earlier, read, "seen it"), read, {earlier, read, only_put(id)});
  prove(told, earlier, read, Relation::anti_dependency, "only the first shows " + text(id) + ", and nobody can have removed it in between");
  return told;
}

std::optional<Story> story_of_elements(const History& history, const Model& model, std::span<const OpId> operations, Budget& budget) {
  std::map<KeyId, std::vector<OpId>> by_key;
  for (const OpId op : operations) {
    if (is_read(history, op)) by_key.try_emplace(history.key(op));
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (const auto found = by_key.find(history.key(id_at<OpId>(i))); found != by_key.end()) found->second.push_back(id_at<OpId>(i));
  }
  const CertainOrder order(history, model);
  for (const auto& [id, on_key] : by_key) {
    const ViolatedKey key{.history = history, .model = model, .order = order, .core = operations, .operations = on_key, .budget = budget};
    if (std::optional<Story> story = history.object() == Object::set ? story_of_set(key) : story_of_list(key)) return story;
  }
  return std::nullopt;
}

}  // namespace clio
