// Not inline, because each batch of sources that calls std::format takes one to three seconds longer to compile.
#include "checker/support/hex.hpp"

#include <format>

namespace clio {

std::string hex_digits(std::uint32_t number, int digits) { return std::format("{:0{}X}", number, digits); }

std::string hash_digits(std::uint64_t hash) { return std::format("{:016x}", hash); }

}  // namespace clio
