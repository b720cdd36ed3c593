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
  return {"--workload", "-w", joined(kWorkloadNames, "|"), group, usual, "What the clients ask for", "NAME"};
}
OptionRow availability_row(const std::string& group, const std::string& usual) {
  return {"--availability", "", "FRACTION", group, usual, "The share of operations that must succeed: 0 to 1, or total"};
}
OptionRow models_row(const std::string& group, const std::string& usual) {
  return {"--consistency-models", "", "LIST", group, usual, "What transactions must keep, by Elle's names, separated by commas"};
}
OptionRow colour_row(const std::string& group) {
  return {"--color", "", "auto|always|never", group, "auto", "When to use colours; auto means on a terminal, unless NO_COLOR is set"};
}

std::vector<OptionRow> rows_of_test() {
  const std::string nodes = "Nodes", load = "Workload", network = "Network and faults", verdict = "Verdict", runs = "Seeds and replay";
  const std::string output = "Output";
  return {
      {"--bin", "", "FILE", nodes, "", "The node's program"},
      {"--node-count", "", "N", nodes, "", "Run the nodes n0, n1, ... instead of --nodes"},
      {"--nodes", "", "LIST", nodes, "n1,n2,n3,n4,n5", "Names of nodes, separated by commas"},
      {"--node", "-n", "NAME", nodes, "", "The name of a node; may be repeated"},
      {"--nodes-file", "", "FILE", nodes, "", "Names of nodes, one in each line"},
      workload_row(load, "lin-kv"),
      {"--concurrency", "", "N", load, "1n", "Number of clients; 2n means two for each node"},
      {"--time-limit", "", "SECONDS", load, "60", "Length of the main phase"},
      {"--rate", "", "N", load, "5", "Operations a second, of all clients together"},
      {"--key-count", "", "N", load, "10", "Keys in use at a time, for transactions and kafka"},
      {"--max-txn-length", "", "N", load, "4", "Most steps in a transaction"},
      {"--max-writes-per-key", "", "N", load, "16", "Writes before a key is retired"},
      {"--topology", "", joined(kTopologyNames, "|"), load, "grid", "The neighbours that broadcast suggests", "NAME"},
      {"--latency", "", "MILLISECONDS", network, "0", "Mean delay of messages between nodes and services"},
      {"--latency-dist", "", joined(kLatencyDistributionNames, "|"), network, "constant", "Distribution of that delay", "NAME"},
      {"--nemesis", "", joined(nemesis_names(), "|") + "|swarm", network, "none",
       "Faults, separated by commas. With swarm, each seed draws them and the options that are not given (docs/swarm.md)", "LIST"},
      {"--nemesis-interval", "", "SECONDS", network, "10", "Mean time until a fault begins or ends"},
      availability_row(verdict, "0"),
      models_row(verdict, "strict-serializable"),
      {"--fail-on", "", "TEXT", verdict, "", "A line of standard error with this text or /regular expression/ is invalid; may be repeated"},
      {"--seed", "", "N", runs, "random", "The seed of the first run; it repeats a simulated run byte for byte"},
      {"--test-count", "", "N", runs, "1", "Run this many seeds, up to the first that is not valid"},
      {"--jobs", "-j", "N", runs, "one per processor; 1 in real time", "Seeds that run at once"},
      {"--runtime", "", "sim|real", runs, "sim where the simulator runs", "Simulated or real time"},
      {"--scenario", "", "FILE", runs, "", "Replay these operations and faults"},
      {"--shrink-limit", "", "DURATION", runs, "30s; 0 with --scenario", "Time to shrink a failing simulated run; 0 turns it off"},
      {"--store", "", "DIR", output, "store", "Keep each run in a new folder below this one"},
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
  const std::string group = "Options", as_run = "as in the run";
  return {
      {"--test", "-t", "FOLDER", group, "", "Maelstrom's way to name the folder; -1 is store/latest"},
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
  if (name == "--leave-db-running") return name + " is not supported: Clio always ends the nodes; their files stay in the run's node-data";
  if (name == "--logging-json") return name + " is not supported; programs can read results.json and trace.jsonl in the run's folder";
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
  const std::string silence = " If the nodes should get it, put it after --.";
  for (const OptionRow& row : rows) {
    if (row.group.empty()) continue;
    if (row.letter == "-" + bare && name != bare && !name.starts_with('-'))
      throw UsageError(name + " has the wrong dash; type " + row.letter);
    if (row.name != "--" + bare || name == row.name) continue;
    if (name != bare) throw UsageError(name + " has the wrong dashes; type " + row.name);
    return "The word " + name + " goes to the nodes. Did you mean " + row.name + "?" + silence;
  }
  const auto is_fault = [](const std::string& item) { return nemesis_named(item).has_value(); };
  std::vector<std::string> items = split_at_commas(word);
  std::erase(items, "");
  if (items.empty() || !std::all_of(items.begin(), items.end(), is_fault)) return std::nullopt;
  return "The word " + word + " goes to the nodes. Faults follow --nemesis with commas and no spaces: --nemesis partition,kill." + silence;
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
    const auto row = std::find_if(rows.begin(), rows.end(), [&](const OptionRow& one) { return one.name == name || one.letter == name; });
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
