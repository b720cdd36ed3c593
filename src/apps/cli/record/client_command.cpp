// clio client: the built-in client. Clio starts it for each session, and once for the probe of `clio try`.
//
// Tested by tests/simulator/api/try_test.py.

#include <cstdlib>
#include <iostream>

#include "src/apps/cli/command.hpp"
#include "src/simulator/api/client.hpp"
#include "src/simulator/api/learning.hpp"
#include "src/support/text/commas.hpp"

namespace clio {
namespace {

class ClientCommand final : public Command {
 public:
  explicit ClientCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("client", "Send operations to a store, as described by the environment variable CLIO_API");
    command.add_option("--addresses", addresses_)->required();
    command.add_option("--probe", warm_up_ms_);
    command.add_option("--varies", hints_.varying_fields)->allow_extra_args(false)->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    command.add_flag("--no-missing", hints_.no_missing);
    command.add_option("--session", session_)->envname("CLIO_SESSION");
  }

  ExitStatus run(Console& console) override try {
    const char* const text = std::getenv(api::kApiVariable);
    if (text == nullptr) throw UsageError("this command is internal; see 'clio try --help'");
    const api::Api api = api::api_in(Members(parsed(text), "api"), warm_up_ms_ ? api::Rules::optional : api::Rules::required);
    const std::vector<std::string> addresses = split_at_commas(addresses_);
    if (addresses.empty()) throw UsageError("--addresses is empty; expected addresses separated by commas");
    if (!warm_up_ms_) {
      api::serve_session(api, addresses, session_, std::cin, console.raw->out);
      return ExitStatus::holds;
    }
    hints_.addresses = addresses;
    const auto [seen, formed_after] = api::probe(api, addresses, std::chrono::milliseconds(*warm_up_ms_), console.raw->err);
    const Result<api::Learnt, api::Question> learnt = api::learn_rules(api, seen, hints_);
    console.raw->out << (learnt
                             ? nlohmann::ordered_json{{"api", json_of(learnt->api)},
                                                      {"likely_token", learnt->likely_token},
                                                      {"requests", seen.size()},
                                                      {"formed_after_ms", formed_after.count()}}
                             : nlohmann::ordered_json{{"question", learnt.error().text}, {"has_read_back", learnt.error().has_read_back}});
    return learnt || learnt.error().has_read_back ? ExitStatus::holds : ExitStatus::unusable;
  } catch (const WrongMember& wrong) {
    throw UsageError(wrong.message);
  }

 private:
  std::string addresses_;
  std::optional<std::int64_t> warm_up_ms_;
  api::Hints hints_;
  std::size_t session_ = 0;
};

}  // namespace

std::unique_ptr<Command> add_client(CLI::App& program) { return std::make_unique<ClientCommand>(program); }

}  // namespace clio
