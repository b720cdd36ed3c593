#include "tests/adapters/systems/deployment.hpp"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <cstdio>
#include <set>
#include <stdexcept>

#include "base/text/shell_word.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

sockaddr_in loopback_at(int port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

bool takes_connections(int port) {
  const int probe = socket(AF_INET, SOCK_STREAM, 0);
  const sockaddr_in address = loopback_at(port);
  const bool connected = connect(probe, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  close(probe);
  return connected;
}

}  // namespace

Printed shell(const std::string& command) {
  FILE* const pipe = popen(("{ " + command + "\n} 2>&1 </dev/null").c_str(), "r");
  if (pipe == nullptr) throw std::runtime_error("no shell for " + command);
  Printed printed;
  std::array<char, 4096> bytes{};
  for (std::size_t size = 0; (size = fread(bytes.data(), 1, bytes.size(), pipe)) > 0;) printed.text.append(bytes.data(), size);
  const int status = pclose(pipe);
  printed.status = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return printed;
}

Printed clio_record(const std::string& arguments, const std::string& environment) {
  return shell(environment + " " + shell_quoted(std::string(clio_program())) + " record " + arguments);
}

bool installed(const std::string& program) { return shell("command -v " + shell_quoted(program)).status == 0; }

Certificates::Certificates(const std::string& client_name) {
  const auto file = [&](const char* name) { return (folder.path() / name).string(); };
  ca = file("ca.pem"), other_ca = file("other-ca.pem");
  server_certificate = file("server.pem"), server_key = file("server.key");
  client_certificate = file("client.pem"), client_key = file("client.key");
  other_certificate = file("other.pem"), other_key = file("other.key");
  folder.write("openssl.cnf", R"([req]
distinguished_name = name
[name]
[authority]
basicConstraints = critical, CA:true
keyUsage = keyCertSign
[server]
subjectAltName = IP:127.0.0.1, DNS:localhost
extendedKeyUsage = serverAuth, clientAuth
[client]
extendedKeyUsage = clientAuth
)");
  const Printed made = shell("set -e; cd " + shell_quoted(folder.path().string()) + "; client=" + shell_quoted(client_name) + R"(
new() {
  file=$1 kind=$2 name=$3; shift 3
  openssl req -config openssl.cnf -x509 -days 2 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
    -extensions "$kind" -subj "/CN=$name" -keyout "$file.key" -out "$file.pem" "$@"
}
new ca authority 'Test CA'
new other-ca authority 'Other CA'
new server server 'Test server' -CA ca.pem -CAkey ca.key
new client client "$client" -CA ca.pem -CAkey ca.key
new other client "$client" -CA other-ca.pem -CAkey other-ca.key)");
  if (made.status != 0) throw std::runtime_error("no certificates: " + made.text);
}

int free_port() {
  static std::set<int> given;
  for (;;) {
    const int holder = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address = loopback_at(0);
    socklen_t size = sizeof address;
    auto* const generic = reinterpret_cast<sockaddr*>(&address);
    const bool bound = bind(holder, generic, size) == 0 && getsockname(holder, generic, &size) == 0;
    close(holder);
    if (!bound) throw std::runtime_error("no free port");
    if (given.insert(ntohs(address.sin_port)).second) return ntohs(address.sin_port);
  }
}

RunningServer::RunningServer(const std::string& command, int port) : port_(port) {
  Result<ClientProcess, std::string> started =
      ClientProcess::start("cd " + shell_quoted(folder_.path().string()) + " && exec >log 2>&1\n" + command, {});
  if (!started) throw std::runtime_error(started.error());
  process_ = std::move(started).value();
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (!takes_connections(port)) {
    if (process_.ended() || std::chrono::steady_clock::now() > end) throw std::runtime_error("no server from " + command + ":\n" + log());
    poll(nullptr, 0, 10);
  }
}

std::string RunningServer::log() const { return shell("cat " + shell_quoted((folder_.path() / "log").string())).text; }

}  // namespace clio::test
