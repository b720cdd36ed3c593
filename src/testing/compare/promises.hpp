#pragma once

#include <span>
#include <string>

#include "checker/check.hpp"

namespace clio {

/// The checkable part of the guarantee that a store's documentation gives, with a link to that documentation.
struct StorePromise {
  const Model* model = nullptr;
  /// True if the final reads must return the last acknowledged writes. Set only if `model` does not already imply this.
  bool durable = false;
  const char* source = "";  ///< a URL

  [[nodiscard]] bool empty() const { return model == nullptr; }
  /// Returns a text such as "sequential, durable", or "nothing".
  [[nodiscard]] std::string text() const;
};

/// One store with one way of reading from it. Each is a row in the table that `clio compare systems` prints.
struct SystemWay {
  const char* system;
  const char* reads;
  StorePromise promise;
};

[[nodiscard]] std::span<const SystemWay> system_ways();

struct PromiseVerdict {
  Answer answer = Answer::unknown;
  std::string why;  ///< the violated part of the guarantee and the anomaly, or the reason why the verdict is unknown
};

/// Checks a history of registers against the guarantee. Precondition: `promise` is not empty.
[[nodiscard]] PromiseVerdict judge_promise(const History& history, const StorePromise& promise, const Limits& limits);

}  // namespace clio
