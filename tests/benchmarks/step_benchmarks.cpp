// What a step of an object costs, of built-in ones and of the same as Lua texts: where its state and operation have not met before, and
// where they have. The targets are 1.5 us and what the built-in object takes. Printed, never asserted. Run: build-bench/bin/clio-benchmarks
// --benchmark_filter=step

#include <benchmark/benchmark.h>

#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/objects/lua_object.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/objects/object_state.hpp"

namespace clio::bench {
namespace {

constexpr int kSteps = 4096, kStatesBefore = 3;

/// One client that asks one thing after the other: it puts in, and looks or takes out. So the states stay small, and all are different
/// where there are sums or values.
History steps_of(Object object) {
  HistoryBuilder builder({.object = object});
  builder.set_timed(true);
  const KeyId key = builder.key("x");
  const Kind puts = object == Object::counter ? Kind::add
                    : object == Object::queue ? Kind::enqueue
                    : object == Object::stack ? Kind::push
                                              : Kind::write;
  const Kind takes = object == Object::queue ? Kind::dequeue : object == Object::stack ? Kind::pop : Kind::read;
  std::int64_t sum = 0;
  for (int i = 0; i < kSteps; ++i) {
    const bool put = i % 2 == 0;
    if (put) sum += i + 1;
    builder.add({.kind = put ? puts : takes,
                 .process = builder.process(0),
                 .key = key,
                 .value = builder.value(put || object != Object::counter ? std::int64_t{i} + (put ? 1 : 0) : sum),
                 .call = 2 * Time{i},
                 .response = 2 * Time{i} + 1});
  }
  return std::move(builder).build().value();
}

/// Searched: known, and each operation is also tried in some earlier states.
enum class Pairs : std::uint8_t { fresh, known, searched };
enum class Form : std::uint8_t { built_in, text, lua };

/// With a fraction in it, a text is not plain, and Lua runs all of it.
std::shared_ptr<const UserObject> object_in(Form form, Object object) {
  std::shared_ptr<const UserObject> plain = object_named_or_built_in(name_of(object));
  return form == Form::text ? plain : lua_object("object.lua", "local half = 0.5\n" + plain->source()).value();
}

void step(benchmark::State& state, Object object, Form form, Pairs pairs) {
  History history = steps_of(object);
  if (form != Form::built_in) history = native::as_calls(history, object_in(form, object)).value();
  const BaseRelations relations(history);
  std::unique_ptr<ObjectSpace> space = ObjectSpace::of(relations, KeyId{0});
  const auto walk = [&] {
    StateId at = space->initial();
    std::array<StateId, kStatesBefore> before;
    before.fill(at);
    for (const OpId op : relations.on_key(KeyId{0})) {
      if (pairs == Pairs::searched) {
        for (const StateId other : before) benchmark::DoNotOptimize(space->step(other, op).has_value());
        if (index(op) % 2 == 0) before[index(op) / 2 % kStatesBefore] = at;
      }
      at = space->step(at, op).value();
    }
    benchmark::DoNotOptimize(at);
  };
  if (pairs != Pairs::fresh) walk();
  for ([[maybe_unused]] auto _ : state) {
    if (pairs == Pairs::fresh) space = ObjectSpace::of(relations, KeyId{0});
    walk();
  }
  const int steps = kSteps * (pairs == Pairs::searched ? 1 + kStatesBefore : 1);
  state.SetItemsProcessed(state.iterations() * steps);
  state.counters["s/step"] = benchmark::Counter(steps, benchmark::Counter::kIsIterationInvariantRate | benchmark::Counter::kInvert);
}

[[maybe_unused]] const int kStepsRegistered = [] {
  for (const Object object : {Object::register_, Object::counter, Object::queue, Object::stack}) {
    for (const auto& [pairs, met] :
         {std::pair(Pairs::fresh, "/new"), std::pair(Pairs::known, "/known"), std::pair(Pairs::searched, "/searched")}) {
      for (const auto& [form, suffix] : {std::pair(Form::built_in, ""), std::pair(Form::text, "/text"), std::pair(Form::lua, "/lua")}) {
        const std::string name = "step/" + std::string(name_of(object)) + met + suffix;
        benchmark::RegisterBenchmark(name.c_str(), step, object, form, pairs);
      }
    }
  }
  return 0;
}();

}  // namespace
}  // namespace clio::bench
