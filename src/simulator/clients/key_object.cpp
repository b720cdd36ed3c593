// Tested by tests/apps/cli/transcripts/record_clients.txt and tests/testing/gate/objects_test.cpp.
#include "src/simulator/clients/key_object.hpp"

#include <algorithm>

#include "adapters/objects/shipped.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/usage_error.hpp"

namespace clio {
namespace {

/// A built-in object's operation has no members but its arguments.
void refuse_wrong_members(const Value& step, const std::string& where) {
  const std::string& op = *step.member("op")->as_string();
  std::vector<std::string> wanted{"op", "key"};
  if (op == "scan") wanted = {"op", "from", "to"};
  if (op == "cas") wanted.emplace_back("expected");
  if (op != "scan" && op != "read" && op != "delete" && op != "dequeue" && op != "pop" && op != "acquire" && op != "release")
    wanted.emplace_back("value");
  const auto given = [&](const std::string& name) { return step.member(name) != nullptr; };
  if (std::get<Value::Array>(step.data()).size() != 2 * wanted.size() || !std::ranges::all_of(wanted, given))
    throw UsageError(where + "has " + step.to_json() + "; expected the fields " + joined(wanted, ", "));
}

void refuse_foreign_requests(const run::Plan& plan, const KeyObject& object, bool scans) {
  const UserObject* const script = object.script.get();  // null for plain registers
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const run::Call& call = plan[i];
    const std::string where = "plan[" + std::to_string(i) + "] of the scenario ";
    if (call.request.is_null()) continue;
    if (script == nullptr)
      throw UsageError(
          where +
          "has a \"request\" field, which plain registers do not support; set \"object\". For registers, also set \"transactions\"");
    const std::vector<std::string>& known = script->operations();
    for (const Value& step : call.steps() != nullptr ? *call.steps() : Value::Array{call.request}) {
      const Value& op = *step.member("op");
      if (!known.empty() && !(scans && op == Value("scan")) && !std::ranges::binary_search(known, *op.as_string()))
        throw UsageError(where + "has the operation " + op.to_json() + "; a " + script->name() + " supports " + joined(known, ", "));
      if (object.built_in) refuse_wrong_members(step, where);
    }
  }
}

KeyObject named_key_object(const run::Workload& workload) {
  const std::string& name = workload.object;
  KeyObject object;
  if (workload.transaction_max > 1 && name.empty()) throw UsageError("--transactions requires --object, such as list or register");
  if (workload.is_plain()) return object;
  object.built_in = object_named(name).has_value();
  object.script = object.built_in ? object_named_or_built_in(name) : nullptr;
  if (!object.script) {
    Result<std::shared_ptr<const UserObject>, InputError> script = object_at(name);
    if (!script) throw UsageError("--object: " + script.error().message);
    object.script = std::move(script).value();
  }
  if (object.built_in || shipped_object(name) == object.script) object.name = name;
  try {
    object.workload = std::make_unique<ObjectWorkload>(*object.script);
  } catch (const UserObjectError& error) {
    throw UsageError(error.what());
  }
  return object;
}

}  // namespace

KeyObject key_object_of(const run::Scenario& scenario) {
  KeyObject object = named_key_object(scenario.workload);
  if (scenario.plan) refuse_foreign_requests(*scenario.plan, object, scenario.workload.scans);
  return object;
}

}  // namespace clio
