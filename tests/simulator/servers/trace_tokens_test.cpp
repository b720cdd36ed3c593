#include <gtest/gtest.h>

#include <sstream>

#include "src/simulator/clients/server_trace.hpp"

namespace clio {
namespace {

std::string trace_with_tokens(TokenForm form) {
  ClientRunResult made;
  for (const auto& [sent, returned] : {std::pair("", "first-secret"), {"first-secret", "second-secret"}}) {
    made.trace.push_back({.what = run::TraceEvent::What::completed, .operation = made.contacts.size(), .text = "ok"});
    run::Contacts& contacts = made.contacts.emplace_back();
    contacts.token_sent = sent;
    contacts.token_returned = returned;
  }
  std::ostringstream trace;
  write_server_trace(trace, made, {}, std::identity(), form);
  return trace.str();
}

TEST(TokensInTrace, AreLabelsUnlessClioStartedTheServers) {
  const std::string labelled = trace_with_tokens(TokenForm::labelled);
  EXPECT_FALSE(labelled.contains("secret")) << labelled;
  EXPECT_TRUE(labelled.contains(R"("token_sent":"T1","token_returned":"T2")")) << labelled;
  EXPECT_TRUE(trace_with_tokens(TokenForm::as_sent).contains(R"("token_sent":"first-secret")"));
}

}  // namespace
}  // namespace clio
