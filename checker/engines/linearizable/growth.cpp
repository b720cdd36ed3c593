// Tested by tests/adapters/objects/search_test.cpp.
#include "checker/engines/linearizable/growth.hpp"

#include <algorithm>
#include <ranges>
#include <string>

namespace clio::linearizable {
namespace {

constexpr std::size_t kAskedFirst = 256;  // operations that tell what is asked most
constexpr std::size_t kMembersTried = 4;

/// The items that ask what is asked most, and were answered.
std::vector<std::uint32_t> asking_most(const ObjectProblem& problem) {
  const History& history = problem.relations->history();
  const auto answered = [&](const ObjectProblem::Item& item) { return !item.optional && history.success(item.op); };
  std::vector<ValueId> asked;
  for (std::size_t i = 0; i < std::min(problem.items.size(), kAskedFirst); ++i) {
    if (answered(problem.items[i])) asked.push_back(history.expected(problem.items[i].op));
  }
  std::ranges::sort(asked);
  ValueId question = kNull;
  std::ptrdiff_t most = 0;
  for (auto first = asked.begin(), end = first; first != asked.end(); first = end) {
    end = std::upper_bound(first, asked.end(), *first);
    if (end - first > most) most = end - first, question = *first;
  }
  std::vector<std::uint32_t> asking;
  for (std::uint32_t i = 0; i < problem.items.size(); ++i) {
    if (answered(problem.items[i]) && history.expected(problem.items[i].op) == question) asking.push_back(i);
  }
  return asking;
}

std::int64_t height_of(const Value* answer) {
  if (answer == nullptr || answer->is_null()) return std::numeric_limits<std::int64_t>::min();
  if (const std::int64_t* const number = answer->as_int()) return *number;
  if (const std::string* const text = answer->as_string()) return static_cast<std::int64_t>(text->size());
  return answer->as_array() == nullptr ? 0 : static_cast<std::int64_t>(answer->as_array()->size());
}

}  // namespace

Growth::Growth(const ObjectProblem& problem, const Timeline& times) {
  const History& history = problem.relations->history();
  if (history.object() != Object::user) return;
  const std::vector<std::uint32_t> asking = asking_most(problem);
  if (asking.empty()) return;
  Value small;
  const auto answer = [&](std::uint32_t i) -> const Value& { return history.values().at(history.value(problem.items[i].op), small); };
  const auto grows_in = [&](std::string_view member, bool of_all) {
    member_ = member;
    heights_.assign(problem.items.size(), kNoHeight);
    for (const std::uint32_t i : asking) heights_[i] = height_of(member.empty() ? &answer(i) : answer(i).member(member));
    for (std::uint32_t i = 0; of_all && i < problem.items.size(); ++i) {
      if (const Value* const found = problem.items[i].optional ? nullptr : answer(i).member(member)) heights_[i] = height_of(found);
    }
    return grows(problem, times);
  };
  std::vector<std::string_view> members;
  answer(asking.back()).each_member([&](std::string_view name, const Value& member) {
    if (member.as_int() != nullptr && members.size() < kMembersTried) members.push_back(name);
  });
  const auto member_grows = [&](std::string_view member) { return grows_in(member, true) || grows_in(member, false); };
  const bool any = members.empty() ? grows_in({}, false) : std::ranges::any_of(std::views::reverse(members), member_grows);
  if (!any) heights_ = {};
  if (!any) return;
  lowest_.assign(times.by_call.size() + 1, kNoItem);
  for (std::size_t p = times.by_call.size(); p-- > 0;) lowest_[p] = lower(lowest_[p + 1], times.by_call[p]);
}

/// Whether, of answers that came one after the other, some are higher than the one before and next to none is lower.
bool Growth::grows(const ObjectProblem& problem, const Timeline& times) const {
  constexpr std::size_t kHigherAtLeast = 4, kHigherForEachLower = 32;
  std::size_t higher = 0, lower = 0;
  std::uint32_t before = kNoItem;
  for (const std::uint32_t i : times.leaving) {
    if (heights_[i] == kNoHeight || (before != kNoItem && problem.items[before].settled >= problem.items[i].call)) continue;
    if (before != kNoItem && heights_[before] != heights_[i]) ++(heights_[before] < heights_[i] ? higher : lower);
    before = i;
  }
  return higher >= kHigherAtLeast && higher >= kHigherForEachLower * lower;
}

}  // namespace clio::linearizable
