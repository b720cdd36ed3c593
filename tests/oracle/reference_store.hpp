#pragma once

#include <cstdint>

#include "tests/oracle/plan.hpp"

namespace clio::oracle {

/// How a correct store numbers its versions.
enum class Numbering : std::uint8_t {
  revisions,  ///< one counter for all keys, which each transaction that changes something raises
  counters,   ///< each key counts its writes, and starts again after a delete
};

/// True if a correct store can have produced the plan's values and versions. Tries every order of the transactions that respects session
/// order, and real time if the plan has times. An update that repeats its key's value may or may not create a version. A response has the
/// version of its key or, with Numbering::revisions, the store's revision before or after the transaction.
///
/// The store is simulated from the plan alone, so it knows none of the checker's rules about which versions to ignore.
[[nodiscard]] bool some_store_explains(const Plan& plan, Numbering numbering);

}  // namespace clio::oracle
