// Each question has the same shape: the log gives a reason for doubt, the user has not settled it, and it can change a verdict.
//
// Tested by tests/adapters/assumptions_test.cpp.
#include "adapters/load/assumptions.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/lint/locks.hpp"
#include "adapters/load/version_question.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/table/advice.hpp"
#include "checker/history/parts.hpp"

namespace clio {
namespace {

History with_later_commits(const History& history) {
  std::set<std::pair<ProcessId, Time>> calls;
  Time end = 0;
  for (const OpId op : all_operations(history)) {
    calls.emplace(history.process(op), history.call(op));
    end = std::max(end, history.response(op) == kNever ? history.call(op) : history.response(op));
  }
  std::size_t position = 0;
  const auto commit_later = [&](Operation& row, HistoryBuilder& builder) {
    const ProcessId process = history.process(id_at<OpId>(position++));
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
    if (row.status != Status::ok) return;
    const auto next = calls.lower_bound({process, row.response});
    row.response = next != calls.end() && next->first == process ? next->second : end;
  };
  return retold(history, all_operations(history), history.header(), commit_later).history;
}

/// False if a script gets results or fields from a log that the built-in object interprets or ignores.
bool have_same_calls(const History& one, const History& other) {
  const auto operations = all_operations(one);
  return one.size() == other.size() && std::ranges::all_of(operations, [&](OpId op) {
           return one.status(op) == other.status(op) && one.value_at(one.value(op)) == other.value_at(other.value(op)) &&
                  one.value_at(one.expected(op)) == other.value_at(other.expected(op));
         });
}

class Questioner {
 public:
  /// Precondition: options.asked is set.
  Questioner(const Loaded& loaded, const ReadOptions& options, const ReadAgain& read)
      : history_(loaded.history),
        options_(options),
        asked_(*options.asked),
        read_(read),
        is_object_guessed_(!options.object && loaded.format != nullptr && loaded.format->takes_columns) {}

  [[nodiscard]] std::optional<InputError> first_question() const {
    for (const auto ask : {&Questioner::about_results, &Questioner::about_reentry, &Questioner::about_tokens, &Questioner::about_commits,
                           &Questioner::about_other_clients}) {
      if (std::optional<InputError> question = (this->*ask)()) return question;
    }
    return std::nullopt;
  }

 private:
  /// The built-in counter and text ignore what an update returned.
  [[nodiscard]] std::optional<InputError> about_results() const {
    const bool is_counter = history_.object() == Object::counter;
    const Warning* const note = find_note(history_.header(), "unchecked-results");
    if (note == nullptr || options_.object || !(is_counter || history_.object() == Object::text)) return std::nullopt;
    const std::string script = is_counter ? "tally" : "echo-text";
    const LoadedOrErrors other = read_with_script(script);
    if (!other || !verdicts_differ(history_, other->history, asked_)) return std::nullopt;
    return InputError{0, note->text.substr(0, note->text.find(';')) + ", but the verdict may depend on them." +
                             object_if(is_counter ? "each is the new sum" : "each is the new text", script) +
                             object_if("they can be ignored", name_of(history_.object()))};
  }

  [[nodiscard]] std::optional<InputError> about_reentry() const {
    if (history_.object() != Object::mutex || !is_object_guessed_) return std::nullopt;
    const OpId again = first_reentry(BaseRelations(history_));
    if (again == kNoOp) return std::nullopt;
    const HistoryOrErrors reentrant = native::as_calls(history_, shipped_object("reentrant-mutex"));
    if (reentrant && !may_be_excused_by(*reentrant)) return std::nullopt;
    const LoadedOrErrors direct = read_with_script("reentrant-mutex");
    const std::string advice = direct && reentrant && have_same_calls(direct->history, *reentrant)
                                   ? object_if("the lock is reentrant", "reentrant-mutex")
                                   : table::choice(
                                         "If the lock is reentrant, drop the results and flags with 'clio convert --object mutex', and "
                                         "check the output with --object reentrant-mutex");
    return InputError{history_.line(again),
                      "found an acquire by a process that already holds the lock." + advice + object_if("it is not", "mutex")};
  }

  /// The built-in mutex drops what an acquire returned, but any script keeps it.
  [[nodiscard]] std::optional<InputError> about_tokens() const {
    if (history_.object() != Object::mutex || !is_object_guessed_) return std::nullopt;
    const LoadedOrErrors calls = read_with_script("reentrant-mutex");
    const std::optional<FallingToken> fall = calls ? first_falling_token(history_, calls->history) : std::nullopt;
    if (!fall) return std::nullopt;
    const std::vector<Verdict> verdicts = trial_verdicts(history_, asked_.models, asked_);
    if (std::ranges::all_of(verdicts, is_violated)) return std::nullopt;
    return InputError{history_.line(fall->acquire),
                      "found an acquire that returned " + fall->token.to_json() + " after an earlier acquire had returned " +
                          fall->earlier_token.to_json() + "." +
                          table::choice("If these are fencing tokens, the store has a bug, because tokens must increase") +
                          object_if("the numbers can be ignored", "mutex")};
  }

  [[nodiscard]] std::optional<InputError> about_commits() const {
    if (find_note(history_.header(), "no-commits") == nullptr || options_.columns.contains("commits")) return std::nullopt;
    if (!history_.timed() || !may_be_excused_by(with_later_commits(history_))) return std::nullopt;
    ReadOptions untried = options_;  // both answers work
    untried.rereading = nullptr;
    return InputError{0, "found no commit rows, but the verdict depends on when the transactions committed." +
                             table::offer(untried, {{"a transaction may have committed after its last statement", {{"commits", "later"}}},
                                                    {"its last statement includes the commit", {{"commits", "included"}}}})};
  }

  [[nodiscard]] std::optional<InputError> about_other_clients() const {
    if (find_note(history_.header(), "one-client") == nullptr || options_.object) return std::nullopt;
    const std::vector<Verdict> verdicts = trial_verdicts(history_, asked_.models, asked_);
    if (std::ranges::none_of(verdicts, is_violated)) return std::nullopt;
    return InputError{0, "found the requests of only one client, which cannot explain all of its responses." +
                             table::choice("If other clients ran at the same time, pass the report's directory") +
                             object_if("the file contains all requests", "etcd-mvcc")};
  }

  static bool is_violated(const Verdict& verdict) { return verdict.answer == Answer::violated; }

  /// True if some model gets a better verdict under a more lenient reading. Undecided is better than violated, and worse than satisfied.
  [[nodiscard]] bool may_be_excused_by(const History& lenient) const {
    const std::vector<Verdict> verdicts = trial_verdicts(history_, asked_.models, asked_);
    return std::ranges::any_of(verdicts, [&](const Verdict& own) {
      if (!own.applies || own.answer == Answer::satisfied) return false;
      const Verdict other = std::move(trial_verdicts(lenient, {own.model}, asked_).front());
      return !is_violated(other) && other.answer != own.answer;
    });
  }

  [[nodiscard]] LoadedOrErrors read_with_script(std::string_view name) const {
    ReadOptions other = options_;
    other.object = shipped_object(name);
    other.read_as = nullptr;
    other.rereading = nullptr;
    return read_(other);
  }

  [[nodiscard]] std::string object_if(const std::string& condition, std::string_view object) const {
    const std::string name(object);
    return table::choice("If " + condition +
                         (options_.is_for_a_gate ? R"(, set the subject's "object": ")" + name + '"' : ", add --object " + name));
  }

  const History& history_;
  const ReadOptions& options_;
  const ReadOptions::Asked& asked_;
  const ReadAgain& read_;
  bool is_object_guessed_;  // from the names of the operations
};

}  // namespace

std::optional<InputError> question_about_assumptions(const Loaded& loaded, const ReadOptions& options, const ReadAgain& read) {
  if (!options.asked) return std::nullopt;
  if (std::optional<InputError> question = Questioner(loaded, options, read).first_question()) return question;
  return question_about_versions(loaded, options);
}

LoadedOrErrors with_mapped_commits(LoadedOrErrors loaded, const ReadOptions& options) {
  const auto entry = options.columns.find("commits");
  if (entry == options.columns.end() || entry->second != "later" || !loaded || !loaded->history.timed()) return loaded;
  if (find_note(loaded->history.header(), "no-commits") != nullptr) loaded->history = with_later_commits(loaded->history);
  return loaded;
}

}  // namespace clio
