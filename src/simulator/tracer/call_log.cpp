// Tested by tests/races/holds_test.py.
#include "src/simulator/tracer/call_log.hpp"

#include <fcntl.h>

#include <climits>
#include <iomanip>
#include <sstream>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// A letter for each argument of a call on files: a descriptor, a path, a number, or anything else. Empty for other calls.
std::string_view argument_types(long number) {
  constexpr std::pair<std::string_view, std::string_view> kCalls[] = {
      {"dpx",
       " openat openat2 newfstatat statx faccessat faccessat2 mkdirat mknodat unlinkat readlinkat fchmodat fchownat utimensat execveat "},
      {"px",
       " open creat stat lstat statfs access mkdir mknod readlink chmod chown lchown truncate utime utimes execve getxattr lgetxattr "},
      {"p", " chdir rmdir unlink "},
      {"pp", " rename link symlink "},
      {"dpdp", " renameat renameat2 linkat "},
      {"pdp", " symlinkat "},
      {"d", " close fsync fdatasync fchdir dup "},
      {"dxn", " read write readv writev getdents64 sendto recvfrom connect bind "},
      {"dxnn", " pread64 pwrite64 "}};
  const std::string name = " " + name_of_call(number) + " ";
  for (const auto& [types, names] : kCalls) {
    if (names.contains(name)) return types;
  }
  return "";
}

void write_path(std::ostream& out, const Tracee& tracee, Address from) {
  out << '"' << std::hex << std::setfill('0');
  unsigned char byte = 0;
  for (Address at = from; at - from < PATH_MAX && tracee.read(at, &byte, 1) && byte != 0; ++at) {
    const bool is_plain = byte >= ' ' && byte <= '~' && byte != '"' && byte != '\\';
    is_plain ? out << byte : out << "\\x" << std::setw(2) << int{byte};
  }
  out << '"';
}

}  // namespace

std::string call_in_words(const Call& call) {
  std::ostringstream out;
  out << call.now() << ' ' << call.process().program->command.name << ' ' << call.thread().id << ' ' << name_of_call(call.number()) << '(';
  const std::string_view known = argument_types(call.number()), types = known.empty() ? "xxx" : known;
  for (std::size_t i = 0; i < types.size(); ++i) {
    out << (i == 0 ? "" : ", ") << std::dec;
    switch (types[i]) {
      case 'p': write_path(out, call.thread().tracee, call.argument(i)); break;
      case 'd': out << (call.integer(i) == AT_FDCWD ? "AT_FDCWD" : std::to_string(call.integer(i))); break;
      case 'n': out << call.argument(i); break;
      default: out << (call.argument(i) > 9 ? "0x" : "") << std::hex << call.argument(i);
    }
  }
  return out.str() + ")";
}

std::string outcome_in_words(Outcome outcome) {
  constexpr long kErrorMax = 4095;
  if (outcome.kind != Outcome::Kind::answered) return outcome.kind == Outcome::Kind::passed ? "passed" : "waits";
  const char* const error = outcome.value < 0 && outcome.value >= -kErrorMax ? strerrorname_np(static_cast<int>(-outcome.value)) : nullptr;
  return error != nullptr ? error : std::to_string(outcome.value);
}

bool shows_real_result(long number) { return !argument_types(number).empty() && !name_of_call(number).starts_with("execve"); }

}  // namespace clio::tracer
