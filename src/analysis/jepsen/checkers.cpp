// The checkers counter, bank and long-fork. They follow jepsen.checker and jepsen.tests.long-fork of Jepsen 0.3.11, and elle-cli's own
// bank checker, which takes the accounts and the total from the first read. Tested by tests/apps/cli/elle_cli_checkers_test.cpp.
#include "src/analysis/jepsen/checkers.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "adapters/formats/jepsen/calls.hpp"
#include "adapters/formats/jepsen/values.hpp"
#include "src/support/text/words.hpp"

namespace clio::jepsen {
namespace {

std::string read_in_line(const Recorded& read) { return "the read in line " + std::to_string(read.line_completed); }

std::int64_t checked_sum(std::int64_t a, std::int64_t b) {
  if (__builtin_add_overflow(a, b, &a)) throw Unjudgeable("a sum overflows a signed 64-bit integer");
  return a;
}

std::int64_t integer_in_line(const Value& value, std::size_t line) {
  if (value.as_int() == nullptr) throw Unjudgeable("found " + shown(value.to_json()) + in_line(line) + "; expected an integer");
  return *value.as_int();
}

/// The sum of a read's balances.
std::int64_t total_of_balances(const Value& balances, const Recorded& read) {
  std::int64_t total = 0;
  balances.each_member(
      [&](const std::string&, const Value& balance) { total = checked_sum(total, integer_in_line(balance, read.line_completed)); });
  return total;
}

Value balances_read(const CheckerInput& input, const Recorded& read) {
  Value balances = input.value(read.answered);
  if (!balances.is_object() && !balances.is_null())
    throw Unjudgeable(read_in_line(read) + " did not return a map from accounts to balances");
  return balances;
}

struct BankError {
  std::string type;  ///< Jepsen's name
  std::string text;
};

/// The first rule that a read breaks, in Jepsen's order.
std::optional<BankError> bank_error(const CheckerInput& input, const Recorded& read, const Value& accounts, std::int64_t total) {
  const Value balances = balances_read(input, read);
  std::optional<std::string> unexpected, nil, negative;  // an account of each kind
  balances.each_member([&](const std::string& account, const Value& balance) {
    if (accounts.member(account) == nullptr) unexpected = account;
    if (balance.is_null()) nil = account;
    if (balance.as_int() != nullptr && *balance.as_int() < 0) negative = account;
  });
  if (unexpected) return BankError{"unexpected-key", "has the account " + *unexpected + ", which the first read does not have"};
  if (nil) return BankError{"nil-balance", "has nil as the balance of account " + *nil};
  if (const std::int64_t found = total_of_balances(balances, read); found != total)
    return BankError{"wrong-total", "has a total of " + std::to_string(found) + "; expected " + std::to_string(total)};
  if (negative && !input.negative_balances)
    return BankError{"negative-value",
                     "has a negative balance in account " + *negative + "; if that is intended, add --allow-negative-balances"};
  return std::nullopt;
}

/// A read of the long-fork workload.
struct GroupRead {
  const Recorded* operation;
  std::vector<Value> values;  ///< in the order of its keys
  std::size_t seen;           ///< values that are not nil
};

/// The micro-operations of a transaction, each [FUNCTION KEY VALUE].
Value::Array micro_operations(const Value& transaction, std::size_t line) {
  const auto is_triple = [](const Value& step) { return step.as_array() != nullptr && step.as_array()->size() == 3; };
  if (transaction.is_null()) return {};
  if (transaction.as_array() == nullptr || !std::all_of(transaction.as_array()->begin(), transaction.as_array()->end(), is_triple))
    throw Unjudgeable("found " + shown(transaction.to_json()) + in_line(line) + "; expected a transaction such as [[:r 0 nil] [:r 1 1]]");
  return *transaction.as_array();
}

void require_one_write_a_key(const CheckerInput& input) {
  std::set<Value> written;
  for (const Recorded& operation : input.log.operations) {
    if (!operation.called) continue;
    const Value::Array steps = micro_operations(input.value(operation.asked), operation.line);
    if (steps.size() != 1 || steps.front().as_array()->front() != Value("w")) continue;
    const Value& key = (*steps.front().as_array())[1];
    if (!written.insert(key).second)
      throw Unjudgeable("key " + key.to_json() + " is written a second time" + in_line(operation.line) +
                        "; expected at most one write per key");
  }
}

/// The ok transactions that only read, by their keys.
std::map<std::vector<Value>, std::vector<GroupRead>> reads_by_group(const CheckerInput& input) {
  std::map<std::vector<Value>, std::vector<GroupRead>> groups;
  for (const Recorded& operation : input.log.operations) {
    if (operation.outcome != Outcome::ok) continue;
    const Value::Array steps = micro_operations(input.value(operation.answered), operation.line_completed);
    if (std::ranges::any_of(steps, [](const Value& step) { return step.as_array()->front() != Value("r"); })) continue;
    std::map<Value, Value> found;
    for (const Value& step : steps) found[(*step.as_array())[1]] = step.as_array()->back();
    if (found.size() != input.group_size) {
      throw Unjudgeable(read_in_line(operation) + " has " + counted(found.size(), "key") + ", but --group-size is " +
                        std::to_string(input.group_size));
    }
    std::vector<Value> keys;
    GroupRead read{.operation = &operation, .values = {}, .seen = 0};
    for (const auto& [key, value] : found) {
      keys.push_back(key);
      read.values.push_back(value);
      if (!value.is_null()) ++read.seen;
    }
    groups[keys].push_back(std::move(read));
  }
  return groups;
}

/// The position of a key that `a` sees written and `b` does not; the number of keys if there is none.
std::size_t seen_only_by(const GroupRead& a, const GroupRead& b) {
  std::size_t key = 0;
  while (key < a.values.size() && (a.values[key].is_null() || !b.values[key].is_null())) ++key;
  return key;
}

/// The position of a key that the two read with different values, neither of them nil; the number of keys if there is none.
std::size_t read_differently(const GroupRead& a, const GroupRead& b) {
  std::size_t key = 0;
  while (key < a.values.size() && (a.values[key].is_null() || b.values[key].is_null() || a.values[key] == b.values[key])) ++key;
  return key;
}

}  // namespace

bool CheckerInput::is(const Recorded& operation, std::string_view function) const {
  const std::string_view name = operation.name.of(text);  // :add or "add"
  return name.size() == function.size() + (name.starts_with(':') ? 1 : 2) && name.substr(1, function.size()) == function;
}

std::vector<const Recorded*> CheckerInput::ok_reads() const {
  std::vector<const Recorded*> reads;
  for (const Recorded& operation : log.operations) {
    if (operation.outcome == Outcome::ok && is(operation, "read")) reads.push_back(&operation);
  }
  std::ranges::sort(reads, [](const Recorded* a, const Recorded* b) { return a->returned_at < b->returned_at; });
  return reads;
}

Value CheckerInput::value(const Span& span) const {
  edn::Lexer lexer(span.of(text), syntax);
  return plain_value(span, text, lexer);
}

void CheckerInput::require_invocations() const {
  for (const Recorded& operation : log.operations) {
    if (!operation.called) throw Unjudgeable("the operation in line " + std::to_string(operation.line) + " has no invocation");
  }
}

CheckerResult check_counter(const CheckerInput& input) {
  input.require_invocations();
  std::size_t events = 0;
  for (const Recorded& operation : input.log.operations)
    events = std::max<std::size_t>({events, operation.called_at, operation.returned_at});
  std::vector<std::int64_t> acknowledged(events + 1), attempted(events + 1);  // by position: first the amounts, then their sums up to there
  for (const Recorded& add : input.log.operations) {
    if (!input.is(add, "add")) continue;
    const std::int64_t amount = integer_in_line(input.value(add.asked), add.line);
    if (amount < 0)
      throw Unjudgeable("found a negative add" + in_line(add.line) +
                        ", which this checker does not support; use 'clio check -m regular' instead");
    if (add.outcome != Outcome::fail) attempted[add.called_at] = amount;
    if (add.outcome == Outcome::ok) acknowledged[add.returned_at] = integer_in_line(input.value(add.answered), add.line_completed);
  }
  for (std::size_t i = 1; i <= events; ++i) {
    acknowledged[i] = checked_sum(acknowledged[i], acknowledged[i - 1]);
    attempted[i] = checked_sum(attempted[i], attempted[i - 1]);
  }
  CheckerResult result;
  Value::Array reads, errors;
  for (const Recorded* read : input.ok_reads()) {
    const std::int64_t lower = acknowledged[read->called_at], upper = attempted[read->returned_at];
    const std::int64_t found = integer_in_line(input.value(read->answered), read->line_completed);
    reads.emplace_back(Value::Array{lower, found, upper});
    if (lower <= found && found <= upper) continue;
    if (errors.empty()) {
      result.explanation = read_in_line(*read) + " returned " + std::to_string(found) + "; expected " + std::to_string(lower) + " to " +
                           std::to_string(upper);
    }
    errors.push_back(reads.back());
  }
  result.answer = errors.empty() ? Answer::satisfied : Answer::violated;
  result.fields = {{"reads", std::move(reads)}, {"errors", std::move(errors)}};
  return result;
}

CheckerResult check_bank(const CheckerInput& input) {
  const std::vector<const Recorded*> reads = input.ok_reads();
  const Value accounts = reads.empty() ? Value() : balances_read(input, *reads.front());
  const std::int64_t total = input.total_amount ? *input.total_amount : reads.empty() ? 0 : total_of_balances(accounts, *reads.front());
  CheckerResult result;
  std::map<std::string, Value::Array> by_type;
  Value first;
  std::uint64_t count = 0;
  for (const Recorded* read : reads) {
    const std::optional<BankError> error = bank_error(input, *read, accounts, total);
    if (!error) continue;
    Value::Array& errors = by_type[error->type];
    errors.push_back(
        Value::object({{"type", error->type}, {"line", std::int64_t{read->line_completed}}, {"value", input.value(read->answered)}}));
    if (count++ > 0) continue;
    first = errors.back();
    result.explanation = read_in_line(*read) + " " + error->text;
  }
  Value::Members errors;
  for (const auto& [type, all] : by_type)
    errors.emplace_back(type, Value::object({{"count", std::uint64_t{all.size()}}, {"first", all.front()}, {"last", all.back()}}));
  result.answer = count == 0 ? Answer::satisfied : Answer::violated;
  result.fields = {{"read-count", std::uint64_t{reads.size()}},
                   {"error-count", count},
                   {"first-error", first},
                   {"errors", Value::object(std::move(errors))}};
  return result;
}

// Jepsen compares all pairs of reads. It is enough to sort them by how much they see: all pairs are ordered if all neighbours are.
CheckerResult check_long_fork(const CheckerInput& input) {
  require_one_write_a_key(input);
  CheckerResult result;
  std::string two_values;
  std::uint64_t count = 0, early = 0, late = 0;
  Value::Array forks;
  const auto told = [&](const GroupRead& read) {
    return Value::object({{"line", std::int64_t{read.operation->line_completed}}, {"value", input.value(read.operation->answered)}});
  };
  for (auto& [keys, reads] : reads_by_group(input)) {
    std::ranges::stable_sort(reads, [](const GroupRead& a, const GroupRead& b) { return a.seen < b.seen; });
    for (const GroupRead& read : reads) {
      ++count;
      if (read.seen == 0) ++early;
      if (read.seen == keys.size()) ++late;
    }
    for (std::size_t i = 1; i < reads.size(); ++i) {
      const GroupRead &a = reads[i - 1], &b = reads[i];
      if (const std::size_t key = read_differently(a, b); key < keys.size()) {
        two_values = read_in_line(*a.operation) + " and " + read_in_line(*b.operation) + " found different values for key " +
                     keys[key].to_json() + ", but this workload must write each key at most once";
      }
      const std::size_t only_a = seen_only_by(a, b);
      if (only_a == keys.size()) continue;
      if (forks.empty()) {
        const std::string x = keys[only_a].to_json(), y = keys[seen_only_by(b, a)].to_json();
        result.explanation.append(read_in_line(*a.operation))
            .append(" saw the write of key ")
            .append(x)
            .append(" but not the write of key ")
            .append(y);
        result.explanation.append(", and ").append(read_in_line(*b.operation)).append(" saw the opposite");
      }
      forks.emplace_back(Value::Array{told(a), told(b)});
    }
  }
  if (forks.empty() && !two_values.empty()) throw Unjudgeable(two_values);
  result.answer = forks.empty() ? Answer::satisfied : Answer::violated;
  result.fields = {{"reads-count", count}, {"early-read-count", early}, {"late-read-count", late}};
  if (!forks.empty()) result.fields.emplace_back("forks", std::move(forks));
  return result;
}

}  // namespace clio::jepsen
