// OpenSSL reads and writes buffers in memory and never the socket, so both kinds of connection wait and fail in the same way, and no
// write raises SIGPIPE. A plain connection calls nothing of OpenSSL.
//
// Tested by tests/adapters/systems/record_at_test.cpp.
#include "adapters/systems/stream.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <map>
#include <mutex>
#include <stdexcept>

#include "adapters/systems/system.hpp"

namespace clio::systems {
namespace {

using TlsContext = std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)>;

std::string tls_reason(unsigned long error) {
  const char* const reason = ERR_reason_error_string(error);
  return reason != nullptr ? reason : std::strerror(ERR_GET_REASON(error));
}

/// A package's OpenSSL looks where Debian keeps the machine's certificates. Red Hat, SUSE and Alpine keep them in these files.
void trust_what_the_machine_trusts(SSL_CTX* context) {
  SSL_CTX_set_default_verify_paths(context);
  const bool chosen = std::getenv(X509_get_default_cert_file_env()) != nullptr || std::getenv(X509_get_default_cert_dir_env()) != nullptr;
  if (chosen || access(X509_get_default_cert_dir(), F_OK) == 0) return;
  for (const char* file : {"/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}) {
    if (SSL_CTX_load_verify_locations(context, file, nullptr) == 1) break;
  }
  ERR_clear_error();
}

TlsContext new_tls_context(const Access& access) {
  TlsContext context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  if (!context) throw std::invalid_argument("TLS cannot be used: " + tls_reason(ERR_get_error()));
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
  const auto refusal = [](const std::string& option, const std::string& path, const std::string& expected) {
    return std::invalid_argument(option + ": " + path + ": " + tls_reason(ERR_get_error()) + "; expected " + expected + " in PEM");
  };
  if (access.ca_file.empty()) {
    trust_what_the_machine_trusts(context.get());
  } else if (SSL_CTX_load_verify_locations(context.get(), access.ca_file.c_str(), nullptr) != 1) {
    throw refusal("--tls-ca", access.ca_file, "certificates");
  }
  if (access.certificate_file.empty()) return context;

  bool encrypted = false;
  SSL_CTX_set_default_passwd_cb_userdata(context.get(), &encrypted);
  SSL_CTX_set_default_passwd_cb(context.get(), [](char*, int, int, void* asked) {
    *static_cast<bool*>(asked) = true;
    return -1;
  });
  ERR_clear_error();
  if (SSL_CTX_use_certificate_chain_file(context.get(), access.certificate_file.c_str()) != 1)
    throw refusal("--tls-cert", access.certificate_file, "a certificate");
  const std::string& key = access.key_file.empty() ? access.certificate_file : access.key_file;
  if (SSL_CTX_use_PrivateKey_file(context.get(), key.c_str(), SSL_FILETYPE_PEM) != 1 || SSL_CTX_check_private_key(context.get()) != 1) {
    if (encrypted)
      throw std::invalid_argument("--tls-key: " + key + " is encrypted; use 'openssl pkey' to create a copy without a passphrase");
    if (access.key_file.empty())
      throw std::invalid_argument("--tls-cert: " + key + " does not contain its private key; pass --tls-key FILE");
    throw refusal("--tls-key", key, "the key of --tls-cert");
  }
  SSL_CTX_set_default_passwd_cb_userdata(context.get(), nullptr);
  return context;
}

/// Reading the system's certificates takes longer than an operation, so connections share a context.
SSL_CTX* tls_context_of(const Access& access) {
  static std::mutex mutex;
  static std::map<std::array<std::string, 3>, SSL_CTX*> contexts;  // they last as long as the process
  const std::lock_guard lock(mutex);
  SSL_CTX*& context = contexts[{access.ca_file, access.certificate_file, access.key_file}];
  if (context == nullptr) context = new_tls_context(access).release();
  return context;
}

/// The alerts of RFC 8446, section 6.2, with which a server turns a client's certificate down.
bool rejects_certificate(unsigned long error) {
  static constexpr std::array kAlerts{SSL_AD_HANDSHAKE_FAILURE,   SSL_AD_BAD_CERTIFICATE,     SSL_AD_UNSUPPORTED_CERTIFICATE,
                                      SSL_AD_CERTIFICATE_REVOKED, SSL_AD_CERTIFICATE_EXPIRED, SSL_AD_CERTIFICATE_UNKNOWN,
                                      SSL_AD_UNKNOWN_CA,          SSL_AD_ACCESS_DENIED,       SSL_AD_DECRYPT_ERROR,
                                      SSL_AD_CERTIFICATE_REQUIRED};
  return std::ranges::contains(kAlerts, ERR_GET_REASON(error) - SSL_AD_REASON_OFFSET);
}

}  // namespace

/// The client's side of TLS on a socket.
class TlsSession {
 public:
  TlsSession(TimedSocket& socket, SSL_CTX* context) : socket_(socket), ssl_(SSL_new(context), SSL_free) {
    if (!ssl_) throw std::bad_alloc();
    SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    std::string host = host_and_port(socket.address()).first;
    if (host.ends_with('.')) host.pop_back();
    if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl_.get()), host.substr(0, host.find('%')).c_str()) == 1) return;
    SSL_set_hostflags(ssl_.get(), X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    // SSL_set_tlsext_host_name() is this call with a cast of C.
    if (host.empty() || SSL_set1_host(ssl_.get(), host.c_str()) != 1 ||
        SSL_ctrl(ssl_.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data()) != 1)
      throw Denied{socket.address() + ": TLS cannot verify such a host name"};
  }

  void shake_hands() {
    try {
      complete([&] { return SSL_connect(ssl_.get()); });
    } catch (const Lost& lost) {
      throw Lost{lost.why + " (in the TLS handshake" + (socket_.heard() ? ")" : "; does the server use TLS on this port?)"), false};
    }
    connected_ = true;
  }

  void write(std::string_view bytes) {
    std::size_t size = 0;
    if (!bytes.empty()) complete([&] { return SSL_write_ex(ssl_.get(), bytes.data(), bytes.size(), &size); });
  }

  std::size_t read(std::span<char> into) {
    std::size_t size = 0;
    complete([&] { return SSL_read_ex(ssl_.get(), into.data(), into.size(), &size); });
    answered_ = true;
    return size;
  }

 private:
  /// Repeats a call of OpenSSL, and carries its bytes, until it succeeds.
  template <class Call>
  void complete(Call call) {
    for (;;) {
      ERR_clear_error();
      const int state = SSL_get_error(ssl_.get(), call());
      if (state == SSL_ERROR_ZERO_RETURN) socket_.lose("the server closed the connection");
      if (state != SSL_ERROR_NONE && state != SSL_ERROR_WANT_READ) fail(ERR_get_error());
      flush();
      if (state == SSL_ERROR_NONE) return;
      take_bytes();
    }
  }

  void take_bytes() {
    const std::size_t size = socket_.receive(buffer_);
    BIO_write(SSL_get_rbio(ssl_.get()), buffer_.data(), static_cast<int>(size));
  }

  void flush() {
    try {
      for (std::size_t size = 0; BIO_read_ex(SSL_get_wbio(ssl_.get()), buffer_.data(), buffer_.size(), &size) == 1;)
        socket_.send({buffer_.data(), size});
    } catch (const Lost&) {
      if (answered_) throw;
      // The server may have said why before it closed the connection.
      take_bytes();
      ERR_clear_error();
      if (SSL_peek(ssl_.get(), buffer_.data(), 1) <= 0 && rejects_certificate(ERR_peek_error())) fail(ERR_get_error());
      throw;
    }
  }

  [[noreturn]] void fail(unsigned long error) const {
    const std::string begin = socket_.address() + ": ", reason = tls_reason(error);
    if (const long result = SSL_get_verify_result(ssl_.get()); result != X509_V_OK && !connected_) {
      const bool name = result == X509_V_ERR_HOSTNAME_MISMATCH || result == X509_V_ERR_IP_ADDRESS_MISMATCH;
      const bool no_hint =
          result == X509_V_ERR_CERT_HAS_EXPIRED || result == X509_V_ERR_CERT_NOT_YET_VALID || result == X509_V_ERR_INVALID_PURPOSE;
      const std::string hint =
          name ? "; in --at, use a host name that appears in the certificate" : "; pass its CA certificate with --tls-ca FILE";
      throw Denied{begin + "the server's certificate is not accepted: " + X509_verify_cert_error_string(result) + (no_hint ? "" : hint)};
    }
    if (!answered_ && rejects_certificate(error)) {
      const bool has_own = SSL_get_certificate(ssl_.get()) != nullptr;
      throw Denied{begin + reason +
                   (has_own ? "; the server does not accept the certificate of --tls-cert"
                            : "; if the server wants a client certificate, pass --tls-cert FILE and --tls-key FILE")};
    }
    if (connected_ || ERR_GET_REASON(error) == SSL_AD_REASON_OFFSET + SSL_AD_INTERNAL_ERROR) socket_.lose(reason);
    throw Denied{begin + "the TLS handshake failed: " + reason + "; does the server use TLS on this port?"};
  }

  TimedSocket& socket_;
  std::unique_ptr<SSL, decltype(&SSL_free)> ssl_;
  std::array<char, 16384> buffer_{};
  bool connected_ = false;
  bool answered_ = false;  ///< the server has sent data, so it has accepted this client
};

struct Stream::State {
  State(const std::string& address, int timeout_ms) : socket(address, timeout_ms) {}
  TimedSocket socket;
  std::unique_ptr<TlsSession> tls;
};

Stream::Stream(const std::string& address, const Access& access, int timeout_ms) : state_(std::make_unique<State>(address, timeout_ms)) {
  if (access.tls) state_->tls = std::make_unique<TlsSession>(state_->socket, tls_context_of(access));
  state_->socket.connect();
  if (state_->tls) state_->tls->shake_hands();
  state_->socket.begin_requests();
}

Stream::~Stream() = default;

void Stream::write(std::string_view bytes) {
  state_->socket.start_timeout();
  if (state_->tls) return state_->tls->write(bytes);
  state_->socket.send(bytes);
}

std::size_t Stream::read(std::span<char> into) {
  if (state_->tls) return state_->tls->read(into);
  const bool first = !state_->socket.heard();
  const std::size_t size = state_->socket.receive(into);
  const bool tls_alert = first && std::string_view(into.data(), size).starts_with("\x15\x03");
  if (tls_alert) state_->socket.lose(kClosedWithoutAnswer);
  return size;
}

bool speaks_tls(const std::string& address, int timeout_ms) {
  const TlsContext context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);  // verifies nothing, since nothing is sent
  TimedSocket socket(address, timeout_ms);
  try {
    TlsSession session(socket, context.get());
    socket.connect();
    session.shake_hands();
    return true;
  } catch (const Denied& denied) {
    return denied.why.contains("alert");
  } catch (const Lost&) {
    return false;
  }
}

}  // namespace clio::systems
