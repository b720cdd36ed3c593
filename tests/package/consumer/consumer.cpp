// Uses every C++ name that the manual shows, through the installed headers alone.

#include <array>
#include <clio/adapters/format.hpp>
#include <clio/adapters/lint.hpp>
#include <clio/adapters/objects/lua_object.hpp>
#include <clio/adapters/process_memory.hpp>
#include <clio/checker/check.hpp>
#include <iostream>
#include <string>

namespace {

clio::History built() {
  clio::HistoryBuilder builder;
  builder.set_timed(true);
  (void)builder.add({.kind = clio::Kind::write, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(1), .call = 0, .response = 5});
  (void)builder.add({.kind = clio::Kind::read, .process = builder.process(1), .key = builder.key("x"), .value = clio::kNull, .call = 6, .response = 9});
  return std::move(builder).build().value();
}

clio::History drawn() {
  clio::ReadOptions options;
  options.allow_untested = true;
  return std::move(clio::load_bytes("stale.history", "P1: W(x)1\nP2:        R(x)-\n", options).value().history);
}

}  // namespace

int main() {
  clio::set_memory_gauge(clio::process_memory);
  if (clio::load("missing.jsonl") || clio::lua_object("empty.lua", "")) {
    std::cerr << "the installed library accepts bad input\n";
    return 1;
  }
  const std::array histories{built(), clio::with_version_order(built(), false), drawn()};
  for (const clio::History& history : histories) {
    const clio::Verdict linearizable = clio::check(history, clio::kLinearizable, clio::CheckOptions());
    const clio::Verdict sequential = clio::check(history, clio::kSequential);
    if (linearizable.answer != clio::Answer::violated || !linearizable.counterexample || sequential.answer != clio::Answer::satisfied) {
      std::cerr << "the installed library judges otherwise\n";
      return 1;
    }
    std::cout << "linearizable " << clio::name_of(linearizable.answer) << ", " << clio::classify(history).size() << " models, "
              << clio::lint(history).size() << " warnings\n";
  }
  return 0;
}
