// Only letters are compared, so that one phrase covers a message and the name of its constant.
//
// Tested by tests/servers/early_certificate_test.cpp.
#include "src/runtime/early_certificate.hpp"

#include <algorithm>

namespace clio {
namespace {

constexpr std::size_t kComplaintLettersMax = 48;
constexpr std::string_view kCertificateComplaints[] = {
    "certificateisnotyetvalid",               // OpenSSL, and with it Python and Node
    "certnotyetvalid",                        // their constants
    "certificatehasexpiredorisnotyetvalid",   // Go
    "certificatenotyetvalid",                 // Java
    "validatorexceptionvaliditycheckfailed",  // Java, without the cause
    "exceptionnotbefore",                     // Java, only the cause's message
    "certificatenotvalidyet",                 // rustls
    "certnotvalidyet",                        // webpki, below rustls
};

}  // namespace

bool EarlyCertificateFinder::finds(std::string_view bytes) {
  letters_.erase(0, letters_.size() - std::min(letters_.size(), kComplaintLettersMax));
  for (const char byte : bytes) {
    if (byte >= 'a' && byte <= 'z') letters_ += byte;
    if (byte >= 'A' && byte <= 'Z') letters_ += static_cast<char>(byte - 'A' + 'a');
  }
  const auto is_there = [this](std::string_view complaint) { return letters_.find(complaint) != std::string::npos; };
  return std::ranges::any_of(kCertificateComplaints, is_there);
}

}  // namespace clio
