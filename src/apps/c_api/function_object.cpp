#include "src/apps/c_api/function_object.hpp"

#include <utility>

#include "base/json/strict_json.hpp"

namespace clio {
namespace {

class FunctionServer final : public UserObject::Server {
 public:
  FunctionServer(const std::string& name, const clio_object_functions& functions) : name_(name), functions_(functions) {}

  std::string initial(const Value& key, const Value& given) override {
    outcomes_.clear();
    finish("initial", functions_.initial(functions_.context, key.to_json().c_str(), given.to_json().c_str(), take, this));
    if (outcomes_.size() != 1)
      throw UserObjectError(name_ + ": initial() reported " + std::to_string(outcomes_.size()) + " states; expected one");
    return outcomes_.front().second;
  }
  void step(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) override {
    ask(state, call);
    for (auto& [answer, next] : outcomes_) {
      if (call.answer == nullptr || answer == *call.answer) after.push_back(std::move(next));
    }
  }
  std::vector<Value> answers(std::string_view state, const UserObject::Call& call) override {
    ask(state, call);
    std::vector<Value> answers;
    for (auto& [answer, next] : outcomes_) answers.push_back(std::move(answer));
    return answers;
  }
  std::string text_of(std::string_view state) override { return Value(std::string(state)).to_json(); }

 private:
  static void take(void* to, const char* answer, const char* state, std::size_t size) {
    auto& self = *static_cast<FunctionServer*>(to);
    const Result<Json, JsonFault> json = parse_json(answer == nullptr ? "null" : answer);
    if (!json)
      self.wrong_ = "a result is not valid JSON: " + json.error().message;
    else
      self.outcomes_.emplace_back(to_value(*json), std::string(state == nullptr ? "" : state, state == nullptr ? 0 : size));
  }
  void ask(std::string_view state, const UserObject::Call& call) {
    outcomes_.clear();
    Value::Members operation{{"process", call.process}};
    call.request.each_member([&](const std::string& name, const Value& value) { operation.emplace_back(name, value); });
    finish("step", functions_.step(functions_.context, state.data(), state.size(), Value::object(std::move(operation)).to_json().c_str(),
                                   take, this));
  }
  void finish(const char* function, int status) {
    if (status != 0) throw UserObjectError(name_ + ": " + function + "() failed with status " + std::to_string(status));
    if (!wrong_.empty()) throw UserObjectError(name_ + ": " + function + "(): " + std::exchange(wrong_, {}));
  }

  const std::string& name_;
  const clio_object_functions& functions_;
  std::vector<std::pair<Value, std::string>> outcomes_;
  std::string wrong_;
};

class FunctionObject final : public UserObject {
 public:
  FunctionObject(std::string name, const clio_object_functions& functions) : name_(std::move(name)), functions_(functions) {}
  const std::string& name() const override { return name_; }
  const std::string& source() const override { return name_; }
  const std::vector<std::string>& operations() const override { return any_; }
  bool only_reads(std::string_view) const override { return false; }
  std::unique_ptr<Server> serve() const override { return std::make_unique<FunctionServer>(name_, functions_); }

 private:
  std::string name_;
  clio_object_functions functions_;
  std::vector<std::string> any_;
};

}  // namespace

std::shared_ptr<const UserObject> function_object(std::string name, const clio_object_functions& functions) {
  return std::make_shared<const FunctionObject>(std::move(name), functions);
}

}  // namespace clio
