// Tested by tests/adapters/assumptions_test.cpp.
#include "adapters/lint/locks.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "adapters/names/names.hpp"
#include "checker/history/parts.hpp"

namespace clio {
namespace {

struct LockToken {
  std::pair<std::int64_t, std::string> rank;  ///< a negative integer, or else the number of digits and the digits
  Value value;
};
using LockTokens = std::map<OpId, LockToken>;

/// A token is an integer of any size, also in a string.
void add_if_token(LockTokens& tokens, OpId op, const Value& value) {
  if (value.as_int() != nullptr && *value.as_int() < 0) return void(tokens.emplace(op, LockToken{{*value.as_int(), ""}, value}));
  std::string digits = value.as_string() != nullptr ? *value.as_string() : value.to_json();
  if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos) return;
  digits.erase(0, digits.find_first_not_of('0'));
  tokens.emplace(op, LockToken{{static_cast<std::int64_t>(digits.size()), digits}, value});
}

/// True for "fence_id" or "lock_token", but not for "session_token" or "fence_ttl".
bool names_only_a_token(std::string_view word) {
  const bool is_duration = word.contains("ttl") || word.contains("time");
  return word == "token" || word == "locktoken" || (word.contains("fenc") && !is_duration);
}

/// Returns the numbers of each field whose name mentions a fence or a token, or else the bare results that do not repeat the argument.
/// A constant, such as a status code, counts only if its name leaves no doubt.
std::map<std::string, LockTokens> tokens_of_acquires(const History& locks, const History& calls) {
  std::map<std::string, LockTokens> fields;
  for (const OpId op : all_operations(locks)) {
    if (locks.kind(op) != Kind::acquire || locks.status(op) != Status::ok) continue;
    const Value request = calls.value_at(calls.expected(op)), result = calls.value_at(calls.value(op));
    const auto add_named = [&](const std::string& name, const Value& member) {
      const std::string word = names::plain_word(name);
      if (word.contains("fenc") || word.contains("token")) add_if_token(fields[word], op, member);
    };
    result.each_member(add_named);
    request.each_member(add_named);
    const Value* const argument = request.member("value");
    if (argument == nullptr || *argument != result) add_if_token(fields[""], op, result);
  }
  std::erase_if(fields, [](const auto& field) {
    const LockTokens& tokens = field.second;
    if (!tokens.empty() && names_only_a_token(field.first)) return false;
    return std::all_of(tokens.begin(), tokens.end(), [&](const auto& one) { return one.second.rank == tokens.begin()->second.rank; });
  });
  if (fields.size() > 1) fields.erase("");
  return fields;
}

/// A process releases a lock only after its acquire has returned. So acquires return in the order of their grants, whenever they were
/// called.
std::optional<FallingToken> first_fall(const History& locks, const LockTokens& tokens) {
  enum class Step : std::uint8_t { compare, remember };  // acquires that return at the same time are not compared
  std::vector<std::tuple<Time, Step, OpId>> steps;
  for (const auto& entry : tokens) {
    const OpId op = entry.first;
    for (const Step step : {Step::compare, Step::remember})
      steps.emplace_back(locks.timed() ? locks.response(op) : static_cast<Time>(index(op)), step, op);
  }
  std::ranges::sort(steps);
  std::map<KeyId, OpId> highest;
  for (const auto& [time, step, op] : steps) {
    const auto known = highest.find(locks.key(op));
    const LockToken& token = tokens.at(op);
    if (known == highest.end() || token.rank > tokens.at(known->second).rank) {
      if (step == Step::remember) highest[locks.key(op)] = op;
      continue;
    }
    const LockToken& earlier = tokens.at(known->second);
    const bool is_reentry = token.rank == earlier.rank && locks.process(op) == locks.process(known->second);
    if (step == Step::compare && !is_reentry) return FallingToken{op, token.value, earlier.value};
  }
  return std::nullopt;
}

}  // namespace

OpId first_reentry(const BaseRelations& relations) {
  const History& history = relations.history();
  for (std::size_t process = 0; process < relations.session_count(); ++process) {
    std::set<KeyId> held;
    for (const OpId op : relations.session(id_at<ProcessId>(process))) {
      if (history.kind(op) == Kind::release) held.erase(history.key(op));
      if (history.kind(op) == Kind::acquire && !relations.optional(op) && !held.insert(history.key(op)).second) return op;
    }
  }
  return kNoOp;
}

std::optional<FallingToken> first_falling_token(const History& locks, const History& calls) {
  if (locks.size() != calls.size()) return std::nullopt;
  for (const auto& [field, tokens] : tokens_of_acquires(locks, calls)) {
    if (std::optional<FallingToken> fall = first_fall(locks, tokens)) return fall;
  }
  return std::nullopt;
}

}  // namespace clio
