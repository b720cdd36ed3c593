// Tested by tests/simulator/tracer/.
#include "src/simulator/tracer/kernel.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/counter_trap.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kRemarksMax = 20, kChangedInputsMax = 5;
constexpr int kRoundsOfStep = 256;

/// What programs need to find their runtimes and libraries. Other variables differ between shells and jobs, and would move a program's
/// memory, and with it the order of its hash tables.
constexpr const char* kInheritedVariables[] = {"PATH",        "HOME",       "USER",        "LANG",          "LC_ALL",     "LD_LIBRARY_PATH",
                                               "PYTHONPATH",  "PYTHONHOME", "VIRTUAL_ENV", "NODE_PATH",     "JAVA_HOME",  "CLASSPATH",
                                               "DOTNET_ROOT", "GEM_HOME",   "GEM_PATH",    "PYENV_VERSION", "PYENV_ROOT", "CONDA_PREFIX"};

/// Whether a variable describes a terminal, a login or a CI job. Two runs of one command often differ in these.
bool is_of_session(std::string_view name) {
  constexpr std::string_view kNames[] = {"_",       "PWD",      "OLDPWD", "SHLVL", "COLUMNS",  "LINES",
                                         "DISPLAY", "WINDOWID", "STY",    "TMUX",  "TMUX_PANE"};
  constexpr std::string_view kPrefixes[] = {"TERM", "SSH_", "XDG_", "DBUS_", "VSCODE_", "GITHUB_", "RUNNER_", "ACTIONS_", "CI_", "CLIO_"};
  return std::ranges::contains(kNames, name) ||
         std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return name.starts_with(prefix); });
}

/// The names after $ and ${ in a shell command, except those that would show the real working folder.
std::vector<std::string> variables_named_in(std::string_view line) {
  constexpr std::string_view kOfName = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
  std::vector<std::string> names;
  for (std::size_t dollar = line.find('$'); dollar != std::string_view::npos; dollar = line.find('$')) {
    line.remove_prefix(dollar + 1);
    if (line.starts_with('{')) line.remove_prefix(1);
    const std::string_view name = line.substr(0, line.find_first_not_of(kOfName));
    if (!name.empty() && name != "PWD" && name != "OLDPWD" && name != "_") names.emplace_back(name);
  }
  return names;
}

}  // namespace

std::unique_ptr<Simulator> Simulator::make(Options options) {
  auto kernel = std::make_unique<Kernel>(std::move(options));
  kernel->try_tracing();
  return kernel;
}

Kernel::Kernel(Options options)
    : options_(std::move(options)),
      network_(Network::make(agenda_, options_)),
      files_(Files::make(agenda_, options_)),
      calls_(all_calls()),
      spawner_(calls_, watchdog_),
      scheduler_(*this, options_) {
  if (options_.inputs != nullptr) hold_to_inputs();
  if (int mode = 0; prctl(PR_GET_TSC, &mode) != 0)
    remarks_.emplace_back(
        "this kernel cannot intercept reads of the processor's cycle counter, so programs that read it may not be deterministic; "
        "use Linux 6.12 or later");
  if (!options_.containers.empty() && landlock_version() < 3)
    remarks_.emplace_back(
        "Landlock is disabled here, or older than in Linux 6.2, so only Clio's translation of paths keeps the programs in images from "
        "changing your files");
  if (!Spawner::fixes_addresses()) {
    remarks_.emplace_back(
        "address randomization cannot be disabled here, so runs may not be reproducible; a container needs --security-opt "
        "seccomp=unconfined");
  }
}

Kernel::~Kernel() {
  if (snapshot_ && !lasting_change().empty()) snapshot_->files().spoil();
  for (const auto& [id, program] : programs_) processes_.kill_all(*program);
  programs_.clear();
  processes_.sweep();
  agenda_.clear();
}

void Kernel::hold_to_inputs() {
  const std::string name_of_processor(processor::kName), before = std::exchange(options_.inputs->processor, name_of_processor);
  if (!before.empty() && before != name_of_processor) {
    changed_inputs_ = {name_of_processor, before};
    *options_.inputs = {};  // they are those of other programs
    return;
  }
  for (const char* name : kInheritedVariables) {
    const std::optional<std::string> value = inherited_variable(name);
    options_.inputs->variables.try_emplace(name, value ? '"' + *value + '"' : "not set");
  }
  std::vector<std::string> paths = files_->changed_inputs();
  const auto compare = [&](std::string& recorded, const std::string& now, const std::string& what) {
    if (!recorded.empty() && !recorded.ends_with(now)) paths.insert(paths.begin(), what);
    recorded = now;
  };
  for (const auto& [id, container] : options_.containers) {
    compare(options_.inputs->containers[container.node_name], container.settings_hash,
            "the command or environment of " + container.node_name);
    compare(options_.inputs->images[container.image_name], container.image_id, "the image " + container.image_name);
  }
  paths.resize(std::min(paths.size(), kChangedInputsMax));
  changed_inputs_.others = std::move(paths);
}

std::optional<std::string> Kernel::inherited_variable(const char* name) const {
  if (options_.inputs != nullptr && options_.inputs->variables.contains(name)) {
    const std::string& kept = options_.inputs->variables.at(name);
    return kept.starts_with('"') ? std::optional(kept.substr(1, kept.size() - 2)) : std::nullopt;
  }
  const char* const value = std::getenv(name);
  return value == nullptr ? std::nullopt : std::optional(files_->with_seen_paths(value));
}

void Kernel::try_tracing() {
  const pid_t shell = spawner_.spawn({.arguments = {"/bin/sh", "-c", ":"}}).id();
  ::kill(shell, SIGKILL);
  reap(shell);
}

CallTable Kernel::all_calls() const {
  CallTable table;
  for (const auto add : {add_time_calls, add_futex_calls, add_process_calls, add_child_calls, add_signal_calls, add_machine_calls,
                         add_credential_calls, add_descriptor_calls, add_transfer_calls, add_pipe_calls, add_event_calls, add_poll_calls,
                         add_epoll_calls, add_shared_memory_calls})
    add(table);
  network_->add_calls(table);
  files_->add_calls(table);
  return table;
}

Host& Kernel::host(HostId id) {
  const auto [entry, is_new] = hosts_.try_emplace(id, id, options_.seed);
  if (is_new) entry->second.wall_at_start = options_.date;
  return entry->second;
}

std::string Kernel::host_name(HostId id) const {
  if (!has_named_hosts()) return "localhost";
  // The number is above those of all named hosts, so it differs from theirs even if they are called "client" too.
  return id < options_.host_names.size() ? options_.host_names[id] : "client-" + std::to_string(id);
}

std::string Kernel::own_host_name(HostId id) const {
  const auto container = options_.containers.find(id);
  return container == options_.containers.end() || container->second.hostname.empty() ? host_name(id) : container->second.hostname;
}

HostId Kernel::host_count() const {
  const auto named = static_cast<HostId>(options_.host_names.size());
  return hosts_.empty() ? named : std::max(named, hosts_.rbegin()->first + 1);
}

void Kernel::at(Nanos when, std::function<void()> then) {
  agenda_.at(when, [this, then = std::move(then)] { due_callback_ = then; });
}

void Kernel::at_rank(Nanos when, std::uint32_t rank, std::function<void()> then) {
  agenda_.at_rank(when, rank, [this, then = std::move(then)] { due_callback_ = then; });
}

bool Kernel::step() {
  {
    std::optional<CounterTrap> trap;
    for (int rounds = 0; rounds < kRoundsOfStep && !due_callback_; ++rounds) {
      if (options_.interrupted && options_.interrupted()) return true;
      processes_.sweep();
      if (scheduler_.has_work() && agenda_.next() > agenda_.now()) {
        if (!trap) trap.emplace(true);
        scheduler_.run_turn();
      } else if (agenda_.next() == kNever) {
        return rounds > 0;
      } else {
        agenda_.run_next();
      }
    }
  }
  if (due_callback_) std::exchange(due_callback_, nullptr)();
  return true;
}

Variables Kernel::inherited_environment(const Command& command) const {
  Variables variables;
  for (const char* name : kInheritedVariables) {
    if (std::optional<std::string> value = inherited_variable(name)) variables[name] = *std::move(value);
  }
  for (const std::string& name : variables_named_in(command.line)) {
    if (std::optional<std::string> value = inherited_variable(name.c_str())) variables.emplace(name, *std::move(value));
  }
  for (char** variable = environ; command.inherits_all && *variable != nullptr; ++variable) {
    const std::string name(*variable, std::strcspn(*variable, "="));
    std::optional<std::string> value = is_of_session(name) ? std::nullopt : inherited_variable(name.c_str());
    if (value) variables.emplace(name, *std::move(value));
  }
  return variables;
}

FirstProcess Kernel::first_process_of(const Command& command) {
  Variables variables{
      {"TZ", "UTC"},
      {"PYTHONDONTWRITEBYTECODE", "1"},                     // a second run would load what the first one compiled
      {"LSAN_OPTIONS", "detect_leaks=0"},                   // LeakSanitizer would have to trace the program itself
      {"OPENSSL_ia32cap", "~0x4000000000000000:~0x40000"},  // without RDRAND and RDSEED
  };
  const bool has_own_image = options_.containers.contains(command.host);
  const bool has_image = has_own_image || !command.in_container.arguments.empty();
  files_->use_client_image(command.host, has_image && !has_own_image);
  variables.merge(has_image ? Variables{{"HOSTNAME", own_host_name(command.host)}} : inherited_environment(command));
  for (const auto& [name, value] : command.environment) variables[name] = value;
  if (command.has_traps && options_.cores < 3) variables.emplace("GOMAXPROCS", "3");
  if (has_image) return files_->first_process_in_image(command, std::move(variables));
  return {{"/bin/sh", "-c", command.line}, files_->real_path(command.host, command.folder), std::move(variables)};
}

ProgramId Kernel::start(Command command) {
  network_->set_silent(command.host, false);
  const FirstProcess first = first_process_of(command);
  const Tracee tracee = spawner_.spawn(first);
  InputEnds input = input_pipe();
  const auto program = std::make_shared<Program>(Program{++started_, std::move(command), tracee.id(), std::move(input.writer), {}});
  programs_.emplace(program->id, program);
  Process& process = processes_.add_first(program, tracee);
  if (first.in_image) process.credentials = first.in_image->credentials;
  *process.descriptors = {
      {STDIN_FILENO, {input.reader}}, {STDOUT_FILENO, {output_of(*program, false)}}, {STDERR_FILENO, {output_of(*program, true)}}};
  return program->id;
}

std::shared_ptr<Program> Kernel::program_with(ProgramId id) const {
  const auto found = programs_.find(id);
  return found == programs_.end() ? nullptr : found->second;
}

std::shared_ptr<Description> Kernel::output_of(Program& program, bool errors) {
  return output_pipe(program.command.by_lines, [this, errors, id = program.id](std::string_view bytes) {
    if (const std::shared_ptr<Program> writer = program_with(id)) add_output(*writer, {errors, std::string(bytes)});
  });
}

void Kernel::add_output(Program& program, Program::Output output) {
  if (output.bytes.empty() && !output.signal) return;
  if (output_watcher_ && !output.signal) {
    const CounterTrap lifted(false);
    writer_ = &program;
    output_watcher_(program.command.host, output.bytes);
    writer_ = nullptr;
  }
  if (program.undelivered.empty()) at(now(), [this, id = program.id] { deliver_output(id); });
  output.at = now();
  program.undelivered.push_back(std::move(output));
}

void Kernel::deliver_output(ProgramId id) {
  const std::shared_ptr<Program> program = program_with(id);
  while (program && !program->undelivered.empty()) {  // a callback may kill it
    const Program::Output output = std::move(program->undelivered.front());
    program->undelivered.pop_front();
    const auto& take = output.errors ? program->command.errors : program->command.output;
    if (output.signal) program->command.signalled(*output.signal);
    written_at_ = output.at;
    if (take && !output.signal) take(output.bytes);
    written_at_.reset();
  }
}

bool Kernel::send(ProgramId id, std::string_view bytes) {
  const std::shared_ptr<Program> program = program_with(id);
  if (program) program->refusals.forget_before(now());
  return program && program->input && program->input->send(bytes);
}

std::vector<RefusedCall> Kernel::refused_calls(ProgramId id) const {
  const std::shared_ptr<Program> program = program_with(id);
  return program ? program->refusals.list() : std::vector<RefusedCall>();
}

void Kernel::close_input(ProgramId id) {
  if (const std::shared_ptr<Program> program = program_with(id)) program->input.reset();
}

void Kernel::ask_to_end(ProgramId id) {
  if (const std::shared_ptr<Program> program = program_with(id)) processes_.ask_to_end(*program);
}

void Kernel::kill(ProgramId id) {
  const std::shared_ptr<Program> program = program_with(id);
  if (!program) return;
  processes_.kill_all(*program);
  processes_.sweep();  // waiting calls hold descriptions
  deliver_output(id);
  programs_.erase(id);
}

void Kernel::tell_caller(const Program& program, std::function<void(int)> Command::* callback, int number) {
  at(now(), [this, callback, number, id = program.id] {
    deliver_output(id);
    const std::shared_ptr<Program> running = program_with(id);
    if (running && running->command.*callback) (running->command.*callback)(number);
  });
}

void Kernel::child_crashed(const Program& program, int signal) { tell_caller(program, &Command::child_crashed, signal); }

void Kernel::part_ended(const Program& program, int status) { tell_caller(program, &Command::part_ended, status); }

void Kernel::program_ended(const Program& program, int status) {
  processes_.kill_all(program);
  at(now(), [this, status, id = program.id] {
    deliver_output(id);
    const std::shared_ptr<Program> ended = program_with(id);
    if (ended && ended->command.ended) ended->command.ended(status);
    programs_.erase(id);
  });
}

void Kernel::set_paused(HostId id, bool paused) {
  host(id).paused = paused;
  for (const Process* process : processes_.of(host(id))) {
    for (const std::unique_ptr<Thread>& thread : process->threads) scheduler_.reconsider(*thread);
  }
}

void Kernel::go_silent(HostId id) {
  network_->set_silent(id, true);
  files_->outside_data().spare(id);
  if (options_.tracks_syncs) files_->before_power_failure(id, processes_.of(host(id)));
}

void Kernel::sync_disk(HostId id) {
  files_->outside_data().synced(id);
  on_disk(id, &Disk::end_sync_of_all, UINT64_MAX);
}

void Kernel::during_sync(HostId id, std::function<void()> then) {
  files_->disk_of(id).await_sync([this, then = std::move(then)] { at(now() + options_.sync_time / 2, then); });
}

void Kernel::set_clock_offset(HostId id, Nanos offset) {
  host(id).wall_at_start = options_.date + offset;
  for (const Process* process : processes_.of(host(id))) {
    for (const std::unique_ptr<Thread>& thread : process->threads) scheduler_.wake(*thread);  // its deadline may have moved
  }
}

void Kernel::remark(const Program& program, const std::string& what) {
  const auto same = [&](const std::string& remark) { return remark.ends_with(what); };
  if (remarks_.size() > kRemarksMax || std::ranges::any_of(remarks_, same)) return;
  remarks_.push_back(remarks_.size() == kRemarksMax ? "further warnings from the simulator are omitted"
                                                    : "the " + program.command.name + " " + what);
}

}  // namespace clio::tracer
