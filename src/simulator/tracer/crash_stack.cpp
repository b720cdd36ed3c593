// elfutils' libdw unwinds the stack.
//
// Tested by tests/testing/gate/crashes_test.cpp.
#include "src/simulator/tracer/crash_stack.hpp"

#include <cxxabi.h>
#include <dwarf.h>
#include <elfutils/libdwfl.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <functional>
#include <memory>
#include <ranges>
#include <sstream>
#include <vector>

#include "src/simulator/tracer/counter_trap.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kFramesWalkedMax = 64, kFramesShownMax = 6;

struct StackFrame {
  std::string function, module, line;  ///< the last is "store.c:12", or empty without debug information
  std::string own_line = {};           ///< likewise, but outside of inlined code of the standard library
  std::string any_line = {};           ///< as `line`, but also without an index of the units' addresses
  Dwarf_Addr address = 0;

  /// abort() and the like are no part of the reason.
  [[nodiscard]] bool is_of_runtime() const {
    return function == "_start" || module.starts_with("libc.so") || module.starts_with("libstdc++.so");
  }
  /// Whether it is a function by which a program ends itself. A static program has these in its own file.
  [[nodiscard]] bool raises() const {
    constexpr std::string_view kNames[] = {"abort",         "raise",       "gsignal",        "kill",
                                           "__assert_fail", "__cxa_throw", "std::terminate", "malloc_printerr"};
    return std::ranges::count(kNames, function) > 0;
  }
};

std::string name_of_file(const char* path) { return path == nullptr ? "?" : std::filesystem::path(path).filename().string(); }

/// Without its parameters.
std::string name_of_function(const char* symbol) {
  if (symbol == nullptr) return "an unnamed function";
  const std::unique_ptr<char, void (*)(void*)> demangled(
      std::strncmp(symbol, "_Z", 2) == 0 ? abi::__cxa_demangle(symbol, nullptr, nullptr, nullptr) : nullptr, std::free);
  std::string name = demangled ? demangled.get() : symbol;
  constexpr std::string_view kAnonymous = "(anonymous namespace)::";
  for (std::size_t at = name.find(kAnonymous); at != std::string::npos; at = name.find(kAnonymous)) name.erase(at, kAnonymous.size());
  return name.substr(0, name.find('('));
}

bool is_standard_source(std::string_view path) {
  return path.starts_with("/usr/include/") || path.starts_with("/rustc/") || path.starts_with("library/") || path.contains("/c++/");
}

/// Sets `line` to the innermost call below `scope` that has inlined the address, and that stands in the program's own source.
void find_own_call(Dwarf_Die scope, Dwarf_Files* files, Dwarf_Addr address, std::string& line) {
  for (int done = dwarf_child(&scope, &scope); done == 0; done = dwarf_siblingof(&scope, &scope)) {
    const auto number = [&scope](unsigned name) {
      Dwarf_Attribute attribute;
      Dwarf_Word value = 0;
      dwarf_formudata(dwarf_attr(&scope, name, &attribute), &value);
      return value;
    };
    if (dwarf_tag(&scope) == DW_TAG_inlined_subroutine) {
      if (dwarf_haspc(&scope, address) != 1) continue;
      const char* const path = dwarf_filesrc(files, number(DW_AT_call_file), nullptr, nullptr);
      if (path != nullptr && !is_standard_source(path)) line = name_of_file(path) + ":" + std::to_string(number(DW_AT_call_line));
    }
    find_own_call(scope, files, address, line);
  }
}

/// It looks at each unit, because clang writes no index of their addresses.
void find_lines(Dwfl_Module* module, Dwarf_Addr address, StackFrame& frame) {
  Dwarf_Addr bias = 0;
  std::string& own = frame.own_line;
  for (Dwarf_Die* unit = nullptr; own.empty() && (unit = dwfl_module_nextcu(module, unit, &bias)) != nullptr;) {
    Dwarf_Line* const line = dwarf_haspc(unit, address - bias) == 1 ? dwarf_getsrc_die(unit, address - bias) : nullptr;
    const char* const source = dwarf_linesrc(line, nullptr, nullptr);
    int number = 0;
    if (source == nullptr || dwarf_lineno(line, &number) != 0) continue;
    if (frame.any_line.empty()) frame.any_line = name_of_file(source) + ":" + std::to_string(number);
    if (!is_standard_source(source)) own = name_of_file(source) + (number == 0 ? "" : ":" + std::to_string(number));
    if (Dwarf_Files* files = nullptr; own.empty() && dwarf_getsrcfiles(unit, &files, nullptr) == 0)
      find_own_call(*unit, files, address - bias, own);
  }
}

StackFrame frame_at(Dwfl* session, Dwarf_Addr address) {
  Dwfl_Module* const module = dwfl_addrmodule(session, address);
  if (module == nullptr) return {name_of_function(nullptr), "?", ""};
  Dwfl_Line* const line = dwfl_module_getsrc(module, address);
  int number = 0;
  const char* const source = line == nullptr ? nullptr : dwfl_lineinfo(line, nullptr, &number, nullptr, nullptr, nullptr);
  const char* const symbol = dwfl_module_addrname(module, address);
  std::ostringstream file;
  file << name_of_file(dwfl_module_info(module, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr));
  if (GElf_Addr bias = 0; symbol == nullptr && dwfl_module_getelf(module, &bias) != nullptr)
    file << "+0x" << std::hex << address - bias;  // as addr2line takes it
  StackFrame frame{name_of_function(symbol), file.str(), source == nullptr ? "" : name_of_file(source) + ":" + std::to_string(number)};
  frame.any_line = frame.line;
  find_lines(module, address, frame);
  return frame;
}

int note_address(Dwfl_Frame* frame, void* list) {
  auto& addresses = *static_cast<std::vector<Dwarf_Addr>*>(list);
  Dwarf_Addr address = 0;
  bool is_innermost = false;
  if (!dwfl_frame_pc(frame, &address, &is_innermost)) return DWARF_CB_ABORT;
  addresses.push_back(is_innermost ? address : address - 1);  // a return address lies after the call
  return addresses.size() < kFramesWalkedMax ? DWARF_CB_OK : DWARF_CB_ABORT;
}

/// The addresses in the stack of a stopped thread, the innermost first, and the session of libdw that can resolve them.
struct UnwoundStack {
  explicit UnwoundStack(pid_t thread) {
    if (session && dwfl_linux_proc_report(session.get(), thread) == 0 && dwfl_report_end(session.get(), nullptr, nullptr) == 0 &&
        dwfl_linux_proc_attach(session.get(), thread, /*assume_ptrace_stopped=*/true) == 0)
      dwfl_getthread_frames(session.get(), thread, note_address, &addresses);
  }

  // Only what the program's own files hold: the usual search for debug information may ask a server.
  const Dwfl_Callbacks callbacks{dwfl_linux_proc_find_elf, [](auto...) { return -1; }, nullptr, nullptr};
  const std::unique_ptr<Dwfl, void (*)(Dwfl*)> session{dwfl_begin(&callbacks), dwfl_end};
  std::vector<Dwarf_Addr> addresses;
};

/// A call through a null pointer cannot be unwound. If its `caller` is given, that stands for the rest of the stack.
std::vector<StackFrame> frames_of(pid_t thread, Dwarf_Addr caller = 0) {
  const UnwoundStack stack(thread);
  const auto& [callbacks, session, addresses] = stack;
  std::vector<StackFrame> frames;
  frames.reserve(addresses.size());
  for (const Dwarf_Addr address : addresses) frames.emplace_back(frame_at(session.get(), address)).address = address;
  const auto null_call = std::ranges::find(frames, Dwarf_Addr{0}, &StackFrame::address);
  if (caller != 0 && null_call != frames.end()) {
    *null_call = frame_at(session.get(), caller - 1);
    frames.erase(null_call + 1, frames.end());
  }
  return frames;
}

/// Without what differs between builds: a template's arguments and result, a compiler's ".cold" or ".isra.0", and Rust's hash.
std::string stable_name(const std::string& function) {
  constexpr std::size_t kRustHash = 19;
  if (function == name_of_function(nullptr)) return "";
  std::string name;
  int depth = 0;
  for (const char letter : function) {
    depth += letter == '<' ? 1 : 0;
    if (depth == 0) name += letter;
    depth -= letter == '>' && depth > 0 ? 1 : 0;
  }
  for (const char* suffix : {".cold", ".isra.", ".part.", ".constprop.", ".lto_priv.", ".llvm.", "@"})
    name = name.substr(0, name.find(suffix));
  const std::size_t hash = name.rfind("::h");
  if (hash != std::string::npos && name.size() - hash == kRustHash &&
      name.find_first_not_of("0123456789abcdef", hash + 3) == std::string::npos)
    name.resize(hash);
  return name.substr(name.rfind(' ') + 1);
}

bool is_standard_function(const std::string& name) {
  return name.starts_with("std::") || name.starts_with("core::") || name.starts_with("__gnu_cxx::") || name.starts_with("_ZN3std") ||
         (name.starts_with("_R") && name.contains("_3std"));
}

/// Empty for a frame of the standard library or the runtime.
std::string own_place_of(const StackFrame& frame) {
  const std::string name = stable_name(frame.function);
  const bool is_own =
      frame.line.empty() && !frame.is_of_runtime() && !is_standard_function(name) && !name.starts_with("alloc::") && !name.starts_with("_");
  return !frame.own_line.empty() || !is_own ? frame.own_line : name.empty() ? frame.module : name;
}

}  // namespace

std::string crash_report(pid_t thread, int signal) {
  if (!is_signal_of_crash(signal)) return "";
  const CounterTrap lifted(false);  // libraries may read a clock
  std::vector<StackFrame> frames = frames_of(thread);
  std::erase_if(frames, std::mem_fn(&StackFrame::is_of_runtime));
  if (frames.empty()) return "";
  frames.resize(std::min(frames.size(), kFramesShownMax));
  std::string report = std::string("\n") + strsignal(signal) + " in " + frames.front().function + "\n";
  for (const StackFrame& frame : frames)
    report += "    at " + frame.function + " (" + (frame.line.empty() ? frame.module : frame.line) + ")\n";
  return report;
}

std::optional<std::vector<SignalFrame>> frames_below(pid_t thread, std::uint64_t address, std::uint64_t caller) {
  const CounterTrap lifted(false);
  const std::vector<StackFrame> all = frames_of(thread, caller);
  const auto interrupted =
      std::ranges::find_if(std::views::reverse(all), [&](const StackFrame& frame) { return frame.address == address; });
  if (interrupted == all.rend()) return std::nullopt;
  std::vector<SignalFrame> frames;
  for (auto frame = interrupted.base() - 1; frame != all.end(); ++frame) {
    const std::string name = stable_name(frame->function);
    // Of the C library, only the function that the program has called says something, such as fclose.
    const bool was_called = frames.empty() && !name.empty() && frame + 1 != all.end() && !frame[1].is_of_runtime();
    const bool is_standard = is_standard_function(name);
    const bool has_inlined_own = is_standard && frame->any_line.contains(".c");  // such as a thread's lambda
    if (has_inlined_own || (!is_standard && (was_called || !frame->is_of_runtime())))
      frames.push_back({has_inlined_own ? "" : name, frame->any_line.empty() ? frame->module : frame->any_line, !frame->line.empty()});
    if (frame->raises()) frames.clear();
  }
  return frames;
}

std::string place_in_source(pid_t thread, KnownPlaces& known) {
  const CounterTrap lifted(false);
  const UnwoundStack stack(thread);
  std::vector<std::string> places;
  for (const Dwarf_Addr address : stack.addresses) {
    Dwfl_Module* const module = dwfl_addrmodule(stack.session.get(), address);
    Dwarf_Addr begin = 0;
    const char* const file = dwfl_module_info(module, nullptr, &begin, nullptr, nullptr, nullptr, nullptr, nullptr);
    const auto [place, is_new] = known.try_emplace({file == nullptr ? "" : file, address - begin});
    if (is_new) place->second = own_place_of(frame_at(stack.session.get(), address));
    if (!place->second.empty()) places.push_back(place->second);
    if (places.size() == 2) break;
  }
  // The first may be a wrapper of all locks.
  return places.empty() ? "" : places.size() == 1 ? places[0] : places[0] + " (called from " + places[1] + ")";
}

}  // namespace clio::tracer
