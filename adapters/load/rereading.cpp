// An attempt may end in a further question, whose answers are tried in turn. So the attempts form a tree, and one works if the file is
// read without an error somewhere below it. Tested by tests/adapters/advice_test.cpp.
#include "adapters/load/rereading.hpp"

#include "adapters/table/doubts.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

std::vector<Rereading::Outcome> Rereading::attempt(std::vector<ReadOptions> alternatives) {
  const std::scoped_lock lock(mutex_);
  std::vector<Outcome> outcomes(alternatives.size());
  for (std::size_t i = 0; i < alternatives.size(); ++i) {
    outcomes[i] = attempt_one(alternatives[i]);
    if (!outcomes[i].works) continue;
    ++successes_;
    if (depth_ != 0) break;  // the attempt around this one needs only one way on
  }
  return outcomes;
}

bool Rereading::is_attempting() {
  const std::scoped_lock lock(mutex_);
  return depth_ != 0;
}

Rereading::Outcome Rereading::attempt_one(ReadOptions& options) {
  constexpr std::size_t kReadsMax = 16;
  const std::pair key(options.columns, options.object ? options.object->name() : std::string());
  if (const auto known = outcomes_.find(key); known != outcomes_.end()) return known->second;
  if (outcomes_.size() == kReadsMax) return {};
  Outcome& outcome = outcomes_[key];  // until it is known, an answer that leads back to its own question does not work
  options.errors_max = 1;
  options.jobs = 1;
  options.progress = nullptr;
  options.read_as = nullptr;
  std::vector<table::Doubt> doubts;  // the question about one always has an answer
  options.doubts = &doubts;
  options.version_order = false;
  options.staleness = options.settled_after = std::nullopt;  // they may need another mapping, but the file does not
  const std::size_t successes = successes_;
  std::optional<InputError> error;
  ++depth_;
  try {
    error = read_(options);
  } catch (const UserObjectError& failure) {
    error = InputError{.message = failure.what()};
  }
  --depth_;
  return outcome = !error || successes_ != successes ? Outcome{.works = true} : Outcome{.error = error};
}

}  // namespace clio
