// An object's text, and the interpreters that run it: one for each thread that has servers, however many keys these are for.
// Tested by tests/adapters/objects/.
#include "adapters/objects/lua_object.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include "adapters/objects/lua_machine.hpp"
#include "adapters/objects/lua_text.hpp"
#include "adapters/objects/shipped.hpp"

namespace clio {
namespace {

using lua::Machine;

/// The lines of a script that are neither empty nor comments.
std::vector<std::string_view> lines_of_code(std::string_view script) {
  std::vector<std::string_view> lines;
  for (std::size_t begin = 0, end = 0; begin < script.size(); begin = end + 1) {
    end = std::min(script.find_first_of("\r\n", begin), script.size());
    const std::string_view line = script.substr(begin, end - begin);
    if (!line.empty() && !line.starts_with("--")) lines.push_back(line);
  }
  return lines;
}

/// The name does not count, because a user's own kafka.lua is judged like any other script.
bool has_code_of_kafka(std::string_view script) {
  const std::span<const ShippedObject> all = shipped_objects();
  return std::ranges::any_of(
      all, [&](const ShippedObject& shipped) { return shipped.name == "kafka" && lines_of_code(shipped.text) == lines_of_code(script); });
}

class LuaObject final : public UserObject, public std::enable_shared_from_this<LuaObject> {
 public:
  LuaObject(std::string_view file, std::string text)
      : file_(file), name_(std::filesystem::path(file_).stem().string()), text_(std::move(text)) {
    idle_.push_back(std::make_unique<Machine>(file_, text_));
    operations_ = idle_.front()->operations();
    asks_who_ = idle_.front()->asks_who();
    alike_from_ = lua::alike_from(text_);
    is_kafka_ = has_code_of_kafka(text_);
    // After a choice the object may be in several states, and what a read answers tells which: there no operation only reads.
    if (!idle_.front()->chooses()) reads_ = idle_.front()->reads();
  }

  const std::string& name() const override { return name_; }
  const std::string& source() const override { return text_; }
  const std::vector<std::string>& operations() const override { return operations_; }
  bool only_reads(std::string_view operation) const override { return std::ranges::binary_search(reads_, operation); }
  bool asks_who() const override { return asks_who_; }
  std::size_t alike_from() const override { return alike_from_; }
  bool is_kafka() const override { return is_kafka_; }
  std::string describe(const Call& call) const override { return machine_of_thread()->describe(call); }
  std::unique_ptr<Server> serve() const override { return std::make_unique<Lent>(shared_from_this()); }

 private:
  /// Passes questions on to the machine of the thread that asks.
  class Lent final : public Server {
   public:
    explicit Lent(std::shared_ptr<const LuaObject> owner) : owner_(std::move(owner)) {}

    std::string initial(const Value& key, const Value& given) override { return machine().initial(key, given); }
    void step(std::string_view state, const Call& call, std::vector<std::string>& after) override { machine().step(state, call, after); }
    bool reply(std::string_view state, const Call& call, Reply& reply) override { return machine().reply(state, call, reply); }
    std::vector<Value> answers(std::string_view state, const Call& call) override { return machine().answers(state, call); }
    Value key_of(const Call& call) override { return machine().key_of(call); }
    std::string text_of(std::string_view state) override { return machine().text_of(state); }

   private:
    Machine& machine() {
      if (thread_ != std::this_thread::get_id()) machine_ = owner_->machine_of_thread(), thread_ = std::this_thread::get_id();
      return *machine_;
    }

    std::shared_ptr<const LuaObject> owner_;
    std::shared_ptr<Machine> machine_;
    std::thread::id thread_;
  };

  /// It becomes idle when nobody holds it any more.
  [[nodiscard]] std::shared_ptr<Machine> machine_of_thread() const {
    const std::lock_guard lock(mutex_);
    std::erase_if(lent_, [](const auto& of) { return of.second.expired(); });
    std::weak_ptr<Machine>& lent = lent_[std::this_thread::get_id()];
    if (std::shared_ptr<Machine> held = lent.lock()) return held;
    if (idle_.empty()) idle_.push_back(std::make_unique<Machine>(file_, text_));
    std::unique_ptr<Machine> idle = std::move(idle_.back());
    idle_.pop_back();
    std::shared_ptr<Machine> machine(idle.release(), [this](Machine* done) { take_back(std::unique_ptr<Machine>(done)); });
    lent = machine;
    return machine;
  }
  void take_back(std::unique_ptr<Machine> machine) const {
    const std::lock_guard lock(mutex_);
    idle_.push_back(std::move(machine));
  }

  std::string file_, name_, text_;
  std::vector<std::string> operations_, reads_;
  bool asks_who_ = false;
  std::size_t alike_from_ = 0;
  bool is_kafka_ = false;
  mutable std::recursive_mutex mutex_;
  mutable std::map<std::thread::id, std::weak_ptr<Machine>> lent_;
  mutable std::vector<std::unique_ptr<Machine>> idle_;
};

/// "lease.lua:5: ...": the line, or 0.
std::size_t line_of(std::string_view message, std::string_view file) {
  std::size_t line = 0;
  if (!message.starts_with(file) || message.substr(file.size(), 1) != ":") return 0;
  for (std::size_t i = file.size() + 1; i < message.size() && message[i] >= '0' && message[i] <= '9'; ++i)
    line = 10 * line + static_cast<std::size_t>(message[i] - '0');
  return line;
}

}  // namespace

Result<std::shared_ptr<const UserObject>, InputError> lua_object(std::string_view file, std::string text) {
  const std::string name = std::filesystem::path(file).filename().string();
  try {
    return std::shared_ptr<const UserObject>(std::make_shared<const LuaObject>(name, std::move(text)));
  } catch (const UserObjectError& error) {
    return Unexpected(InputError{line_of(error.what(), name), error.what()});
  }
}

}  // namespace clio
