#pragma once

#include <string>
#include <string_view>

#include "checker/support/hash_bytes.hpp"
#include "checker/support/hex.hpp"

namespace clio {

/// The digest (XXH3, 64 bits) of bytes that arrive in chunks. It does not depend on the chunk boundaries, and is safe to store in files. It
/// detects that one file was mistaken for another, but not deliberate forgery.
class RunningDigest {
 public:
  RunningDigest() { XXH3_64bits_reset(&state_); }

  void add(std::string_view bytes) { XXH3_64bits_update(&state_, bytes.data(), bytes.size()); }
  /// Returns the digest of the bytes so far, as 16 hexadecimal digits. More bytes may be added afterwards.
  [[nodiscard]] std::string text() const { return hash_digits(XXH3_64bits_digest(&state_)); }

 private:
  XXH3_state_t state_{};
};

}  // namespace clio
