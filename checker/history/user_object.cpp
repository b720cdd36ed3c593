// How operations on a user's object are kept in a history: `expected` is the request with all its members, `value` the answer, and
// `success` says whether there was one. Where a server has a choice, all that it may do is followed at once: an order is right if some
// choices are. Tested by tests/adapters/objects/.
#include "checker/history/user_object.hpp"

#include <algorithm>

#include "checker/history/value_bytes.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio {

Value UserObject::Server::key_of(const Call& call) {
  const Value* const key = call.request.member("key");
  return key == nullptr ? Value() : *key;
}

namespace {

/// Asks, and says in errors which operation it was.
template <class Ask>
auto asked(const History& history, OpId op, Ask&& ask) {
  Value number;
  try {
    return ask(call_of(history, op, number));
  } catch (const UserObjectError& error) {
    const std::string line = history.line(op) == 0 ? std::string() : ", line " + std::to_string(history.line(op));
    throw UserObjectError(std::string(error.what()) + " (operation " + std::to_string(index(history.id_in_file(op))) + line + ")");
  }
}

bool is_answer(const UserObject::Server::Reply& reply, const Value& answer) {
  std::string recorded;
  value_bytes::write(answer, recorded);
  if (reply.in_any_order) value_bytes::sort(recorded);
  return recorded == (reply.answer.empty() ? reply.state : reply.answer);
}

}  // namespace

void step(UserObject::Server& server, std::string_view state, const History& history, OpId op, std::vector<std::string>& after) {
  asked(history, op, [&](const UserObject::Call& call) { server.step(state, call, after); });
}

bool reply(UserObject::Server& server, std::string_view state, const History& history, OpId op, UserObject::Server::Reply& reply) {
  return asked(history, op, [&](const UserObject::Call& call) { return server.reply(state, call, reply); });
}

UserObject::Call call_of(const History& history, OpId op, Value& number) {
  const Value* answer = nullptr;
  if (history.status(op) == Status::ok && history.success(op)) answer = &history.values().at(history.value(op), number);
  return {.request = history.values().entry(history.expected(op)), .process = history.process_name(history.process(op)), .answer = answer};
}

bool only_reads_user_object(const History& history, OpId op) {
  return history.kind(op) == Kind::call && history.header().user->only_reads(operation_name(history, op));
}

std::string_view operation_name(const History& history, OpId op) {
  if (history.kind(op) != Kind::call) return name_of(history.kind(op));
  return *history.values().entry(history.expected(op)).member("op")->as_string();
}

std::string_view object_name(const Header& header) {
  return header.object == Object::user && header.user ? std::string_view(header.user->name()) : name_of(header.object);
}

UserStates::UserStates(const History& history, KeyId key) : history_(&history), server_(history.header().user->serve()) {
  states_.push_back(server_->initial(history.key_name(key), history.value_at(history.initial(key))));
}

bool UserStates::apply_next(OpId op) {
  constexpr std::size_t kIdleMax = 16;
  const History& h = *history_;
  const auto same = [&](OpId other) {
    return h.expected(other) == h.expected(op) && h.value(other) == h.value(op) && h.status(other) == h.status(op) &&
           h.success(other) == h.success(op) && (h.process(other) == h.process(op) || !h.header().user->asks_who());
  };
  if (std::ranges::any_of(idle_, same)) return true;
  UserObject::Server::Reply reply;
  bool right = false;
  const auto ask = [&](UserObject::Call call) {
    call.doubted = true;
    if (!server_->reply(states_.front(), call, reply)) return false;
    right = !reply.waits && (call.answer == nullptr || is_answer(reply, *call.answer));
    return true;
  };
  if (states_.size() != 1 || !asked(h, op, ask)) return apply(op);
  if (!right) return false;
  if (reply.state != states_.front())
    states_.front() = reply.state, idle_.clear();
  else if (idle_.size() < kIdleMax)
    idle_.push_back(op);
  return true;
}

bool UserStates::apply(OpId op) {
  idle_.clear();
  std::vector<std::string> after;
  for (const std::string& state : states_) step(*server_, state, *history_, op, after);
  if (after.empty()) return false;
  sort_and_unique(after);
  states_ = std::move(after);
  return true;
}

std::strong_ordering operator<=>(const UserStates& a, const UserStates& b) {
  const auto [one, other] = std::ranges::mismatch(a.states_, b.states_);
  if (one == a.states_.end() || other == b.states_.end()) return a.states_.size() <=> b.states_.size();
  return one->compare(*other) <=> 0;
}

std::size_t UserStates::bytes() const {
  std::size_t bytes = 0;
  for (const std::string& state : states_) bytes += sizeof(std::string) + state.size();
  return bytes;
}

std::string UserStates::text() const {
  std::string text;
  for (const std::string& state : states_) text += (text.empty() ? "" : " or ") + server_->text_of(state);
  return text;
}

}  // namespace clio
