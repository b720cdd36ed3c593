// The workloads without keys: echo, unique-ids, the sets and the counters.
#include <set>

#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/clients/history_text.hpp"
#include "src/testing/maelstrom/clients/operations.hpp"

namespace clio::maelstrom::clients {
namespace {

bool is_plain_read(const Invocation& planned) { return planned.f == "read" && planned.value.is_null(); }

class EchoOperations final : public SingleRequests {
 public:
  [[nodiscard]] Habits habits() const override { return {.team_size = 1}; }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& random) override {
    return {worker, "echo", "Please echo " + std::to_string(random.below(128))};
  }

  std::optional<std::string> objection(const Invocation& planned) override {
    if (planned.f == "echo" && planned.value.as_string() != nullptr) return std::nullopt;
    return "echo with a string";
  }

 private:
  [[nodiscard]] Request request(const Invocation& invocation) const override {
    return {"echo", R"("echo":)" + invocation.value.to_json(), "echo"};
  }

  /// The whole body. Its schema allows only names that make keywords.
  [[nodiscard]] std::string answer(const Invocation& /*invocation*/, const Reply& reply) const override {
    const auto field = [](const auto& member) { return ":" + member.first + " " + edn_of(member.second); };
    return "{" + joined(members_of(reply.body), ", ", field) + "}";
  }
};

class IdOperations final : public SingleRequests {
 public:
  [[nodiscard]] Habits habits() const override { return {.keeps_client = true}; }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& /*random*/) override { return {worker, "generate"}; }

  std::optional<std::string> objection(const Invocation& planned) override {
    if (planned.f == "generate" && planned.value.is_null()) return std::nullopt;
    return "generate with null";
  }

 private:
  [[nodiscard]] Request request(const Invocation& /*invocation*/) const override { return {"generate", "", "id"}; }
};

/// broadcast and g-set differ only in their words.
class SetOperations final : public SingleRequests {
 public:
  struct Words {
    std::string_view add, element, elements;
  };

  explicit SetOperations(Words words) : words_(words) {}

  [[nodiscard]] Habits habits() const override { return {.final_phase = true}; }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& random) override {
    if (random.below(2) == 0) return {worker, "read"};
    return {worker, std::string(words_.add), next_element_++};
  }

  std::optional<std::string> objection(const Invocation& planned) override {
    const std::int64_t* const element = planned.value.as_int();
    if (is_plain_read(planned) || (planned.f == words_.add && element != nullptr && planned_.insert(*element).second)) return std::nullopt;
    return "read with null, or " + std::string(words_.add) + " with an integer that no other operation has";
  }

 private:
  [[nodiscard]] Request request(const Invocation& invocation) const override {
    if (invocation.f == "read") return {"read", "", words_.elements, Shape::list};
    return {words_.add, string_literal(words_.element) + ":" + invocation.value.to_json()};
  }

  Words words_;
  std::int64_t next_element_ = 0;
  std::set<std::int64_t> planned_;
};

class CounterOperations final : public SingleRequests {
 public:
  explicit CounterOperations(Workload workload) : only_grows_(workload == Workload::g_counter) {}

  [[nodiscard]] Habits habits() const override { return {.final_phase = true}; }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& random) override {
    while (random.below(2) != 0) {
      const std::int64_t delta = random.between(-5, 4);
      if (delta >= 0 || !only_grows_) return {worker, "add", delta};
    }
    return {worker, "read"};
  }

  std::optional<std::string> objection(const Invocation& planned) override {
    constexpr std::int64_t kDeltaMax = 1'000'000'000;  // so that no sum overflows
    const std::int64_t delta_min = only_grows_ ? 0 : -kDeltaMax;
    const std::int64_t* const delta = planned.value.as_int();
    if (is_plain_read(planned) || (planned.f == "add" && delta != nullptr && *delta >= delta_min && *delta <= kDeltaMax))
      return std::nullopt;
    return "read with null, or add with an integer from " + std::to_string(delta_min) + " to " + std::to_string(kDeltaMax);
  }

 private:
  [[nodiscard]] Request request(const Invocation& invocation) const override {
    if (invocation.f == "read") return {"read", "", "value", Shape::integer};
    return {"add", R"("delta":)" + invocation.value.to_json()};
  }

  bool only_grows_;
};

}  // namespace

std::unique_ptr<Operations> echo_operations() { return std::make_unique<EchoOperations>(); }

std::unique_ptr<Operations> id_operations() { return std::make_unique<IdOperations>(); }

std::unique_ptr<Operations> set_operations(Workload workload) {
  using Words = SetOperations::Words;
  return std::make_unique<SetOperations>(workload == Workload::broadcast ? Words{"broadcast", "message", "messages"}
                                                                         : Words{"add", "element", "value"});
}

std::unique_ptr<Operations> counter_operations(Workload workload) { return std::make_unique<CounterOperations>(workload); }

}  // namespace clio::maelstrom::clients
