// Tested by tests/adapters/objects/workload_test.cpp.
#include "adapters/objects/object_workload.hpp"

#include <algorithm>

#include "adapters/objects/lua_machine.hpp"

namespace clio {

ObjectWorkload::ObjectWorkload(const UserObject& object)
    : file_(object.name() + ".lua"), text_(object.source()), machine_(std::make_unique<lua::Machine>(file_, text_)) {
  if (!machine_->has_workload()) {
    throw UserObjectError(
        file_ + ": does not define a workload; expected a function workload(client) that returns an operation, such as { op = \"" +
        object.operations().front() + "\" }");
  }
}

ObjectWorkload::~ObjectWorkload() = default;

Value ObjectWorkload::next(const Client& client, const std::function<std::size_t(std::size_t)>& draw) {
  Value::Members told{{"process", client.process}, {"key", client.key}, {"value", client.value}, {"reads", client.reads}};
  if (!client.last.is_null()) told.emplace_back("last", client.last);
  Value asked = machine_->workload(Value::object(std::move(told)), draw);
  if (asked.is_null() || asked.member("key") != nullptr) return asked;
  const Value::Array& members = std::get<Value::Array>(asked.data());
  Value::Members with_key{{"key", client.key}};
  for (std::size_t i = 0; i + 1 < members.size(); i += 2) with_key.emplace_back(*members[i].as_string(), members[i + 1]);
  return Value::object(std::move(with_key));
}

bool ObjectWorkload::only_reads(const Value& operation) const {
  const std::vector<std::string>& reads = machine_->reads();
  return std::ranges::binary_search(reads, *operation.member("op")->as_string());
}

bool ObjectWorkload::looks_at_session() const {
  const auto has = [this](const std::string& word) { return text_.contains(word); };
  const auto names = [&](const std::string& member) { return has("." + member) || has('"' + member + '"') || has("'" + member + "'"); };
  return names("last") || names("process");
}

}  // namespace clio
