#pragma once

#include <span>
#include <string>

#include "checker/check.hpp"

namespace clio {

/// What a store's own documentation promises, as far as Clio can judge it. Each promise names its source.
struct StorePromise {
  const Model* model = nullptr;
  bool durable = false;     ///< the final reads show the last acknowledged writes; only for models that do not imply it
  const char* source = "";  ///< a URL

  [[nodiscard]] bool empty() const { return model == nullptr; }
  /// "sequential, durable", or "nothing".
  [[nodiscard]] std::string text() const;
};

/// A row of `clio compare systems`.
struct SystemWay {
  const char* system;
  const char* reads;
  StorePromise promise;
};

[[nodiscard]] std::span<const SystemWay> system_ways();

struct PromiseVerdict {
  Answer answer = Answer::unknown;
  std::string why;  ///< violated: the part of the promise and the anomaly; unknown: the reason
};

/// Judges a run over registers. Precondition: the promise is not empty.
[[nodiscard]] PromiseVerdict judge_promise(const History& history, const StorePromise& promise, const Limits& limits);

}  // namespace clio
