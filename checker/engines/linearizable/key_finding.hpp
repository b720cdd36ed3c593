#pragma once

#include <string>
#include <utility>
#include <vector>

#include "checker/history/ids.hpp"
#include "checker/verdict.hpp"

namespace clio::linearizable {

/// What a method says of one key. Evidence as in Finding, for this key alone.
struct KeyFinding {
  Answer answer = Answer::unknown;
  std::string reason;          ///< why unknown
  std::vector<OpId> witness;   ///< satisfied: the participants that took effect, in order
  std::vector<OpId> core;      ///< violated: sorted, closed
  std::string method;          ///< the names of those that decided (methods.hpp), separated by ", "
  OpId first_wrong = kNoOp;    ///< violated: as in Finding

  static KeyFinding satisfied(std::vector<OpId> witness) {
    KeyFinding finding;
    finding.answer = Answer::satisfied;
    finding.witness = std::move(witness);
    return finding;
  }
  static KeyFinding violated(std::vector<OpId> core) {
    KeyFinding finding;
    finding.answer = Answer::violated;
    finding.core = std::move(core);
    return finding;
  }
  static KeyFinding unknown(std::string reason) {
    KeyFinding finding;
    finding.reason = std::move(reason);
    return finding;
  }
};

}  // namespace clio::linearizable
