// Tested by tests/apps/cli/transcripts/maelstrom.txt and tests/testing/maelstrom/command_test.cpp.
#include "src/testing/maelstrom/command_line/words.hpp"

#include <algorithm>

#include "checker/support/nearest.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom::cli {
namespace {

OptionRow workload_row(const std::string& group, const std::string& usual) {
  return {"--workload", "-w", joined(kWorkloadNames, "|"), group, usual, "The workload that the clients run", "NAME"};
}
OptionRow availability_row(const std::string& group, const std::string& usual) {
  return {"--availability", "", "FRACTION", group, usual, "The fraction of operations that must succeed, from 0 to 1; 'total' means all"};
}
OptionRow models_row(const std::string& group, const std::string& usual) {
  return {"--consistency-models",
          "",
          "LIST",
          group,
          usual,
          "Models to check, separated by commas: Elle's names for transactions, or for lin-kv a model such as sequential or causal"};
}
OptionRow colour_row(const std::string& group) {
  return {"--color", "", "auto|always|never", group, "auto", "When to use colours; auto means on a terminal, unless NO_COLOR is set"};
}

std::vector<OptionRow> rows_of_test() {
  const std::string nodes = "Nodes", load = "Workload", network = "Network and faults", verdict = "Verdict", runs = "Seeds and replay";
  const std::string output = "Output";
  return {
      {"--bin", "", "FILE", nodes, "", "The node's program"},
      {"--node-count", "", "N", nodes, "", "Run N nodes, called n0, n1, ...; overrides --nodes"},
      {"--nodes", "", "LIST", nodes, "n1,n2,n3,n4,n5", "Names of nodes, separated by commas"},
      {"--node", "-n", "NAME", nodes, "", "The name of a node; may be repeated"},
      {"--nodes-file", "", "FILE", nodes, "", "Names of nodes, one per line"},
      workload_row(load, "lin-kv"),
      {"--concurrency", "", "N", load, "1n", "Number of clients; 2n means two per node"},
      {"--time-limit", "", "SECONDS", load, "60", "Duration of the main phase"},
      {"--rate", "", "N", load, "5", "Operations per second, across all clients"},
      {"--key-count", "", "N", load, "10", "Number of keys in use at a time, for transactions, kafka, and lin-kv with a weaker model"},
      {"--max-txn-length", "", "N", load, "4", "Maximum number of steps in a transaction"},
      {"--max-writes-per-key", "", "N", load, "16", "Number of writes to a key before a new key replaces it"},
      {"--topology", "", joined(kTopologyNames, "|"), load, "grid", "The topology that the broadcast workload suggests to the nodes",
       "NAME"},
      {"--latency", "", "MILLISECONDS", network, "0", "Mean delay of messages, except those to and from clients"},
      {"--latency-dist", "", joined(kLatencyDistributionNames, "|"), network, "constant", "Distribution of the message delay", "NAME"},
      {"--nemesis", "", joined(nemesis_names(), "|") + "|swarm", network, "none",
       "Faults, separated by commas. With swarm, the faults and any unset options are generated from the seed (docs/swarm.md)", "LIST"},
      {"--nemesis-interval", "", "SECONDS", network, "10", "Mean duration of a fault, and of the interval between faults"},
      availability_row(verdict, "0"),
      models_row(verdict, "strict-serializable"),
      {"--fail-on", "", "TEXT", verdict, "",
       "Fail if a line of a node's standard error contains this text or /regular expression/; may be repeated"},
      {"--seed", "", "N", runs, "random", "The seed of the first run. The same seed reproduces a simulated run byte for byte"},
      {"--test-count", "", "N", runs, "1", "Run this many seeds, stopping at the first run that is not valid"},
      {"--jobs", "-j", "N", runs, "one per processor; 1 for real-time runs", "Number of seeds to run in parallel"},
      {"--runtime", "", "sim|real", runs, "sim if available, otherwise real", "Run the nodes in the simulator or in real time"},
      {"--scenario", "", "FILE", runs, "", "Replay the operations and faults in this file"},
      {"--shrink-limit", "", "DURATION", runs, "30s; 0 with --scenario",
       "Time limit for shrinking a failing simulated run; 0 disables shrinking"},
      {"--store", "", "DIR", output, "store", "Save each run in a new subdirectory of this directory"},
      {"--log-stderr", "", "", output, "", "Print what the nodes write to standard error"},
      {"--log-net-send", "", "", output, "", "Print each message when it is sent"},
      {"--log-net-recv", "", "", output, "", "Print each message when it is received"},
      colour_row(output),
      {"--dry-run", "", "", "", "", ""},  // only checks the options; the gate does so before its first seed
      // For another Clio that has started this one (src/testing/subjects/maelstrom_nodes.cpp).
      {"--record", "", "FILE", "", "", ""},
      {"--into", "", "DIR", "", "", ""},
      {"--locate", "", "CODE", "", "", ""},
      {"--write-scale", "", "FILE", "", "", ""},
      {"--scale", "", "MICROSECONDS", "", "", ""},
      // Jepsen's options for SSH. Maelstrom overrides them too.
      {"--username", "", "USER", "", "", ""},
      {"--password", "", "PASSWORD", "", "", ""},
      {"--ssh-private-key", "", "FILE", "", "", ""},
      {"--strict-host-key-checking", "", "", "", "", ""},
      {"--no-ssh", "", "", "", "", ""},
      {"--help", "-h", "", "", "", ""},
  };
}

std::vector<OptionRow> rows_of_analyze() {
  const std::string group = "Options", as_run = "same as the stored run";
  return {
      {"--test", "-t", "FOLDER", group, "", "The directory of the run; as in Maelstrom, -1 means store/latest"},
      workload_row(group, as_run),
      {"--node-count", "", "N", group, as_run, "Number of nodes"},
      {"--concurrency", "", "N", group, as_run, "Number of clients"},
      availability_row(group, as_run),
      models_row(group, as_run),
      {"--report", "", "OUT", group, "", "Write an HTML report"},
      colour_row(group),
      {"--help", "-h", "", "", "", ""},
  };
}

std::string option_refusal(const std::string& name, Subcommand subcommand, const std::vector<OptionRow>& rows) {
  if (name == "--leave-db-running")
    return name + " is not supported: Clio always stops the nodes; their files are kept in the run's node-data directory";
  if (name == "--logging-json") return name + " is not supported; programs can read results.json and trace.jsonl in the run's directory";
  std::vector<std::string_view> known;
  known.reserve(rows.size());
  for (const OptionRow& row : rows) {
    if (!row.group.empty() || row.letter == "-h") known.push_back(row.name);
  }
  std::string hint = name.starts_with("--") ? did_you_mean(name, known) : "";
  if (hint.empty() && subcommand == Subcommand::test) hint = "options for the nodes go after --";
  return "unknown option " + name + (hint.empty() ? "" : "; " + hint);
}

/// Without the hyphens at its beginning, and the dashes that word processors make of them.
std::string_view without_leading_dashes(std::string_view word) {
  for (const std::string_view dash : {"-", "\u2010", "\u2011", "\u2013", "\u2014", "\u2212", "-"}) {
    while (word.starts_with(dash)) word.remove_prefix(dash.size());
  }
  return word;
}

/// Refuses an option with the wrong dashes: Maelstrom would read -node-count as a node called ode-count. Returns a warning for a word
/// that may be meant for the nodes all the same.
std::optional<std::string> check_for_typo(const std::string& word, const std::vector<OptionRow>& rows) {
  const std::string name = word.substr(0, word.find('=')), bare(without_leading_dashes(name));
  const std::string silence = " If the argument is meant for the nodes, put it after -- to silence this warning.";
  for (const OptionRow& row : rows) {
    if (row.group.empty()) continue;
    if (row.letter == "-" + bare && name != bare && !name.starts_with('-'))
      throw UsageError(name + " has the wrong dash; type " + row.letter);
    if (row.name != "--" + bare || name == row.name) continue;
    if (name != bare) throw UsageError(name + " has the wrong dashes; type " + row.name);
    return "The argument " + name + " is passed to the nodes. Did you mean " + row.name + "?" + silence;
  }
  const auto is_fault = [](const std::string& item) { return nemesis_named(item).has_value(); };
  std::vector<std::string> items = split_at_commas(word);
  std::erase(items, "");
  if (items.empty() || !std::ranges::all_of(items, is_fault)) return std::nullopt;
  return "The argument " + word +
         " looks like part of --nemesis, but is passed to the nodes. Separate faults with commas and no spaces: --nemesis partition,kill." +
         silence;
}

}  // namespace

std::vector<OptionRow> option_rows(Subcommand subcommand) { return subcommand == Subcommand::test ? rows_of_test() : rows_of_analyze(); }

Words::Words(Subcommand subcommand, std::span<const std::string> words) {
  const std::vector<OptionRow> rows = option_rows(subcommand);
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (*word == "--") {
      arguments_.insert(arguments_.end(), word + 1, words.end());
      return;
    }
    if (std::optional<std::string> warning = check_for_typo(*word, rows)) warnings_.push_back(*std::move(warning));
    if (word->size() < 2 || !word->starts_with('-')) {
      arguments_.push_back(*word);
      continue;
    }
    const bool is_long = word->starts_with("--");
    const std::string name = word->substr(0, is_long ? word->find('=') : 2);
    const auto row = std::ranges::find_if(rows, [&](const OptionRow& one) { return one.name == name || one.letter == name; });
    if (row == rows.end()) throw UsageError(option_refusal(name, subcommand, rows));
    const bool has_value = word->size() > name.size();
    if (row->type.empty()) {
      if (has_value) throw UsageError(name + " takes no value");
      set(row->name, "");
    } else if (has_value) {
      set(row->name, word->substr(name.size() + (is_long ? 1 : 0)));
    } else {
      if (++word == words.end()) throw UsageError(name + " needs a value");
      set(row->name, *word);
    }
  }
}

std::optional<std::string> Words::value(const std::string& name) const {
  return has(name) ? std::optional(given_.at(name).back()) : std::nullopt;
}

std::vector<std::string> Words::values(const std::string& name) const { return has(name) ? given_.at(name) : std::vector<std::string>{}; }

}  // namespace clio::maelstrom::cli
