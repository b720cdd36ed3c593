// Advice on unknown verdicts. A search is long where answers do not name the writes that they saw, so the facts here count such answers,
// and then what widens the choice: timeouts, and a recording that gives no hint of the order. Tested by tests/apps/cli/advice_test.cpp.
#include "src/analysis/judgement/advice.hpp"

#include <algorithm>
#include <chrono>
#include <new>
#include <string_view>
#include <unordered_set>
#include <utility>

#include "checker/assumptions/no_op_updates.hpp"
#include "checker/assumptions/partial_logs.hpp"
#include "checker/engines/likelihood.hpp"
#include "checker/history/predicate_object.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/minimise/ambiguous_cas.hpp"
#include "checker/objects/small.hpp"
#include "checker/relations/base_relations.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kManyTimeouts = 10;

std::string share_of(std::size_t some, std::size_t all, std::string_view noun) {
  return std::to_string(some) + " of " + counted(all, noun);
}

class Hardness {
 public:
  Hardness(const History& history, std::span<const Model* const> models) : history_(history), relations_(history) {
    for (const Model* model : models) {
      if (always_searched(*model)) searched_.push_back(model);
    }
    these_models_ = models.size() == 1 ? std::string(models.front()->id) + " is" : "these models are";
  }

  std::vector<std::string> facts() && {
    look_at_answers();
    if (!facts_.empty() || takes_values_out()) look_at_timeouts();
    if (facts_.empty() && !searched_.empty()) {
      facts_.push_back("No fast algorithm decides " + listed_ids(searched_) +
                       ", even with distinct values. Fewer concurrent clients make the search smaller.");
    }
    if (!facts_.empty()) look_at_times();
    return std::move(facts_);
  }

 private:
  [[nodiscard]] bool takes_values_out() const { return history_.object() == Object::queue || history_.object() == Object::stack; }

  /// Whether the model takes a search even if all values are distinct.
  [[nodiscard]] bool always_searched(const Model& model) const {
    if (takes_values_out()) return model != kLinearizable && model.change == Change::none;
    if (model.sees == Visibility::prefix || model.sees == Visibility::snapshot) return true;
    const bool one_order = model.agreed_by == Agreement::everyone && model.sees == Visibility::arbitrated_before;
    return one_order && model.scope != Scope::per_key && history_.key_count() > 1;
  }

  void look_at_answers() {
    switch (history_.object()) {
      case Object::register_: return look_at_register_reads();
      case Object::list: return look_at_repeats("append");
      case Object::queue: return look_at_repeats("enqueue");
      case Object::stack: return look_at_repeats("push");
      case Object::set: return look_at_repeats("update");
      case Object::counter: return say_sourceless("A read of a counter does not show which additions it saw");
      case Object::text: return say_sourceless("A read of a text does not show which writes and appends it saw");
      case Object::mutex: return say_sourceless("An acquire does not show which release it followed");
      case Object::user: return say_sourceless("The results of a scripted object do not show which operations they saw");
    }
  }

  void say_sourceless(const std::string& fact) {
    facts_.push_back(fact + ", so Clio has to search for an order. Fewer clients and operations on each key make the search smaller.");
  }

  void look_at_register_reads() {
    if (history_.header().version_order) {
      facts_.emplace_back(
          "The version order leaves some operations unordered, so Clio has to search for their positions. These are timed-out writes, "
          "operations without a version, and reads that found no value at version 0.");
      return;
    }
    std::size_t reads = 0;
    std::size_t ambiguous = 0;
    std::size_t failed = 0;
    std::size_t writes = 0;
    bool with_cas = false, found_values = false;
    std::unordered_set<ValueId> values;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (relations_.writes(op)) {
        ++writes;
        values.insert(history_.value(op));
      }
      if (!relations_.reads(op)) continue;
      if (relations_.reads_other(op)) {
        ++failed;
        continue;
      }
      ++reads;
      with_cas = with_cas || history_.kind(op) == Kind::cas;
      if (!has_several_sources(relations_, op)) continue;
      ++ambiguous;
      found_values = found_values || history_.kind(op) != Kind::read || history_.value(op) != kNull;
    }
    if (ambiguous > 0 && !found_values) {
      facts_.push_back(
          share_of(ambiguous, reads, "read") +
          " found no value. Each of these reads has several possible sources, such as the initial state, a delete or a write of null.");
    } else if (ambiguous > 0) {
      const std::string few = values.size() == 1 ? "only one value is" : "only " + std::to_string(values.size()) + " different values are";
      facts_.push_back(share_of(ambiguous, reads, "read") +
                       (with_cas ? " and successful compare-and-sets could have seen any of" : " could have come from") +
                       " several writes, because " +
                       (2 * values.size() * history_.key_count() <= writes ? few + " written" : "values repeat") +
                       ". If every write has a unique value, " + these_models_ + (searched_.empty() && failed == 0 ? "" : " usually") +
                       " fast to check.");
    }
    if (failed > 0) {
      facts_.push_back(counted(failed, "compare-and-set") +
                       " failed without reporting the key's current value, which makes the search larger. If the store returns that value, "
                       "record each failed compare-and-set as a read of it.");
    }
  }

  void look_at_repeats(std::string_view noun) {
    std::size_t updates = 0;
    std::unordered_set<std::uint64_t> values;  // with their keys
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      const Kind kind = history_.kind(op);
      const bool puts_in = kind == Kind::append || kind == Kind::enqueue || kind == Kind::push || kind == Kind::add;
      if (!relations_.participates(op) || (!puts_in && kind != Kind::remove)) continue;
      ++updates;
      values.insert(packed(history_.key(op), history_.value(op)));
    }
    if (values.size() == updates) return;
    facts_.push_back(share_of(updates - values.size(), updates, noun) + " reused a value, so Clio cannot tell which " + std::string(noun) +
                     " an operation saw. A unique value for each " + std::string(noun) + " makes the search much smaller.");
  }

  void look_at_timeouts() {
    std::size_t unknown = 0;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (relations_.participates(op) && relations_.optional(op) && !only_reads_user_object(history_, op)) ++unknown;
    }
    if (unknown < kManyTimeouts) return;
    facts_.push_back(counted(unknown, "update") +
                     " got no response, and each may have taken effect at any later time or never. A longer client timeout would "
                     "leave fewer such updates.");
  }

  void look_at_times() {
    if (history_.timed()) return;
    const bool by_process = history_.process_count() > 1 && sessions_listed_apart(history_);
    facts_.push_back(std::string("The history has no times") + (by_process ? " and lists its operations process by process" : "") +
                     ". Record when each operation was called and returned, so that Clio can try the likely orders first.");
  }

  const History& history_;
  const BaseRelations relations_;
  std::vector<const Model*> searched_;  // see always_searched()
  std::string these_models_;            // with their verb
  std::vector<std::string> facts_;
};

}  // namespace

OpenModels open_models(std::span<const Verdict> verdicts) {
  OpenModels open;
  for (const Verdict& verdict : verdicts) {
    if (verdict.answer != Answer::unknown || !verdict.applies) continue;
    if (*verdict.model == kKafka) continue;  // it lacks polls, not time
    if (verdict.engine == versions::kDependsOnNoOps || verdict.engine == kDependsOnMissingLines) continue;
    open.models.push_back(verdict.model);
    if (!verdict.limit) continue;
    const SpentLimit& limit = *verdict.limit;
    switch (limit.kind) {
      case SpentLimit::Kind::interrupt: return {};
      case SpentLimit::Kind::process_memory: open.out_of_memory = true; break;
      case SpentLimit::Kind::memory: open.mib = std::max<std::uint64_t>(open.mib.value_or(0), limit.memory_bytes >> 20); break;
      case SpentLimit::Kind::time:
        open.seconds = std::max(open.seconds.value_or(0), std::chrono::duration<double>(limit.time).count());
        break;
    }
  }
  return open;
}

std::vector<std::string> why_hard(const History& history, std::span<const Model* const> models) try {
  return models.empty() ? std::vector<std::string>() : Hardness(history, models).facts();
} catch (const std::bad_alloc&) {  // the verdicts are still worth reporting
  return {};
}

std::optional<Advice> advice_on(const History& history, std::span<const Verdict> verdicts, const std::string& command) {
  OpenModels open = open_models(verdicts);
  if (open.models.empty()) return std::nullopt;
  std::vector<std::string> hard = why_hard(history, open.models);
  if (open.out_of_memory) hard.emplace_back("The search used all the memory available to Clio, so it needs a larger machine.");
  const std::string typed = is_predicate(history.header()) ? "" : command;  // only the model's own program can run that command
  if (hard.empty() && typed.empty()) return std::nullopt;
  return Advice{.models = std::move(open.models), .hard = std::move(hard), .command = typed};
}

}  // namespace clio
