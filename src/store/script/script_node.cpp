// A script as a Protocol. Views and leases are kept here, so that a script needs no clock for them.
//
// Tested by tests/store/script_test.cpp and script_errors_test.cpp.
#include "src/store/script/script_node.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "base/text/utf8.hpp"
#include "checker/history/user_object.hpp"
#include "src/store/client/driver.hpp"
#include "src/store/manager/managed.hpp"
#include "src/store/protocols/fingerprint.hpp"
#include "src/support/text/joined.hpp"

namespace clio::store {
namespace {

using Shown = clio::Value;

/// Returns "write k0 7" for an unchanged request, and an empty string for any other value.
std::string request_in_words(const Shown& table) {
  const Shown *const op = table.member("op"), *const key = table.member("key"), *const value = table.member("value");
  if (op == nullptr || op->as_string() == nullptr || key == nullptr || table.member("context") == nullptr) return {};
  bool has_other_fields = false;
  table.each_member([&](const std::string& name, const Shown&) {
    constexpr std::array<std::string_view, 6> kFields{"client", "context", "id", "key", "op", "value"};
    has_other_fields = has_other_fields || !std::ranges::contains(kFields, name);
  });
  return has_other_fields ? "" : *op->as_string() + " k" + key->to_json() + (value == nullptr ? "" : " " + value->to_json());
}

/// Replaces the requests in a value with short texts, and omits the field `left_out`.
Shown abridged(const Shown& value, std::string_view left_out = "") {
  if (const Shown::Array* const list = value.as_array()) {
    Shown::Array items;
    for (const Shown& item : *list) items.push_back(abridged(item));
    return items;
  }
  if (!value.is_object()) return value;
  if (const std::string words = request_in_words(value); !words.empty()) return words;
  Shown::Members members;
  value.each_member([&](const std::string& name, const Shown& member) {
    if (name != left_out) members.emplace_back(name, abridged(member));
  });
  return Shown::object(std::move(members));
}

/// Returns JSON without the quotes, and with spaces at which a line may break. A long text is cut.
/// Like JSON, but names and plain words have no quotes.
std::string all_plain_words(const Shown& value) {
  const std::string* const text = value.as_string();
  const bool begins_with_letter = text != nullptr && std::isalpha(static_cast<unsigned char>((*text)[0])) != 0;
  if (begins_with_letter && text->find_first_of(",:{}[]\"\n") == std::string::npos) return *text;
  if (value.as_array() != nullptr) return '[' + joined(*value.as_array(), ", ", all_plain_words) + ']';
  std::vector<std::string> members;
  value.each_member([&](const std::string& name, const Shown& member) { members.push_back(name + ": " + all_plain_words(member)); });
  return members.empty() ? value.to_json() : '{' + joined(members, ", ") + '}';
}

std::string plain_words(const Shown& value) { return shortened(all_plain_words(value), 300); }

class ScriptNode final : public ManagedProtocol {
 public:
  ScriptNode(std::shared_ptr<ScriptRunner> runner, Node self, std::size_t nodes) : runner_(std::move(runner)), self_(self), nodes_(nodes) {}
  ScriptNode(const ScriptNode&) = delete;
  ScriptNode& operator=(const ScriptNode&) = delete;
  ~ScriptNode() override { runner_->release(state_); }

  void step(Time now, const Input& input, Effects& effects) override {
    if (std::holds_alternative<HandOver>(input) || std::holds_alternative<MembershipAsked>(input)) return;
    if (const auto* lease = std::get_if<LeaseGranted>(&input)) return take_lease(*lease, effects);
    if (const auto* changed = std::get_if<ViewChanged>(&input)) take_view(changed->view, effects);
    if (const auto* received = std::get_if<Received>(&input); received != nullptr && !lua::StateText::is_table(received->bytes))
      return effects.note({.what = Note::What::rejected, .node = received->from, .text = "not a valid message"});
    HandlerCall call{.self = self_, .nodes = nodes_, .effects = &effects, .has_lease = now < membership_.leased_until};
    try {
      runner_->of_this_thread().handle(state_, input, call);
    } catch (const UserObjectError& error) {
      throw UserObjectError(error.what() + ("; " + node_name(self_)) + " was " + activity(input));
    }
    if (call.is_view_ready && membership_.view.primary == self_) membership_.established = membership_.view.number;
  }

  [[nodiscard]] std::uint64_t established_view() const override { return membership_.established; }

  [[nodiscard]] std::string describe(std::string_view bytes) const override {
    const Shown message = lua::StateText::is_table(bytes) ? runner_->value_of(bytes) : Shown();
    const Shown* const type = message.member("type");
    if (type == nullptr || type->as_string() == nullptr) return {};
    return *type->as_string() + ' ' + abridged(message, "type").to_json();
  }

  [[nodiscard]] std::string gist(std::string_view bytes) const override {
    std::string words;
    abridged(runner_->value_of(bytes), "type").each_member([&](const std::string& name, const Shown& value) {
      words += (words.empty() ? "" : ", ") + name + (value.as_int() != nullptr ? " " : ": ") + plain_words(value);
    });
    return words;
  }

  [[nodiscard]] std::string timer_name(Timer timer) const override { return runner_->of_this_thread().name_of_timer(timer).to_json(); }

  [[nodiscard]] std::string state() const override { return shown_state().to_json(); }

  [[nodiscard]] std::vector<Fact> facts() const override {
    std::vector<Fact> facts;
    shown_state().each_member([&](const std::string& name, const Shown& value) {
      if (name != "id" && name != "count") facts.push_back({name, plain_words(value)});
    });
    return facts;
  }

  [[nodiscard]] std::unique_ptr<Protocol> copy() const override {
    auto copy = std::make_unique<ScriptNode>(runner_, self_, nodes_);
    copy->state_ = {.kept = ScriptState::Kept::as_bytes, .bytes = runner_->bytes_of_state(state_), .steps = state_.steps};
    copy->membership_ = membership_;
    return copy;
  }

  [[nodiscard]] std::string fingerprint() const override {
    return bytes_of(membership_.view, membership_.established, membership_.leased_until) + runner_->bytes_of_state(state_);
  }

  [[nodiscard]] const ScriptState& script_state() const { return state_; }

 private:
  struct Membership {
    View view;
    std::uint64_t established = 0;
    Time leased_until = kLongAgo;
  };

  void take_lease(const LeaseGranted& lease, Effects& effects) {
    if (membership_.leased_until == kLongAgo) effects.note({.what = Note::What::leads, .version = lease.view});
    membership_.leased_until = std::max(membership_.leased_until, lease.until);
  }

  void take_view(const View& view, Effects& effects) {
    // With this note, the search for causes trusts that the trace shows everything that the node holds.
    if (runner_->notes_snapshots()) effects.note({.what = Note::What::view, .version = view.number, .node = view.primary});
    if (membership_.view.primary == self_ && view.primary != self_) effects.note({.what = Note::What::steps_down, .version = view.number});
    membership_.view = view;
    membership_.leased_until = kLongAgo;
  }

  [[nodiscard]] Shown shown_state() const {
    return state_.steps == 0 ? Shown() : abridged(runner_->value_of(runner_->bytes_of_state(state_)));
  }

  [[nodiscard]] std::string activity(const Input& input) const {
    if (const auto* request = std::get_if<ClientRequest>(&input))
      return "handling the request " + text_of(request->command) + " from c" + std::to_string(index(request->token.session));
    if (const auto* received = std::get_if<Received>(&input))
      return "handling the message " + plain_words(abridged(runner_->of_this_thread().value_of(received->bytes))) + " from " +
             node_name(received->from);
    if (const auto* fired = std::get_if<TimerFired>(&input)) return "handling the timer " + timer_name(fired->timer);
    if (const auto* changed = std::get_if<ViewChanged>(&input)) return "handling view " + std::to_string(changed->view.number);
    return std::get<Started>(input).life == 1 ? "starting" : "restarting";
  }

  std::shared_ptr<ScriptRunner> runner_;
  Node self_;
  std::size_t nodes_;
  ScriptState state_;
  Membership membership_;
};

/// Several threads may use it at once for states that are kept as bytes.
class ScriptInvariants final : public Invariants {
 public:
  explicit ScriptInvariants(std::shared_ptr<ScriptRunner> runner) : runner_(std::move(runner)) {}

  std::string broken(std::span<const Protocol* const> nodes, Node stepped) override try {
    std::array<const ScriptState*, kNodesMax> states{};
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (nodes[i] != nullptr) states.at(i) = &static_cast<const ScriptNode*>(unwrapped(nodes[i]))->script_state();
    }
    // Most steps of a managed node are heartbeats, which the script does not see.
    const ScriptState* const state = stepped == kNobody ? nullptr : states.at(index(stepped));
    if (state != nullptr && state->kept == ScriptState::Kept::in_interpreter) {
      const std::uint64_t checked = std::exchange(checked_steps_.at(index(stepped)), state->steps);
      if (checked == state->steps && checked > 1) return {};
    }
    return runner_->of_this_thread().broken(std::span(states).first(nodes.size()));
  } catch (const UserObjectError& error) {
    throw UserObjectError(error.what() + std::string("; the invariant was being checked") +
                          (stepped == kNobody ? "" : " after a step of " + node_name(stepped)));
  }

 private:
  std::shared_ptr<ScriptRunner> runner_;
  std::array<std::uint64_t, kNodesMax> checked_steps_{};
};

}  // namespace

std::unique_ptr<Protocol> script_node(const Script& script, Node self, const Options& options) {
  const std::shared_ptr<ScriptRunner> runner = ScriptRunner::shared(script, options.mutant);
  auto node = std::make_unique<ScriptNode>(runner, self, options.nodes);
  if (!runner->defines(Handler::view)) return node;
  return std::make_unique<Managed>(std::move(node), options);
}

std::unique_ptr<Invariants> script_invariants(const Script& script, const Options& options) {
  const std::shared_ptr<ScriptRunner> runner = ScriptRunner::shared(script, options.mutant);
  return runner->defines(Handler::invariant) ? std::make_unique<ScriptInvariants>(runner) : nullptr;
}

}  // namespace clio::store
