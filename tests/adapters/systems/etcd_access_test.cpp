// `record --at` with an etcd that asks for passwords and certificates, and with servers that are not etcd.
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "base/text/shell_word.hpp"
#include "tests/adapters/systems/guarded_store.hpp"

namespace clio {
namespace {

/// Creates the user `me`, who may read and write the keys that begin with "clio-". Or sets that user's password anew.
constexpr const char* kEtcdAdministrator = R"py(
import http.client, json, ssl, sys
action, url, ca, certificate, key = sys.argv[1:]
scheme, address = url.split("://")
context = ssl.create_default_context(cafile=ca)
context.load_cert_chain(certificate, key)
server = http.client.HTTPSConnection(address, context=context) if scheme == "https" else http.client.HTTPConnection(address)
def post(target, token=None, **body):
    server.request("POST", "/v3/auth/" + target, json.dumps(body), {"Authorization": token} if token else {})
    answer = json.load(server.getresponse())
    assert "header" in answer, answer
    return answer
if action == "enable":
    post("user/add", name="root", password="root")
    post("user/grant", user="root", role="root")
    post("user/add", name="me", password="hunter2")
    post("role/add", name="tester")
    post("role/grant", name="tester", perm={"permType": "READWRITE", "key": "Y2xpby0=", "range_end": "Y2xpby4="})
    post("user/grant", user="me", role="tester")
    post("enable")
else:
    post("user/changepw", post("authenticate", name="root", password="root")["token"], name="me", password="hunter2")
)py";

class GuardedEtcd : public test::GuardedStore {
 protected:
  GuardedEtcd() : GuardedStore("etcd", "command -v etcd && command -v python3") {}

  void start(const std::string& scheme, const std::string& options = "") {
    url_ = scheme + "://" + address_;
    const std::string peer = "http://127.0.0.1:" + std::to_string(test::free_port());
    server_.emplace("exec etcd --data-dir data --listen-client-urls " + url_ + " --advertise-client-urls " + url_ + " --listen-peer-urls " +
                        peer + " --initial-advertise-peer-urls " + peer + " --initial-cluster default=" + peer +
                        " --heartbeat-interval 10 --election-timeout 100 --bcrypt-cost 4 " + options,
                    port_);
  }
  [[nodiscard]] std::string with_tls() const { return "--cert-file " + tls_->server_certificate + " --key-file " + tls_->server_key; }

  [[nodiscard]] std::string administrator(const std::string& action) const {
    return "python3 " + folder_.write("administrator.py", kEtcdAdministrator) + " " + action + " " + url_ + " " + tls_->ca + " " +
           tls_->client_certificate + " " + tls_->client_key;
  }
  void enable_authentication() const {
    const test::Printed done = test::shell(administrator("enable"));
    ASSERT_EQ(done.status, 0) << done.text;
  }

  std::optional<test::RunningServer> server_;
  std::string url_;
};

TEST_F(GuardedEtcd, LetsInByPasswordOverTlsAndSaysWhyNot) {
  start("https", with_tls());
  const std::string at = "--at " + url_, ca = " --tls-ca " + tls_->ca, password = "CLIO_PASSWORD=hunter2";
  expect_linearizable(at + ca + " --user me", password);  // nobody has to log in yet
  enable_authentication();
  expect_linearizable(at + ca + " --user me --cas-ratio 0.3", password);
  expect_linearizable("--at https://me:hunter2@localhost:" + std::to_string(port_) + ca);

  expect_denied(at + ca + " --user me", "CLIO_PASSWORD=hunter3", "authentication failed, invalid user ID or password");
  expect_denied(at + ca, "", "user name is empty");
  expect_denied(at + ca, password, "a password is given, but no user");
  expect_denied(at + ca + " --user me --key-prefix theirs-", password, "etcdserver: permission denied");
  expect_denied(at + " --user me --tls-ca " + tls_->other_ca, password, "certificate");
  expect_denied("--user me --at " + address_, password, "https://" + address_);
}

TEST_F(GuardedEtcd, LetsInByCertificateButNotWithACommonNameBesideUsers) {
  start("https", with_tls() + " --client-cert-auth --trusted-ca-file " + tls_->ca);
  const std::string at = "--at " + url_ + " --tls-ca " + tls_->ca;
  const std::string named = " --tls-cert " + tls_->client_certificate + " --tls-key " + tls_->client_key;
  expect_linearizable(at + named);
  expect_denied(at, "", "--tls-cert");
  expect_denied(at + " --tls-cert " + tls_->other_certificate + " --tls-key " + tls_->other_key, "", "certificate");

  enable_authentication();
  expect_denied(at + named + " --user me", "CLIO_PASSWORD=hunter2", "CommonName of client sending a request against gateway");
  const test::Printed made = test::shell("cd " + tls_->folder.path().string() +
                                         " && openssl req -config openssl.cnf -x509 -extensions client -subj /O=clio -key client.key "
                                         "-CA ca.pem -CAkey ca.key -out nameless.pem");
  ASSERT_EQ(made.status, 0) << made.text;
  const std::string nameless = " --tls-cert " + (tls_->folder.path() / "nameless.pem").string() + " --tls-key " + tls_->client_key;
  expect_linearizable(at + nameless + " --user me", "CLIO_PASSWORD=hunter2");
  expect_denied(at + nameless, "", "user name is empty");
}

TEST_F(GuardedEtcd, RenewsATokenAndWritesOnce) {
  start("http");
  expect_denied("--at https://" + address_, "", "does not use TLS; use http://");
  enable_authentication();
  // A change of the password ends the user's tokens.
  const std::string change = administrator("change");
  const std::string answers = (folder_.path() / "answers").string();
  const test::Printed printed = test::shell("mkfifo " + answers + "; exec 3>&1; { exec 4<" + answers + "; echo " + shell_quoted(kRead) +
                                            "; read -r line <&4; " + change + " >&3 && echo " + shell_quoted(kWrite) +
                                            "; head -n 1 <&4 >&3; } | " + client("--at http://me:hunter2@" + address_) + " > " + answers);
  EXPECT_TRUE(printed.has(R"({"status":"ok","node":"n0","version":2,"id":2})")) << printed.text;
  EXPECT_NE(server_->log().find("invalid auth token"), std::string::npos);
}

TEST_F(GuardedEtcd, TakesNoOtherAnswerForASuccessOrARefusal) {
  // It answers reads of "clio-k0" like etcd, and all else with the next of these answers.
  folder_.write("proxy.py", R"py(
import http.server, socketserver, sys
answers = [(200, "<html>Welcome</html>"), (200, "{}"), (400, "<html>Bad</html>"), (503, '{"code":14,"message":"etcdserver: no leader"}'),
           (400, '{"code":3,"error":"etcdserver: request is too large"}'), (404, "404 page not found\n"), (400, None)]
class Proxy(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        asked = self.rfile.read(int(self.headers["Content-Length"])).decode()
        known = self.path.endswith("range") and "Y2xpby1rMA==" in asked
        status, body = (200, '{"header":{"revision":"1"}}') if known else answers.pop(0)
        self.send_response(status)
        self.end_headers()
        self.wfile.write((body or asked).encode())
socketserver.TCPServer(("127.0.0.1", int(sys.argv[1])), Proxy).serve_forever()
)py");
  const test::RunningServer proxy("exec python3 " + (folder_.path() / "proxy.py").string() + " " + std::to_string(port_), port_);
  const test::Printed writes = ask("--at " + address_, {kRead, kWrite, kWrite, kWrite, kWrite, kWrite});
  const std::string unknown = R"({"status":"unknown","why":")";
  EXPECT_EQ(writes.text, R"({"status":"ok","value":null,"node":"n0","version":1,"id":1})"
                         "\n" +
                             unknown + address_ + ": HTTP 200 OK\",\"id\":2}\n" +           //
                             unknown + address_ + ": HTTP 200 OK: {}\",\"id\":2}\n" +       //
                             unknown + address_ + ": HTTP 400 Bad Request\",\"id\":2}\n" +  //
                             unknown + R"(etcdserver: no leader","node":"n0","version":0,"id":2})" + "\n" +
                             R"({"status":"fail","why":"etcdserver: request is too large","node":"n0","version":0,"id":2})" + "\n");
  expect_denied("--clients 1 --key-prefix x --at " + address_, "", "404 page not found (this response is not from etcd's JSON gateway");
  expect_denied("--clients 1 --user me --at " + address_, "CLIO_PASSWORD='hunter\"2'", "HTTP 400 Bad Request (");
}

}  // namespace
}  // namespace clio
