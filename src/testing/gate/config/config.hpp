#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/support/result.hpp"
#include "src/testing/record/description.hpp"
#include "src/testing/search/seeds.hpp"

namespace clio::gate {

using run::Seeds;

/// Who makes the histories.
enum class Source : std::uint8_t {
  simulated,  ///< an included protocol in the simulator
  processes,  ///< an included protocol as processes over TCP
  command,    ///< any command that writes a history: {seed} and {out} are filled in
  client,     ///< a client command, as `clio record --client` takes it
  system,     ///< a real store whose servers are started for each run, as `clio record --system` takes it
  server,     ///< the user's own servers with their client, as `clio record --server` takes them
  maelstrom   ///< a program that speaks Maelstrom's protocol, run by `clio maelstrom test`
};
/// What reports and checks need to know of a source. A stored result names only the source.
struct SourceTraits {
  std::string_view name;
  bool has_invariants = false;    ///< that are watched
  bool watches_exits = false;     ///< a server or node that ends by itself fails a run, also in real time
  bool has_remarks = false;       ///< what its runs remark on is collected from all of them
  bool validates = false;         ///< it judges its runs itself, and their validity takes the place of invariants
  std::string_view invariant = "an invariant", never_broken = "no invariant was ever broken";
  std::string_view kept = "satisfy its invariants", broken = "an invariant or assertion failed";
  std::string_view exit = "a server exited unexpectedly", nothing_done = "no write succeeded";
};
[[nodiscard]] const SourceTraits& traits_of(Source source);
[[nodiscard]] inline std::string_view name_of(Source source) { return traits_of(source).name; }

/// The models of these ids. Precondition: there are such models.
[[nodiscard]] std::vector<const Model*> models_called(const std::vector<std::string_view>& ids);
/// Their ids.
[[nodiscard]] std::vector<std::string_view> ids_of(const std::vector<const Model*>& models);
/// Whether the model is one of these.
[[nodiscard]] bool contains(const std::vector<const Model*>& models, const Model* model);

/// One combination that is run under every seed: a subject with one of its workloads and one of its fault sets.
struct Case : TestDescription {
  std::string subject = {};                 ///< its name in the configuration
  std::string workload = {}, faults = {};   ///< theirs; empty where the subject has none
  std::shared_ptr<const run::Subject> runs = {};  ///< makes its runs
  bool canary = false;              ///< a deliberate bug that has to be caught: it stops at the first run that catches it
  std::size_t line = 0;             ///< where the subject begins in the configuration, 1-based
  std::string advice = {};          ///< is shown with each of its failures; of a canary that names its mechanism, only with the run that has it

  [[nodiscard]] Source source() const;
  /// Whether other people's programs run in the simulator.
  [[nodiscard]] bool simulated_servers() const { return simulated() && !is(kProtocol); }
  /// "SUBJECT / WORKLOAD / FAULTS", without what is empty.
  [[nodiscard]] std::string name() const;
};

/// A case of this test, with its subject.
[[nodiscard]] Case case_of(TestDescription test);

/// A gate's whole configuration (docs/gate.md, docs/schema/gate.schema.json).
struct Config {
  std::string name;
  std::vector<Case> cases;          ///< in the file's order, workloads before fault sets
  Seeds seeds;
  double run_twice = 0.05;          ///< share of the simulated runs that are run again and must be the same, byte for byte
  std::size_t keep_failing = 5;     ///< runs of each case and kind of finding that fail and are kept with all their evidence
  std::size_t keep_sampled = 1;     ///< runs of each case that pass and are kept likewise
  bool stop_at_first = false;       ///< stop at the first failure; else collect all
  const std::atomic<bool>* interrupted = nullptr; ///< borrowed; as in Limits, for every decision
  std::vector<std::string> warnings = {};      ///< a sentence for each part of the configuration that has no effect
  std::vector<std::string> untested = {};      ///< the names of those parts that prevent a pass
};

/// Reads a configuration. The error is one message: the member, what was found, what was expected (or the line, where the text is no JSON).
/// Paths in commands are relative to the folder that the gate runs in.
[[nodiscard]] Result<Config, std::string> read_config(std::string_view json);

/// Makes the configuration what it was before protocols promised eventual: for shards whose runs were not judged for it.
void drop_eventual(Config& config);

/// The gate of the store itself: every protocol under every read policy against its promise, and every mutant as a canary.
[[nodiscard]] Config self_test(std::uint64_t seeds);

}  // namespace clio::gate
