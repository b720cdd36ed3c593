// With several seeds, each is a process, because a process makes one run at a time. The seed that ends the command is then read from its
// folder and finished here. Seeds after it are stopped, and their folders are removed.
//
// Tested by tests/testing/maelstrom/command_test.cpp.
#include "src/apps/cli/maelstrom/maelstrom_seeds.hpp"

#include <atomic>
#include <mutex>
#include <new>
#include <ostream>

#include "checker/platform/platform.hpp"
#include "src/apps/cli/maelstrom/maelstrom_replay.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/search/seeds.hpp"
#include "src/testing/subjects/maelstrom_nodes.hpp"

namespace clio::maelstrom::cli {
namespace {

namespace fs = std::filesystem;

struct MadeSeed {
  std::uint64_t seed = 0;
  fs::path folder;
  run::RunRecord record = {};
};

/// Runs the seeds up to the first that is not valid, and returns that one or the last. Nothing if a signal came first.
std::optional<MadeSeed> run_until_one_fails(const Request& request, std::ostream& out) {
  const StopOnSignal signals;
  std::atomic<bool> over{false};
  const std::string logs = std::string(request.log_stderr ? "--log-stderr " : "") + (request.log_net_send ? "--log-net-send " : "") +
                           (request.log_net_recv ? "--log-net-recv " : "");
  const run::MaelstromNodes nodes(logs + options_for_any_seed(request), request.test.runtime, {});
  std::optional<MadeSeed> last;
  std::uint64_t due = request.test.seed;
  fs::path latest;
  std::mutex making_folders;
  const auto make = [&](std::size_t /*which*/, const Scenario& scenario) {
    std::unique_lock alone(making_folders);
    MadeSeed made{.seed = scenario.seed, .folder = make_run_folder(request.store, request.test.workload)};
    alone.unlock();
    made.record = nodes.run(scenario, {.folder = made.folder,
                                       .program = platform::own_program().string(),
                                       .limit = std::chrono::years(1),
                                       .stop = [&] { return over || StopOnSignal::asked(); },
                                       .shown = &out});
    return made;
  };
  const auto take = [&](MadeSeed made) {
    if (StopOnSignal::asked()) over = true;
    if (over && !latest.empty()) return void(fs::remove_all(made.folder));
    latest = made.folder;  // even a stopped one, because the links need a target
    if (over) return;
    if (made.record.findings.empty() && ++due < request.test.seed + request.test_count) {
      out << "Seed " << made.seed << " is valid." << std::endl;
      return;
    }
    over = true;
    last = std::move(made);
  };
  run::for_each_seed<MadeSeed>(
      {&nodes}, {.from = request.test.seed, .count = request.test_count}, static_cast<unsigned>(request.jobs),
      [&] { return !over && !StopOnSignal::asked(); }, make, take);
  if (!latest.empty()) link_as_latest(latest);
  if (!last) out << "\nThe test was interrupted. Seed " << due << " and later seeds were not checked.\n";
  return last;
}

}  // namespace

int status_after(const std::function<int()>& work, std::ostream& out, std::ostream& err) {
  int status = kBroken;
  try {
    status = work();
  } catch (const UsageError& error) {
    err << "clio: " << error.what() << "\n";
    status = kBadArguments;
  } catch (const UnwritableStore& error) {
    err << "clio: " << error.what() << "\n";
  } catch (const NoRun& error) {
    err << "clio: " << error.what() << "\n";
  } catch (const std::bad_alloc&) {
    err << "clio: out of memory\n";
  } catch (const std::exception& error) {
    err << "clio: internal error: " << error.what() << "\n";
  } catch (...) {
    err << "clio: internal error\n";
  }
  if (!out.flush()) {
    err << "clio: cannot write to standard output\n";
    status = kBroken;
  }
  err.flush();
  return status;
}

int run_seeds(const Request& request, Screen screen) {
  if (!request.record.empty() && request.into.empty()) {  // a try of shrinking
    const run::Finding wanted{.code = request.locate};
    const run::RunRecord record =
        run::MaelstromNodes("", request.test).run(request.test.as_scenario(), {.keep = run::Site::Keep::nothing, .wanted = &wanted});
    write_record(request.record, record);
    return record.findings.empty() ? kValid : kInvalid;
  }
  if (request.into.empty()) screen.out << first_lines(request, request.test.seed, request.test_count) << std::flush;
  std::optional<SeedRun> run;
  if (request.test_count == 1) {
    run.emplace(request, request.test.seed,
                request.into.empty() ? make_run_folder(request.store, request.test.workload) : fs::path(request.into), screen);
  } else {
    const std::optional<MadeSeed> last = run_until_one_fails(request, screen.out);
    if (!last) return kSignalled + StopOnSignal::number();
    const run::Finding* const unfinished = last->record.why_unfinished();
    if (unfinished != nullptr && unfinished->ending)
      throw NoRun("seed " + std::to_string(last->seed) + " has no verdict: " + unfinished->what);
    screen.out << run.emplace(request, last->seed, last->folder, screen, last->record).summary() << "\n";
    if (run->status() == kValid && !last->record.findings.empty())  // later seeds were not run
      throw NoRun("seed " + std::to_string(last->seed) + " has no verdict: " + last->record.findings.front().what);
  }
  run->finish();
  return run->status();
}

}  // namespace clio::maelstrom::cli
