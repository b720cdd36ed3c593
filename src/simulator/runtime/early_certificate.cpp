// Only letters are compared, so that one phrase covers a message and the name of its constant.
//
// Tested by tests/simulator/servers/early_certificate_test.cpp.
#include "src/simulator/runtime/early_certificate.hpp"

#include <algorithm>

namespace clio {
namespace {

constexpr std::size_t kSubjectLettersMax = 64;
constexpr std::size_t kComplaintLettersMax = kSubjectLettersMax + 32;
/// They count only after one of kSubjects.
constexpr std::string_view kComplaints[] = {
    "notyetvalid",          // OpenSSL, and with it Python and Node; Java
    "timetzisbefore",       // Go: "current time 2023-11-14T22:13:20Z is before"
    "timetisbefore",        // Go, in another time zone
    "notvalidyet",          // rustls
    "notyetactivated",      // GnuTLS
    "startsinthefuture",    // Mbed TLS
    "validitycheckfailed",  // Java, without the cause
    "exceptionnotbefore",   // Java, only the cause's message
};
constexpr std::string_view kSubjects[] = {"cert", "crl", "ssl"};

}  // namespace

bool EarlyCertificateFinder::finds(std::string_view bytes) {
  letters_.erase(0, letters_.size() - std::min(letters_.size(), kComplaintLettersMax));
  for (const char byte : bytes) {
    if (byte >= 'a' && byte <= 'z') letters_ += byte;
    if (byte >= 'A' && byte <= 'Z') letters_ += static_cast<char>(byte - 'A' + 'a');
  }
  const auto is_there = [this](std::string_view complaint) {
    for (std::size_t at = 0; (at = letters_.find(complaint, at)) != std::string::npos; ++at) {
      const std::string_view before = std::string_view(letters_).substr(0, at).substr(at - std::min(at, kSubjectLettersMax));
      if (before.ends_with("expiredoris")) continue;  // Go begins both of its errors like this
      if (std::ranges::any_of(kSubjects, [&](std::string_view subject) { return before.contains(subject); })) return true;
    }
    return false;
  };
  return std::ranges::any_of(kComplaints, is_there);
}

}  // namespace clio
