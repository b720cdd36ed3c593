// Tested by tests/testing/gate/result_json_test.cpp.
#include "src/support/json/fields.hpp"

#include <limits>

namespace clio {
namespace {

template <class T>
void convert_plain(const JsonSlot& slot, T& value, bool (*is_valid)(const nlohmann::ordered_json&), const std::string& expectation) {
  if (slot.out != nullptr) {
    *slot.out = value;
    return;
  }
  slot.require(is_valid(*slot.in), expectation);
  slot.in->get_to(value);
}

}  // namespace

void convert(const JsonSlot& slot, std::string& text) {
  convert_plain(slot, text, [](const nlohmann::ordered_json& json) { return json.is_string(); }, "a string");
}

void convert(const JsonSlot& slot, bool& flag) {
  convert_plain(slot, flag, [](const nlohmann::ordered_json& json) { return json.is_boolean(); }, "true or false");
}

void convert(const JsonSlot& slot, std::uint64_t& count) {
  static const std::string kRange = "a whole number from 0 to " + std::to_string(std::numeric_limits<std::int64_t>::max());
  convert_plain(
      slot, count, [](const nlohmann::ordered_json& json) { return json.is_number_integer() && json.get<std::int64_t>() >= 0; }, kRange);
}

void convert(const JsonSlot& slot, double& ratio) {
  convert_plain(
      slot, ratio, [](const nlohmann::ordered_json& json) { return json.is_number() && json >= 0 && json <= 1; }, "a number from 0 to 1");
}

JsonFields::JsonFields(const JsonSlot& slot) : slot_(slot) {
  if (is_reading()) slot.require(slot.in->is_object(), "an object");
  if (!is_reading()) *slot.out = nlohmann::ordered_json::object();
}

void JsonFields::nested(const std::string& name, bool is_written, const std::function<void(JsonFields&)>& list) {
  if (!has(name, is_written)) return;
  JsonFields inner(required_slot(name));
  list(inner);
}

void JsonFields::derived(const std::string& name, const std::function<nlohmann::ordered_json()>& value) const {
  if (!is_reading()) (*slot_.out)[name] = value();
}

JsonSlot JsonFields::required_slot(const std::string& name) const {
  if (!is_reading()) return {.out = &(*slot_.out)[name]};
  const std::string where = slot_.where.empty() ? name : slot_.where + "." + name;
  const auto found = slot_.in->find(name);
  if (found == slot_.in->end()) throw WrongMember{where + " is missing"};
  return {.in = &*found, .where = where};
}

}  // namespace clio
