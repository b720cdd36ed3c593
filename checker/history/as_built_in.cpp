// Which built-in object a user's object is, found by asking it and not by guessing.
//
// What an operation does with its values is the same for all values (UserObject::alike_from). So let x1, x2, ... be any values that
// differ, and let a state be what puts x1 ... xn, in this order, into the empty object. If taking one out of each of these states answers
// x1 and leaves the state of x2 ... xn, then by induction over the operations every state that can be reached is one of these, and all
// answers are those of a queue. The same for the last one and a stack; and for all of them, which stay there, and a list. A list may
// also answer with its newest value first.
//
// This need not be tried for every n. The object looks at few places, near the ends of lists, so that from some length on it does the same
// with one element more. If its state differs by that element alone, so does the next, and so on.
//
// Tested by tests/adapters/objects/as_built_in_test.cpp.
#include "checker/history/as_built_in.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "checker/history/bare_part.hpp"
#include "checker/history/user_object.hpp"
#include "checker/history/value_bytes.hpp"

namespace clio {
namespace {

constexpr std::size_t kRequestsMax = 16;                // that differ in more than their value
constexpr std::int64_t kFirst = std::int64_t{1} << 40;  // of the values that are tried: no place in a list is one of them

const Value* given(const Value& request) { return request.member("value"); }
bool plain(const Value& value) { return value.as_int() != nullptr || value.as_string() != nullptr; }

/// The same request with another value.
Value with_value(const Value& request, const Value& value) {
  Value::Members members;
  request.each_member([&](const std::string& name, const Value& member) { members.emplace_back(name, name == "value" ? value : member); });
  return Value::object(std::move(members));
}

/// Whether the object cannot tell them apart but by their values. It does not ask for the key.
bool alike(const Value& a, const Value& b) {
  const auto within = [](const Value& one, const Value& other) {
    bool all = true;
    one.each_member([&](std::string_view name, const Value& member) {
      const Value* const same = name == "key" ? &member : other.member(name);
      all = all && same != nullptr && (name == "value" || *same == member);
    });
    return all;
  };
  return within(a, b) && within(b, a);
}

/// Whether they are the same but for one list of at least so many equal elements, which has one more in `b`.
bool one_longer(const Value& a, const Value& b, std::size_t least) {
  const auto *const fewer = std::get_if<Value::Array>(&a.data()), *const more = std::get_if<Value::Array>(&b.data());
  if (fewer == nullptr || more == nullptr || a.is_object() != b.is_object()) return false;
  if (fewer->size() == more->size()) {
    const auto [first, other] = std::mismatch(fewer->begin(), fewer->end(), more->begin());
    return first != fewer->end() && one_longer(*first, *other, least) && std::equal(first + 1, fewer->end(), other + 1);
  }
  return !a.is_object() && fewer->size() >= least && more->size() == fewer->size() + 1 &&
         std::ranges::all_of(*more, [&](const Value& element) { return element == fewer->front(); }) &&
         std::equal(fewer->begin(), fewer->end(), more->begin());
}

/// Translates operations on a user-defined object to those of a queue, stack or list. An operation with a value argument inserts that
/// value; every other operation removes a value or reads all values. `empty` is the result that the object returns when it is empty.
/// With `newest_first`, the object returns its lists in reverse.
History translated(Object object, const History& history, std::span<const OpId> operations, const Value& empty, bool newest_first) {
  const Kind put = object == Object::queue ? Kind::enqueue : object == Object::stack ? Kind::push : Kind::append;
  const Kind take = object == Object::queue ? Kind::dequeue : object == Object::stack ? Kind::pop : Kind::read;
  Header header = timing_of(history);
  header.object = object;
  return retold(history, operations, std::move(header),
                [&](Operation& row, HistoryBuilder& builder) {
                  const Value* const value = given(history.values().entry(row.expected));
                  Value small;
                  const Value& answer = history.values().at(row.status == Status::ok ? row.value : kNull, small);
                  const bool nothing = take != Kind::read && answer == empty;
                  row.kind = value != nullptr ? put : take;
                  row.value = value != nullptr ? builder.value(*value) : nothing ? kNull : builder.value(answer);
                  if (const Value::Array* const list = answer.as_array(); newest_first && value == nullptr && list != nullptr)
                    row.value = builder.value(Value::Array(list->rbegin(), list->rend()));
                  row.expected = kNull;
                  row.success = true;
                })
      .history;
}

class Comparison {
 public:
  explicit Comparison(const History& history) : history_(history), server_(history.header().user->serve()) {}

  std::optional<History> built_in() {
    if (!note_requests() || !note_keys()) return std::nullopt;
    const std::optional<Object> object = same_as();
    if (!object || !answers_fit(*object)) return std::nullopt;
    std::vector<OpId> all;
    for (std::size_t i = 0; i < history_.size(); ++i) all.push_back(id_at<OpId>(i));
    return translated(*object, history_, all, empty_.value_or(Value()), newest_first_);
  }

 private:
  struct Request {
    const Value* asked;
    std::optional<ValueId> answered;  // of what puts values in; nothing: any answer is right
  };

  /// What the operations ask for, but for their values; false where these are none that the object treats alike.
  bool note_requests() {
    put_.resize(history_.key_count());
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history_.kind(op) != Kind::call) return false;
      const Value& asked = history_.values().entry(history_.expected(op));
      const Value* const value = given(asked);
      if (value != nullptr && !plain(*value)) return false;
      if (history_.status(op) == Status::fail) continue;
      const bool answered = history_.status(op) == Status::ok && history_.success(op);
      if (value == nullptr && history_.status(op) == Status::ok && !answered) return false;  // nobody knows what it took out
      if (value != nullptr) ++put_[index(history_.key(op))];
      Request request{.asked = &asked, .answered = {}};
      if (value != nullptr && answered) request.answered = history_.value(op);
      std::vector<Request>& known = value == nullptr ? takes_ : puts_;
      const auto same = [&](const Request& other) { return other.answered == request.answered && alike(*other.asked, asked); };
      if (std::ranges::any_of(known, same)) continue;
      if (known.size() == kRequestsMax) return false;
      known.push_back(request);
    }
    return !takes_.empty() && !puts_.empty();
  }

  /// Whether all keys begin alike.
  bool note_keys() {
    for (std::size_t k = 0; k < history_.key_count(); ++k) {
      const KeyId key = id_at<KeyId>(k);
      std::string initial = server_->initial(history_.key_name(key), history_.value_at(history_.initial(key)));
      if (k > 0 && initial != initial_) return false;
      initial_ = std::move(initial);
    }
    return true;
  }

  [[nodiscard]] bool ask(const std::string& state, const Value& request) {
    static const Value nobody;
    return server_->reply(state, {.request = request, .process = nobody, .answer = nullptr}, reply_) && !reply_.in_any_order;
  }
  [[nodiscard]] bool answered(const Value& value) {
    bytes_.clear();
    value_bytes::write(value, bytes_);
    return (reply_.answer.empty() ? reply_.state : reply_.answer) == bytes_;
  }

  /// The state after the value was put in, if the request has its answer.
  std::optional<std::string> after_putting(const std::string& state, const Value& value, const Request& put) {
    if (!ask(state, with_value(*put.asked, value)) || reply_.waits) return std::nullopt;
    if (put.answered && !answered(history_.value_at(*put.answered))) return std::nullopt;
    return std::string(reply_.state);
  }
  /// The same, if it is the same for all requests.
  std::optional<std::string> after_putting(const std::string& state, const Value& value) {
    std::optional<std::string> after = after_putting(state, value, puts_.front());
    const auto same = [&](const Request& put) { return after_putting(state, value, put) == after; };
    return after && std::all_of(puts_.begin() + 1, puts_.end(), same) ? after : std::nullopt;
  }
  /// What one is told who finds nothing; it changes nothing.
  bool note_empty() {
    for (const Request& take : takes_) {
      if (!ask(initial_, *take.asked)) return false;
      std::optional<Value> answer;
      if (!reply_.waits && reply_.state != initial_) return false;
      if (!reply_.waits) answer = value_bytes::value_of(reply_.answer.empty() ? reply_.state : reply_.answer);
      if (&take != &takes_.front() && answer != empty_) return false;
      empty_ = std::move(answer);
    }
    return true;
  }

  /// Whether the state of n + 1 values is that of n with one list longer, and nothing else in it tells how many there are.
  bool grows_evenly(std::size_t n) {
    std::string before, state = initial_;  // of the same value, again and again
    for (std::size_t i = 0; i <= n; ++i) {
      std::optional<std::string> after = after_putting(state, kFirst);
      if (!after) return false;
      before = std::exchange(state, *std::move(after));
    }
    const Value one = value_bytes::value_of(before), other = value_bytes::value_of(state);
    bytes_.clear();
    value_bytes::write(other, bytes_);  // tables may hold more than a value can say
    return bytes_ == state && one_longer(one, other, n);
  }

  std::optional<Object> same_as() {
    if (!note_empty()) return std::nullopt;
    const std::size_t most = *std::ranges::max_element(put_), alike_from = history_.header().user->alike_from();
    if (most > alike_from && !grows_evenly(alike_from)) return std::nullopt;
    bool queue = true, stack = true, list = !history_.transactional(), reversed = list;
    std::string fewer = initial_, all, without_first = initial_;  // the states of x1 ... xn-1, x1 ... xn and x2 ... xn
    Value::Array values;
    for (std::size_t n = 1; n <= std::min(most, alike_from + 1); ++n, fewer = std::move(all)) {
      const std::int64_t last = kFirst + static_cast<std::int64_t>(n);
      values.emplace_back(last);
      std::optional<std::string> state = after_putting(fewer, last);
      if (!state) return std::nullopt;
      all = *std::move(state);
      if (n > 1 && queue) {
        state = after_putting(without_first, last);
        if (!state) return std::nullopt;
        without_first = *std::move(state);
      }
      for (const Request& take : takes_) {
        if (!ask(all, *take.asked) || reply_.waits) return std::nullopt;
        queue = queue && reply_.state == without_first && answered(kFirst + 1);
        stack = stack && reply_.state == fewer && answered(last);
        list = list && reply_.state == all && answered(values);
        reversed = reversed && reply_.state == all && answered(Value::Array(values.rbegin(), values.rend()));
        if (!queue && !stack && !list && !reversed) return std::nullopt;
      }
    }
    newest_first_ = reversed && !list;
    return list || reversed ? Object::list : queue ? Object::queue : Object::stack;  // of one value the last two are the same
  }

  /// Whether the built-in object understands the answers alike. Of a list: only lists are answers. Otherwise null is one that nothing was
  /// there, and no value says that.
  [[nodiscard]] bool answers_fit(Object object) const {
    const bool told_by_list = empty_ && (empty_->as_array() != nullptr || empty_->is_object());  // [] and {} are the same answer
    if (told_by_list != (object == Object::list)) return false;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      const Value* const value = given(history_.values().entry(history_.expected(op)));
      if (value != nullptr && empty_ == *value) return false;
      if (value != nullptr || history_.status(op) != Status::ok) continue;
      Value small;
      const Value& answer = history_.values().at(history_.value(op), small);
      if (object == Object::list ? answer.as_array() == nullptr : answer.is_null() && empty_ != Value()) return false;
    }
    return true;
  }

  const History& history_;
  std::unique_ptr<UserObject::Server> server_;
  std::vector<Request> puts_, takes_;
  std::vector<std::size_t> put_;  // by key: how many values
  std::string initial_, bytes_;
  std::optional<Value> empty_;  // nothing: who finds nothing waits
  bool newest_first_ = false;
  UserObject::Server::Reply reply_;
};

}  // namespace

std::optional<History> as_built_in(const History& history) try {
  if (history.object() != Object::user || history.header().user->alike_from() == 0) return std::nullopt;
  return Comparison(history).built_in();
} catch (const UserObjectError&) {  // a value that is tried is not one that it can work with
  return std::nullopt;
}

}  // namespace clio
