// Tested by tests/systems/record_at_test.cpp.
#include "src/gate/deployment.hpp"

#include <algorithm>

#include "adapters/text/shell_word.hpp"
#include "src/text/secrets.hpp"
#include "src/text/server_urls.hpp"

namespace clio::gate {

std::string deployment_options(Members& subject) {
  const std::string at = with_users_marked(subject.text("at"), !subject.text("password_file").empty()), system = subject.text("system");
  if (!at.empty() && system.empty()) throw WrongMember{subject.path("at") + " needs the member system, such as \"redis\""};
  std::string options = "--system " + shell_quoted(system) + " --at " + shell_quoted(at);
  for (const char* member : {"user", "password_file", "tls_ca", "tls_cert", "tls_key"}) {
    const std::string value = subject.text(member);
    if (value.empty()) continue;
    if (at.empty()) throw WrongMember{subject.path(member) + " goes with at: servers that Clio starts have no password and no TLS"};
    std::string option = member;
    std::replace(option.begin(), option.end(), '_', '-');
    options += " --" + option + " " + shell_quoted(value);
  }
  if (at.empty()) return "";
  // The gate would have to put it on the command line of `clio record`.
  if (!Secrets(system).empty() || !Secrets(options).empty())
    throw WrongMember{subject.path("at") + ", user or system holds a password; set CLIO_PASSWORD, or name a file in password_file"};
  return options;
}

}  // namespace clio::gate
