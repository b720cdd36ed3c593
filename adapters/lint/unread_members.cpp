// Tested by tests/apps/cli/unread_test.cpp.
#include "adapters/lint/unread_members.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "adapters/objects/lua_text.hpp"
#include "checker/history/user_object.hpp"
#include "checker/wording/short_values.hpp"

namespace clio {
namespace {

struct RequestMember {
  std::string name;
  bool is_unread = false;
  OpId first{};
  std::map<std::string_view, std::size_t> operations = {};  ///< how many of each kind have it, if it is unread
};

/// A member that only the workload sets may be meant for the server alone.
bool is_unread(const UserObject& script, const std::string& name) {
  if (name == "op" || name == "key" || name == "final") return false;
  const auto sets = [&](const char* before) { return script.source().contains(before + name + " = "); };
  return !sets(", ") && !sets("{ ") && !lua::may_read_member(script.source(), name);
}

/// Whether the script reads a member that no request has. An unread one may then be meant in its place.
bool lacks_an_argument(std::string_view source, const std::vector<RequestMember>& members) {
  constexpr std::string_view kOfRequest = "op.";
  for (std::size_t at = source.find(kOfRequest); at != std::string_view::npos; at = source.find(kOfRequest, at + 1)) {
    const std::string_view rest = source.substr(at + kOfRequest.size());
    const std::string_view name = rest.substr(0, rest.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"));
    const auto has_name = [&](const RequestMember& member) { return member.name == name; };
    if (name != "process" && name != "key" && std::ranges::none_of(members, has_name) && lua::reads_member_of_op(source, name)) return true;
  }
  return false;
}

}  // namespace

std::optional<UnreadMember> unread_member_of(const History& history) {
  constexpr std::size_t kNamesMax = 64;
  const UserObject* const script = history.header().user.get();
  if (script == nullptr || script->is_kafka() || script->source() == script->name()) return std::nullopt;  // the last has no script
  std::vector<RequestMember> members;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) == Status::fail) continue;
    history.values().entry(history.expected(op)).each_member([&](const std::string& name, const Value& value) {
      auto known = std::ranges::find_if(members, [&](const RequestMember& member) { return member.name == name; });
      if (value.is_null() || (known == members.end() && members.size() == kNamesMax)) return;
      if (known == members.end()) known = members.insert(known, {name, is_unread(*script, name), op});
      if (known->is_unread) ++known->operations[operation_name(history, op)];
    });
  }
  if (std::ranges::none_of(members, [](const RequestMember& member) { return member.is_unread; })) return std::nullopt;
  const bool lacks_one = lacks_an_argument(script->source(), members);
  std::erase_if(members, [](const RequestMember& member) { return !member.is_unread; });

  std::map<std::string_view, std::size_t> all;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.status(id_at<OpId>(i)) != Status::fail) ++all[operation_name(history, id_at<OpId>(i))];
  }
  const RequestMember& rarest = *std::ranges::min_element(
      members, [](const auto& one, const auto& other) { return one.operations.size() < other.operations.size(); });
  // A remark may stand beside any update.
  const auto is_typical = [&](const auto& kind) { return script->only_reads(kind.first) || kind.second == all[kind.first]; };
  const bool is_like_argument = rarest.operations.size() < all.size() && std::ranges::any_of(rarest.operations, is_typical);
  return UnreadMember{.text = "the script of the object " + script->name() + " never reads the field " +
                              shortened(Value(rarest.name)).to_json() + " of the operation '" +
                              std::string(operation_name(history, rarest.first)) + "'",
                      .first = rarest.first,
                      .may_be_argument = lacks_one && is_like_argument};
}

}  // namespace clio
