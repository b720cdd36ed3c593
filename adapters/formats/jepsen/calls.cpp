// Jepsen's events as calls of a user's object. Keywords become texts, maps objects, and numbers as keys of maps their digits.
// Tested by tests/adapters/objects/jepsen_calls_test.cpp and event_answers_test.cpp.
#include "adapters/formats/jepsen/calls.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "adapters/events/answers.hpp"
#include "adapters/events/trial.hpp"
#include "adapters/formats/jepsen/times.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/call_rows.hpp"
#include "adapters/objects/lua_tokens.hpp"

namespace clio::jepsen {
namespace {

using edn::Token;

/// The form whose first token was just handed out.
Value plain_form(edn::Lexer& lexer) {
  switch (lexer.token()) {
    case Token::boolean: return lexer.truth();
    case Token::number: return lexer.integer().value_or(lexer.decimal().value_or(Value(std::string(lexer.text()))));
    case Token::string:
    case Token::character:
    case Token::keyword:
    case Token::symbol: return std::string(lexer.text());
    case Token::tag: return lexer.next(), plain_form(lexer);
    case Token::open: break;
    default: return {};
  }
  const bool map = lexer.bracket() == '{';
  Value::Array items;
  while (lexer.next() != Token::close && lexer.token() != Token::fault && lexer.token() != Token::end) items.push_back(plain_form(lexer));
  if (!map) return items;
  std::map<std::string, Value> members;
  for (std::size_t i = 0; i + 1 < items.size(); i += 2)
    members[items[i].as_string() ? *items[i].as_string() : items[i].to_json()] = std::move(items[i + 1]);
  return Value::object({members.begin(), members.end()});
}

const Value::Array* as_pair(const Value* value) {
  const Value::Array* const items = value != nullptr ? value->as_array() : nullptr;
  return items != nullptr && items->size() == 2 ? items : nullptr;
}

bool names_a_key(const Value& value) {
  return value.as_int() != nullptr || value.as_string() != nullptr || std::holds_alternative<std::uint64_t>(value.data());
}

/// Sets an argument of the invocation. nil is no argument.
void give_argument(events::Call& call, const std::string& name, Value value) {
  std::erase_if(call.asked, [&](const auto& member) { return member.first == name; });
  if (!value.is_null()) call.asked.emplace_back(name, std::move(value));
}

/// Whether the script's code, not a comment, has the field `expected`.
bool names_expected(std::string_view script) {
  const lua::Tokens tokens(script);
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (tokens[i] == "." && tokens[i + 1] == "expected") return true;
  }
  return false;
}

class CallReader {
 public:
  CallReader(std::string_view text, edn::Syntax syntax, Dialect dialect, const ReadOptions& options)
      : text_(text),
        dialect_(dialect),
        options_(options),
        names_(options),
        lexer_({}, syntax),
        trials_(*options.object, options.initial.value_or(Value())),
        takes_expected_(names_expected(options.object->source())) {}

  HistoryOrErrors read(Log log) && {
    Header& header = builder_.header();
    header.object = Object::user;
    header.user = options_.object;
    if (options_.initial) header.initial = *options_.initial;
    builder_.set_timed(log.called);
    settle_times(log, lexer_.syntax(), header);
    std::string unmarked;
    for (const Recorded& recorded : log.operations) {
      Operation& row = rows_.emplace_back(Operation{.status = status_of(recorded, dialect_)});
      set_who_and_when(log, recorded, builder_, row);
      calls_.push_back(events_of(log, recorded, row.status));
      row.final = recorded.final && options_.object->only_reads(calls_.back().operation);
      if (recorded.final && !row.final) unmarked = calls_.back().operation;
    }
    if (!unmarked.empty()) add_reader_note(header, "final marks were ignored: " + not_a_read(*options_.object, unmarked));
    if (values_hold_keys()) std::ranges::for_each(calls_, split_key);
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      if (split_cas(calls_[i])) answer_cas(log.operations[i], rows_[i], calls_[i]);
    }
    const bool results = std::ranges::any_of(log.members, [](const FurtherMember& m) { return m.name == "result"; });
    std::vector<InputError> errors = events::fill_rows(rows_, calls_, {.has_results = results}, options_, builder_);
    if (!errors.empty()) return Unexpected(std::move(errors));
    for (const Operation& row : rows_) builder_.add(row);
    return std::move(builder_).build(options_.errors_max);
  }

 private:
  Value form(const Span& span) { return plain_value(span, text_, lexer_); }

  void add_further(const Log& log, std::uint32_t position, Value::Members& members) {
    auto member = std::ranges::partition_point(log.members, [&](const FurtherMember& m) { return m.position < position; });
    for (; member != log.members.end() && member->position == position; ++member) {
      if (events::member_of(members, member->name) == nullptr) members.emplace_back(member->name, form(member->value));
    }
  }

  events::Call events_of(const Log& log, const Recorded& recorded, Status status) {
    const Value function = form(recorded.name);
    const std::string word = function.as_string() != nullptr ? *function.as_string() : function.to_json();
    events::Call call{.operation = names_.call(word).value_or(word), .asked = {}, .told = {}, .invoked = recorded.called};
    if (!recorded.key.absent()) call.asked.emplace_back("key", form(recorded.key));
    if (recorded.called || status != Status::ok) {
      give_argument(call, "value", form(recorded.asked));
      add_further(log, recorded.called ? recorded.called_at : recorded.returned_at, call.asked);
    }
    if (status == Status::ok) {
      if (!recorded.answered.absent()) call.told.emplace_back("value", form(recorded.answered));
      add_further(log, recorded.returned_at, call.told);
    }
    return call;
  }

  /// Whether values are Jepsen's [KEY VALUE]. All have to look so, and the script must not be one that takes such pairs apart itself.
  bool values_hold_keys() {
    bool shows_key = false, repeats_key = false, runs_whole = true;
    std::set<std::string> tried;
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      events::Call& call = calls_[i];
      const Value::Array* const told = as_pair(events::member_of(call.told, "value"));
      const Value::Array* const pair =
          call.invoked || rows_[i].status != Status::ok ? as_pair(events::member_of(call.asked, "value")) : told;
      if (pair == nullptr || events::member_of(call.asked, "key") != nullptr) return false;
      if (!names_a_key(pair->front())) return false;
      if (call.operation == "cas" && as_pair(&pair->back()) == nullptr) return false;
      const bool repeats = told != nullptr && told->front() == pair->front();
      shows_key = shows_key || pair->back().is_null() || (repeats && told->back() != pair->back());
      repeats_key = repeats_key || repeats;
      if (!call.invoked || !tried.insert(call.operation).second) continue;
      const Value& process = builder_.process_name(rows_[i].process);
      const bool whole = trials_.of(call.operation, call.asked, process).runs;
      events::Call split = call;
      split_key(split);
      if (whole && !trials_.of(split.operation, split.asked, process).runs) return false;
      runs_whole = runs_whole && whole;
    }
    return !runs_whole || (shows_key && repeats_key);
  }

  static void split_key(events::Call& call) {
    Value* const told = events::member_of(call.told, "value");
    const Value::Array* const asked = as_pair(events::member_of(call.asked, "value"));
    const Value::Array pair = asked != nullptr ? *asked : Value::Array{as_pair(told)->front(), Value()};
    give_argument(call, "key", pair.front());
    give_argument(call, "value", pair.back());
    if (as_pair(told) != nullptr && as_pair(told)->front() == pair.front()) *told = Value(as_pair(told)->back());
  }

  /// A script that asks for `op.expected` gets Jepsen's [EXPECTED NEW] as two arguments.
  bool split_cas(events::Call& call) const {
    if (call.operation != "cas" || !takes_expected_ || events::member_of(call.asked, "expected") != nullptr) return false;
    const Value* const value = events::member_of(call.invoked ? call.asked : call.told, "value");
    if (as_pair(value) == nullptr) return false;
    const Value pair = *value;
    std::erase_if(call.told,
                  [&](const auto& member) { return member.first == "value" && (member.second == pair || member.second.is_null()); });
    std::erase_if(call.asked, [](const auto& member) { return member.first == "value"; });
    call.asked.emplace_back("expected", pair.as_array()->front());
    call.asked.emplace_back("value", pair.as_array()->back());
    return true;
  }

  /// Such a cas has swapped if it is :ok, and found another value if it failed with a mismatch.
  void answer_cas(const Recorded& recorded, Operation& row, events::Call& call) {
    if (!cas_answers_truth_) {
      const events::Trial trial = trials_.of(call.operation, call.asked, builder_.process_name(row.process));
      cas_answers_truth_ = !trial.answers.empty() && trial.answers.front().as_bool() != nullptr;
    }
    if (!*cas_answers_truth_ || !call.told.empty()) return;
    const bool says_mismatch = recorded.error == Error::mismatch && (!recorded.error_is_code || dialect_ == Dialect::maelstrom);
    const bool mismatch = options_.fail_cas ? *options_.fail_cas == ReadOptions::FailCas::mismatch : says_mismatch;
    if (row.status != Status::ok && (row.status != Status::fail || !mismatch)) return;
    call.told.emplace_back("result", row.status == Status::ok);
    row.status = Status::ok;
  }

  std::string_view text_;
  Dialect dialect_;
  const ReadOptions& options_;
  names::Names names_;
  edn::Lexer lexer_;
  events::Trials trials_;
  bool takes_expected_;
  std::optional<bool> cas_answers_truth_;
  HistoryBuilder builder_;
  std::vector<Operation> rows_;
  std::vector<events::Call> calls_;  ///< by row
};

}  // namespace

Value plain_value(const Span& span, std::string_view text, edn::Lexer& lexer) {
  if (span.absent()) return {};
  lexer.restart(span.of(text));
  lexer.next();
  return plain_form(lexer);
}

HistoryOrErrors calls_of(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect, const ReadOptions& options) {
  return CallReader(text, syntax, dialect, options).read(std::move(log));
}

}  // namespace clio::jepsen
