#pragma once

#include <array>
#include <cstdio>
#include <string>
#include <string_view>

#include "checker/support/hash_bytes.hpp"

namespace clio {

/// The digest (XXH3, 64 bits) of bytes that arrive in pieces. It does not depend on where they are cut, and may be stored. It guards
/// against mixed-up files, not against forgery.
class RunningDigest {
 public:
  RunningDigest() { XXH3_64bits_reset(&state_); }

  void add(std::string_view bytes) { XXH3_64bits_update(&state_, bytes.data(), bytes.size()); }
  /// 16 hexadecimal digits for the bytes so far. More may be added afterwards.
  [[nodiscard]] std::string text() const {
    std::array<char, 17> digits{};
    (void)std::snprintf(digits.data(), digits.size(), "%016llx", static_cast<unsigned long long>(XXH3_64bits_digest(&state_)));
    return digits.data();
  }

 private:
  XXH3_state_t state_{};
};

}  // namespace clio
