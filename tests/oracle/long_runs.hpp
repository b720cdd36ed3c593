#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

// Random runs of 15 to 300 operations, and a plain exact search for their orders. Both work on integers, and use nothing of the checker.
namespace clio::oracle {

/// One operation. 0 stands for null. `Kind::call` is the script's swap, which stores `argument` and returns the old value.
struct RunStep {
  Kind kind = Kind::read;
  std::size_t key = 0;
  int argument = 0, expected = 0;
  std::vector<int> answer;
};

/// A transaction, or a plain operation.
struct RunUnit {
  int process = 0;
  Time call = 0, response = 0;
  Status status = Status::ok;
  std::vector<RunStep> steps;
};

struct LongRun {
  Object object = Object::register_;  ///< Object::user is a script with add, swap and read
  bool scripted = false;              ///< a queue or a stack that Clio gets as a script
  bool transactions = false, timed = true;
  Time uncertainty = 0;
  std::size_t keys = 1;
  std::vector<RunUnit> units;  ///< in the order of the file, which keeps the order of each process
};

/// A run of a store that is atomic, whose reads lag, or whose clients' clocks differ. Some operations fail or time out, and some answers
/// are changed afterwards.
[[nodiscard]] LongRun long_run(Object object, std::uint64_t seed);

/// The run in the native format.
[[nodiscard]] std::string native_text(const LongRun& run);
[[nodiscard]] History history_of(const LongRun& run);

/// Whether one order explains the run, by a depth-first search that skips nothing but states which it has seen. Nothing after `states_max`
/// states. Precondition: the model's reads see everything before them in its order.
[[nodiscard]] std::optional<bool> has_order(const LongRun& run, const Model& model, std::size_t states_max);

}  // namespace clio::oracle
