#pragma once

#include <span>
#include <string>

#include "checker/check.hpp"

namespace clio {

/// A store's documented guarantee, as far as Clio can check it.
struct StorePromise {
  const Model* model = nullptr;
  /// True if the final reads must return the last acknowledged writes. Set only if `model` does not already imply this.
  bool durable = false;
  const char* source = "";  ///< a URL

  [[nodiscard]] bool empty() const { return model == nullptr; }
  /// Returns a text such as "sequential, durable", or "nothing".
  [[nodiscard]] std::string text() const;
};

/// A row of the table that `clio compare systems` prints: a store and one of its read modes.
struct SystemWay {
  const char* system;
  const char* reads;
  StorePromise promise;
};

[[nodiscard]] std::span<const SystemWay> system_ways();

struct PromiseVerdict {
  Answer answer = Answer::unknown;
  /// The name of the model or property that was checked, followed by the anomaly or by the reason for an unknown verdict.
  std::string why;
};

/// Checks a history of registers against the guarantee. Precondition: `promise` is not empty.
[[nodiscard]] PromiseVerdict judge_promise(const History& history, const StorePromise& promise, const Limits& limits);

}  // namespace clio
