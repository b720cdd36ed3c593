#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

// Random runs of 15 to 300 operations, and a simple exact search for a valid order. Both work on integers and do not use the checker.
namespace clio::oracle {

/// One operation. The value 0 stands for null. In runs of Object::user, `Kind::call` means a swap, which stores `argument` and returns the
/// old value.
struct RunStep {
  Kind kind = Kind::read;
  std::size_t key = 0;
  int argument = 0, expected = 0;
  std::vector<int> answer;
};

/// A transaction, or a single operation outside any transaction.
struct RunUnit {
  int process = 0;
  Time call = 0, response = 0;
  Status status = Status::ok;
  std::vector<RunStep> steps;
};

struct LongRun {
  Object object = Object::register_;  ///< Object::user selects a Lua object with the operations add, swap and read
  bool scripted = false;              ///< true if a queue or stack is passed to Clio as a Lua script, not as a built-in object
  bool transactions = false, timed = true;
  Time uncertainty = 0;
  std::size_t keys = 1;
  std::vector<RunUnit> units;  ///< in file order, which preserves the order of each process
};

/// Generates a run of one of three kinds of store: atomic, with stale reads, or with skewed client clocks. Some operations fail or time
/// out, and some results are corrupted afterwards.
[[nodiscard]] LongRun long_run(Object object, std::uint64_t seed);

[[nodiscard]] std::string native_text(const LongRun& run);
[[nodiscard]] History history_of(const LongRun& run);

/// True if some total order of the operations produces the run's results under `model`. Uses a plain depth-first search that skips visited
/// states. Gives up and returns nullopt after `states_max` states. Precondition: `model` requires each read to see all operations that
/// precede it in the order.
[[nodiscard]] std::optional<bool> has_order(const LongRun& run, const Model& model, std::size_t states_max);

}  // namespace clio::oracle
