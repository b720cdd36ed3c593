// clio node: one replica of the included store as a process. `clio record --runtime tcp` starts them; so can anybody else.

#include <charconv>
#include <map>
#include <ostream>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/output/file_kind.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/testing/record/settings.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/net/node_process.hpp"

namespace clio {
namespace {

constexpr const char* kNodeFooter = R"(The node prints "listening PORT" when it is ready, and runs until SIGTERM. Other settings of
'clio record' are accepted and ignored. docs/formats/store-wire.md describes the node's messages.

Examples:
  clio node --protocol quorum --self 0 --port 7000 --peers 7000,7001,7002 --disk n0.sqlite

Exit status:
  0  the node was stopped by SIGTERM
  2  bad usage, or the node cannot use its port or disk
  4  internal error)";

class NodeCommand final : public Command {
 public:
  explicit NodeCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("node", "Run one replica of the included store as a process");
    command.add_option("--self", self_, "This replica's number, counting from 0. To run the manager, pass the number of replicas")->type_name("N")->required();
    command.add_option("--peers", peers_, "The loopback ports of all nodes, including this one")->type_name("PORT,...")->delimiter(',')->required();
    command.add_option("--port", port_, "The loopback port to listen on; 0 picks a free one")->default_str(std::to_string(port_))->type_name("PORT");
    command.add_option("--disk", disk_, "The SQLite file for the node's durable state")->type_name("FILE")->required();
    command.add_option("--trace", trace_, "Append the node's events to this file")->type_name("FILE");
    command.add_flag("--spare", spare_, "Start as a spare, which joins the cluster on SIGUSR2 and leaves on SIGUSR1. Only for protocols with a manager");
    for (const Setting& setting : settings()) {
      CLI::Option* option = add_setting(command, setting, values_[std::string(setting.name)]);
      if (setting.name == "protocol") option->description("The protocol to run (required)");
      if (!setting.group.starts_with("Protocol")) option->group(setting.name == "protocol" || setting.name == "nodes" ? "Options" : "");
    }
    command.footer(kNodeFooter);
  }

  ExitStatus run(Console& console) override {
    store::RunConfig config;
    if (values_.at("protocol").empty()) throw UsageError("--protocol is missing");
    for (const Setting& setting : settings()) {
      const std::string& value = values_.at(std::string(setting.name));
      if (!value.empty()) set_asked(config, setting, value);
    }
    if (const auto wrong = contradiction_in(config)) throw UsageError(*wrong);
    const std::size_t nodes = config.nodes + (config.protocol->managed ? 1 : 0);
    if (self_ >= nodes) throw UsageError("--self is " + std::to_string(self_) + "; expected 0 to " + std::to_string(nodes - 1));
    if (peers_.size() != nodes) throw UsageError("--peers lists " + std::to_string(peers_.size()) + " ports; expected " + std::to_string(nodes));
    if (const std::string held = beginning_of(trace_); !held.empty() && !is_derived(Derived::trace, trace_, held))
      throw UsageError("--trace would append to " + trace_ + ", which contains " + what_it_holds(trace_, held) + ", not a trace; choose another file");
    const std::string ended = store::run_node({.protocol = config.protocol, .options = config.protocol_options(), .self = store::node_at(self_), .port = port_,
                                               .peers = peers_, .disk = disk_, .trace = trace_, .spare = spare_});
    if (ended.empty()) return ExitStatus::holds;
    console.err << "clio node: " << ended << '\n';
    return ExitStatus::unusable;
  }

 private:
  std::size_t self_ = 0;
  std::vector<std::uint16_t> peers_;
  std::uint16_t port_ = 0;
  std::string disk_, trace_;
  bool spare_ = false;
  std::map<std::string, std::string> values_;
};

}  // namespace

std::unique_ptr<Command> add_node(CLI::App& program) { return std::make_unique<NodeCommand>(program); }

}  // namespace clio
