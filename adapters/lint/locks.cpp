// Tested by tests/adapters/assumptions_test.cpp.
#include "adapters/lint/locks.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "adapters/names/names.hpp"
#include "checker/history/parts.hpp"

namespace clio {
namespace {

/// The integer in a field with a name such as "fence" or "lock_token".
std::optional<std::int64_t> named_token(const Value& object) {
  std::optional<std::int64_t> token;
  object.each_member([&](const std::string& name, const Value& member) {
    const std::string word = names::plain_word(name);
    const bool is_token = word.find("fenc") != std::string::npos || word.find("token") != std::string::npos;
    if (is_token && member.as_int() != nullptr) token = *member.as_int();
  });
  return token;
}

/// A bare result is no token if it repeats the argument, or if it is 0 or 1 in a log that has no other result.
std::map<OpId, std::int64_t> tokens_of_acquires(const History& locks, const History& calls) {
  std::map<OpId, std::int64_t> named, bare;
  for (const OpId op : all_operations(locks)) {
    if (locks.kind(op) != Kind::acquire || locks.status(op) != Status::ok) continue;
    const Value request = calls.value_at(calls.expected(op)), result = calls.value_at(calls.value(op));
    for (const Value* holder : {&result, &request}) {
      if (const std::optional<std::int64_t> token = named_token(*holder)) named.emplace(op, *token);
    }
    const Value* const argument = request.member("value");
    if (result.as_int() != nullptr && (argument == nullptr || *argument != result)) bare.emplace(op, *result.as_int());
  }
  const auto is_code = [&](const auto& entry) { return entry.second == bare.begin()->second && (entry.second == 0 || entry.second == 1); };
  return !named.empty() || std::all_of(bare.begin(), bare.end(), is_code) ? named : bare;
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
  const std::map<OpId, std::int64_t> tokens = tokens_of_acquires(locks, calls);
  enum class Event : std::uint8_t { call, response };
  std::vector<std::tuple<Time, Event, OpId>> events;
  for (const auto& [op, token] : tokens) {
    const auto position = static_cast<Time>(index(op));
    events.emplace_back(locks.timed() ? locks.call(op) : position, Event::call, op);
    events.emplace_back(locks.timed() ? locks.response(op) : position, Event::response, op);
  }
  std::sort(events.begin(), events.end());
  std::map<KeyId, OpId> highest;  // of the acquires that have returned
  for (const auto& [time, event, op] : events) {
    const auto known = highest.find(locks.key(op));
    if (known == highest.end() || tokens.at(op) > tokens.at(known->second)) {
      if (event == Event::response) highest[locks.key(op)] = op;
      continue;
    }
    const bool is_reentry = tokens.at(op) == tokens.at(known->second) && locks.process(op) == locks.process(known->second);
    if (event == Event::call && !is_reentry) return FallingToken{op, tokens.at(op), tokens.at(known->second)};
  }
  return std::nullopt;
}

}  // namespace clio
