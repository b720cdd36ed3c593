#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/runtime/runtime.hpp"

namespace clio::maelstrom {

/// A runtime that has a virtual clock and timers, but cannot start programs. Timers that are due at the same time fire in FIFO order.
class FakeRuntime final : public Runtime {
 public:
  [[nodiscard]] RuntimeKind kind() const override { return RuntimeKind::sim; }
  [[nodiscard]] run::Time now() const override { return now_; }

  void at(run::Time when, std::function<void()> then) override {
    timers_set_.push_back(when);
    timers_.emplace(std::max(when, now_), std::move(then));
  }

  [[nodiscard]] std::optional<std::string> run_until(const std::function<bool()>& done) override {
    while (!done()) {
      if (timers_.empty()) return "no timer is left";
      const auto timer = timers_.extract(timers_.begin());
      now_ = timer.key();
      timer.mapped()();
    }
    return std::nullopt;
  }

  void run_for(run::Time time) {
    bool over = false;
    at(now_ + time, [&over] { over = true; });
    static_cast<void>(run_until([&over] { return over; }));
  }

  /// Returns the times for which timers have been set with at(), in the order of the calls.
  [[nodiscard]] const std::vector<run::Time>& timers_set() const { return timers_set_; }

  [[nodiscard]] Result<std::unique_ptr<Program>, std::string> start(Command /*command*/) override {
    return Unexpected(std::string("this runtime has no programs"));
  }
  [[nodiscard]] std::uint16_t own_port(const std::string& /*name*/, std::size_t /*node*/) override { return 0; }
  [[nodiscard]] std::uint16_t reached_port(const std::string& /*name*/, std::size_t /*node*/) override { return 0; }
  [[nodiscard]] bool listening(std::uint16_t /*own_port*/) const override { return false; }
  [[nodiscard]] std::string seen_folder() const override { return {}; }
  [[nodiscard]] std::string with_real_paths(std::string_view text) const override { return std::string(text); }
  void set_links(Links /*links*/) override {}
  void set_paused(std::size_t /*node*/, bool /*paused*/) override {}
  void reset_connections(std::size_t /*node*/) override {}
  void move_clock(std::size_t /*node*/, run::Time /*by*/) override {}
  [[nodiscard]] std::vector<Warning> remarks() const override { return {}; }

 private:
  run::Time now_ = 0;
  std::multimap<run::Time, std::function<void()>> timers_;
  std::vector<run::Time> timers_set_;
};

}  // namespace clio::maelstrom
