// Tested by tests/checker/kafka/model_test.cpp.
#include "checker/kafka/calls.hpp"

#include <algorithm>
#include <string_view>

#include "checker/history/user_object.hpp"
#include "checker/wording/describe.hpp"

namespace clio::kafka {
namespace {

class CallParser {
 public:
  CallParser(const History& history, OpId op) : history_(history), op_(op) {}

  [[nodiscard]] Call parse() const {
    Value number;
    const UserObject::Call raw = call_of(history_, op_, number);
    const std::string_view name = operation_name(history_, op_);
    const Value* const value = raw.request.member("value");
    Call call{.op = op_, .function = Call::Function::crash};
    if (name == "send") {
      call.function = Call::Function::send;
      const Value* const named = raw.request.member("key");
      call.key = key(named != nullptr ? *named : Value());
      if (value != nullptr) call.message = *value;
      if (history_.status(op_) == Status::ok) call.offset = offset(raw.answer != nullptr ? *raw.answer : Value());
    } else if (name == "poll") {
      call.function = Call::Function::poll;
      if (const Value* const asked = raw.request.member("offsets"); given(asked)) call.asked = offsets(*asked);
      if (given(raw.answer)) call.batches = batches(*raw.answer);
    } else if (name == "assign") {
      call.function = Call::Function::assign;
      if (given(value)) call.keys = keys(*value);
      const Value* const rewinds = raw.request.member("seek-to-beginning?");
      call.rewinds = rewinds != nullptr && *rewinds == Value(true);
      if (given(raw.answer)) call.committed = offsets(*raw.answer);
    } else if (name != "crash") {
      refuse(std::string(name), "send, poll, assign or crash");
    }
    return call;
  }

 private:
  static bool given(const Value* value) { return value != nullptr && !value->is_null(); }

  [[noreturn]] void refuse(const Value& found, std::string_view expected) const {
    const std::string line = history_.line(op_) == 0 ? std::string() : " (line " + std::to_string(history_.line(op_)) + ")";
    throw UserObjectError("found " + describe(found) + " in operation " + std::to_string(index(history_.id_in_file(op_))) + line +
                          "; expected " + std::string(expected));
  }

  /// The names of JSON's members are strings, so the key 9 is the key "9".
  [[nodiscard]] std::string key(const Value& name) const {
    if (name.as_string() == nullptr && name.as_int() == nullptr) refuse(name, "a key, which is a string or an integer");
    return name.as_string() != nullptr ? *name.as_string() : name.to_json();
  }

  [[nodiscard]] std::vector<std::string> keys(const Value& list) const {
    if (list.as_array() == nullptr) refuse(list, "a list of keys");
    std::vector<std::string> all;
    for (const Value& name : *list.as_array()) all.push_back(key(name));
    return all;
  }

  [[nodiscard]] Offset offset(const Value& number) const {
    if (number.as_int() == nullptr) refuse(number, "an offset, which is a 64-bit integer");
    return *number.as_int();
  }

  [[nodiscard]] Call::Offsets offsets(const Value& by_key) const {
    if (!by_key.is_object()) refuse(by_key, "a map from keys to offsets");
    Call::Offsets all;
    by_key.each_member([&](const std::string& name, const Value& number) { all.emplace_back(name, offset(number)); });
    return all;
  }

  [[nodiscard]] std::vector<Batch> batches(const Value& by_key) const {
    if (!by_key.is_object()) refuse(by_key, "a map from keys to lists of messages");
    std::vector<Batch> all;
    by_key.each_member([&](const std::string& name, const Value& list) {
      all.push_back({.key = name, .messages = {}});
      if (list.is_null()) return;  // Go writes an empty list so
      if (list.as_array() == nullptr) refuse(list, "a list of [offset, message] pairs");
      for (const Value& pair : *list.as_array()) {
        if (pair.as_array() == nullptr || pair.as_array()->size() != 2) refuse(pair, "an [offset, message] pair");
        all.back().messages.emplace_back(offset(pair.as_array()->front()), pair.as_array()->back());
      }
    });
    return all;
  }

  const History& history_;
  OpId op_;
};

}  // namespace

std::vector<Call> calls_of(const History& history) {
  std::vector<OpId> order(history.size());
  for (std::size_t i = 0; i < order.size(); ++i) order[i] = id_at<OpId>(i);
  if (history.timed()) std::ranges::stable_sort(order, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
  std::vector<Call> calls;
  calls.reserve(order.size());
  for (const OpId op : order) calls.push_back(CallParser(history, op).parse());
  return calls;
}

}  // namespace clio::kafka
