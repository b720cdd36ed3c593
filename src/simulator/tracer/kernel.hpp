#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "src/simulator/tracer/clock_page.hpp"
#include "src/simulator/tracer/files/files.hpp"
#include "src/simulator/tracer/network/network.hpp"
#include "src/simulator/tracer/process_table.hpp"
#include "src/simulator/tracer/scheduler.hpp"
#include "src/simulator/tracer/signals.hpp"
#include "src/simulator/tracer/snapshot/snapshot.hpp"
#include "src/simulator/tracer/spawner.hpp"
#include "src/simulator/tracer/traps/trap_table.hpp"

namespace clio::tracer {

/// Implements Simulator. It owns the simulator's components and the programs that the caller has started.
class Kernel final : public Simulator {
 public:
  explicit Kernel(Options options);
  ~Kernel() override;
  Kernel(const Kernel&) = delete;
  Kernel& operator=(const Kernel&) = delete;

  [[nodiscard]] Nanos now() const override { return agenda_.now(); }
  [[nodiscard]] std::uint64_t work() const override { return scheduler_.work(); }
  [[nodiscard]] Nanos time_of_output() const override { return written_at_.value_or(now()); }
  void at(Nanos when, std::function<void()> then) override;
  void at_rank(Nanos when, std::uint32_t rank, std::function<void()> then) override;
  bool step() override;

  [[nodiscard]] ProgramId start(Command command) override;
  bool send(ProgramId program, std::string_view bytes) override;
  void close_input(ProgramId program) override;
  void ask_to_end(ProgramId program) override;
  void kill(ProgramId program) override;

  [[nodiscard]] TrapTable& traps() override { return traps_; }
  void set_paused(HostId id, bool paused) override;
  void set_drift(HostId id, std::int64_t parts_per_million) override { host(id).drift_ppm = parts_per_million; }
  void set_clock_offset(HostId id, Nanos offset) override;
  void go_silent(HostId id) override;
  void lose_in_flight(HostId from, HostId to) override { network_->lose_in_flight(from, to); }
  Aftermath forget_unsynced(HostId id, Outage outage) override { return on_disk(id, &Disk::forget_unsynced, outage); }
  void during_sync(HostId id, std::function<void()> then) override;
  void sync_disk(HostId id) override;
  std::uint64_t set_disk_trouble(HostId id, DiskTrouble trouble) override { return files_->disk_of(id).set_trouble(trouble); }
  std::string corrupt_file(HostId id, bool whole_sector) override { return on_disk(id, &Disk::corrupt, whole_sector); }
  bool is_damaged(HostId id) override { return on_disk(id, &Disk::is_damaged); }
  void repair_files(HostId id) override { on_disk(id, &Disk::repair); }
  void adopt_files(HostId id) override { files_->adopt_files(id); }
  void empty_shared_memory(HostId id) override { files_->empty_shared_memory(id); }
  [[nodiscard]] std::string file_written_outside(HostId id) override { return files_->file_written_outside(id); }
  [[nodiscard]] std::string data_beyond_faults() override { return files_->outside_data().finding; }
  void end_setup(HostId id) override { on_disk(id, &Disk::end_setup); }
  void reset_connections(HostId id) override { network_->reset_connections(id); }
  void reset_link(HostId one, HostId other) override { network_->reset_link(one, other); }
  void repeat_old_datagrams(HostId id) override { network_->repeat_old_datagrams(id); }
  void ask_again() override { network_->ask_again(); }
  void assign_port(std::uint16_t port, HostId id) override { network_->assign_port(port, id); }
  [[nodiscard]] bool listening(std::uint16_t port) const override { return network_->listening(port); }
  [[nodiscard]] std::vector<Listener> listeners(HostId id) const override { return network_->listeners(id); }
  [[nodiscard]] std::vector<std::string> remarks() const override { return remarks_; }
  [[nodiscard]] const ChangedInputs& changed_inputs() const override { return changed_inputs_; }
  [[nodiscard]] std::vector<RefusedCall> refused_calls(ProgramId program) const override;
  [[nodiscard]] std::string with_real_paths(std::string_view text) const override { return files_->with_real_paths(text); }

  [[nodiscard]] bool freeze() override;
  [[nodiscard]] std::optional<int> branch() override;
  [[nodiscard]] std::string obstacle() const override;
  void reseed(std::uint64_t seed) override;
  void watch_output(std::function<void(HostId, std::string_view)> watcher) override { output_watcher_ = std::move(watcher); }
  [[nodiscard]] int hand_over(HostId id) override;

  /// Throws Error if programs cannot be traced here.
  void try_tracing();

  // For the simulator's components.
  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] Agenda& agenda() { return agenda_; }
  [[nodiscard]] Host& host(HostId id);
  [[nodiscard]] bool has_named_hosts() const { return !options_.host_names.empty(); }
  [[nodiscard]] std::string host_name(HostId id) const;
  /// Returns the name that gethostname(2) reports on a host. A Container can make it differ from host_name().
  [[nodiscard]] std::string own_host_name(HostId id) const;
  /// Returns the highest HostId so far, plus one.
  [[nodiscard]] HostId host_count() const;
  /// True if the host has sent data since its latest program started.
  [[nodiscard]] bool has_sent(HostId id) const { return network_->has_sent(id); }
  [[nodiscard]] Files& files() { return *files_; }
  [[nodiscard]] const CallTable& calls() const { return calls_; }
  [[nodiscard]] Watchdog& watchdog() { return watchdog_; }
  [[nodiscard]] ClockPage& clock_page() { return clock_page_; }
  [[nodiscard]] Spawner& spawner() { return spawner_; }
  [[nodiscard]] Scheduler& scheduler() { return scheduler_; }
  [[nodiscard]] SignalSender& signals() { return signals_; }
  [[nodiscard]] ProcessTable& processes() { return processes_; }
  /// Adds a warning. The message is the program's name followed by `what`. Each distinct `what` is reported once, for the first program
  /// that causes it.
  void remark(const Program& program, const std::string& what);
  void add_output(Program& program, Program::Output output);
  /// Reports that a child process of the program is crashing with this signal. Signals sent by other processes do not count as crashes.
  void child_crashed(const Program& program, int signal);
  /// Reports that a process has exited after ask_to_end() sent it SIGTERM, while other processes of the program still run.
  void part_ended(const Program& program, int status);
  /// Reports that the program has ended. Normally this means that its first process has exited; after ask_to_end(), it means that all its
  /// processes have exited.
  void program_ended(const Program& program, int status);

 private:
  /// Schedules a call of the given callback of the program's Command, with `number` as its argument. Pending output is delivered first.
  void tell_caller(const Program& program, std::function<void(int)> Command::* callback, int number);
  template <class Result, class... Parameters, class... Arguments>
  Result on_disk(HostId id, Result (Disk::*act)(Parameters...), Arguments... arguments) try {
    return (files_->disk_of(id).*act)(arguments...);
  } catch (const Error& error) {
    agenda_.at(now(), [why = std::string(error.what())] { throw Error(why); });
    return Result();
  }
  /// Records the inherited environment variables in Options::inputs, unless it already has them from the original run. In a replay, warns
  /// if input files or the processor have changed.
  void hold_to_inputs();
  /// If programs have made a change that restoring a snapshot cannot undo, describes that change. Otherwise returns "".
  [[nodiscard]] std::string lasting_change() const;
  [[nodiscard]] std::optional<std::string> inherited_variable(const char* name) const;
  [[nodiscard]] CallTable all_calls() const;
  [[nodiscard]] Variables inherited_environment(const Command& command) const;
  [[nodiscard]] FirstProcess first_process_of(const Command& command);
  [[nodiscard]] std::shared_ptr<Program> program_with(ProgramId id) const;
  [[nodiscard]] std::shared_ptr<Description> output_of(Program& program, bool errors);
  void deliver_output(ProgramId id);

  Options options_;
  Agenda agenda_;
  std::map<HostId, Host> hosts_;
  std::unique_ptr<Network> network_;
  std::unique_ptr<Files> files_;
  CallTable calls_;
  Watchdog watchdog_;
  ClockPage clock_page_{options_.has_slow_clock_reads};
  Spawner spawner_;
  Scheduler scheduler_;
  SignalSender signals_{*this};
  TrapTable traps_{*this};
  ProcessTable processes_{*this};
  std::map<ProgramId, std::shared_ptr<Program>> programs_;
  ProgramId started_ = 0;
  std::function<void()> due_callback_;  ///< a callback from at() or at_rank() that is due; it runs at the end of the current step()
  std::vector<std::string> remarks_;
  ChangedInputs changed_inputs_;
  std::unique_ptr<Snapshot> snapshot_;  ///< the snapshot that this process has taken or was forked from
  std::string why_not_frozen_;
  std::function<void(HostId, std::string_view)> output_watcher_;
  std::optional<Nanos> written_at_;  ///< when the output that is being delivered was written
  const Program* writer_ = nullptr;  ///< the program that is writing, while `output_watcher_` runs
};

}  // namespace clio::tracer
