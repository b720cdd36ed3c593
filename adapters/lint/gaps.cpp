// Each need has a search that stops at the first operation which meets it. Tested by tests/apps/cli/untested_test.cpp.
#include "adapters/lint/gaps.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "adapters/lint/missing_answers.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/predicate_object.hpp"
#include "checker/history/updates.hpp"
#include "checker/scans/expansion.hpp"

namespace clio {
namespace {

class GapFinder {
 public:
  explicit GapFinder(const History& history)
      : history_(history), object_(history.header().user.get()), status_answers_(is_lock(history) || is_predicate(history.header())) {}

  [[nodiscard]] bool meets(const Need& need) const {
    if (&need == &needs::kAllAnswers) return !look_for_missing_answers(history_);
    if (&need == &needs::kAnswer) return any_ok([this](OpId op) { return answers(op); });
    if (&need == &needs::kUpdate) return !only_failed_updates(history_) || sees_an_update();  // one that timed out may have taken effect
    if (&need == &needs::kSeenUpdate) return sees_an_update() || prevents_a_conflict();
    if (&need == &needs::kContention) return !is_lock(history_) || shares_a_key();
    if (&need == &needs::kTransaction) return commits_a_transaction();
    if (&need == &needs::kOwnRead) return reads_after([this](OpId op) { return !is_read(history_, op); });
    if (&need == &needs::kSecondRead) return reads_after([this](OpId op) { return answers(op); });
    if (&need == &needs::kLateRead) return reads_late();
    return !history_.empty();
  }

 private:
  template <class Predicate>
  [[nodiscard]] bool any_ok(Predicate holds) const {
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_.status(id_at<OpId>(i)) == Status::ok && holds(id_at<OpId>(i))) return true;
    }
    return false;
  }

  /// Whether an ok operation returned something that could have been wrong.
  [[nodiscard]] bool answers(OpId op) const {
    const Kind kind = history_.kind(op);
    if (object_ != nullptr && object_->name() == "ids") return !history_.key_name(history_.key(op)).is_null();  // the id is the key
    if (status_answers_) return kind != Kind::release;
    if (kind == Kind::call) return history_.success(op);
    return kind == Kind::read || kind == Kind::cas || kind == Kind::contains || kind == Kind::dequeue || kind == Kind::pop;
  }

  [[nodiscard]] bool sees_an_update() const {
    if (status_answers_ || (object_ != nullptr && object_->is_kafka())) {
      int seen = 0;
      return any_ok([&](OpId op) { return answers(op) && ++seen == 2; });
    }
    if (object_ != nullptr) return an_answer_depends_on_the_state();
    TxnId transaction{};
    std::map<KeyId, std::size_t> own_updates;  // of that transaction
    return any_ok([&](OpId op) {
      if (std::exchange(transaction, history_.transaction(op)) != history_.transaction(op)) own_updates.clear();
      std::size_t& own = own_updates[history_.key(op)];
      const bool sees = answers(op) && shows_more_than(op, own);
      own += is_read(history_, op) ? 0 : 1;
      return sees;
    });
  }

  /// Whether a transaction did not commit that could have made a write skew or a lost update, with the same answers. For each of its
  /// reads it tries the nearest updates of that key, before and after it.
  [[nodiscard]] bool prevents_a_conflict() const {
    for (const bool forward : {true, false}) {
      std::map<KeyId, TxnId> nearest;
      std::set<std::pair<TxnId, TxnId>> tried;
      for (std::size_t i = 0; i < history_.size() && history_.transactional(); ++i) {
        const OpId op = id_at<OpId>(forward ? i : history_.size() - 1 - i);
        if (has_updated(history_, op)) nearest[history_.key(op)] = history_.transaction(op);
        const auto committed = nearest.find(history_.key(op));
        if (history_.status(op) == Status::ok || !is_read(history_, op) || committed == nearest.end()) continue;
        if (tried.emplace(history_.transaction(op), committed->second).second &&
            updates_beside(history_.transaction(op), committed->second))
          return true;
      }
    }
    return false;
  }

  /// Whether the first transaction tries to update a key of the second, from another process and at the same time.
  [[nodiscard]] bool updates_beside(TxnId one, TxnId other) const {
    const OpId mine = history_.first_of(one), theirs = history_.first_of(other);
    if (history_.process(mine) == history_.process(theirs)) return false;
    if (history_.timed() && (history_.response(mine) < history_.call(theirs) || history_.response(theirs) < history_.call(mine)))
      return false;
    std::set<KeyId> keys;
    for (std::size_t i = 0; i < history_.length_of(other); ++i) keys.insert(history_.key(id_at<OpId>(index(theirs) + i)));
    for (std::size_t i = 0; i < history_.length_of(one); ++i) {
      const OpId op = id_at<OpId>(index(mine) + i);
      if (tries_to_update(history_, op) && keys.contains(history_.key(op))) return true;
    }
    return false;
  }

  /// Whether a built-in object's answer shows an update besides the `own` earlier ones of its transaction.
  [[nodiscard]] bool shows_more_than(OpId op, std::size_t own) const {
    const ValueId initial = history_.initial(history_.key(op));
    if (history_.kind(op) == Kind::read && (history_.object() == Object::list || history_.object() == Object::set))
      return history_.value_at(history_.value(op)).as_array()->size() > own;
    if (history_.kind(op) == Kind::cas) return own == 0 && history_.success(op) != (history_.expected(op) == initial);
    if (history_.kind(op) == Kind::contains) return own == 0 && history_.success(op);
    // A register forgets what it held. Other objects may show both their own and others' updates.
    return (own == 0 || history_.object() != Object::register_) && history_.value(op) != initial;
  }

  /// True if a server in its initial state could not have given some answer, or if no operation changes that state.
  [[nodiscard]] bool an_answer_depends_on_the_state() const try {
    std::map<KeyId, UserStates> initial;
    bool changes = false;
    for (std::size_t i = history_.size(); i-- > 0;) {  // late answers are the likeliest
      const OpId op = id_at<OpId>(i);
      if (history_.status(op) != Status::ok) continue;
      const UserStates& before = initial.try_emplace(history_.key(op), history_, history_.key(op)).first->second;
      UserStates after = before;
      if (!after.apply(op)) return true;
      changes = changes || after != before;
      if (initial.size() > kStatesMax) initial.clear();
    }
    return !changes && !only_failed_updates(history_);
  } catch (const UserObjectError&) {  // the script takes that operation only in another state
    return true;
  }

  [[nodiscard]] bool shares_a_key() const {
    std::map<KeyId, ProcessId> first;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (first.try_emplace(history_.key(op), history_.process(op)).first->second != history_.process(op)) return true;
    }
    return false;
  }

  /// One of several operations, with an update if any such was tried. Also true if nobody tried a transaction.
  [[nodiscard]] bool commits_a_transaction() const {
    if (history_.transaction_count() == history_.size()) return true;
    bool tried = false;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (is_read(history_, op) || history_.length_of(history_.transaction(op)) == 1) continue;
      if (history_.status(op) == Status::ok) return true;
      tried = true;
    }
    return !tried && any_ok([this](OpId op) { return history_.length_of(history_.transaction(op)) > 1; });
  }

  /// Whether a process got an answer about a key after it had done such an operation on it.
  template <class Earlier>
  [[nodiscard]] bool reads_after(Earlier is_earlier) const {
    std::set<std::pair<ProcessId, KeyId>> done;
    return any_ok([&](OpId op) {
      const std::pair who(history_.process(op), history_.key(op));
      if (answers(op) && done.contains(who)) return true;
      if (is_earlier(op)) done.insert(who);
      return false;
    });
  }

  [[nodiscard]] bool reads_late() const {
    const std::optional<Time> bound = history_.header().staleness;
    if (!bound || !history_.timed()) return true;  // the model does not apply, and says so itself
    std::vector<Time> first_update(history_.key_count(), kNever);
    return any_ok([&](OpId op) {
      Time& first = first_update[index(history_.key(op))];
      if (!is_read(history_, op)) first = std::min(first, history_.response(op));
      const auto age = static_cast<std::uint64_t>(history_.call(op)) - static_cast<std::uint64_t>(first);
      return answers(op) && first < history_.call(op) && age > static_cast<std::uint64_t>(*bound);
    });
  }

  static constexpr std::size_t kStatesMax = 64;  // each has a server

  const History& history_;
  const UserObject* object_;  ///< null for a built-in one
  bool status_answers_;       ///< `ok` is an answer in itself
};

}  // namespace

void Gaps::add(const Gaps& other) {
  if (other.operations == 0) return;
  if (operations == 0) codes = other.codes;
  operations += other.operations;
  std::erase_if(codes, [&](const std::string& code) { return !other.codes.contains(code) && code != needs::kAllAnswers.code; });
  if (other.codes.contains(needs::kAllAnswers.code)) codes.emplace(needs::kAllAnswers.code);
}

const Need* Gaps::first(const Model* model) const {
  if (operations == 0) return &needs::kOperation;
  for (const Need* need : needs::kAll) {
    const bool concerns = need->concerns == nullptr || (model != nullptr && need->concerns(*model));
    if (concerns && codes.contains(need->code) && (need->of_examples || operations >= kExampleOperations)) return need;
  }
  return nullptr;
}

Gaps gaps_of(const History& history, std::span<const Model* const> models) {
  const std::optional<SubHistory> reads = history.has_scans() ? std::optional(scans::with_reads(history)) : std::nullopt;
  const GapFinder finder(reads ? reads->history : history);
  Gaps gaps{.operations = history.size()};
  for (const Need* need : needs::kAll) {
    const auto concerns = [need](const Model* model) { return need->concerns(*model); };
    if ((need->concerns == nullptr || std::ranges::any_of(models, concerns)) && !finder.meets(*need)) gaps.codes.emplace(need->code);
  }
  return gaps;
}

bool has_result(const History& history) {
  if (history.has_scans()) return GapFinder(scans::with_reads(history).history).meets(needs::kAnswer);
  return GapFinder(history).meets(needs::kAnswer);
}

std::string untested_text(const Need& need) {
  return "the model is not tested, because " + std::string(need.lack) + " (--allow-untested accepts that)";
}

Warning warning_of(const Need& need) { return {std::string(need.code), std::string(need.lack) + "; " + std::string(need.advice)}; }

bool is_like_a_lock(const UserObject& object) {
  const auto reads = [&](const std::string& operation) { return object.only_reads(operation); };
  return object.source().contains("blocked") && std::none_of(object.operations().begin(), object.operations().end(), reads);
}

bool is_lock(const History& history) {
  const UserObject* const script = history.header().user.get();
  return history.object() == Object::mutex || (script != nullptr && is_like_a_lock(*script));
}

}  // namespace clio
