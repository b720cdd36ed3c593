#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/support/json/members.hpp"

// Lets one function list the fields of a type, for both writing and reading its JSON:
//
//     void fields(JsonFields& json, Bug& bug) {
//       json.required("runs", bug.runs);
//       json.optional("reason", bug.reason);
//     }
//
// A value that is not an object has an overload of convert() instead. Reading throws WrongMember, and ignores unknown fields.
namespace clio {

/// A JSON value that is being written or read.
struct JsonSlot {
  nlohmann::ordered_json* out = nullptr;       ///< null while reading
  const nlohmann::ordered_json* in = nullptr;  ///< null while writing
  std::string where = {};                      ///< the value's path, for messages

  /// Throws unless `is_valid`.
  void require(bool is_valid, const std::string& expectation) const {
    if (!is_valid) expected(where, *in, expectation);
  }
};

void convert(const JsonSlot& slot, std::string& text);
void convert(const JsonSlot& slot, bool& flag);
void convert(const JsonSlot& slot, std::uint64_t& count);
/// The number must be from 0 to 1.
void convert(const JsonSlot& slot, double& ratio);

/// The fields of an object that is being written or read.
class JsonFields {
 public:
  explicit JsonFields(const JsonSlot& slot);
  [[nodiscard]] bool is_reading() const { return slot_.in != nullptr; }
  [[nodiscard]] const JsonSlot& slot() const { return slot_; }

  template <class T>
  void required(const std::string& name, T& value) {
    convert(required_slot(name), value);
  }
  /// The field is written if `is_written`. If it is missing, reading leaves `value` unchanged.
  template <class T>
  void optional(const std::string& name, T& value, bool is_written) {
    if (has(name, is_written)) required(name, value);
  }
  template <class T>
  void optional(const std::string& name, T& value) {
    optional(name, value, !(value == T()));
  }
  /// Like optional(), for a type that has its own to_json() and from_json().
  template <class T>
  void as_is(const std::string& name, T& value, bool is_written) try {
    if (!has(name, is_written)) return;
    if (is_reading()) value = nlohmann::json(slot_.in->at(name)).get<T>();
    if (!is_reading()) (*slot_.out)[name] = nlohmann::json(value);
  } catch (const nlohmann::json::exception&) {
    required_slot(name).require(false, "what Clio writes there");
  }
  /// An optional object, whose fields belong to the same value.
  void nested(const std::string& name, bool is_written, const std::function<void(JsonFields&)>& list);
  /// A field that follows from others. It is written for other programs, and never read.
  void derived(const std::string& name, const std::function<nlohmann::ordered_json()>& value) const;

 private:
  [[nodiscard]] bool has(const std::string& name, bool is_written) const { return is_reading() ? slot_.in->contains(name) : is_written; }
  [[nodiscard]] JsonSlot required_slot(const std::string& name) const;

  JsonSlot slot_;
};

template <class T>
concept HasJsonFields = requires(JsonFields& json, T& value) { fields(json, value); };

template <HasJsonFields T>
void convert(const JsonSlot& slot, T& value) {
  JsonFields json(slot);
  fields(json, value);
}

template <class T>
void convert(const JsonSlot& slot, std::optional<T>& value) {
  convert(slot, value ? *value : value.emplace());
}

template <class T>
void convert(const JsonSlot& slot, std::vector<T>& all) {
  if (slot.out != nullptr) {
    *slot.out = nlohmann::ordered_json::array();
    for (T& one : all) convert(JsonSlot{.out = &slot.out->emplace_back()}, one);
    return;
  }
  slot.require(slot.in->is_array(), "an array");
  all.resize(slot.in->size());
  for (std::size_t i = 0; i < all.size(); ++i)
    convert(JsonSlot{.in = &(*slot.in)[i], .where = slot.where + "[" + std::to_string(i) + "]"}, all[i]);
}

template <class First, class Second>
void convert(const JsonSlot& slot, std::pair<First, Second>& pair) {
  if (slot.out != nullptr) *slot.out = nlohmann::ordered_json::array({nullptr, nullptr});
  if (slot.in != nullptr) slot.require(slot.in->is_array() && slot.in->size() == 2, "an array of two values");
  const auto part = [&](std::size_t i) {
    return slot.out != nullptr ? JsonSlot{.out = &(*slot.out)[i]} : JsonSlot{.in = &(*slot.in)[i], .where = slot.where};
  };
  convert(part(0), pair.first);
  convert(part(1), pair.second);
}

template <class T, class Less>
void convert(const JsonSlot& slot, std::map<std::string, T, Less>& all) {
  JsonFields json(slot);
  if (slot.in != nullptr) {
    for (const auto& member : slot.in->items()) all.try_emplace(member.key());
  }
  for (auto& [name, value] : all) json.required(name, value);
}

template <class T>
[[nodiscard]] nlohmann::ordered_json written_json(T value) {
  nlohmann::ordered_json json;
  convert(JsonSlot{.out = &json}, value);
  return json;
}

template <class T>
[[nodiscard]] T read_from_json(const nlohmann::ordered_json& json) {
  T value{};
  convert(JsonSlot{.in = &json}, value);
  return value;
}

}  // namespace clio
