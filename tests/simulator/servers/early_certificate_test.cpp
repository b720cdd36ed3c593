#include "src/simulator/runtime/early_certificate.hpp"

#include <gtest/gtest.h>

namespace clio::test {
namespace {

TEST(EarlyCertificate, IsFoundInTheWordsOfEachLibraryHoweverTheyAreSplit) {
  for (const std::string_view line : {
           "error 9 at 0 depth lookup: certificate is not yet valid",
           "[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: certificate is not yet valid (_ssl.c:992)",
           "  code: 'CERT_NOT_YET_VALID'",
           "x509: certificate has expired or is not yet valid: current time 2023-11-14T22:13:20Z is before 2025-01-01T00:00:00Z",
           "x509: certificate has expired or is not yet valid: current time 2023-11-14T23:13:20+01:00 is before 2025-01-01T00:00:00Z",
           "java.security.cert.CertificateNotYetValidException",
           "PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed",
           "javax.net.ssl.SSLHandshakeException: NotBefore: Wed Jan 01 00:00:00 UTC 2025",
           "The certificate is not yet activated",
           "certificate 'node1.pem' is not yet valid",
           "CRL is not yet valid",
           "InvalidCertificate(NotValidYet)",
           "invalid peer certificate: certificate not valid yet: verification time 1700000000 (UNIX)",
           "invalid peer certificate contents: invalid peer certificate: CertNotValidYet",
       }) {
    for (std::size_t split = 0; split < line.size(); ++split) {
      EarlyCertificateFinder finder;
      EXPECT_TRUE(finder.finds(line.substr(0, split)) || finder.finds(line.substr(split))) << line;
    }
  }
}

TEST(EarlyCertificate, IsNotFoundInOtherLines) {
  for (const char* line :
       {"the lease is not yet valid", "certificate has expired", "notBefore=Jan  1 00:00:00 2025 GMT",
        "x509: certificate has expired or is not yet valid: current time 2023-11-14T22:13:20Z is after 2020-01-01T00:00:00Z"})
    EXPECT_FALSE(EarlyCertificateFinder().finds(line)) << line;
}

}  // namespace
}  // namespace clio::test
