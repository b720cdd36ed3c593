#pragma once

#include <functional>

#include "src/testing/search/subject.hpp"

namespace clio::test {

/// A subject whose runs a function makes up.
class MadeUpSubject : public run::Subject {
 public:
  using Run = std::function<run::RunRecord(const run::Scenario&, const run::Site&)>;
  explicit MadeUpSubject(Run make) : Subject({.repeats = true, .in_memory = true}, {}), make_(std::move(make)) {}

  [[nodiscard]] run::RunRecord run(const run::Scenario& scenario, const run::Site& site) const override { return make_(scenario, site); }
  [[nodiscard]] run::Replay replay(const run::Scenario&, const std::string&, const std::string&) const override { return {}; }
  [[nodiscard]] Description describe(std::optional<std::uint64_t>) const override { return {}; }

 private:
  Run make_;
};

}  // namespace clio::test
